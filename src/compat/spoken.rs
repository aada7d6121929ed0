//! The released description of a node for screen readers.

use paxos_presentation::compat::protocol_of;
use paxos_presentation::drawing::stage::protocol::Faces;
use paxos_presentation::i18n::Lang;
use paxos_protocols::with_protocol;
use paxos_session::NodeView;

#[deprecated = "`Stage` describes its nodes itself"]
pub fn spoken(node: &NodeView, lang: Lang, need: u8) -> Vec<String> {
    let protocol = protocol_of(node.server.as_ref(), node.client.as_ref());
    match (&node.server, &node.client) {
        (Some(_), _) => with_protocol!(protocol, P => <P as Faces>::spoken_state(node, lang, need)),
        (None, Some(client)) => crate::page::panels::stage::log::spoken_client(protocol, client, lang),
        (None, None) => Vec::new(),
    }
}
