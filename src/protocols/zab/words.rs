//! Texts for Zab. They use these translations in addition to those for replicated logs:
//!
//! | English | 中文 |
//! | --- | --- |
//! | epoch, round (of an election) | 纪元、轮次 |
//! | transaction, zxid, history | 事务、zxid、历史 |
//! | discovery, synchronization, broadcast | 发现、同步、广播 |
//! | primary, observer, learner | 主服务器、观察者、学习者 |
//! | connection, to hang up | 连接、挂断 |
//! | delivered, committed | 交付、提交 |

pub(crate) mod glossary;
pub(crate) mod mistakes;

use crate::engine::node::{Kind, Label, Slot, TimerName};
use crate::i18n::fill::{catalogue, fill};
use crate::i18n::{Lang, faults};
use crate::protocols::zab::{Reason, Zxid};
use crate::session::{EventView, ReasonView};

catalogue! {
    /// Labels for server roles, disk contents and message fields.
    pub struct ZabWords {
        looking: "votes {leader} · {have}, needs {need}" | "投给 {leader} · {have} 票，需 {need}",
        looking_observer: "looks for a leader" | "寻找领导者",
        follows: "follows {leader}" | "跟随 {leader}",
        observes: "observes {leader}" | "观察 {leader}",
        joins: "joins {leader}" | "加入 {leader}",
        synchronizes: "syncs with {leader}" | "与 {leader} 同步中",
        elected: "elected · {have}/{need}" | "当选 · {have}/{need}",
        discovery: "epoch {epoch} · {have}/{need}" | "纪元 {epoch} · {have}/{need}",
        synchronization: "syncs epoch {epoch} · {have}/{need}" | "同步纪元 {epoch} · {have}/{need}",
        leads: "♛ leads epoch {epoch}" | "♛ 领导纪元 {epoch}",
        epoch: "epoch {current}" | "纪元 {current}",
        epoch_accepted: "epoch {current} → {accepted}" | "纪元 {current} → {accepted}",
        done: "delivered {commit}/{end}" | "已交付 {commit}/{end}",
        history_empty: "empty history" | "历史为空",
        quorum: "{have} of {total} in epoch {epoch}" | "{have}/{total} 在纪元 {epoch} 中",
        spoken_looking: "looks for a leader in round {round}: votes for {leader}, {have} of {need} agree" | "正在第 {round} 轮寻找领导者：投给 {leader}，{have}/{need} 一致",
        spoken_epochs: "has accepted epoch {accepted}; its history is of epoch {current}, and ends with {last}" | "已接受纪元 {accepted}；历史属于纪元 {current}，止于 {last}",
        spoken_log: "has delivered {commit} of {end:1 transaction|# transactions}" | "{end} 个事务中已交付 {commit} 个",
        strip: "The history: what each server has at each place" | "历史：每台服务器在每个位置上的内容",
        strip_committed: "committed" | "已提交",
        strip_signs: "dashed: on disk · filled: delivered · hatched: in a snapshot · struck out: no longer on disk" | "虚线框：已写盘 · 实底：已交付 · 斜纹：已并入快照 · 划去：已不在磁盘上",
        place: "place" | "位置",
        cell_gone: "{zxid}: {entry}, was on disk, and is no longer: cut off, or lost with the disk" | "{zxid}：{entry}，曾写盘，现已不在：被截去，或随磁盘丢失",
        cell_logged: "{zxid}: {entry}, on disk, not delivered yet" | "{zxid}：{entry}，已写盘，尚未交付",
        cell_late: "{zxid}: {entry}, not on disk yet" | "{zxid}：{entry}，尚未写盘",
        cell_late_delivered: "{zxid}: {entry}, delivered, not on disk yet" | "{zxid}：{entry}，已交付，尚未写盘",
        cell_delivered: "{zxid}: {entry}, on disk and delivered" | "{zxid}：{entry}，已写盘，已交付",
        row_accepted: "acceptedEpoch" | "acceptedEpoch",
        row_current: "currentEpoch" | "currentEpoch",
        row_history: "History" | "历史",
        row_history_none: "empty" | "空",
        row_history_text: "{count:1 transaction|# transactions}, on disk up to {last}" | "{count} 个事务，已写盘到 {last}",
        row_history_snapshot: "{count:1 transaction|# transactions}, on disk up to {last}; of {first:the first|the first #} only the snapshot" | "{count} 个事务，已写盘到 {last}；其中前 {first} 个只有快照",
        row_delivered: "Has delivered" | "已交付",
        row_delivered_text: "{commit:nothing yet|the first transaction|the first # transactions}" | "{commit:无|第一个事务|前 # 个事务}",
        row_learners: "Learners" | "学习者",
        row_with_it: "Voters with it" | "已加入的投票者",
        role_looking: "looks for a leader, round {round}: votes for {leader}, whose last is {zxid}; the same vote: {nodes}" | "寻找领导者，第 {round} 轮：投给 {leader}（止于 {zxid}）；同样投票的：{nodes}",
        role_discovery: "learner of {leader}: discovery" | "{leader} 的学习者：发现阶段",
        role_synchronization: "learner of {leader}: synchronization" | "{leader} 的学习者：同步阶段",
        role_synchronized: "learner of {leader}: has its history" | "{leader} 的学习者：已有它的历史",
        role_follower: "follower of {leader}" | "{leader} 的跟随者",
        role_observer: "observer of {leader}" | "{leader} 的观察者",
        role_leader_discovery: "elected: discovery" | "当选：发现阶段",
        role_leader_synchronization: "leader of epoch {epoch}: synchronization" | "纪元 {epoch} 的领导者：同步阶段",
        role_leader: "primary of epoch {epoch}" | "纪元 {epoch} 的主服务器",
        role_leader_outstanding: "primary of epoch {epoch}; {count:1 transaction is|# transactions are} not committed yet" | "纪元 {epoch} 的主服务器；{count} 个事务尚未提交",
        learner_connected: "connected" | "已连接",
        learner_informed: "told the epoch" | "已告知纪元",
        learner_in_epoch: "in the epoch" | "已加入纪元",
        learner_syncing: "is sent the history" | "正在接收历史",
        learner_synced: "has the history" | "已有历史",
        learner_up_to_date: "serves" | "提供服务",
        message_vote: "Votes for" | "投票给",
        message_vote_text: "{leader}: epoch {epoch}, last {zxid}" | "{leader}：纪元 {epoch}，止于 {zxid}",
        message_state: "Its sender is" | "发送者",
        state_looking: "looking" | "寻找中",
        state_following: "following" | "跟随中",
        state_leading: "leading" | "领导中",
        message_zxid: "zxid" | "zxid",
        message_current: "History of epoch" | "历史所属纪元",
        message_not_counted: "not to be counted" | "不计数",
        kind_notification: "Notification" | "选票",
        kind_snapshot: "the first {count:transaction|# transactions}" | "前 {count} 个事务",
        zxid_none: "{zxid} (empty)" | "{zxid}（空）",
        place_vote: "for {leader}, round {round}" | "投给 {leader}，第 {round} 轮",
        place_epoch: "of epoch {epoch}" | "纪元 {epoch}",
        label_leads: "leads epoch {epoch}" | "领导纪元 {epoch}",
        label_looks: "looks, round {round}" | "寻找领导者，第 {round} 轮",
        label_elected: "is elected" | "当选",
        label_follows: "follows {leader}" | "跟随 {leader}",
        label_epoch: "epoch {epoch}" | "纪元 {epoch}",
        label_truncates: "cuts off {lost:1 transaction|# transactions}" | "截去 {lost} 个事务",
        label_snapshot: "takes the snapshot" | "采用快照",
        label_compacts: "snapshot of {count:1 transaction|# transactions}" | "{count} 个事务做成快照",
        label_delivers: "delivers {entry}" | "交付 {entry}",
        label_committed: "{zxid} “{value}” is committed" | "{zxid}“{value}”已提交",
        label_serves: "serves" | "提供服务",
        timer_notify: "tells its vote at {tick}" | "{tick} 时告知选票",
        timer_notify_in: "tells its vote in {ticks}" | "{ticks} 拍后告知选票",
        timer_finalize: "settles on its vote at {tick}" | "{tick} 时认定当前选票",
        timer_finalize_in: "settles on its vote in {ticks}" | "{ticks} 拍后认定当前选票",
        timer_ping: "pings its learners at {tick}" | "{tick} 时 ping 学习者",
        timer_ping_in: "pings its learners in {ticks}" | "{ticks} 拍后 ping 学习者",
        timer_quorum: "looks for its quorum at {tick}" | "{tick} 时检查是否仍够法定人数",
        timer_quorum_in: "looks for its quorum in {ticks}" | "{ticks} 拍后检查是否仍够法定人数",
        timer_silence: "gives its leader up at {tick}, if it hears nothing" | "若一直没有消息，{tick} 时放弃领导者",
        timer_silence_in: "gives its leader up in {ticks}, if it hears nothing" | "若一直没有消息，{ticks} 拍后放弃领导者",
        timer_naming: "waits for the oracle to name a leader" | "等待预言者指定领导者",
        name: "Zab" | "Zab",
    }
}

catalogue! {
    /// Explanations of Zab steps.
    pub struct ZabStepWords {
        recovered: "{node} is back, with what its disk kept." | "{node} 重启，磁盘上的内容还在。",
        recovered_why: "It has accepted epoch {accepted}, and its history is of epoch {current}, up to {last}. Its log does not record commits: a leader will tell it, or it finds out as one." | "它已接受纪元 {accepted}，历史属于纪元 {current}，止于 {last}。日志不记录哪些已提交：领导者会告诉它，或者它自己当上领导者后得知。",

        looks: "{node} looks for a leader: round {round}." | "{node} 寻找领导者：第 {round} 轮。",
        restarted_blank: "Its disk was blank: no epoch accepted, no history." | "它的磁盘是空白的：没有接受过纪元，也没有历史。",
        looks_votes: "It votes for itself and tells every voter; a better vote may change its mind." | "它先投自己一票并告知每个投票者；见到更好的选票就会改投。",
        looks_observes: "An observer cannot be elected and its vote does not count, so it asks the voters who leads." | "观察者不能当选，它的票也不算数，所以它向投票者询问谁是领导者。",
        looks_oracle_names: "An oracle elects here, and will name a leader." | "这里由预言者选举，它会指定领导者。",
        looks_leader_gone: "Its connection with {leader} is gone." | "它与 {leader} 的连接已断。",
        looks_leader_silent: "It heard nothing of {leader} for too long." | "它太久没有收到 {leader} 的消息。",
        looks_old_epoch: "{leader} leads epoch {epoch}, but it has already accepted {accepted}. It can’t join until a new election brings an epoch that high." | "{leader} 的纪元是 {epoch}，而它已接受 {accepted}。在新的选举产生足够高的纪元之前，它无法加入。",
        looks_hangs_up: "It hangs up." | "它挂断连接。",
        looks_follower_ahead: "{follower} has accepted epoch {accepted}, which is above {epoch}." | "{follower} 已接受纪元 {accepted}，高于 {epoch}。",
        looks_no_quorum: "It leads, but heard only {have:one voter|# voters}, itself included, and needs {need}. Without a quorum nothing can be committed, so it gives up." | "它在领导，但连自己在内只收到 {have} 个投票者的消息，而需要 {need} 个。不足法定人数就什么都不能提交，于是它放弃。",
        looks_not_established: "It was elected, and hears a quorum, but has not become established for too long. It gives up: what holds it up may not hold up another." | "它已当选，收到的消息也达到法定人数，却迟迟没有确立。于是它放弃：阻碍它的，未必会阻碍别的服务器。",
        looks_oracle: "Here an oracle elects, and the oracle lets it look for another leader." | "这里由预言者选举；预言者让它另找领导者。",
        looks_more_recent: "{follower} has a more recent history ({theirs}) than its own ({ours}). The history of an epoch has to be the most recent of a quorum, so it must not lead." | "{follower} 的历史（{theirs}）比它自己的（{ours}）更新。纪元的历史必须是法定人数的服务器中最新的，所以它不能领导。",
        recency: "epoch {epoch}, {zxid}" | "纪元 {epoch}，{zxid}",
        tells_vote: "{node} tells every voter its vote: {leader}." | "{node} 告知每个投票者：自己投给 {leader}。",
        tells_vote_why: "It does so now and then for as long as round {round} lasts, since notifications may be lost." | "选票可能丢失，所以第 {round} 轮尚未结束时，它会不时告知。",
        takes_vote: "{node} now votes for {leader}, as {from} does." | "{node} 改投 {leader}，与 {from} 一样。",
        takes_vote_first: "{before} only observes and cannot lead, so the vote for any voter is better. It tells every voter." | "{before} 只是观察者，不能领导，所以投给任何投票者的票都更好。它告知每个投票者。",
        takes_vote_why: "The vote for {leader} (epoch {epoch}, {zxid}) is better than its former one for {before} (epoch {before_epoch}, {before_zxid}). Votes are compared by epoch, then by last zxid, then by server number. It tells every voter." | "投给 {leader} 的票（纪元 {epoch}，{zxid}）优于它原先投给 {before} 的（纪元 {before_epoch}，{before_zxid}）。选票依次比较纪元、最后的 zxid、服务器序号。它告知每个投票者。",
        counts_vote: "{node} counts the vote of {from} for {leader}. Its own choice has {have:1 vote|# votes}, and needs {need}." | "{node} 收到 {from} 投给 {leader} 的一票。它自己所选的现有 {have} 票，需要 {need} 票。",
        counts_vote_why: "That vote is not better than its own, so it keeps its own." | "那张选票并不优于自己的，所以它不改投。",
        joins_round: "{node} joins round {round}." | "{node} 加入第 {round} 轮。",
        joins_round_why: "{from} is in a later round. What it had counted was of an older one, and is void." | "{from} 处于更晚的轮次。它先前计的票属于旧轮次，全部作废。",
        old_round: "{node} passes over the vote of {from}." | "{node} 不计 {from} 的选票。",
        old_round_why: "It is of the earlier round {round}. {from} is told the present one, and will join." | "它属于更早的第 {round} 轮。{from} 会得知当前轮次，并加入。",
        old_round_observer: "It is of the earlier round {round}. {from} will hear of the present one from a voter." | "它属于更早的第 {round} 轮。{from} 会从投票者那里得知当前轮次。",
        tells_state: "{node} tells {to} where it stands." | "{node} 把自己的状态告诉 {to}。",
        tells_state_why: "{to} looks for a leader. If a quorum follows one already, it can join that." | "{to} 在寻找领导者。如果法定人数的服务器已经跟随某一台，它就可以加入。",
        quorum_agrees: "{node} sees a quorum agree on {leader}: it has {have:1 vote|# votes}, and needs {need}." | "{node} 看到法定人数的服务器一致投给 {leader}：有 {have} 票，需要 {need} 票。",
        quorum_agrees_why: "It waits a little longer, in case a better vote is still under way." | "它再稍等片刻，以防更好的选票还在途中。",
        counts_settled: "{node} hears that {from} has settled on {leader}. {leader} has {have:1 server|# servers} for it, and needs {need}." | "{node} 得知 {from} 已认定 {leader}。投给或已认定 {leader} 的有 {have} 台服务器，需要 {need} 台。",
        counts_settled_own: "{node} hears that {from} leads. {leader} has {have:1 server|# servers} for it, and needs {need}." | "{node} 得知 {from} 在领导。投给或已认定 {leader} 的有 {have} 台服务器，需要 {need} 台。",
        counts_settled_confirmed: "{leader} says itself that it leads: once a quorum is for it, it can be followed whatever the round." | "{leader} 自己也说在领导：只要认它的达到法定人数，不论哪一轮都可以跟随它。",
        counts_settled_self: "Votes of this round count too, its own among them. Once a quorum is for it, it is elected." | "这一轮的选票也计算在内，包括它自己的。一旦达到法定人数，它就当选。",
        counts_settled_unconfirmed: "{leader} has not said itself that it leads, so it waits: others may be mistaken." | "{leader} 自己还没有说在领导，所以它继续等待：别人可能弄错了。",
        counts_settled_before: "{from} settled on it in another round. That does not elect it in this one." | "{from} 是在另一轮认定它的，这不能使它在本轮当选。",
        follows: "{node} takes {leader} for its leader, and connects to it." | "{node} 认定 {leader} 为领导者，并连接到它。",
        follows_why: "A quorum voted so, or follows it already. It tells the highest epoch that it has accepted, {accepted}, so that a new epoch, if there is to be one, is above it." | "法定人数的服务器投票给它，或已经跟随它。已接受的最高纪元是 {accepted}，也一并告知领导者：若要开始新纪元，就能高于它。",
        follows_named: "An oracle, which elects here, has named it. It tells the highest epoch that it has accepted, {accepted}, so that a new epoch, if there is to be one, is above it." | "这里由预言者选举，是它指定的。已接受的最高纪元是 {accepted}，也一并告知领导者：若要开始新纪元，就能高于它。",
        leads_named: "An oracle, which elects here, has named it. That is only a guess at a good leader: nothing is safe before a quorum takes part in its epoch and has its history." | "这里由预言者选举，是它指定的。当选只是推测它适合领导：在法定人数的服务器加入它的纪元、拥有它的历史之前，什么都还没有保证。",
        leads: "{node} is elected in round {round}." | "{node} 在第 {round} 轮当选。",
        leads_why: "A quorum voted for it. That is only a guess at a good leader: nothing is safe before a quorum takes part in its epoch and has its history." | "法定人数的服务器投票给它。当选只是推测它适合领导：在法定人数的服务器加入它的纪元、拥有它的历史之前，什么都还没有保证。",

        keeps_for_later: "{node} keeps {from} waiting." | "{node} 让 {from} 稍候。",
        keeps_for_later_why: "{from} takes it for the leader already, and it does not know yet whether it is." | "{from} 已经认它为领导者，而它自己还不知道是不是。",
        does_not_lead: "{node} hangs up on {from}." | "{node} 挂断与 {from} 的连接。",
        does_not_lead_why: "It does not lead, so {from} cannot follow it. {from} will notice, and look again." | "它不是领导者，{from} 跟随它没有用。{from} 会察觉，并重新寻找。",
        info_counted: "{node} counts {from}, which has accepted epoch {accepted}: {have} by now, and it needs {need}." | "{node} 得知 {from} 已接受纪元 {accepted}：现有 {have} 台，需要 {need} 台。",
        info_noted: "{node} notes that {from} takes part, and has accepted epoch {accepted}." | "{node} 得知 {from} 要加入，并已接受纪元 {accepted}。",
        observes: "It observes, so it does not count towards a quorum." | "它是观察者，不计入法定人数。",
        info_noted_why: "It observes, so it does not count towards a quorum; but the next epoch is above what it has accepted, too." | "它是观察者，不计入法定人数；但下一个纪元也要高于它已接受的。",
        info_counted_why: "With a quorum of these it can choose an epoch above any that a quorum had accepted before they reported." | "报告达到法定人数，它就能选出一个纪元，高于报告之前凑足过法定人数的任何纪元。",
        tells_epoch: "{node} tells {to} its epoch: {epoch}." | "{node} 把纪元 {epoch} 告诉 {to}。",
        tells_epoch_why: "The epoch is already chosen. A latecomer joins it, unless it has accepted a higher one." | "纪元已经确定。后来者也加入它，除非已接受了更高的纪元。",
        new_epoch: "{node} chooses epoch {epoch}." | "{node} 确定纪元 {epoch}。",
        accepted_by: "{node}: {epoch}" | "{node}：{epoch}",
        new_epoch_why: "One above the highest that any of those who follow it has accepted, and it itself ({list}). It writes that down before anybody hears of it." | "它自己和跟随它的服务器已接受的纪元（{list}）中，取最高的再加一。它先写盘，再告诉别人。",
        accepts_epoch: "{node} accepts epoch {epoch}." | "{node} 接受纪元 {epoch}。",
        accepts_epoch_why: "{before:It had accepted none before.|It is above 1, which it had accepted.|It is above #, which it had accepted.} From now on it takes part in nothing below. That is on its disk before the answer leaves, which tells how recent its history is." | "{before:它此前没有接受过纪元。|它高于先前接受的 1。|它高于先前接受的 #。}从此它不再参与更低的纪元。先写盘，再回答；回答还说明自己的历史有多新。",
        accepts_epoch_unwritten: "{before:It had accepted none before.|It is above 1, which it had accepted.|It is above #, which it had accepted.} It answers before that is on its disk: after a crash in between it would not know what it has promised." | "{before:它此前没有接受过纪元。|它高于先前接受的 1。|它高于先前接受的 #。}它不等写盘就回答：若此间崩溃，它就不知道自己答应过什么。",
        accepted_before: "{node} has accepted epoch {epoch} before." | "{node} 先前已接受过纪元 {epoch}。",
        accepted_before_why: "It answers, but must not be counted again: it may have counted for another leader." | "它会回答，但不能再计数：它也许已经算在别的领导者那里。",
        epoch_ack_counted: "{node} has {from} in its epoch: {have} of {need}." | "{from} 加入 {node} 的纪元，计为 {have}/{need}。",
        epoch_ack_counted_why: "A server in this epoch takes part in none below. Once a quorum has joined, no older leader can get a new proposal committed." | "加入此纪元的服务器不再参与更低的纪元。一旦达到法定人数，旧领导者的新提案就再也无法提交。",
        epoch_ack_not_counted: "{node} lets {from} into its epoch, without counting it." | "{node} 让 {from} 加入纪元，但不计数。",
        epoch_ack_observes: "It observes, and has no vote." | "它是观察者，没有投票权。",
        epoch_ack_before: "It had accepted this epoch before, and may have counted for another leader." | "它先前已接受过此纪元，也许已经算在别的领导者那里。",
        epoch_ack_late: "A quorum takes part already." | "加入的早已达到法定人数。",

        takes_epoch: "{node} makes its history that of epoch {epoch}." | "{node} 把自己的历史定为纪元 {epoch} 的历史。",
        takes_epoch_why: "A quorum takes part, and none of it is more recent: so its history ({history:empty|1 transaction|# transactions}) holds all that earlier epochs committed. It writes currentEpoch, and brings the others to it." | "法定人数的服务器已加入，而且其中没有谁比它更新：所以它的历史（{history:空|1 个事务|# 个事务}）包含更早的纪元提交的所有事务。它写下 currentEpoch，并让其他服务器与它同步。",
        lost_commit: "“{value}” ({zxid}) was committed and then lost: the history of {leader} lacks it." | "“{value}”（{zxid}）曾经提交，后来丢失了：{leader} 的历史中没有它。",
        lost_answered: "A client was told that it was done." | "客户端曾被告知它已完成。",
        lost_unnoticed: "No server in its quorum is more recent, so {leader} cannot notice the loss." | "加入纪元的服务器中没有谁更新，所以 {leader} 察觉不到丢失。",
        lost_replaced: "The leader’s history wins, although {learner} had kept the transaction." | "尽管 {learner} 保存了这个事务，仍以领导者的历史为准。",
        lost_kept: "DIFF compares only zxids, so {learner} keeps it, and the two histories differ." | "DIFF 只比较 zxid，所以 {learner} 仍保留它，两者的历史并不相同。",
        lost_diff: "{leader} takes the history of {learner} for a part of its own: DIFF." | "{leader} 误以为 {learner} 的历史是自己历史的一部分：DIFF。",
        sync_nothing: "{node} has nothing to bring {learner} up with: an empty DIFF." | "{node} 不必为 {learner} 补发历史：空的 DIFF。",
        sync_nothing_why: "{learner} ends with {last}, just where it is to be brought." | "{learner} 止于 {last}，正是要同步到的位置。",
        sync_diff: "{node} sends {learner} what it lacks: DIFF." | "{node} 把 {learner} 缺少的事务发给它：DIFF。",
        sync_all_why: "The history of {learner} is empty: it gets the state to which that of {node} has led, not one transaction after the other." | "{learner} 的历史为空：它得到 {node} 的历史所形成的状态，而不是逐个事务。",
        sync_begins_why: "Neither has a committed transaction. {learner} takes over that the epoch has begun." | "双方都没有已提交的事务。{learner} 由此得知纪元已经开始。",
        sync_empty_why: "{learner} ends with {last}, and {node} has no committed transaction: its empty state takes the place of that history." | "{learner} 止于 {last}，而 {node} 没有已提交的事务：它的空状态取代那段历史。",
        sync_diff_why: "{learner} ends with {last}. All that follows, up to {to}, {node} still has at hand, and sends." | "{learner} 止于 {last}。其后直到 {to} 的，{node} 手边都还有，于是发过去。",
        sync_log_why: "{learner} ends with {last}. All that follows, up to {to}, is more than {node} keeps at hand, but it still has it in its log on disk, and sends it." | "{learner} 止于 {last}。其后直到 {to} 的，比 {node} 手边保留的多，但磁盘上的日志里都还有，于是发过去。",
        sync_trunc: "{node} tells {learner} to cut off all behind {to}: TRUNC." | "{node} 要求 {learner} 截去 {to} 之后的一切：TRUNC。",
        sync_trunc_why: "{learner} has transactions up to {last} that are not in the history of this epoch. No earlier epoch committed them: otherwise one of the quorum would have had them." | "{learner} 有到 {last} 为止的事务，不在此纪元的历史之中。更早的纪元没有提交过它们：否则加入纪元的服务器中必有一台拥有它们。",
        sync_trunc_diff: "{node} tells {learner} to go back, and sends what follows: TRUNC." | "{node} 要求 {learner} 退回，再发送其后的内容：TRUNC。",
        sync_back_why: "{learner} ends with {last}, which is not committed yet. It goes back to {to}, the last that is, and is sent the rest again." | "{learner} 止于 {last}，而它尚未提交。它先退回到已提交的 {to}，其后的再重新发送。",
        sync_snap: "{node} sends {learner} its state: SNAP." | "{node} 把状态发给 {learner}：SNAP。",
        sync_snap_why: "{learner} ends with {last}. The log of {node} has no transaction that old, or what follows is long beside the state: so it sends the state." | "{learner} 止于 {last}。{node} 的日志中没有那么早的事务，或者其后的内容与状态相比太长：因此发送状态。",
        sync_epoch_why: "The last transaction of {learner}, {last}, is none of this history, and the next one here is of another epoch. Logs are cut off within an epoch only: so the state takes the place of its own." | "{learner} 的最后一个事务 {last} 不属于这个历史，而这里的下一个事务属于另一个纪元。日志只在同一纪元之内截断：因此以状态取代它自己的。",
        sync_beginning_why: "{learner} ends with {last}, the beginning of an epoch from which it has no transaction. No log has that zxid, so it gets the state." | "{learner} 止于 {last}，即某个纪元的开端，而它没有该纪元的任何事务。日志里没有这个 zxid，因此发送状态。",
        queues: "{node} sends {learner} what is under way as well: {count:1 transaction|# transactions}." | "{node} 把在途的 {count} 个事务也发给 {learner}。",
        queues_why: "That was broadcast before {learner} came to be in sync this time. Left out, it would be a gap." | "它们广播时，{learner} 这一次还没有同步。少了它们就会出现空缺。",
        is_brought_to: "{node} is to be brought to {to}." | "{node} 将同步到 {to}。",
        is_there_why: "It has all of that already: nothing of it follows." | "它已经全部拥有：不会再发来其中的内容。",
        is_brought_to_why: "What it lacks follows on this connection, in order." | "它缺少的内容将按序在此连接上到来。",
        truncates: "{node} cuts off all behind {to}: {lost:nothing|1 transaction|# transactions}." | "{node} 截去 {to} 之后的一切：{lost:没有事务|1 个事务|# 个事务}。",
        truncates_why: "Its leader had committed none of that when it sent TRUNC. The leader resends any of it that is in its own history." | "领导者发出 TRUNC 时，还没有提交其中任何内容。其中属于领导者历史的，会重新发来。",
        installs: "{node} takes over the state of {count:the first transaction|the first # transactions}." | "{node} 采用前 {count} 个事务之后的状态。",
        installs_empty: "{node} takes over a state that is still empty." | "{node} 采用仍为空的状态。",
        installs_why: "It reaches up to {last}, and all in it is committed." | "它止于 {last}，其中的事务都已提交。",
        installs_behind: "What comes with it besides, {behind:1 transaction|# transactions}, goes into its log: it will be told whether that is committed." | "另外附带的 {behind} 个事务写入日志：是否已提交，之后会得知。",
        installs_empty_why: "Its leader had no committed transaction to send. The empty state replaces any history of its own." | "领导者当时没有已提交的事务可发。空状态取代它自己原有的历史。",
        takes_history: "{node} writes {zxid} “{operation}” down." | "{node} 写下 {zxid}“{operation}”。",
        takes_history_why: "It belongs to the history of the epoch. It is not delivered before UPTODATE." | "它属于此纪元的历史。收到 UPTODATE 之前不会交付。",
        takes_informed: "It observes: its leader tells it only what is committed. It acknowledges nothing." | "它是观察者：领导者只把已提交的告诉它。它不发确认。",
        takes_new_leader: "{node} has the history of epoch {epoch}." | "{node} 已有纪元 {epoch} 的历史。",
        takes_new_leader_why: "From now on its history is of this epoch: that is on its disk, as currentEpoch, before it says so." | "从此它的历史属于这个纪元：先把 currentEpoch 写盘，再回答。",
        new_leader_acked: "{node} knows that {from} has its history: {have:1 voter has|# voters have} it, and it takes {need}." | "{node} 得知 {from} 已有它的历史：有 {have} 个投票者，需要 {need} 个。",
        new_leader_noted: "{node} knows that {from} has its history." | "{node} 得知 {from} 已有它的历史。",
        new_leader_acked_why: "Once a quorum has it, every later epoch begins with it." | "一旦法定人数的服务器拥有它，以后的每个纪元都以它开始。",
        established: "{node} is established: the primary of epoch {epoch}." | "{node} 已确立：成为纪元 {epoch} 的主服务器。",
        established_why: "A quorum has its history ({history:empty|1 transaction|# transactions}) on disk, so all of it is committed. From now on it broadcasts." | "法定人数的服务器已把它的历史（{history:空|1 个事务|# 个事务}）写盘，所以其中全部都已提交。从现在起它开始广播。",
        established_early: "It does not wait until a quorum has its history ({history:empty|1 transaction|# transactions}) on disk: “{mistake}”. From now on it broadcasts." | "它不等法定人数的服务器把它的历史（{history:空|1 个事务|# 个事务}）写盘：“{mistake}”。从现在起它开始广播。",
        tells_up_to_date: "{node} tells {to} that it may serve." | "{node} 告诉 {to} 可以提供服务了。",
        tells_up_to_date_why: "All is committed up to {committed}." | "到 {committed} 为止都已提交。",
        is_up_to_date: "{node} serves from here on." | "{node} 从此提供服务。",
        is_up_to_date_why: "Its leader is established, and all is committed up to {committed}." | "它的领导者已确立，到 {committed} 为止都已提交。",

        proposes: "{node} broadcasts “{operation}” as {zxid}." | "{node} 以 {zxid} 广播“{operation}”。",
        proposes_why: "It is the primary: it has delivered all of lower epochs, and what it broadcasts itself stays in order. It goes to every follower that was sent its history, and to its own disk beside that." | "它是主服务器：更低纪元的事务都已交付，自己广播的也保持次序。发给每个已收到其历史的跟随者，同时写自己的磁盘。",
        logs: "{node} writes {zxid} “{operation}” down." | "{node} 写下 {zxid}“{operation}”。",
        logs_why: "It follows this leader, and everything on a connection arrives in order: so it has all before it. It acknowledges once it is on disk." | "它跟随这个领导者，而连接上的一切按序到达，所以之前的事务它都有。写盘之后再确认。",
        logs_stranger: "It no longer follows the sender, and should have refused the proposal." | "它已不再跟随发送者，本应拒绝这个提案。",
        logs_unwritten: "It acknowledges before its disk has the transaction, so a crash can lose what the leader has counted." | "它不等写盘就确认，所以一旦崩溃，领导者已经计入的事务就可能丢失。",
        duplicate: "{node} does not write {zxid} down." | "{node} 不写下 {zxid}。",
        duplicate_why: "It is not above the last transaction on its disk: it came with the history already." | "这个事务不高于磁盘上的最后一个：它早已随历史到来。",
        not_of_epoch: "{node} takes no notice of {zxid}, which {from} sent." | "{node} 不理会 {from} 发来的 {zxid}。",
        not_of_epoch_why: "That is not of the epoch that it follows." | "这个事务不属于它所跟随的纪元。",
        not_of_leader_why: "{from} is not its leader now. It hangs up, so that {from} notices." | "{from} 现在不是它的领导者。它挂断连接，好让 {from} 察觉。",
        ack_counted: "{node} counts that {from} has {zxid}: {have} of {need}." | "{node} 收到 {from} 对 {zxid} 的确认，计为 {have}/{need}。",
        ack_counted_own: "{node} counts its own disk for {zxid}: {have} of {need}." | "{node} 自己已把 {zxid} 写盘，计为 {have}/{need}。",
        ack_not_needed: "{node} needs the acknowledgement of {zxid} by {from} no more." | "{node} 不再需要 {from} 对 {zxid} 的确认。",
        ack_not_needed_why: "It has already committed that transaction." | "它已经提交了这个事务。",
        ack_counted_why: "It commits at {need:1 acknowledgement|# acknowledgements}, once all earlier transactions are committed." | "得到 {need} 个确认，且之前的事务都已提交，它就提交。",
        waits_for_order: "{node} does not commit {zxid} yet." | "{node} 暂不提交 {zxid}。",
        waits_for_order_why: "A quorum has it, but {first} before it is not committed. Transactions are committed in order." | "法定人数的服务器已有它，但之前的 {first} 还没有提交。事务按序提交。",
        commits: "{node} commits {zxid}." | "{node} 提交 {zxid}。",
        commits_why: "Acknowledged by {nodes}: a quorum, and every later leader hears one of them. All before it is committed." | "{nodes} 已确认，达到法定人数，以后的任何领导者都会收到其中之一的消息。之前的也都已提交。",
        commits_early: "It has {have} of the {need} acknowledgements that make a quorum: “{mistake}”." | "法定人数需要 {need} 个确认，它只有 {have} 个：“{mistake}”。",
        notes_commit: "{node} notes that {zxid} is committed." | "{node} 记下 {zxid} 已提交。",
        notes_commit_why: "It will deliver it once it is up to date." | "等它同步完成后再交付。",
        delivered: "{node} delivers “{operation}” ({zxid})." | "{node} 交付“{operation}”（{zxid}）。",
        delivered_why: "It is committed, and all before it are delivered: every server does the same in the same order." | "它已提交，之前的也都已交付：每台服务器以相同的次序做相同的事。",
        delivered_idle: "It changes nothing: this command of its client, or a later one, was done before. A command is done at most once." | "什么都没有改变：该客户端的这条或更晚的命令早已执行。一条命令至多执行一次。",
        answers: "{node} answers the client of “{operation}”." | "{node} 就“{operation}”答复客户端。",
        answers_why: "The transaction {zxid} is committed: what the client is told now stays." | "事务 {zxid} 已提交：现在告诉客户端的不会改变。",
        took_snapshot: "{node} takes a snapshot of {count:the first transaction|the first # transactions}." | "{node} 为前 {count} 个事务做快照。",
        took_snapshot_why: "When it starts again, it goes on from there. The log stays as it is: others may lack what is in it." | "重新启动时，它从那里继续。日志保持原样：别的服务器可能缺少其中的内容。",

        pings: "{node} pings whoever follows it." | "{node} ping 所有跟随它的服务器。",
        pings_why: "Whoever does not hear it for too long looks for another leader." | "太久收不到它的消息的服务器，会寻找别的领导者。",
        answers_ping: "{node} hears its leader, and says so." | "{node} 收到领导者的消息，并作出回应。",
        answers_ping_why: "It waits again from now on. The leader needs to hear from a quorum, or it gives up." | "它从现在起重新计时。领导者收到的回应必须达到法定人数，否则会放弃。",
        heard: "{node} hears {from}." | "{node} 收到 {from} 的消息。",
        heard_why: "It will count when {node} next looks whether a quorum is there." | "{node} 下次检查是否仍够法定人数时，会把它算上。",
        has_quorum: "{node} has a quorum still: heard {have:1 voter|# voters}, and needs {need}." | "{node} 仍够法定人数：收到 {have} 个投票者的消息，需要 {need} 个。",
        has_quorum_why: "That is with itself. It goes on, and begins to count anew." | "这包括它自己。它继续领导，并重新计数。",
        learner_gone: "{node} notices that its connection with {learner} is gone." | "{node} 察觉与 {learner} 的连接已断。",
        learner_gone_why: "What was under way on it is lost. To take part, {learner} has to come again." | "在途的内容已丢失。{learner} 要参与，就必须重新加入。",
        noticed: "{node} notices that its connection with {peer} is gone." | "{node} 察觉与 {peer} 的连接已断。",

        forwards: "{node} passes “{operation}” of {client} on to {to}." | "{node} 把 {client} 的“{operation}”转交给 {to}。",
        forwards_why: "Only the primary broadcasts." | "只有主服务器才能广播。",
        no_leader: "{node} can do nothing for “{operation}” of {client}." | "{node} 无法处理 {client} 的“{operation}”。",
        no_leader_why: "It is not the primary, and cannot pass the command on: it does not serve yet, or the command was passed on before. The client will ask another server." | "它不是主服务器，也不能转交：它自己尚未提供服务，或者命令已转交过一次。客户端会去问别的服务器。",
        under_way: "{node} has “{operation}” of {client} under way already." | "{node} 已经在处理 {client} 的“{operation}”。",
        under_way_why: "It came again; one transaction is enough." | "它又来了一次；一个事务就够了。",

        kept: "acceptedEpoch {accepted}, currentEpoch {current} and its history up to {last}" | "acceptedEpoch {accepted}、currentEpoch {current}，以及止于 {last} 的历史",
        committed: "“{value}” is committed ({zxid})." | "“{value}”已提交（{zxid}）。",
        committed_why: "Written to disk by {voters}: {have} of {total:1 voter|# voters}. It is delivered for the first time now." | "{voters} 曾把它写盘（{have}/{total} 个投票者）。现在它第一次被交付。",
        committed_first: "It is delivered for the first time now." | "现在它第一次被交付。",
        committed_early: "“{value}” ({zxid}) is delivered without a quorum." | "“{value}”（{zxid}）不足法定人数就被交付。",
        committed_early_why: "{have} of {total:1 voter|# voters} wrote it to disk. A commit needs a quorum." | "把它写盘的投票者只有 {have}/{total}，而提交需要法定人数。",
        cut_why: "What is sent over a cut link is lost, and a connection over it breaks: both ends notice. Whoever does not reach a quorum commits nothing, so nothing that clients were told is lost." | "经过已切断链路的消息会丢失，其上的连接会断开，两端都会察觉。不足法定人数的一侧什么都提交不了，所以告诉过客户端的不会丢失。",
        answered_why: "What a client was told is committed, and will not be lost." | "告诉过客户端的都已提交，不会丢失。",
        wiped_why: "Its epochs and its history are gone, but it still votes. A committed transaction can be lost if servers that lack it now form a quorum." | "它的纪元和历史都没有了，却仍有投票权。如果缺少某个已提交事务的服务器现在达到法定人数，该事务就可能丢失。",
        wiped_observer: "An observer counts towards no quorum, so no commit depends on its disk. It can fetch the history from a leader." | "观察者不计入法定人数，所以没有哪次提交依赖它的磁盘。它可以从领导者那里取回历史。",
        released_notification: "It carries the round and the vote that {from} had when it was sent. Both may have changed since." | "它带的是 {from} 发送时的轮次和选票，两者此后都可能已经改变。",
    }
}

catalogue! {
    /// The pseudocode of Zab. Explanations refer to its lines by index.
    pub struct ZabRuleWords {
        look: "without a leader that is heard:\n  round ← round + 1; vote ← myself\n  tell every voter my vote\n  now and then: tell it again" | "没有能联系到的领导者时：\n  轮次 ← 轮次 + 1；选票 ← 自己\n  向每个投票者告知选票\n  定期：再次告知",
        vote: "on the vote v of one that looks:\n  later round: join it, forget all votes\n  earlier round: tell mine\n  v better (epoch, zxid, number): vote v\n  a quorum votes as I do: wait a little\n  still so: that is my leader" | "收到寻找者的选票 v：\n  轮次更晚：加入它，清空计票\n  轮次更早：告知自己的轮次和选票\n  v 更好（纪元、zxid、序号）：改投 v\n  与自己一致的达到法定人数：稍等片刻\n  仍然一致：这就是领导者",
        settled: "on the vote of one that has settled:\n  I look: note whom it follows\n  a quorum follows, and that one leads:\n    that is my leader (maybe I am)\n  I have settled: tell those that look\nan observer looks: everybody tells it" | "收到已定者的选票：\n  自己在寻找：记下它跟随谁\n  跟随者达到法定人数，且它在领导：\n    它就是领导者（也可能是自己）\n  自己已定：告知仍在寻找者\n观察者在寻找：人人都告知它",
        discover: "1. leader: on FOLLOWERINFO from a quorum\n  epoch ← the highest accepted + 1\n  to disk: acceptedEpoch ← epoch\n  send LEADERINFO(epoch)\n  a quorum ACKEPOCH, none more recent:\n    my history is that of the epoch" | "1. 领导者：FOLLOWERINFO 达到法定人数\n  纪元 ← 其中最高的 + 1\n  写盘：acceptedEpoch ← 纪元\n  发送 LEADERINFO(纪元)\n  ACKEPOCH 达到法定人数，且没有更新的：\n    自己的历史即此纪元的历史",
        accept: "1. learner: on LEADERINFO(e)\n  e > accepted: to disk, ACKEPOCH(last)\n  e = accepted: ACKEPOCH, not counted\n  e < accepted: hang up, look again" | "1. 学习者：收到 LEADERINFO(e)\n  e > 已接受：写盘，ACKEPOCH(最后)\n  e = 已接受：ACKEPOCH，不计数\n  e < 已接受：挂断，重新寻找",
        synchronize: "2. leader: a learner whose history ends z\n  z is mine: DIFF, and what follows\n  z mine, not committed: TRUNC, then again\n  z above all that is mine: TRUNC\n  z is nowhere in my log: SNAP\n  then NEWLEADER; ACK from a quorum:\n    established, UPTODATE" | "2. 领导者：学习者的历史止于 z\n  z 是自己的：DIFF 及其后内容\n  z 是自己的但未提交：TRUNC，再重发\n  z 高于自己的一切：TRUNC\n  自己的日志里找不到 z：SNAP\n  再 NEWLEADER；ACK 达到法定人数：\n    已确立，UPTODATE",
        take: "2. learner: DIFF, TRUNC or SNAP\n  to disk, as it comes\n  NEWLEADER(e): currentEpoch ← e, ACK\n  UPTODATE: deliver, and serve" | "2. 学习者：DIFF、TRUNC 或 SNAP\n  随到随写盘\n  NEWLEADER(e)：currentEpoch ← e，ACK\n  UPTODATE：交付，并提供服务",
        broadcast: "3. primary: on a command\n  done or under way: not again\n  zxid ← (epoch, next counter)\n  PROPOSAL to all in sync; to disk\n3. anybody else: on a command\n  my leader is there: pass it on\n  otherwise: nothing" | "3. 主服务器：收到命令\n  已执行或在途：不再广播\n  zxid ← (纪元, 下一个计数)\n  PROPOSAL 发给所有已同步者；写盘\n3. 其他服务器：收到命令\n  有领导者：转交给它\n  否则：什么都不做",
        log: "3. follower: on PROPOSAL(z)\n  not of my leader's epoch: ignore\n  to disk, then ACK(z)\n3. observer: on INFORM(z)\n  to disk, then deliver; no ACK" | "3. 跟随者：收到 PROPOSAL(z)\n  不属于领导者的纪元：忽略\n  写盘，再 ACK(z)\n3. 观察者：收到 INFORM(z)\n  写盘，再交付；不 ACK",
        commit: "3. primary: on ACK(z)\n  a quorum has it, all before committed:\n    COMMIT(z); INFORM to observers\n    deliver, tell the client" | "3. 主服务器：收到 ACK(z)\n  达到法定人数，且之前的都已提交：\n    COMMIT(z)；INFORM 发给观察者\n    交付，答复客户端",
        deliver: "up to what is committed, in order:\n  not done before: do it\n  the log is long: take a snapshot" | "按序，直到已提交之处：\n  没有执行过：执行\n  日志太长：做快照",
        ping: "leader and learners, now and then:\n  leader: ping; no quorum heard: give up\n  learner: answer; leader not heard: look" | "领导者与学习者，定期：\n  领导者：ping；不足法定人数：放弃\n  学习者：回应；收不到领导者：寻找",
    }
}

/// Formats the last zxid of a history, and marks zero as empty.
#[inline(never)]
pub fn zxid_text(lang: Lang, zxid: Zxid) -> String {
    match zxid {
        Zxid::ZERO => fill(ZabWords::of(lang).zxid_none, &[("zxid", &zxid)]),
        zxid => zxid.to_string(),
    }
}

/// Names the vote, epoch or transaction that a Zab message refers to. Returns `None` for other messages.
#[inline(never)]
pub fn subject_text(lang: Lang, label: &Label) -> Option<String> {
    let words = ZabWords::of(lang);
    let (epoch, leader) = (label.ballot.round, label.ballot.node);
    match label.kind {
        Kind::Notification => Some(fill(words.place_vote, &[("leader", &leader), ("round", &epoch)])),
        kind if !Kind::ZAB.contains(&kind) || matches!(kind, Kind::Request | Kind::Reply) => None,
        _ => Some(match label.slot.map(u32::try_from) {
            Some(Ok(counter)) => Zxid::new(epoch, counter).to_string(),
            _ => fill(words.place_epoch, &[("epoch", &epoch)]),
        }),
    }
}

/// Returns the zxid that the event delivers in this slot, if any.
#[inline(never)]
pub fn delivered_at(event: &EventView, slot: Slot) -> Option<Zxid> {
    event.reasons.iter().find_map(|reason| match reason {
        ReasonView::Zab(Reason::Delivered { place: at, txn, .. }) if *at == slot => Some(txn.zxid),
        _ => None,
    })
}

/// Returns the templates for a server's timer: one with the due tick and one with the remaining time.
#[inline(never)]
pub fn timer_words(lang: Lang, name: Option<TimerName>) -> (&'static str, &'static str) {
    let words = ZabWords::of(lang);
    match name {
        Some(TimerName::Notify) => (words.timer_notify, words.timer_notify_in),
        Some(TimerName::Finalize) => (words.timer_finalize, words.timer_finalize_in),
        Some(TimerName::Ping) => (words.timer_ping, words.timer_ping_in),
        Some(TimerName::Quorum) => (words.timer_quorum, words.timer_quorum_in),
        Some(TimerName::Disk) => faults::timer_words(lang),
        Some(TimerName::Naming(_)) => (words.timer_naming, words.timer_naming),
        // The remaining Zab timer detects a silent leader.
        _ => (words.timer_silence, words.timer_silence_in),
    }
}

catalogue! {
    /// Zab's entries in dialogs.
    pub struct ZabDialogWords {
        gallery: "A log under Zab, as ZooKeeper keeps it" | "Zab 下的日志，即 ZooKeeper 的做法",
        new_run: "A log of commands, under Zab" | "一份命令日志，用 Zab",
        new_run_note: "Zab is how ZooKeeper’s servers agree. The rest is simpler here: a read goes through the log like a write, a command that is asked for again is done once, and the leader itself answers the client." | "ZooKeeper 的服务器用 Zab 达成一致。其余部分这里较为简单：读取与写入一样经过日志，重复请求的命令只执行一次，并由领导者直接答复客户端。",
        budget: "new elections per server {ballots}, crashes {crashes}, wiped disks {wipes}" | "每台服务器重新选举 {ballots} 次，崩溃 {crashes} 次，清空磁盘 {wipes} 次",
        budget_advice: "Try more elections or crashes, or switch on a mistake and find out what it breaks." | "可以增加选举或崩溃次数，或者打开一个错误，看看它会破坏什么。",
    }
}
