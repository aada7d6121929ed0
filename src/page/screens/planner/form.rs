//! The form that describes one layout.

use super::{Layout, Outcome, Planner, PlannerMessage, layout_name};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::planner::PlannerWords;
use crate::i18n::protocol::Names;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::segments::segments;
use crate::plan::MAX_SITES;
use crate::plan::form::{PRESETS, PlanForm};
use crate::protocols::with_protocol;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::{Callback, Context, Html, InputEvent, TargetCast, html};

struct Fields<'a> {
    form: &'a PlanForm,
    index: usize,
    link: &'a Scope<Planner>,
    lang: Lang,
    words: &'static PlannerWords,
}

pub(super) fn layout_form(layout: &Layout, index: usize, count: usize, context: &Context<Planner>) -> Html {
    let (lang, link) = (context.props().lang, context.link());
    let fields = Fields { form: &layout.form, index, link, lang, words: PlannerWords::of(lang) };
    let (words, name) = (fields.words, layout_name(index, count, lang));
    let on_paste = link.callback(move |event: InputEvent| {
        PlannerMessage::Paste(index, event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    html! {
        <section class="course-card plan-form" aria-label={name.clone()}>
            if count > 1 {
                <div class="reading-row">
                    <h2>{name}</h2>
                    <button type="button" class="button quiet" onclick={link.callback(move |_| PlannerMessage::Remove(index))}>{words.remove}</button>
                </div>
            }
            <div class="plan-columns">
                <div>{fields.choices()}{fields.sites()}</div>
                <div>{fields.round_trips()}{fields.timeouts()}</div>
            </div>
            <details>
                <summary>{words.paste}</summary>
                <textarea rows="6" spellcheck="false" aria-label={words.paste} value={layout.pasted.0.clone()} oninput={on_paste} />
                <div role="status">for note in &layout.pasted.1 { <p class="dim">{note.clone()}</p> }</div>
            </details>
            if let Outcome::Refused(problem) = &layout.outcome {
                <p class="plan-problem" role="alert">{problem.clone()}</p>
            }
        </section>
    }
}

impl Fields<'_> {
    fn edits<T: 'static>(&self, change: impl Fn(&mut PlanForm, T) + Copy + 'static) -> Callback<T> {
        let index = self.index;
        self.link.callback(move |value| PlannerMessage::Edit(index, Box::new(move |form| change(form, value))))
    }

    fn input(
        &self,
        kind: &'static str,
        name: String,
        field: impl Fn(&mut PlanForm) -> &mut String + Copy + 'static,
    ) -> Html {
        let typed = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
        let oninput = self.edits(move |form, text| *field(form) = text).reform(typed);
        // A number field would hide a half-typed “0.” from us, and then lose it.
        html! { <input type="text" inputmode={kind} spellcheck="false" aria-label={name} value={field(&mut self.form.clone()).clone()} {oninput} /> }
    }

    fn time(&self, name: String, field: impl Fn(&mut PlanForm) -> &mut String + Copy + 'static) -> Html {
        html! { <label><span>{name.clone()}</span>{self.input("decimal", name, field)}</label> }
    }

    fn choices(&self) -> Html {
        let (form, words) = (self.form, self.words);
        let title = |protocol| (protocol, with_protocol!(protocol, P => <P as Names>::title(self.lang)));
        let protocols: Vec<_> = PlanForm::protocols().map(title).collect();
        let preset = |voters: &'static [u8]| {
            let onclick = self.edits(move |form, _| form.set_voters(voters));
            let name = voters.iter().map(u8::to_string).collect::<Vec<_>>().join("+");
            html! { <button type="button" class="button" aria-pressed={form.has_voters(voters).to_string()} {onclick}>{name}</button> }
        };
        html! {
            <>
                {segments([words.protocol, words.second_protocol][self.index], &protocols, form.protocol, &self.edits(|form, it| form.protocol = it))}
                <div class="plan-presets" role="group" aria-label={words.presets}><span>{words.presets}</span>{for PRESETS.map(preset)}</div>
            </>
        }
    }

    fn sites(&self) -> Html {
        let (form, words) = (self.form, self.words);
        let has_observers = form.protocol.has_setting("observers");
        let row = |index: usize| {
            let named = |text| fill(text, &[("site", &form.sites[index].name), ("number", &(index + 1))]);
            html! {
                <tr>
                    <td>{self.input("text", named(words.name_of), move |form| &mut form.sites[index].name)}</td>
                    <td>{self.input("numeric", named(words.voters_in), move |form| &mut form.sites[index].voters)}</td>
                    if has_observers {
                        <td>{self.input("numeric", named(words.observers_in), move |form| &mut form.sites[index].observers)}</td>
                    }
                    <td>
                        <button type="button" class="button icon-button quiet" aria-label={named(words.remove_site)}
                            disabled={form.sites.len() == 1} onclick={self.edits(move |form, _| form.remove_site(index))}>{icon(Icon::Close)}</button>
                    </td>
                </tr>
            }
        };
        html! {
            <>
                <table class="plan-sites">
                    <thead><tr><th>{words.site}</th><th>{words.voters}</th>if has_observers { <th>{words.observers}</th> }<td /></tr></thead>
                    <tbody>{for (0..form.sites.len()).map(row)}</tbody>
                </table>
                if has_observers {
                    <p class="dim">{words.observers_about}</p>
                }
                if form.sites.len() < MAX_SITES {
                    <button type="button" class="link-button" onclick={self.edits(|form, _| form.add_site())}>{words.add_site}</button>
                }
            </>
        }
    }

    fn round_trips(&self) -> Html {
        let sites = &self.form.sites;
        let pairs = (0..sites.len()).flat_map(|one| (one + 1..sites.len()).map(move |other| (one, other)));
        let field = |(one, other): (usize, usize)| {
            self.time(format!("{} ↔ {}", sites[one].name, sites[other].name), move |form| {
                &mut form.sites[other].round_trips[one]
            })
        };
        html! {
            <fieldset>
                <legend>{self.words.round_trips}</legend>
                {for pairs.map(field)}
                {self.time(self.words.within_site.to_owned(), |form| &mut form.local_round_trip)}
            </fieldset>
        }
    }

    fn timeouts(&self) -> Html {
        let (form, words) = (self.form, self.words);
        html! {
            <fieldset>
                <legend>{words.timeouts}</legend>
                <div title={words.timeout_about}>{self.time(words.timeout.to_owned(), |form| &mut form.timeout)}</div>
                if form.protocol.has_setting("session") {
                    {self.time(words.session.to_owned(), |form| &mut form.session)}
                }
                if form.offers_stable_leader() {
                    <label class="plan-switch">
                        <input type="checkbox" checked={form.has_stable_leader} onchange={self.edits(|form, _| form.has_stable_leader ^= true)} />
                        {words.stable_leader}
                    </label>
                }
            </fieldset>
        }
    }
}
