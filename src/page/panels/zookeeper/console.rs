//! A ZooKeeper client's console: its transcript and a command input.

use super::complete::{complete, unknown_command_hint};
use super::transcript::transcript;
use crate::page::browser::platform;
use crate::page::panels::proposal::ProposalReader;
use crate::page::panels::protocol::LogPanelProps;
use crate::page::state::model::{CommandValidator, Selection, Shared};
use crate::page::widgets::measure::use_size;
use paxos_drawing::hues::client_class;
use paxos_engine::node::{NodeId, TimerName};
use paxos_engine::sim::Command;
use paxos_i18n::Lang;
use paxos_i18n::fill::fill;
use paxos_i18n::navigation::LiveWords;
use paxos_i18n::words::zookeeper::{TreePanelWords, connection_text};
use paxos_protocols::zookeeper::ConsoleLine;
use paxos_protocols::zookeeper::tree::DataTree;
use paxos_session::{ClientView, RoleView, View, ZooKeeperClientView};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

#[component]
pub fn Console(props: &LogPanelProps) -> Html {
    let LogPanelProps { view, lang, selection, .. } = props;
    let words = TreePanelWords::of(*lang);
    let client = use_state_eq(|| NodeId::clients(1).next());
    // Follow the client that is selected on the stage or, in a lesson, the last one with news. The user can
    // still pick another one here.
    let on_stage = match selection {
        Some(Selection::Node(node)) if node.is_client() => Some(*node),
        _ if props.read_only => props.history.read(|history| history.last_served_client(view.position)),
        _ => None,
    };
    use_effect_with(on_stage, {
        let client = client.setter();
        move |on_stage| {
            if on_stage.is_some() {
                client.set(*on_stage);
            }
        }
    });
    let clients: Vec<NodeId> = view.nodes.iter().map(|node| node.id).filter(|id| id.is_client()).collect();
    let Some(id) = client.filter(|id| clients.contains(id)).or_else(|| clients.first().copied()) else {
        return Html::default();
    };
    let node = view.node(id);
    let program =
        node.and_then(|node| node.client.as_ref()).and_then(|client| Some((client, client.program.as_ref()?)));
    html! {
        <div class="console" role="group" aria-label={fill(words.console_of, &[("client", &lang.name(id))])}>
            <div class="console-head">
                for other in clients {
                    <button key={other.to_string()} type="button" class={classes!("chip", client_class(other))} aria-pressed={(other == id).to_string()}
                        onclick={let client = client.setter(); move |_| client.set(Some(other))}>{ lang.name(other).to_string() }</button>
                }
                if let Some(onclick) = &props.on_add_client {
                    <button type="button" class="chip" {onclick}>{words.add_client}</button>
                }
                <span class="console-state">{ lang.name(id).to_string() }{ lang.pick(": ", "：") }{ program.map_or_else(|| words.down.to_owned(), |(client, program)| status_text(id, client, program, view, *lang)) }</span>
            </div>
            <div class="console-window">
                <Lines lines={program.map_or_default(|(_, program)| program.lines.iter().cloned().collect::<Vec<_>>())} lang={*lang}
                    read_only={props.read_only} />
            </div>
            if !props.read_only {
                <CommandInput key={id.to_string()} {id} view={view.clone()} lang={*lang} on_command={props.on_command.clone()} refusal={props.refusal.clone()} />
            }
        </div>
    }
}

/// Describes the client's connection, the time until its session expires, and its pending request.
fn status_text(id: NodeId, client: &ClientView, program: &ZooKeeperClientView, view: &View, lang: Lang) -> String {
    let words = TreePanelWords::of(lang);
    let mut parts = vec![connection_text(program.connection, client.server, lang)];
    let timers = view.nodes.iter().flat_map(|node| &node.timers);
    let left = timers.filter(|timer| timer.name == Some(TimerName::Session(id))).map(|timer| timer.due_tick).max();
    if let Some(left) = left.map(|due| due.saturating_sub(view.moment.tick)) {
        parts.push(fill(words.session_left, &[("ticks", &left)]));
    }
    if let Some(first) = program.waiting.first() {
        parts.push(fill(words.waiting, &[("request", first)]));
        let mut roles = view.nodes.iter().filter_map(|node| node.server.as_ref()?.role.as_ref());
        parts.extend(
            (!roles.any(|role| matches!(role, RoleView::Leading(_)))).then(|| LiveWords::of(lang).no_leader.to_owned()),
        );
    }
    parts.join(" · ")
}

#[derive(Properties, PartialEq)]
struct LinesProps {
    lines: Vec<ConsoleLine>,
    read_only: bool,
    lang: Lang,
}

/// The number of lines rendered until the user scrolls back. Rendering all of them would slow down every seek.
const RENDERED_LINES: usize = 32;
/// Scrolling within this many pixels of the top renders the earlier lines.
const SCROLL_THRESHOLD: i32 = 60;

/// Scrolls to the last line in the next frame. Scrolling immediately would force an extra layout.
fn scroll_to_end(root: NodeRef) {
    platform::in_next_frame(move || {
        if let Some(element) = root.cast::<Element>() {
            // Firefox treats a much larger number, such as `i32::MAX`, as zero.
            element.set_scroll_top(element.scroll_height());
        }
    });
}

/// The transcript, scrolled to its end.
#[component]
fn Lines(props: &LinesProps) -> Html {
    let root = use_node_ref();
    let show_all = use_state_eq(|| false);
    // The distance from the top of the viewport to the end of the transcript. It is used to restore the scroll position
    // when earlier lines appear.
    let below = use_mut_ref(|| 0);
    use_effect_with(props.lines.clone(), {
        let (root, show_all) = (root.clone(), show_all.setter());
        move |_| {
            show_all.set(false);
            scroll_to_end(root);
        }
    });
    // Input hints shrink the transcript, so scroll again to keep the last lines visible.
    let size = use_size(&root);
    use_effect_with(size, {
        let (root, show_all) = (root.clone(), *show_all);
        move |_| {
            if !show_all {
                scroll_to_end(root);
            }
        }
    });
    use_effect_with(*show_all, {
        let (root, below) = (root.clone(), below.clone());
        move |show_all| {
            if let Some(element) = root.cast::<Element>().filter(|_| *show_all) {
                element.set_scroll_top(element.scroll_height() - *below.borrow());
            }
        }
    });
    let before = if *show_all { 0 } else { props.lines.len().saturating_sub(RENDERED_LINES) };
    let onscroll = {
        let show_all = show_all.setter();
        Callback::from(move |event: Event| {
            if let Some(element) =
                event.target_dyn_into::<Element>().filter(|one| before > 0 && one.scroll_top() < SCROLL_THRESHOLD)
            {
                *below.borrow_mut() = element.scroll_height() - element.scroll_top();
                show_all.set(true);
            }
        })
    };
    let words = TreePanelWords::of(props.lang);
    html! {
        <div class="console-lines" ref={root} tabindex="0" role="log" aria-label={words.console_lines} {onscroll}>
            if props.lines.is_empty() && !props.read_only {
                <p class="dim">{ words.console_empty }</p>
            }
            { transcript(&props.lines, before, props.read_only, props.lang) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CommandInputProps {
    id: NodeId,
    view: Shared<View>,
    lang: Lang,
    on_command: Callback<Command>,
    refusal: CommandValidator,
}

impl CommandInputProps {
    fn program(&self) -> Option<(&ClientView, &ZooKeeperClientView)> {
        let client = self.view.node(self.id)?.client.as_ref()?;
        Some((client, client.program.as_ref()?))
    }

    /// Returns the tree of the client's server.
    fn tree(&self) -> Option<&DataTree> {
        let (client, _) = self.program()?;
        Some(&self.view.node(client.server?)?.server.as_ref()?.tree.as_ref()?.tree)
    }

    /// Returns the previous commands, newest first.
    fn command_history(&self) -> Vec<String> {
        let lines = self.program().map(|(_, program)| program.lines.iter()).into_iter().flatten();
        let typed = lines.filter_map(|line| match line {
            ConsoleLine::Typed(text) => Some(text.to_string()),
            _ => None,
        });
        let mut typed: Vec<_> = typed.collect();
        typed.reverse();
        typed
    }
}

/// The command input. Tab completes, and the arrow keys recall previous commands.
#[component]
fn CommandInput(props: &CommandInputProps) -> Html {
    let words = TreePanelWords::of(props.lang);
    let field = use_node_ref();
    // A copy of the input's text, used only for the hints. Renders lag behind typing, so handlers read and write the
    // field itself.
    let line = use_state_eq(String::new);
    let back = use_mut_ref(|| 0_usize);
    // The text that the field held before the user began recalling commands.
    let draft = use_mut_ref(String::new);
    let candidates = use_state_eq(Vec::<String>::new);
    let reader = ProposalReader {
        node: props.id,
        protocol: props.view.protocol,
        refusal: props.refusal.clone(),
        lang: props.lang,
    };
    let problem = reader.read(line.trim()).err().filter(|_| !line.trim().is_empty());
    let oninput = {
        let (line, candidates) = (line.setter(), candidates.setter());
        Callback::from(move |event: InputEvent| {
            line.set(event.target_unchecked_into::<HtmlInputElement>().value());
            candidates.set(Vec::new());
        })
    };
    let onkeydown = {
        let (line, back, candidates) = (line.setter(), back.clone(), candidates.setter());
        let (typed, tree) = (props.command_history(), props.tree().cloned());
        Callback::from(move |event: KeyboardEvent| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            let (text, steps) = (field.value(), *back.borrow());
            let recall = |steps: usize| {
                if back.replace(steps) == 0 {
                    draft.replace(text.clone());
                }
                steps
                    .checked_sub(1)
                    .and_then(|index| typed.get(index).cloned())
                    .unwrap_or_else(|| draft.borrow().clone())
            };
            let text = match event.key().as_str() {
                // In an empty field Tab moves the focus.
                "Tab" if !text.is_empty() && !event.shift_key() => {
                    let completed = complete(&text, tree.as_ref());
                    candidates.set(completed.candidates);
                    completed.line
                }
                "ArrowUp" => recall((steps + 1).min(typed.len())),
                "ArrowDown" => recall(steps.saturating_sub(1)),
                _ => return,
            };
            field.set_value(&text);
            line.set(text);
            event.prevent_default();
        })
    };
    let submit = {
        let (field, line, on_command) = (field.clone(), line.setter(), props.on_command.clone());
        Callback::from(move |event: Event| {
            event.prevent_default();
            let Some(field) = field.cast::<HtmlInputElement>() else { return };
            if let Ok(command) = reader.read(field.value().trim()) {
                on_command.emit(command);
                field.set_value("");
                back.replace(0);
            }
            line.set(field.value());
        })
    };
    html! {
        <form class="console-form" onsubmit={submit.reform(Event::from)}>
            // Enter clicks this button even in a sandbox without `allow-forms`, where the form never submits.
            <button type="submit" class="visually-hidden" tabindex="-1" aria-hidden="true" onclick={submit.reform(Event::from)} />
            if !candidates.is_empty() {
                <p class="console-candidates">{ candidates.join("  ") }</p>
            }
            if let Some(problem) = problem {
                <p class="console-candidates" role="status">{ problem }</p>
                if let Some(all) = unknown_command_hint(&line) {
                    <p class="console-candidates">{ all }</p>
                }
            }
            <label><span aria-hidden="true">{ "›" }</span>
                <input type="text" ref={field} {oninput} {onkeydown} autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-label={words.type_here} placeholder={words.placeholder} />
            </label>
        </form>
    }
}
