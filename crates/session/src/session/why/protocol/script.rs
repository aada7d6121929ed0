//! What the steps of a user's code rest on. The code does not say what it reads, so this follows its messages and
//! saves.

use super::Causes;
use crate::session::why::fact::{Fact, Meaning, Step};
use crate::session::why::record::{Reader, Record};
use crate::session::{EventKind, ReasonView};
use paxos_engine::node::Ballot;
use paxos_protocols::script::{Deed, Reason, ScriptNode};

impl Causes for ScriptNode {
    fn read(reader: &mut Reader<'_, '_>) {
        match reader.event.what {
            EventKind::Delivered(id) => reader.note(Fact::Receives(reader.record.messages[id as usize].name)),
            EventKind::Fired(_) => reader.note(Fact::TimesOut),
            _ => {}
        }
        for reason in &reader.event.reasons {
            match reason {
                // A client saves only the number of its request.
                ReasonView::Script(Reason::Did(Deed::Saved { fields, .. })) if !reader.node.is_client() => {
                    reader.note(Fact::Saves(fields.clone()));
                }
                ReasonView::Script(Reason::Did(Deed::Led(term))) if let Ok(round) = u32::try_from(*term) => {
                    reader.note(Fact::Elected { ballot: Ballot::new(round, reader.node), voters: Vec::new() });
                }
                _ if let Some(answer) = reason.told() => {
                    let asked = reader.last(|fact| matches!(fact, Fact::Asks(_)));
                    let request =
                        asked.and_then(|it| if let Fact::Asks(request) = it.fact { Some(request) } else { None });
                    reader.note(Fact::Answered {
                        request,
                        answer: answer.clone(),
                        call: None,
                        meaning: Meaning::Plain,
                    });
                }
                _ => {}
            }
        }
        reader.note_commits(|_| Vec::new());
    }

    fn grounds(step: &Step, record: &Record<'_>) -> Vec<Step> {
        let sent_by = || Some(record.messages[record.delivered(step.event)? as usize].sent_by);
        let event = match step.fact {
            Fact::Receives(_) => sent_by(),
            Fact::Asks(_) | Fact::TimesOut | Fact::Crashes | Fact::Restarts | Fact::Wiped => None,
            _ => Some(step.event),
        };
        let Some(steps) = event.map(|event| record.at(event)) else { return Vec::new() };
        let is_input =
            |fact: &Fact| matches!(fact, Fact::Receives(_) | Fact::Asks(_) | Fact::TimesOut | Fact::Saves(_));
        let mut grounds: Vec<Step> = steps.iter().filter(|it| is_input(&it.fact) && *it != step).cloned().collect();
        // A node that has restarted since its last save knows only what is on its disk.
        let changes_state = |fact: &Fact| matches!(fact, Fact::Saves(_) | Fact::Restarts | Fact::Wiped);
        let before = steps.first().and_then(|it| record.last_of(it.node, it.event.checked_sub(1)?, changes_state));
        grounds.extend(before.filter(|it| !matches!(it.fact, Fact::Saves(_))));
        grounds
    }

    fn endings(_record: &Record<'_>, _end: usize) -> Vec<Step> {
        Vec::new()
    }
}
