//! Released functions and catalogues that nothing in this project uses.
//!
//! A function is named after its released path, under which the root crate offers it.

pub mod catalogues;
pub mod diagram;
pub mod drawing;
pub mod drawing_stage_caption;
pub mod drawing_stage_room;
pub mod drawing_stage_shapes;

use crate::drawing::stage::face::{NodeFace, RoleCaption, face_in_ring};
use crate::drawing::stage::geometry::Ring;
use crate::drawing::stage::protocol::{Faces, client_caption, log_summary};
use crate::i18n::Lang;
use crate::i18n::order::order_verdict;
use crate::i18n::protocol::Names;
use crate::i18n::sessions::guarantee_verdict;
use paxos_engine::node::TimerPurpose;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{PrimaryOrder, SessionGuarantee};
use paxos_protocols::with_protocol;
use paxos_session::{ClientView, NodeView, ServerView, TimerView};

#[deprecated = "use `guarantee_verdict`"]
pub fn i18n_promises_verdict(lang: Lang, broken: SessionGuarantee) -> String {
    guarantee_verdict(lang, broken)
}

#[deprecated = "use `order_verdict`"]
pub fn i18n_zab_verdict(lang: Lang, broken: Option<PrimaryOrder>) -> String {
    order_verdict(lang, broken)
}

pub fn i18n_log_timer_words(lang: Lang, node: &NodeView, timer: &TimerView) -> (&'static str, &'static str) {
    let is_session_timer = node.client.is_none() && timer.waits == TimerPurpose::Session;
    let with_sessions = ProtocolName::ALL.into_iter().find(|protocol| protocol.keeps_log() && !protocol.keeps_store());
    let inferred = protocol_of(node.server.as_ref(), node.client.as_ref());
    let protocol = with_sessions.filter(|_| is_session_timer).unwrap_or(inferred);
    with_protocol!(protocol, P => <P as Names>::timer_words(node, timer, lang))
}

/// Infers the protocol from a node's views, for the released drawing functions that have no protocol parameter.
pub fn protocol_of(server: Option<&ServerView>, client: Option<&ClientView>) -> ProtocolName {
    let fits = |protocol: &ProtocolName| match (server, client) {
        (Some(server), _) => protocol.keeps_log() && protocol.has_connections() == server.epochs.is_some(),
        (None, Some(client)) => protocol.keeps_log() && protocol.keeps_store() == client.program.is_none(),
        (None, None) => !protocol.keeps_log(),
    };
    ProtocolName::ALL.into_iter().find(fits).unwrap_or_default()
}

#[deprecated = "use `face_in_ring`"]
pub fn drawing_stage_face_face_of(node: &NodeView, lang: Lang, need: u8, ring: &Ring) -> NodeFace {
    face_in_ring(protocol_of(node.server.as_ref(), node.client.as_ref()), node, lang, need, ring)
}

#[deprecated = "use `NodeFace::new`"]
pub fn drawing_stage_log_server_role(server: &ServerView, lang: Lang, need: u8) -> RoleCaption {
    with_protocol!(protocol_of(Some(server), None), P => <P as Faces>::server_caption(server, lang, need))
}

#[deprecated = "use `NodeFace::new`"]
pub fn drawing_stage_log_client_role(client: &ClientView, up: bool, lang: Lang) -> Option<RoleCaption> {
    client_caption(protocol_of(None, Some(client)), client, up, lang)
}

#[deprecated = "use `NodeFace::new`"]
pub fn drawing_stage_log_progress(server: &ServerView, lang: Lang) -> String {
    log_summary(protocol_of(Some(server), None), server, lang)
}

#[doc(hidden)]
impl NodeFace {
    #[deprecated = "use `new`"]
    pub fn of(node: &NodeView, lang: Lang, need: u8) -> Self {
        Self::new(protocol_of(node.server.as_ref(), node.client.as_ref()), node, lang, need)
    }
}
