//! The short paths through the course. The address says which one a learner follows: `#course/new-term/path-2`.

use super::CourseScreen;
use paxos_presentation::course::short_paths;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ShortPath(usize);

impl ShortPath {
    pub fn all() -> impl Iterator<Item = Self> {
        (0..short_paths().len()).map(Self)
    }

    fn name(self) -> String {
        format!("path-{}", self.0 + 1)
    }

    pub fn links(self) -> impl Iterator<Item = Link> {
        short_paths()[self.0]
            .iter()
            .filter_map(move |id| Some(Link { screen: CourseScreen::from_id(id)?, path: Some(self) }))
    }
}

/// Ends the address of a puzzle that a lesson has led to. Next then leads back into the course.
const AFTER_LESSON: &str = "lesson";

/// A screen, and the path that leads on from it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Link {
    pub screen: CourseScreen,
    path: Option<ShortPath>,
}

impl Link {
    pub fn to(screen: CourseScreen) -> Self {
        Self { screen, path: None }
    }

    /// Returns where Next leads from a screen that this fragment has opened.
    pub fn after(screen: CourseScreen, fragment: &str) -> Self {
        if let CourseScreen::Puzzle(puzzle) = screen
            && fragment.split('/').nth(2) == Some(AFTER_LESSON)
            && let Some(lesson) = CourseScreen::from_id(puzzle.lesson().id)
        {
            return Self::to(lesson.next());
        }
        let path = ShortPath::all().find(|path| fragment.split('/').nth(2) == Some(path.name().as_str()));
        let mut rest = path.into_iter().flat_map(ShortPath::links).skip_while(|link| link.screen != screen);
        match rest.next() {
            Some(_) => rest.next().unwrap_or(Self::to(CourseScreen::Contents)),
            None => Self::to(screen.next()),
        }
    }

    pub fn href_from_lesson(puzzle: CourseScreen) -> String {
        format!("{}/{AFTER_LESSON}", puzzle.href())
    }

    pub fn href(self) -> String {
        self.path.map_or_else(|| self.screen.href(), |path| format!("{}/{}", self.screen.href(), path.name()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn next(href: &str) -> String {
        Link::after(CourseScreen::from_fragment(&href[1..]).expect(href), &href[1..]).href()
    }

    #[test]
    fn next_leads_through_a_path_and_back_to_the_contents() {
        for (path, ids) in ShortPath::all().zip(short_paths()) {
            let mut href = path.links().next().expect("a first lesson").href();
            for id in ids {
                assert_eq!(href, format!("#course/{id}/{}", path.name()));
                href = next(&href);
            }
            assert_eq!(href, "#course");
        }
    }

    #[test]
    fn next_leads_from_a_lessons_puzzle_back_into_the_course() {
        assert_eq!(next("#course/puzzle-green-wins/lesson"), "#course/two-reports");
        assert_eq!(next("#course/puzzle-green-wins"), "#course/puzzle-nobody-knows");
    }

    #[test]
    fn next_ignores_a_path_that_lacks_the_lesson() {
        for href in ["#course/two-answers", "#course/two-answers/path-2", "#course/two-answers/path-9"] {
            assert_eq!(next(href), "#course/first-value-wins");
        }
    }
}
