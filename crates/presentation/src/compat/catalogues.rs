//! Released catalogues whose texts now belong to several modules. New texts are not added here.

use crate::i18n::Lang;
use crate::i18n::check::CheckerWords;
use crate::i18n::comparison::ComparisonLabels;
use crate::i18n::connections::ConnectionWords;
use crate::i18n::dialogs::DialogLabels;
use crate::i18n::glossary::{COMMON_TERMS, Term};
use crate::i18n::lab::LabLabels;
use crate::i18n::shell::ShellLabels;
use crate::i18n::why::{CommonRuleWords, EventWords, StateLabels};
use crate::i18n::words::log::{LogStepWords, LogWords};
use crate::i18n::words::multipaxos::mistakes::MultiPaxosMistakeWords;
use crate::i18n::words::multipaxos::{MultiPaxosRuleWords, MultiPaxosStepWords, MultiPaxosWords};
use crate::i18n::words::synod::mistakes::SynodMistakeWords;
use crate::i18n::words::synod::{SynodLabWords, SynodRuleWords, SynodStateWords, SynodStepWords, SynodWords};
use crate::i18n::words::zab::mistakes::ZabMistakeWords;
use crate::i18n::words::zab::{ZabDialogWords, ZabRuleWords, ZabStepWords, ZabWords};
use crate::i18n::words::zookeeper::ZooKeeperDialogWords;
use crate::i18n::words::zookeeper::mistakes::ZooKeeperMistakeWords;
use crate::i18n::words::{multipaxos, synod, zab};
use paxos_engine::sim::Moment;
use paxos_session::View;

/// Defines a catalogue from the fields of others. `old=new` takes a field that has a new name.
macro_rules! released_catalogue {
    (@text $source:expr, $field:ident) => { $source.$field };
    (@text $source:expr, $old:ident $field:ident) => { $source.$field };
    ($name:ident $($source:ident { $($field:ident $(= $new:ident)?)* })*) => {
        #[derive(Debug)]
        pub struct $name { $($(pub $field: &'static str,)*)* }

        impl $name {
            pub const EN: Self = Self { $($($field: released_catalogue!(@text $source::EN, $field $($new)?),)*)* };
            pub const ZH: Self = Self { $($($field: released_catalogue!(@text $source::ZH, $field $($new)?),)*)* };

            pub fn of(lang: Lang) -> &'static Self {
                lang.pick(&Self::EN, &Self::ZH)
            }
        }
    };
}

released_catalogue! {
    ReleasedCheckWords
    CheckerWords { title about about_log oracle oracle_not proposed asked_for proposed_none asked_for_none from
        from_start from_here allowed_legend allowed_legend_here ballots crashes wipes breaks given_up allowed_breaks
        more_crashes most_states asked asked_agreement asked_agreement_in_slots asked_everything asked_property
        asked_value guess guess_safe guess_unsafe guess_can guess_cannot guess_none wrong_count start too_many too_large
        checks asked_start asked_here allowed another_run kept kept_about kept_changed kept_elsewhere again waiting
        paused progress progress_name pause resume cancel forget holds holds_about reached reached_already unreachable
        unreachable_about within within_about bound_states bound_depth bound_bytes violated violated_about
        broken_already no_memory stopped cut_short failed chance guessed_right guessed_wrong guessed_open play link
        steps why_shortest why_shortest_about dead_ends title_behind title_broken title_chosen title_covered sample
        sample_about sample_run sample_chosen sample_nothing untold next }
    ZabDialogWords { allowed_zab=budget next_zab=budget_advice }
}

released_catalogue! {
    ReleasedComparisonWords
    SynodWords { synod=name }
    ComparisonLabels { with without look both about same same_commands commands lost unanswered events nothing
        no_messages }
}

released_catalogue! {
    ReleasedDialogWords
    DialogLabels { close cancel copy copied copy_failed save_file gallery gallery_about gallery_current gallery_new
        gallery_single new_run new_nodes new_what new_single new_clients new_clients_hint new_wrong_clients
        new_nodes_hint new_quorum new_proposers new_proposers_hint new_seed new_seed_hint new_draw new_start new_title
        new_wrong_nodes new_wrong_proposers new_wrong_seed text text_about text_field text_apply text_discard text_draft
        text_error text_all_branches share share_about share_this_branch share_all_branches share_what share_moment
        share_from_start share_here share_link share_length share_end_state share_long share_too_large share_text
        share_embed share_embed_title keys keys_about keys_time keys_run keys_message keys_node keys_link key_space
        key_play key_step key_ends key_speed key_undo key_redo key_select key_walk key_escape key_lab key_deliver
        key_drop key_duplicate key_hold key_fire key_crash key_wipe key_isolate key_propose key_cut key_help properties
        properties_about holds fails agreement agreement_about validity validity_about one_value one_value_about
        votes_safe votes_safe_about learned_chosen learned_chosen_about proof chosen chosen_nothing chosen_by
        expectations expectation_met expectation_failed expectation_waiting trouble trouble_kept trouble_unfaithful
        unfaithful trouble_safe trouble_kept_safe trouble_text trouble_copy }
    MultiPaxosWords { gallery_multipaxos=gallery new_log=new_run }
    ZabDialogWords { gallery_zab=gallery new_zab=new_run new_zab_about=new_run_note }
    ZooKeeperDialogWords { gallery_zookeeper=gallery new_zookeeper=new_run }
}

released_catalogue! {
    ReleasedLabStepWords
    SynodLabWords { recovered_promise recovered_vote began_asked already_decided_why not_above not_above_why
        promised_first promised_higher promised_lower promised_again reports reports_none promise_written
        promise_unwritten stores stores_why stores_over refused_why voted_fits voted_below voted_replaces voted_keeps
        promise_counted_none promise_again_why promise_stale_why stale_promise_why late_promise_why proposes_free
        proposes_forced wrong_own wrong_report vote_counted_why vote_again_why votes_across_why learned learned_why
        learned_few_why learned_across_why learned_told learned_told_why known_already contradicted contradicted_why }
    EventWords { restarted_why=restarted_forgetful vote_written vote_unwritten chosen_why=chosen_wrong_rules
        duplicated_why=duplicated_unsure released_why=released_unsure }
}

released_catalogue! {
    ReleasedLabWords
    LabLabels { mistakes mistakes_on mistake quorums quorums_on quorums_meet quorums_apart }
    SynodMistakeWords { half_quorum half_quorum_who lose_promise lose_promise_who lose_vote lose_vote_who
        ignore_promises ignore_promises_who any_value any_value_who lowest_ballot_value lowest_ballot_value_who
        greatest_value greatest_value_who accept_unchecked accept_unchecked_who no_raise no_raise_who promise_unchecked
        promise_unchecked_who duplicate_promise duplicate_promise_who duplicate_vote duplicate_vote_who stale_promises
        stale_promises_who votes_across votes_across_who ballot_reuse ballot_reuse_who prepare_stores
        prepare_stores_who }
    ZabMistakeWords { ack_epoch_unwritten ack_epoch_unwritten_who commit_without_quorum commit_without_quorum_who
        ack_unwritten ack_unwritten_who skip_trunc skip_trunc_who active_unsynchronized active_unsynchronized_who
        old_epoch_proposal old_epoch_proposal_who forget_late_joiner forget_late_joiner_who epoch_first epoch_first_who
        snapshot_in_memory snapshot_in_memory_who }
    MultiPaxosMistakeWords { apply_twice apply_twice_who skip_gap skip_gap_who long_lease long_lease_who no_lease_margin
        no_lease_margin_who wide_window wide_window_who }
    ZooKeeperMistakeWords { admit_behind admit_behind_who late_event late_event_who expire_anywhere expire_anywhere_who
        retry_lost retry_lost_who torn_multi torn_multi_who close_applied close_applied_who herd herd_who no_fencing
        no_fencing_who skip_sync skip_sync_who }
}

released_catalogue! {
    ReleasedLogRuleWords
    MultiPaxosRuleWords { begin promise lead vote count voters apply heartbeat refused lease catch_up request }
    CommonRuleWords { client pass_over }
}

released_catalogue! {
    ReleasedLogStepWords
    MultiPaxosStepWords { recovered recovered_why began began_missed began_first began_again began_why promised
        promised_none promised_higher promised_again promised_why promised_snapshot already_promised
        already_promised_why refused refused_why promise_counted promise_counted_own promise_counted_why leads leads_why
        leads_open leads_ignoring gives_up not_needed not_needed_why gives_up_candidate gives_up_why reported
        reported_why fills fills_why proposes proposes_why has_to_wait has_to_wait_full has_to_wait_voters
        vote_not_needed vote_not_needed_why voted voted_why vote_counted vote_counted_own vote_counted_why knows_chosen
        knows_chosen_why knows_chosen_waits applied applied_why applied_idle passes_over passes_over_why answers
        answers_why voters_change voters_change_why voters_stay voters_stay_add voters_stay_remove asks_voters
        asks_voters_why promised_later promised_later_why no_member resigns resigns_why no_member_why asks_votes_again
        asks_votes_again_why asks_around asks_around_why asks_back asks_back_why asks_lease asks_lease_why grants
        grants_why grant_counted grant_counted_own grant_counted_why grant_not_needed grant_not_needed_why holds_lease
        holds_lease_why holds_lease_long lease_over lease_over_why grant_over grant_over_why bound bound_why
        bound_leader_why may_have_granted waits_grant waits_grant_why assumes_grant assumes_grant_why reads reads_why
        reads_long follows follows_why follows_state follows_state_why lags lags_why catches_up catches_up_why
        catches_up_snapshot catches_up_snapshot_why sends_state sends_state_why snapshot snapshot_why
        snapshot_voters_why installed installed_why queued queued_why forwards forwards_why no_leader
        no_leader_passed_on no_leader_why under_way under_way_why answered_why knows_no_more knows_all knows_all_why
        heartbeat hears_leader hears_leader_why heartbeat_why chosen chosen_why crashed_kept crashed_kept_log }
    LogStepWords { answered_before answered_before_why too_many too_many_why asks asks_why asks_again asks_again_why
        answered answered_done answered_before_it busy busy_why stale stale_why answer_nothing mistake mistake_why
        unsure nothing_yet crashed_client crashed_why crashed_client_why restarted_client healed_why }
}

released_catalogue! {
    ReleasedLogWords
    MultiPaxosWords { multipaxos=name }
    ZabWords { zab=name }
    LogWords { cluster cluster_plain follows follower candidate leads with_lease with_lease_wanted with_lease_held
        with_lease_asked with_lease_granted no_vote done log_empty log_down spoken_log spoken_log_empty spoken_candidate
        client_asks spoken_client spoken_idle strip strip_chosen strip_signs slot no_op cell_empty cell_snapshot
        cell_voted cell_gone cell_applied entry_of row_log row_log_text row_log_one row_log_none row_log_snapshot
        row_log_and row_role role_follower role_candidate role_leader role_leader_waiting row_follows row_commit
        row_commit_text row_store row_voters voters_from row_lease lease_held lease_asked lease_granted lease_assumed
        row_asked row_waits command row_server timer_election timer_election_in timer_heartbeat timer_heartbeat_in
        message_commit message_commit_text message_from message_votes message_votes_text message_snapshot
        message_snapshot_text kind_granted timer_lease timer_grant timer_lease_in timer_grant_in timer_retry
        timer_retry_in label_leads label_applied label_snapshot label_answered label_asks label_fills label_chosen }
}

released_catalogue! {
    ReleasedRuleWords
    SynodRuleWords { rule_request rule_begin rule_promise rule_propose rule_vote rule_learn rule_told rule_refused
        rule_timer }
    CommonRuleWords { rule_crash=crash rule_restart=restart rule_network=network }
}

released_catalogue! {
    ReleasedShellWords
    ShellLabels { name language_name skip stage why diagram time jumps why_short diagram_short untitled choose_scenario
        agreement_holds broken_agreement broken_validity broken_one_value broken_votes_safe broken_learned_chosen
        broken_skipped broken_stale broken_states details undo undo_of redo redo_of new_run check check_title lab text
        text_title share settings before_your_change to_start step_back play pause step to_end now scrubber
        scrubber_value scrubber_empty speed speed_value branches faults dismiss about_run open_in_playground
        opens_new_tab }
    SynodWords { cluster cluster_plain cluster_one }
}

released_catalogue! {
    ReleasedStateWords
    StateLabels { state state_changed state_pick all_nodes disk disk_note memory memory_note memory_none memory_blank
        row_promised row_timer message message_way message_sent message_end message_due message_under_way
        message_delivered message_reports message_higher message_value }
    SynodStateWords { row_vote row_wants row_leads row_promises row_proposes row_gave_up row_attempts row_learned
        row_votes heard_from semicolon learned_by_votes learned_from timer_timeout timer_backoff for_higher }
}

released_catalogue! {
    ReleasedStepWords
    SynodStepWords { recovered recovered_promise recovered_vote began began_asked began_no_quorum began_no_decision
        began_backed_off busy busy_why already_decided already_decided_why nothing_to_retry nothing_to_retry_why
        promise_counted promise_counted_vote promise_counted_none promise_counted_before stale_promise stale_promise_why
        late_promise late_promise_why proposes proposes_free proposes_forced proposes_forced_same gives_up gives_up_why
        stale_refusal stale_refusal_why promised promised_first promised_higher promised_reports promised_blank
        already_promised already_promised_why refused_promise refused_vote refused_why voted voted_why voted_replaces
        voted_again voted_again_why vote_counted vote_counted_why vote_counted_before vote_late vote_late_why
        learned_votes learned_votes_why learned_told learned_told_why known_already known_already_why contradicted
        contradicted_why chosen chosen_why crashed_why kept_nothing kept_promise kept_vote healed_why }
    EventWords { crashed_after crashed_after_why wanted wanted_why delivered delivered_none lost_hand lost_hand_why
        lost_network lost_network_why lost_cut lost_cut_why lost_down lost_down_why duplicated duplicated_why held
        held_why released released_why fired crashed restarted restarted_why wiped wiped_why cut cut_why healed
        partitioned set_loss set_duplication set_latency set_link_latency set_why impossible broken property_agreement
        property_validity property_one_value property_votes_safe property_learned_chosen breach_two_chosen
        breach_never_asked breach_two_values breach_unsafe breach_not_chosen breach_votes breach_no_votes breach_others
        breach_undecided }
}

released_catalogue! {
    ReleasedZabRuleWords
    ZabRuleWords { look vote settled discover accept synchronize take broadcast log commit deliver ping }
    CommonRuleWords { connection }
}

released_catalogue! {
    ReleasedZabStepWords
    ZabStepWords { recovered recovered_why looks restarted_blank looks_votes looks_oracle_names looks_leader_gone
        looks_leader_silent looks_old_epoch looks_hangs_up looks_follower_ahead looks_no_quorum looks_not_established
        looks_oracle looks_more_recent recency tells_vote tells_vote_why takes_vote takes_vote_first takes_vote_why
        counts_vote counts_vote_why joins_round joins_round_why old_round old_round_why old_round_observer tells_state
        tells_state_why quorum_agrees quorum_agrees_why counts_settled counts_settled_own counts_settled_confirmed
        counts_settled_self counts_settled_unconfirmed counts_settled_before follows follows_why follows_named
        leads_named leads leads_why keeps_for_later keeps_for_later_why does_not_lead does_not_lead_why info_counted
        info_noted observes info_noted_why info_counted_why tells_epoch tells_epoch_why new_epoch accepted_by
        new_epoch_why accepts_epoch accepts_epoch_why accepts_epoch_unwritten accepted_before accepted_before_why
        epoch_ack_counted epoch_ack_counted_why epoch_ack_not_counted epoch_ack_observes epoch_ack_before epoch_ack_late
        takes_epoch takes_epoch_why sync_nothing sync_nothing_why sync_diff sync_all_why sync_begins_why sync_empty_why
        sync_diff_why sync_log_why sync_trunc sync_trunc_why sync_trunc_diff sync_back_why sync_snap sync_snap_why
        sync_epoch_why sync_beginning_why queues queues_why is_brought_to is_there_why is_brought_to_why truncates
        truncates_why installs installs_empty installs_why installs_behind installs_empty_why takes_history
        takes_history_why takes_informed takes_new_leader takes_new_leader_why new_leader_acked new_leader_noted
        new_leader_acked_why established established_why established_early tells_up_to_date tells_up_to_date_why
        is_up_to_date is_up_to_date_why proposes proposes_why logs logs_why duplicate duplicate_why not_of_epoch
        not_of_epoch_why not_of_leader_why ack_counted ack_counted_own ack_not_needed ack_not_needed_why ack_counted_why
        waits_for_order waits_for_order_why commits commits_why commits_early notes_commit notes_commit_why delivered
        delivered_why delivered_idle answers answers_why took_snapshot took_snapshot_why pings pings_why answers_ping
        answers_ping_why heard heard_why has_quorum has_quorum_why learner_gone learner_gone_why noticed forwards
        forwards_why no_leader no_leader_why under_way under_way_why kept committed committed_why cut_why answered_why }
    ConnectionWords { broken broken_why lost lost_why vanished vanished_why stream_lost_also }
}

released_catalogue! {
    ReleasedZabWords
    ZabWords { looking looking_observer follows observes joins synchronizes elected discovery synchronization leads
        epoch epoch_accepted done history_empty quorum spoken_looking spoken_epochs spoken_log strip strip_committed
        strip_signs place cell_gone cell_logged cell_late cell_late_delivered cell_delivered row_accepted row_current
        row_history row_history_none row_history_text row_history_snapshot row_delivered row_delivered_text row_learners
        row_with_it role_looking role_discovery role_synchronization role_synchronized role_follower role_observer
        role_leader_discovery role_leader_synchronization role_leader role_leader_outstanding learner_connected
        learner_informed learner_in_epoch learner_syncing learner_synced learner_up_to_date message_vote
        message_vote_text message_state state_looking state_following state_leading message_zxid message_current
        message_not_counted kind_notification kind_snapshot zxid_none place_vote place_epoch label_leads label_looks
        label_elected label_follows label_epoch label_truncates label_snapshot label_compacts label_delivers
        label_committed label_serves timer_notify timer_notify_in timer_finalize timer_finalize_in timer_ping
        timer_ping_in timer_quorum timer_quorum_in timer_silence timer_silence_in timer_naming }
    ConnectionWords { label_broken break_connection command_break no_connection command_naming command_fire_of
        command_notice no_such_timer no_naming nothing_to_notice not_next mark_disconnected connection }
}

impl ReleasedShellWords {
    pub fn cluster_text(&self, view: &View, lang: Lang) -> String {
        self.current().cluster_text(view, lang)
    }

    pub fn verdict(&self, view: &View, lang: Lang) -> (bool, String) {
        self.current().verdict(view, lang)
    }

    pub fn moment_text(&self, moment: Moment) -> String {
        self.current().moment_text(moment)
    }

    fn current(&self) -> &'static ShellLabels {
        ShellLabels::of(if self.play == Self::ZH.play { Lang::Zh } else { Lang::En })
    }
}

pub const GLOSSARY: &[Term] = &{
    const PARTS: [&[Term]; 4] =
        [COMMON_TERMS, synod::glossary::TERMS, multipaxos::glossary::TERMS, zab::glossary::TERMS];
    let mut all = [COMMON_TERMS[0]; PARTS[0].len() + PARTS[1].len() + PARTS[2].len() + PARTS[3].len()];
    let (mut part, mut start) = (0, 0);
    while part < PARTS.len() {
        all.split_at_mut(start).1.split_at_mut(PARTS[part].len()).0.copy_from_slice(PARTS[part]);
        start += PARTS[part].len();
        part += 1;
    }
    all
};
