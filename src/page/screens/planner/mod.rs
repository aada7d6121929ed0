//! *Plan a cluster*: a `form` for each layout, and the `results` of its outages.

mod form;
mod results;

use super::course::language_button;
use crate::i18n::Lang;
use crate::i18n::course::WelcomeWords;
use crate::i18n::planner::PlannerWords;
use crate::i18n::shell::ShellLabels;
use crate::page::browser::platform::{self, Timeout};
use crate::page::controls::hand_in::{HandInOutcome, copy_fragment};
use crate::page::effects::RunController;
use crate::page::state::route::Place;
use crate::page::state::{PageState, RouteAction};
use crate::plan::form::{MAX_LAYOUTS, PRESETS, PlanForm, address, forms_in};
use crate::plan::{DEFAULT_SEEDS, Survey, Table, zoo_cfg};
use std::rc::Rc;
use yew::{Component, Context, Html, Properties, html};

/// A survey waits for a pause in the typing, and then runs in slices that leave the form responsive.
const TYPING_MILLISECONDS: i32 = 250;
const SLICE_MILLISECONDS: f64 = 40.0;
/// The progress bar moves in this many steps, because painting can take longer than a slice.
const PROGRESS_STEPS: usize = 10;

pub fn planner(playground: &RunController, page: &PageState) -> Html {
    let ((visit, fragment), lang) = (page.plan.clone(), page.lang);
    let leave = playground.callback(|playground| playground.dispatch(RouteAction::LeaveCourse));
    html! {
        <>
            <header class="header course-bar">
                <b class="ellipsis">{ShellLabels::of(lang).name}</b>
                <a class="button quiet" href={Place::Contents.href()}>{WelcomeWords::of(lang).course}</a>
                {language_button(playground, lang)}
                <button type="button" class="button quiet leave-course" onclick={leave}>{WelcomeWords::of(lang).play}</button>
            </header>
            {for [html! { <Planner key={visit} playground={playground.clone()} {fragment} {lang} /> }]}
        </>
    }
}

#[derive(Properties, PartialEq)]
struct PlannerProps {
    playground: RunController,
    /// The address at which the screen opened.
    fragment: Rc<str>,
    lang: Lang,
}

enum Outcome {
    Playing(Box<Survey>),
    Done(Rc<Table>),
    /// A sentence that says why there is no table.
    Refused(String),
}

struct Layout {
    form: PlanForm,
    outcome: Outcome,
    /// The pasted `zoo.cfg`, and the sentences about it.
    pasted: (String, Vec<String>),
}

impl Layout {
    fn new(form: PlanForm, lang: Lang) -> Self {
        Self { outcome: start(&form, lang), form, pasted: Default::default() }
    }
}

fn start(form: &PlanForm, lang: Lang) -> Outcome {
    let survey = form.scenario(lang).and_then(|it| Survey::new(&it, DEFAULT_SEEDS).map_err(|error| error.text(lang)));
    survey.map_or_else(Outcome::Refused, |survey| Outcome::Playing(Box::new(survey)))
}

/// Most messages name a layout by its index.
enum PlannerMessage {
    Edit(usize, Box<dyn FnOnce(&mut PlanForm)>),
    Paste(usize, String),
    Compare,
    Remove(usize),
    Work,
    Copied(HandInOutcome),
}

struct Planner {
    layouts: Vec<Layout>,
    is_link_damaged: bool,
    copied: Option<HandInOutcome>,
    timer: Option<Timeout>,
}

impl Component for Planner {
    type Message = PlannerMessage;
    type Properties = PlannerProps;

    fn create(context: &Context<Self>) -> Self {
        let found = forms_in(&context.props().fragment);
        let is_link_damaged = found.is_none();
        let forms = found.filter(|forms| !forms.is_empty()).unwrap_or_else(|| vec![PlanForm::default()]);
        let layouts = forms.into_iter().map(|form| Layout::new(form, context.props().lang)).collect();
        Self { layouts, is_link_damaged, copied: None, timer: work_after(0, context) }
    }

    /// Translates the sentences about wrong fields.
    fn changed(&mut self, context: &Context<Self>, _old: &PlannerProps) -> bool {
        for layout in self.layouts.iter_mut().filter(|layout| matches!(layout.outcome, Outcome::Refused(_))) {
            layout.outcome = start(&layout.form, context.props().lang);
        }
        self.timer = work_after(0, context);
        true
    }

    fn update(&mut self, context: &Context<Self>, message: PlannerMessage) -> bool {
        let lang = context.props().lang;
        match message {
            PlannerMessage::Work => return self.work(context),
            PlannerMessage::Copied(outcome) => return self.copied.replace(outcome).is_none(),
            PlannerMessage::Edit(index, change) => {
                let layout = &mut self.layouts[index];
                change(&mut layout.form);
                layout.outcome = start(&layout.form, lang);
            }
            PlannerMessage::Paste(index, text) => match zoo_cfg::read(&text, &self.layouts[index].form, lang) {
                Ok((form, notes)) => self.layouts[index] = Layout { pasted: (text, notes), ..Layout::new(form, lang) },
                Err(_) if text.trim().is_empty() => self.layouts[index].pasted = (text, Vec::new()),
                Err(problem) => self.layouts[index].pasted = (text, vec![problem]),
            },
            PlannerMessage::Compare => {
                let mut form = self.layouts[0].form.clone();
                form.set_voters(if form.sites.len() > 2 { PRESETS[1] } else { PRESETS[3] });
                self.layouts.push(Layout::new(form, lang));
            }
            PlannerMessage::Remove(index) => drop(self.layouts.remove(index)),
        }
        (self.is_link_damaged, self.copied, self.timer) = (false, None, work_after(TYPING_MILLISECONDS, context));
        if let Some(fragment) = self.address() {
            context.props().playground.dispatch(RouteAction::PlanChanged(fragment));
        }
        true
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let (lang, words) = (context.props().lang, PlannerWords::of(context.props().lang));
        let (fragment, report) = (self.address(), context.link().callback(PlannerMessage::Copied));
        html! {
            <main class="reading planner">
                <h1 id="page-title" tabindex="-1">{WelcomeWords::of(lang).plan}</h1>
                <p class="reading-lead">{words.lead}</p>
                if self.is_link_damaged {
                    <p class="plan-problem" role="alert">{words.damaged}</p>
                }
                <div class="plan-forms">
                    {for self.layouts.iter().enumerate().map(|(index, it)| form::layout_form(it, index, self.layouts.len(), context))}
                </div>
                <div class="plan-actions">
                    if self.layouts.len() < MAX_LAYOUTS {
                        <button type="button" class="button" onclick={context.link().callback(|_| PlannerMessage::Compare)}>{words.compare}</button>
                    }
                    <button type="button" class="button" disabled={fragment.is_none()} onclick={move |_| copy_fragment(fragment.clone(), report.clone())}>
                        {words.copy_link}
                    </button>
                    <span role="status">{matches!(self.copied, Some(HandInOutcome::Copied(_))).then_some(words.copied)}</span>
                    {self.copied.as_ref().map(|outcome| outcome.field(words.link))}
                </div>
                {results::results(&self.layouts, lang)}
            </main>
        }
    }

    fn rendered(&mut self, _context: &Context<Self>, is_first: bool) {
        if is_first {
            platform::focus("page-title");
        }
    }
}

fn work_after(milliseconds: i32, context: &Context<Planner>) -> Option<Timeout> {
    let link = context.link().clone();
    Timeout::new(milliseconds, move || link.send_message(PlannerMessage::Work))
}

impl Planner {
    fn address(&self) -> Option<String> {
        address(&self.layouts.iter().map(|layout| &layout.form).collect::<Vec<_>>())
    }

    /// Plays one slice of the first unfinished survey. Returns whether the screen changes.
    fn work(&mut self, context: &Context<Self>) -> bool {
        let mut outcomes = self.layouts.iter_mut().map(|layout| &mut layout.outcome);
        let Some(outcome) = outcomes.find(|outcome| matches!(outcome, Outcome::Playing(_))) else { return false };
        let Outcome::Playing(mut survey) = std::mem::replace(outcome, Outcome::Refused(String::new())) else {
            return false;
        };
        let step = |(done, all): (usize, usize)| PROGRESS_STEPS * done / all.max(1);
        let (end, before) = (platform::now() + SLICE_MILLISECONDS, step(survey.progress()));
        *outcome = loop {
            if !survey.advance() {
                let refuse = |error: crate::plan::PlanError| Outcome::Refused(error.text(context.props().lang));
                break survey.finish().map_or_else(refuse, |table| Outcome::Done(Rc::new(table)));
            }
            if platform::now() > end {
                break Outcome::Playing(survey);
            }
        };
        self.timer = work_after(0, context);
        !matches!(outcome, Outcome::Playing(survey) if step(survey.progress()) == before)
    }
}

/// Names a layout if there are two.
fn layout_name(index: usize, count: usize, lang: Lang) -> String {
    let words = PlannerWords::of(lang);
    if count > 1 {
        crate::i18n::fill::fill(words.layout_named, &[("letter", &["A", "B"][index])])
    } else {
        words.layout.to_owned()
    }
}
