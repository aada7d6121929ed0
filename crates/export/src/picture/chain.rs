//! The chain that an author has opened, for pictures.

use super::figure::draw_figure;
use super::pen::{Pen, TextStyle, wrapped, zoom_transform};
use super::runs::Rect;
use super::view::draw_flow_so_far;
use paxos_presentation::drawing::logs::StepLogs;
use paxos_presentation::drawing::stage::geometry::Point;
use paxos_presentation::explain::chain::ChainWriter;
use paxos_presentation::i18n::Lang;
use paxos_session::views::figure::Subject;
use paxos_session::why::{Chain, Chains};
use paxos_session::{Session, View, part};

/// With larger sentences, the logs grow too.
const PAGE_TYPE_SIZE: f64 = 13.0;

#[derive(Clone)]
pub(super) struct Explanation {
    pub chain: Chain,
    /// The number of events that the picture needs.
    pub position: usize,
    pub question: String,
    pub sentences: Vec<String>,
    /// One for each sentence if the chain compares entries, and otherwise none.
    pub logs: Vec<StepLogs>,
}

impl Explanation {
    /// The run must have been played as far as the subject.
    pub fn new(run: &Session, subject: Subject, lang: Lang) -> Option<Self> {
        part::panels(|| {
            let chains = Chains::new(run.history(), subject.position);
            let chain = chains.chain(&chains.step_of(&subject)?);
            let writer = ChainWriter { protocol: run.scenario().settings.protocol, lang };
            let sentences = chain.links.iter().map(|link| writer.sentence(&link.step)).collect();
            let question = writer.heading(&chain.outcome).question;
            let logs = StepLogs::of_chain(run.history(), &run.view(), &chain);
            Some(Self { chain, position: chains.event_count(), question, sentences, logs })
        })
    }

    /// Returns the chain of the caption that is current in `view`, if it has one.
    pub fn of_caption(run: &Session, view: &View, lang: Lang) -> Option<Self> {
        Self::new(run, run.caption_subject(view)?, lang)
    }

    pub fn numbered(&self) -> impl Iterator<Item = String> {
        self.sentences.iter().zip(1..).map(|(sentence, number)| format!("{number}. {sentence}"))
    }

    /// Returns the height of the sentences in this type size and width.
    pub fn height(&self, size: f64, width: f64) -> f64 {
        (self.lines(size, width).len() as f64 * 1.4 + 0.6) * size
    }

    fn lines(&self, size: f64, width: f64) -> Vec<String> {
        self.numbered().flat_map(|sentence| wrapped(&sentence, size, width - 2.0 * size, usize::MAX)).collect()
    }

    pub fn draw_sentences(&self, pen: &mut Pen, corner: Point, size: f64, width: f64) {
        for (line, number) in self.lines(size, width).iter().zip(1..) {
            let at = Point::new(corner.x + size, corner.y + 1.4 * size * f64::from(number));
            pen.text(at, line, TextStyle::plain(size, pen.palette.ink).anchored("start"));
        }
    }

    /// Draws the logs at each step side by side, each above its sentence.
    fn draw_strip(&self, pen: &mut Pen, rect: Rect, size: f64) {
        let column = rect.width / self.logs.len() as f64;
        let lines: Vec<_> = self.numbered().map(|it| wrapped(&it, size, column - size, usize::MAX)).collect();
        let text_height = 1.4 * size * lines.iter().map(Vec::len).max().unwrap_or(0) as f64;
        let width = (column - size) / (size / PAGE_TYPE_SIZE).max(1.0);
        let pictures: Vec<_> = self.logs.iter().map(|logs| logs.picture(width, true, pen.lang)).collect();
        let height = pictures.iter().map(|(_, size)| size.y).fold(1.0, f64::max);
        let zoom = ((column - size) / width).min((rect.height - text_height - size) / height).max(0.5);
        let top = rect.corner.y + ((rect.height - text_height - zoom * height) / 2.0).max(0.0);
        for (index, ((figure, _), lines)) in pictures.iter().zip(&lines).enumerate() {
            let left = rect.corner.x + column * index as f64 + size / 2.0;
            pen.svg.open("g", &[("transform", &zoom_transform(Point::new(left, top), zoom)), ("fill", "none")]);
            draw_figure(pen, figure);
            pen.svg.close("g");
            for (line, number) in lines.iter().zip(1..) {
                let at = Point::new(left, top + zoom * height + 1.4 * size * f64::from(number));
                pen.text(at, line, TextStyle::plain(size, pen.palette.ink).anchored("start"));
            }
        }
    }

    /// Covers a rectangle with the strip of steps, or else with the flow and the sentences below it.
    pub fn draw(&self, pen: &mut Pen, run: &Session, rect: Rect, size: f64) {
        rect.draw(pen, 0.0, pen.palette.bg, "");
        if !self.logs.is_empty() {
            return part::panels(|| self.draw_strip(pen, rect, size));
        }
        let flow = Rect { height: (rect.height - self.height(size, rect.width)).max(0.4 * rect.height), ..rect };
        draw_flow_so_far(pen, run, self.position, flow, Some(&self.chain));
        self.draw_sentences(pen, Point::new(rect.corner.x, rect.corner.y + flow.height), size, rect.width);
    }
}
