//! Texts for the flow: its labels, its previews and its controls.

use super::Lang;
use super::fate::fate_title;
use super::fill::{catalogue, fill};
use super::naming::{entry_name, kind_word, property_name, shortened, with_thousands_separators};
use paxos_engine::node::Value;
use paxos_engine::sim::AwaitedMessage;
use paxos_session::edits::{Change, Consequence, Fixity, LateMessage, Reception};
use paxos_session::history::writes::{CallEnd, Progress};
use paxos_session::views::outline::MAX_OUTLINED_EVENTS;

catalogue! {
    pub struct FlowLabels {
        name: "Flow of messages" | "消息流图",
        keys: "Up and down choose a server, left and right its events and messages. Enter acts, Delete drops or restores, and Shift with left or right moves."
            | "上下方向键选择服务器，左右方向键选择它的事件和消息。Enter 执行操作，Delete 丢弃或恢复，Shift 加左右方向键移动。",
        key_walk: "After Tab: choose a server, and then a message" | "消息流图获得焦点后：选择服务器，再选择消息",
        key_act: "Show what can be done there" | "看看这里能做什么",
        key_drop: "Drop or restore the message" | "丢弃或恢复该消息",
        key_move: "Delay the message, or move the command" | "延迟该消息，或移动该命令",
        empty: "Every message will be drawn here." | "每条消息都会画在这里。",
        route: "{message}, from {from} to {to}" | "{message}，从 {from} 到 {to}",
        which_one: "Which one do you mean?" | "你要点的是哪一个？",
        line_of: "{node} at this moment" | "这一时刻的 {node}",
        why_here: "Why did this happen?" | "这是怎么发生的？",
        click_to_drop: "Click to drop it" | "点击即可丢弃",
        click_to_restore: "Click to restore it" | "点击即可恢复",
        click_to_ask: "Click to see why" | "点击查看原因",
        drag_to_delay: "Drag to delay it" | "拖动即可延迟",
        drag_handle: "Drag the handle to delay it" | "拖动手柄即可延迟",
        drag_to_move: "Drag to move it" | "拖动即可移动",
        cancel: "Esc cancels" | "按 Esc 取消",
        late: "{ticks:on time|1 tick late|# ticks late}" | "{ticks:准时|晚 1 拍|晚 # 拍}",
        drop_it: "Drop" | "丢弃",
        restore: "Restore" | "恢复",
        remove: "Remove" | "移除",
        at_tick: "{subject}, at tick {tick}" | "{subject}，第 {tick} 拍",
        never_sent: "This message is never sent, so the edit waits." | "这条消息一直没发出，修改还在等着生效。",
        impossible: "This command is impossible here, so it does nothing." | "这条命令在这里无法执行，不起作用。",
        propose_here: "Propose here" | "在此提议",
        request_here: "Send a request here" | "在此发送请求",
        crash_here: "Crash here" | "在此崩溃",
        time_out_here: "Time out here" | "在此超时",
        crash_after: "Crash the sender after only this message" | "只发出这条消息，发送方就崩溃",
        more_by_menu: "Right-click for more" | "右键查看更多操作",
        restart_here: "Restart here" | "在此重启",
        cut_here: "Cut off here" | "在此隔离",
        rejoin_here: "Reconnect here" | "在此恢复连接",
        go_here: "Go to this moment" | "跳到这一时刻",
        more: "More" | "更多",
        find_deciders: "Mark the deciding messages" | "标出关键消息",
        deciders: "{count} of {all}" | "{count}/{all} 条",
        decide: "messages {count:decide|decides|decide} this run" | "消息{count:决定|决定|决定}本次运行",
        decide_until: "{count:decide|decides|decide}, up to tick {tick}" | "{count:起|起|起}决定作用，截至第 {tick} 拍",
        trying: "Trying {tried} of {all} …" | "正在尝试 {tried}/{all}…",
        preview: "Preview" | "预览",
        playing_on: "Playing the rest of the run …" | "正在运行余下的部分…",
        click_to_cut: "Click to cut or heal this link" | "点击即可切断或恢复这条链路",
        fixed_beside: "This flow can’t be edited, because two runs are compared." | "正在对比两次运行，不能修改消息流。",
        fixed_asks: "This flow can’t be edited, because that would give the answer away." | "这里不能修改消息流，否则答案就露了。",
        fixed_too_long: "This run has over {events} events, or three times as many with its messages, so its flow can’t be edited."
            | "这次运行的事件超过 {events} 个，或算上消息超过此数的三倍，不能修改消息流。",
        picture_menu: "Zoom or save the flow" | "缩放或保存消息流图",
    }
}

catalogue! {
    pub struct PreviewWords {
        without: "Without this message" | "没有这条消息",
        with: "With this message" | "有了这条消息",
        arriving: "If it arrives at {tick}" | "如果第 {tick} 拍到达",
        moved: "At tick {tick}" | "如果改在第 {tick} 拍",
        removed: "Without this command" | "没有这条命令",
        sentence: "{premise}, {result}." | "{premise}，{result}。",
        bounded: "{premise}, {result} (up to tick {tick})." | "{premise}，{result}（截至第 {tick} 拍）。",
        luck: "Only luck changes. {sentence}" | "变的只是运气。{sentence}",
        luck_about: "Timeouts and latencies are random, and this edit has them drawn again. With the old ones, only the timing changes."
            | "超时和延迟是随机的，这一改就得重新抽取。要是沿用原来的值，变的就只有时间。",
        happens_to_lead: "{now} happens to become the leader instead of {was}" | "碰巧成为领导者的是 {now}，而不是 {was}",
        same_fate: "the outcome is the same. {fate}" | "结果不变。{fate}",
        and_leader: "{fate}. {leader} becomes the leader" | "{fate}。{leader} 成为领导者",
        late_lost: "the late message never reaches {node}; {result}" | "迟到的消息没能到达 {node}；{result}",
        late_refused: "{node} refuses the late message; {result}" | "{node} 拒绝了迟到的消息；{result}",
        late_ignored: "{node} ignores the late message; {result}" | "{node} 忽略了迟到的消息；{result}",
        late_stored: "{node} still stores the late message; {result}" | "{node} 仍然存下了迟到的消息；{result}",
        at_first_attempt: "“{value}” is {chosen} at its first attempt" | "“{value}”一次就{chosen}",
        chosen: "chosen" | "被选定",
        committed: "committed" | "被提交",
        breaks: "the run breaks {property}" | "{property} 会被破坏",
        mends: "the run keeps {property}" | "{property} 不会被破坏",
        replaces: "“{now}” is {chosen} instead of “{was}”" | "{chosen}的是“{now}”，而不是“{was}”",
        not_chosen: "“{value}” is not {chosen}" | "“{value}”不会{chosen}",
        also_chosen: "“{value}” is {chosen} after all" | "“{value}”最终会{chosen}",
        reorders: "“{first}” comes before “{second}” in the log" | "日志中“{first}”会排在“{second}”之前",
        unanswered: "{client} gets fewer answers" | "{client} 得到的答复会变少",
        also_answered: "{client} gets more answers" | "{client} 得到的答复会变多",
        other_answer: "{client} gets a different answer" | "{client} 会得到不同的答复",
        named_answer: "{client} gets the answer “{now}” instead of “{was}”" | "{client} 得到的答复是“{now}”，而不是“{was}”",
        other_leader: "{now} becomes the leader instead of {was}" | "成为领导者的是 {now}，而不是 {was}",
        no_leader: "{leader} wins one election fewer" | "{leader} 会少当选一次",
        also_leads: "{leader} wins an election" | "{leader} 会赢得一次选举",
        chosen_at: "“{value}” is still {chosen}, {shift}" | "“{value}”仍会{chosen}，只是{shift}",
        answered_at: "{client} is answered {shift}" | "{client} 会{shift}得到答复",
        leads_at: "{leader} becomes the leader {shift}" | "{leader} 会{shift}成为领导者",
        later: "{ticks:1 tick|# ticks} later" | "晚 {ticks} 拍",
        earlier: "{ticks:1 tick|# ticks} earlier" | "早 {ticks} 拍",
        still_chosen: "“{value}” is still {chosen}" | "“{value}”仍会{chosen}",
        still_undecided: "still no value is {chosen}" | "仍然没有值{chosen}",
        same: "the same values are {chosen}, with the same answers" | "{chosen}的值和得到的答复都不变",
    }
}

/// Says why a flow cannot be edited.
pub fn fixity_sentence(lang: Lang, fixity: Fixity) -> String {
    let words = FlowLabels::of(lang);
    match fixity {
        Fixity::Beside => words.fixed_beside.to_owned(),
        Fixity::Asks => words.fixed_asks.to_owned(),
        Fixity::TooLong => {
            fill(words.fixed_too_long, &[("events", &with_thousands_separators(MAX_OUTLINED_EVENTS as f64))])
        }
    }
}

/// Like [`preview_sentence`], without the last tick that was compared.
pub fn headline_sentence(lang: Lang, premise: &str, consequence: &Consequence, keeps_log: bool) -> String {
    preview_sentence(lang, premise, &Consequence { horizon: None, ..consequence.clone() }, keeps_log)
}

/// Says what follows from `premise`. Values are in quotation marks.
pub fn preview_sentence(lang: Lang, premise: &str, consequence: &Consequence, keeps_log: bool) -> String {
    let words = PreviewWords::of(lang);
    let chosen = if keeps_log { words.committed } else { words.chosen };
    let name = |value: &Value| shortened(&entry_name(lang, value), 24);
    let of_value = |text, value: &Value| fill(text, &[("value", &name(value)), ("chosen", &chosen)]);
    let shift = |ticks: &i64| fill(if *ticks > 0 { words.later } else { words.earlier }, &[("ticks", &ticks.abs())]);
    let of_change = || match &consequence.change {
        Change::Breaks(property) => fill(words.breaks, &[("property", &property_name(lang, *property))]),
        Change::Mends(property) => fill(words.mends, &[("property", &property_name(lang, *property))]),
        Change::Replaces { was, now } => {
            fill(words.replaces, &[("was", &name(was)), ("now", &name(now)), ("chosen", &chosen)])
        }
        Change::NotChosen(value) => of_value(words.not_chosen, value),
        Change::AlsoChosen(value) => of_value(words.also_chosen, value),
        Change::Reorders(first, second) => fill(words.reorders, &[("first", &name(first)), ("second", &name(second))]),
        Change::Unanswered(client) => fill(words.unanswered, &[("client", &lang.name(client))]),
        Change::AlsoAnswered(client) => fill(words.also_answered, &[("client", &lang.name(client))]),
        Change::OtherAnswer { client, was: Some(was), now: Some(now) } => {
            let [was, now] = [was, now].map(|answer| shortened(answer.as_str(), 32));
            fill(words.named_answer, &[("client", &lang.name(client)), ("was", &was), ("now", &now)])
        }
        Change::OtherAnswer { client, .. } => fill(words.other_answer, &[("client", &lang.name(client))]),
        Change::OtherLeader { was, now } => {
            let text = if consequence.is_luck { words.happens_to_lead } else { words.other_leader };
            fill(text, &[("was", &lang.name(was)), ("now", &lang.name(now))])
        }
        Change::NoLeader(leader) => fill(words.no_leader, &[("leader", &lang.name(leader))]),
        Change::AlsoLeads(leader) => fill(words.also_leads, &[("leader", &lang.name(leader))]),
        Change::ChosenAt(value, by) => {
            fill(words.chosen_at, &[("value", &name(value)), ("chosen", &chosen), ("shift", &shift(by))])
        }
        Change::AnsweredAt(client, by) => {
            fill(words.answered_at, &[("client", &lang.name(client)), ("shift", &shift(by))])
        }
        Change::LeadsAt(leader, by) => fill(words.leads_at, &[("leader", &lang.name(leader)), ("shift", &shift(by))]),
        Change::Nothing(Some(value)) => of_value(words.still_chosen, value),
        Change::Nothing(None) if consequence.is_undecided => fill(words.still_undecided, &[("chosen", &chosen)]),
        Change::Nothing(None) => fill(words.same, &[("chosen", &chosen)]),
    };
    let result = match (consequence.told_write(), &consequence.change) {
        (Some(write), Change::OtherLeader { now: leader, .. } | Change::AlsoLeads(leader))
            if !matches!(write.now.progress, Progress::Committed { heir: Some(_), .. })
                && write.now.lost_to.is_none_or(|ballot| ballot.node == *leader) =>
        {
            fill(words.and_leader, &[("fate", &fate_title(lang.into(), &write.now)), ("leader", &lang.name(leader))])
        }
        (Some(write), _) if write.now.is_smooth() && write.now.end == Some(CallEnd::Answered) => {
            of_value(words.at_first_attempt, &write.now.request)
        }
        // If the write was lost or retried before the edit too, the edit must not seem to be the cause.
        (Some(write), change)
            if (write.now.lost_to.is_some() || write.now.is_committed_by_retry())
                && !(write.is_turned() || change.is_decisive() || consequence.late_message.is_some()) =>
        {
            fill(words.same_fate, &[("fate", &fate_title(lang.into(), &write.now))])
        }
        (Some(write), _) => fate_title(lang.into(), &write.now),
        (None, _) => of_change(),
    };
    // It is no news that a message which is a little late takes its ordinary course.
    let late = consequence.late_message.filter(|it| it.reception != Reception::Stored || consequence.write.is_some());
    let result = late.map_or(result.clone(), |LateMessage { receiver, reception }| {
        let text = match reception {
            Reception::Lost => words.late_lost,
            Reception::Refused => words.late_refused,
            Reception::Ignored => words.late_ignored,
            Reception::Stored => words.late_stored,
        };
        fill(text, &[("node", &lang.name(receiver)), ("result", &result)])
    });
    let text = if consequence.horizon.is_some() { words.bounded } else { words.sentence };
    let sentence =
        fill(text, &[("premise", &premise), ("result", &result), ("tick", &consequence.horizon.unwrap_or_default())]);
    if consequence.is_luck { fill(words.luck, &[("sentence", &sentence)]) } else { sentence }
}

catalogue! {
    struct AwaitedWords {
        message: "{kind} {from} → {to}" | "{kind} {from} → {to}",
        in_slot: "{message} in slot {slot}" | "槽位 {slot} 的 {message}",
        numbered: "{message} no. {number}" | "第 {number} 条 {message}",
        lose: "drop {message}" | "丢弃 {message}",
        delay: "delay {message} by {ticks:1 tick|# ticks}" | "将 {message} 延迟 {ticks} 拍",
        lead: "Planned: {command}." | "已安排：{command}。",
        why: "This waits for the message, and acts whenever it is sent." | "这条命令会等着，消息一发出就生效。",
    }
}

/// Formats a `lose` or a `delay` as a short phrase.
pub(super) fn awaited_name(lang: Lang, awaited: &AwaitedMessage, delay_ticks: Option<u32>) -> String {
    let words = AwaitedWords::of(lang);
    let label = awaited.label();
    let kind = label.custom_type().unwrap_or_else(|| kind_word(lang, awaited.kind));
    let mut message =
        fill(words.message, &[("kind", &kind), ("from", &lang.name(awaited.from)), ("to", &lang.name(awaited.to))]);
    if let Some(slot) = label.log_slot() {
        message = fill(words.in_slot, &[("message", &message), ("slot", &slot)]);
    }
    if awaited.occurrence > 1 {
        message = fill(words.numbered, &[("message", &message), ("number", &awaited.occurrence)]);
    }
    let text = if delay_ticks.is_some() { words.delay } else { words.lose };
    fill(text, &[("message", &message), ("ticks", &delay_ticks.unwrap_or_default())])
}

/// Returns the sentence for the event of a `lose` or a `delay` with this name, and its explanation.
pub(super) fn awaited_sentences(lang: Lang, name: &str) -> (String, &'static str) {
    let words = AwaitedWords::of(lang);
    (fill(words.lead, &[("command", &name)]), words.why)
}
