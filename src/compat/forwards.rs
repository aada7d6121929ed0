//! Released methods and functions that have a new name or signature.
//!
//! A free function is named after its released path, under which the parent module re-exports it.

pub(super) mod catalogues;

use crate::drawing::stage::face::{NodeFace, RoleCaption, face_in_ring};
use crate::drawing::stage::geometry::Ring;
use crate::drawing::stage::protocol::{Faces, client_caption, log_summary};
use crate::engine::node::{Label, NodeId, Protocol, Quorums, Slot, TimerPurpose, Value};
use crate::engine::search::{Cluster, Model, Question, Search};
use crate::engine::sim::{Command, Event, Moment, ReplayedStep, Simulation, Timeline};
use crate::engine::world::{
    Broadcasts, Ledger, NodeHost, OrderViolation, PrimaryOrder, Property, Reads, SessionGuarantee, SessionViolation,
    Violation, World,
};
use crate::i18n::Lang;
use crate::i18n::order::order_verdict;
use crate::i18n::protocol::Names;
use crate::i18n::sessions::guarantee_verdict;
use crate::protocols::zookeeper::console::{ClientHandle, Ensemble, ZkRequest};
use crate::protocols::zookeeper::tree::{Acl, AclEntry, AuthId, DataTree, ErrorCode};
use crate::protocols::{ProtocolName, with_protocol};
use crate::scenario::Settings;
use crate::session::{CheckFrom, ClientView, NodeView, ServerView, Session, TimerView};
use std::cell::Ref;

#[doc(hidden)]
impl Acl {
    #[deprecated = "use `from_request`"]
    pub fn asked_for(entries: &[AclEntry], known: &[AuthId]) -> Result<Self, ErrorCode> {
        Self::from_request(entries, known)
    }
}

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
fn protocol_of(server: Option<&ServerView>, client: Option<&ClientView>) -> ProtocolName {
    let fits = |protocol: &ProtocolName| match (server, client) {
        (Some(server), _) => protocol.keeps_log() && protocol.has_connections() == server.epochs.is_some(),
        (None, Some(client)) => protocol.keeps_log() && protocol.keeps_store() == client.program.is_none(),
        (None, None) => !protocol.keeps_log(),
    };
    ProtocolName::ALL.into_iter().find(fits).unwrap_or_default()
}

#[doc(hidden)]
impl NodeFace {
    #[deprecated = "use `new`"]
    pub fn of(node: &NodeView, lang: Lang, need: u8) -> Self {
        Self::new(protocol_of(node.server.as_ref(), node.client.as_ref()), node, lang, need)
    }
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

#[cfg(feature = "page")]
#[deprecated = "`Stage` describes its nodes itself"]
pub fn ui_stage_log_spoken(node: &NodeView, lang: Lang, need: u8) -> Vec<String> {
    let protocol = protocol_of(node.server.as_ref(), node.client.as_ref());
    match (&node.server, &node.client) {
        (Some(_), _) => with_protocol!(protocol, P => <P as Faces>::spoken_state(node, lang, need)),
        (None, Some(client)) => crate::page::panels::stage::log::spoken_client(protocol, client, lang),
        (None, None) => Vec::new(),
    }
}

#[doc(hidden)]
impl DataTree {
    #[deprecated = "use `delete_ephemerals`"]
    pub fn clear_up(&mut self, session: u64) {
        self.delete_ephemerals(session)
    }
}

#[doc(hidden)]
impl Ensemble {
    #[deprecated = "use `take_notifications`"]
    pub fn take_told(&mut self) -> Vec<(usize, String)> {
        self.take_notifications()
    }
    #[deprecated = "use `reconnect`"]
    pub fn come_back(&mut self, index: usize) -> bool {
        self.reconnect(index)
    }
}

#[doc(hidden)]
impl ClientHandle {
    #[deprecated = "use `reconnect_requests`"]
    pub fn again(&self) -> Vec<ZkRequest> {
        self.reconnect_requests()
    }
}

#[doc(hidden)]
impl NodeId {
    #[deprecated = "use `host_index`"]
    pub fn place(self, node_count: u8) -> usize {
        self.host_index(node_count)
    }
    #[deprecated = "use `from_host_index`"]
    pub fn at_place(place: u8, node_count: u8) -> Option<Self> {
        Self::from_host_index(place, node_count)
    }
}

#[doc(hidden)]
impl Label {
    #[deprecated = "use `ballot_and_slot`"]
    pub fn place(&self) -> String {
        self.ballot_and_slot()
    }
}

#[doc(hidden)]
impl Quorums {
    #[deprecated = "use `intersect`"]
    pub fn meet(self, node_count: u8) -> bool {
        self.intersect(node_count)
    }
}

#[doc(hidden)]
impl Property {
    #[deprecated = "use `check`"]
    pub fn judge(self, ledger: &Ledger, quorums: Quorums, acceptor_count: u8) -> Option<Violation> {
        self.check(ledger, quorums, acceptor_count)
    }
    #[deprecated = "use `check_slot`"]
    pub fn judge_slot(self, slot: Slot, ledger: &Ledger, quorums: Quorums, acceptor_count: u8) -> Option<Violation> {
        self.check_slot(slot, ledger, quorums, acceptor_count)
    }
}

#[doc(hidden)]
impl<P: Protocol> NodeHost<P> {
    #[deprecated = "use `boot`"]
    pub fn first(id: NodeId, config: &P::Config) -> Self {
        Self::boot(id, config)
    }
    #[deprecated = "use `assert_invariants`"]
    pub fn assert_beliefs(&self, id: NodeId, config: &P::Config) {
        self.assert_invariants(id, config)
    }
}

#[doc(hidden)]
impl Reads {
    #[deprecated = "use `required_entries`"]
    pub fn has_to_know(&self, value: &Value) -> Slot {
        self.required_entries(value)
    }
}

#[doc(hidden)]
impl Broadcasts {
    #[deprecated = "use `has_reached`"]
    pub fn has_come_to(&self, server: NodeId, place: u64) -> bool {
        self.has_reached(server, place)
    }
}

#[doc(hidden)]
impl<P: Protocol> World<P> {
    #[deprecated = "use `host`"]
    pub fn place(&self, id: NodeId) -> Option<&NodeHost<P>> {
        self.host(id)
    }
    #[deprecated = "use `host_index`"]
    pub fn place_of(&self, id: NodeId) -> usize {
        self.host_index(id)
    }
    #[deprecated = "use `may_fire`"]
    pub fn may_run_out(&self, id: NodeId, timer: P::Timer) -> bool {
        self.may_fire(id, timer)
    }
}

#[doc(hidden)]
impl PrimaryOrder {
    #[deprecated = "use `check`"]
    pub fn judge(self, facts: &Broadcasts, voters: u8) -> Option<OrderViolation> {
        self.check(facts, voters)
    }
    #[deprecated = "use `check_slot`"]
    pub fn judge_at(self, slot: u64, facts: &Broadcasts, voters: u8) -> Option<OrderViolation> {
        self.check_slot(slot, facts, voters)
    }
}

#[doc(hidden)]
impl SessionGuarantee {
    #[deprecated = "use `check_slot`"]
    pub fn judge_at(self, slot: Slot, ledger: &Ledger) -> Option<SessionViolation> {
        self.check_slot(slot, ledger)
    }
}

#[doc(hidden)]
impl<P: Protocol<Request = Value>> Timeline<P> {
    #[deprecated = "use `last_replayed_step`"]
    pub fn step_again(&self) -> Ref<'_, Option<ReplayedStep<P>>> {
        self.last_replayed_step()
    }
    #[deprecated = "use `state_at_with`"]
    pub fn state_seen(
        &self,
        position: usize,
        moment: Moment,
        each: impl FnMut(&Event<P>, &Simulation<P>),
    ) -> Simulation<P> {
        self.state_at_with(position, moment, each)
    }
}

#[doc(hidden)]
impl<M: Model> Search<M> {
    #[deprecated = "use `random_walk`"]
    pub fn wander(&mut self, max_steps: u32, draw: impl FnMut(usize) -> usize) -> (Vec<M::Step>, M::State) {
        self.random_walk(max_steps, draw)
    }
    #[deprecated = "use `stop_at_memory_bound`"]
    pub fn takes_all_it_may(&mut self) {
        self.stop_at_memory_bound()
    }
    #[deprecated = "use `stop_out_of_memory`"]
    pub fn machine_is_full(&mut self) {
        self.stop_out_of_memory()
    }
}

#[doc(hidden)]
impl Question {
    #[deprecated = "use `without_argument`"]
    pub fn worded(protocol: ProtocolName) -> Vec<Question> {
        Self::without_argument(protocol)
    }
}

#[doc(hidden)]
impl<P: Protocol> Cluster<P> {
    #[deprecated = "use `with_questions`"]
    pub fn asked(self, questions: Vec<Question>) -> Self {
        self.with_questions(questions)
    }
}

#[doc(hidden)]
impl Session {
    #[deprecated = "use `comparison`"]
    pub fn beside(&self) -> Option<&Session> {
        self.comparison()
    }
    #[deprecated = "use `remaining_commands`"]
    pub fn to_come(&self, from: CheckFrom) -> Vec<Command> {
        self.remaining_commands(from)
    }
    #[deprecated = "use `search_digest`"]
    pub fn subject(&self, from: CheckFrom) -> u64 {
        self.search_digest(from)
    }
}

#[doc(hidden)]
impl Settings {
    #[deprecated = "use `comparison_settings`"]
    pub fn of_beside(&self) -> Option<Settings> {
        self.comparison_settings()
    }
    #[deprecated = "use `request_targets`"]
    pub fn asked(&self) -> Vec<NodeId> {
        self.request_targets()
    }
    #[deprecated = "use `compares_protocols`"]
    pub fn is_of_two_protocols(&self) -> bool {
        self.compares_protocols()
    }
}

#[doc(hidden)]
impl ProtocolName {
    #[deprecated = "use `has_connections` or `has_leader_oracle`"]
    pub fn broadcasts(self) -> bool {
        self.has_connections()
    }
}

/// Programs reach this type through `export::picture::moment::arranged`.
#[cfg(feature = "export")]
mod stage_picture {
    use crate::drawing::stage::geometry::{MessageRoute, Point};
    use crate::drawing::stage::lanes::Lanes;
    use crate::session::MessageView;

    impl crate::export::picture::stage::StagePicture {
        #[deprecated = "use `route`"]
        pub fn way(&self, message: &MessageView, lanes: &Lanes) -> MessageRoute {
            self.route(message, lanes)
        }
        #[deprecated = "use `direction`"]
        pub fn heading(&self, message: &MessageView) -> Point {
            self.direction(message)
        }
    }
}
