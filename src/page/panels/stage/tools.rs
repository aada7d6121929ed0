//! The tools beside the stage. While a tool is chosen, one tap on a target acts without a menu.

use super::actions::{heal_between, isolate_or_rejoin, suggestion};
use crate::page::state::model::{Selection, Shared};
use crate::page::widgets::icons::{Icon, icon};
use paxos_engine::node::Value;
use paxos_engine::sim::{Command, NetworkLink};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::actions::ToolWords;
use paxos_session::View;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Tool {
    /// A tap opens the target's menu.
    #[default]
    Select,
    Deliver,
    Propose,
    Crash,
    Cut,
    Drop,
}

impl Tool {
    /// Returns the commands for a tap on a target. Returns none if the tool is not for such targets.
    pub fn commands(self, target: &Selection, view: &View, lang: Lang) -> Vec<Command> {
        let message = |id: &u32| view.messages.iter().find(|message| message.id == *id).map(|message| message.name);
        match (self, target) {
            (Self::Deliver, Selection::Message(id)) => {
                Vec::from_iter(message(id).map(|message| Command::Deliver { message, crash_after: None }))
            }
            (Self::Drop, Selection::Message(id)) => Vec::from_iter(message(id).map(Command::Drop)),
            (Self::Propose, Selection::Node(node)) => {
                let value = Value::new(&suggestion(view, lang)).ok();
                Vec::from_iter(value.map(|value| Command::Propose { node: *node, value, crash_after: None }))
            }
            (Self::Crash, Selection::Node(id)) => Vec::from_iter(
                view.node(*id).map(|node| if node.up { Command::Crash(*id) } else { Command::Restart(*id) }),
            ),
            (Self::Crash, Selection::Site(site)) => vec![super::sites::crash_or_restart(*site, view)],
            (Self::Cut, Selection::Site(site)) => vec![super::sites::isolate_or_rejoin(*site, view)],
            (Self::Cut, Selection::Node(id)) => isolate_or_rejoin(*id, view),
            (Self::Cut, &Selection::Link(from, to)) => match heal_between(from, to, view) {
                heals if heals.is_empty() => vec![Command::Cut(NetworkLink { from, to, both_ways: true })],
                heals => heals,
            },
            _ => Vec::new(),
        }
    }

    /// Returns the icon, the label, the accessible name, and the hint that shows while the tool is chosen.
    fn look(self, has_clients: bool, lang: Lang) -> (Icon, [&'static str; 3]) {
        let words = ToolWords::of(lang);
        let propose_hint = if has_clients { words.request_hint } else { words.propose_hint };
        match self {
            Self::Select => (Icon::Pointer, [words.select, words.select, ""]),
            Self::Deliver => (Icon::Arrow, [words.deliver, words.deliver_name, words.deliver_hint]),
            Self::Propose => (Icon::Plus, [words.propose, words.propose_name, propose_hint]),
            Self::Crash => (Icon::Bolt, [words.crash, words.crash_name, words.crash_hint]),
            Self::Cut => (Icon::Scissors, [words.cut, words.cut_name, words.cut_hint]),
            Self::Drop => (Icon::Bin, [words.drop_it, words.drop_name, words.drop_hint]),
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ToolsProps {
    /// Whether the user may act on the stage here.
    pub is_shown: bool,
    /// The chosen tool is reset whenever this changes.
    pub run: Option<u32>,
    /// A lesson needs only one tool, so it preselects that tool and hides the toolbar.
    #[prop_or_default]
    pub is_lesson: bool,
    pub view: Shared<View>,
    pub lang: Lang,
    /// The stage, which reads the chosen [`Tool`] from its context.
    pub children: Html,
}

#[component]
pub(crate) fn Tools(props: &ToolsProps) -> Html {
    let chosen = use_state_eq(|| None::<(Option<u32>, Tool)>);
    let has_clients = props.view.has_built_in_clients();
    let is_offered = |tool: &Tool| props.is_shown && (props.view.manual || *tool != Tool::Deliver);
    // In a manual run, most taps deliver a message.
    let picked = chosen.filter(|(run, _)| *run == props.run).map(|(_, tool)| tool);
    let defaults = [Some(Tool::Deliver), props.is_lesson.then_some(Tool::Crash)];
    let tool = picked.into_iter().chain(defaults.into_iter().flatten()).find(is_offered).unwrap_or_default();
    let button = |own: Tool| {
        let (sign, [label, name, _]) = own.look(has_clients, props.lang);
        let (chosen, run) = (chosen.setter(), props.run);
        let onclick = move |_| chosen.set(Some((run, if own == tool { Tool::Select } else { own })));
        html! { <button type="button" aria-label={name} aria-pressed={(own == tool).to_string()} {onclick}>{icon(sign)}{label}</button> }
    };
    let all = [Tool::Select, Tool::Deliver, Tool::Propose, Tool::Crash, Tool::Cut, Tool::Drop];
    html! {
        <div class="workbench">
            <ContextProvider<Tool> context={tool}>{props.children.clone()}</ContextProvider<Tool>>
            if props.is_shown && !props.is_lesson {
                <div class="tools" role="group" aria-label={ToolWords::of(props.lang).tools}>
                    {for all.into_iter().filter(is_offered).map(button)}
                </div>
                if tool != Tool::Deliver || !props.view.messages.is_empty() {
                    <p class="tool-hint">{tool.look(has_clients, props.lang).1[2]}</p>
                }
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_engine::node::NodeId;
    use paxos_session::Session;
    use paxos_session::scenario::parse;

    /// Taps a target, and returns the view afterwards.
    fn tap(session: &mut Session, tool: Tool, target: Selection) -> View {
        for command in tool.commands(&target, &session.view(), Lang::En) {
            session.execute(command).expect("a possible command");
        }
        session.view()
    }

    #[test]
    fn one_tap_acts_and_a_second_one_repairs() {
        let session = &mut Session::new(parse("paxos 1\nnodes 3\nmanual\n").expect("a scenario"));
        let [n1, n2] = [1, 2].map(|number| NodeId::new(number).expect("a node"));
        let prepares = tap(session, Tool::Propose, Selection::Node(n1)).messages;
        assert_eq!(tap(session, Tool::Drop, Selection::Message(prepares[1].id)).messages, prepares[..1]);
        assert!(tap(session, Tool::Deliver, Selection::Message(prepares[0].id)).nodes[1].disk_promised.is_some());
        for is_broken in [true, false] {
            assert_eq!(tap(session, Tool::Crash, Selection::Node(n2)).nodes[1].up, !is_broken);
            assert_eq!(tap(session, Tool::Cut, Selection::Link(n1, n2)).cuts.len(), if is_broken { 2 } else { 0 });
        }
        assert_eq!(Tool::Drop.commands(&Selection::Node(n1), &session.view(), Lang::En), []);
    }
}
