//! The texts of a puzzle's screen, and those of a puzzle that is made from a run.

use super::Lang;
use super::facts::{clause, sentence, within_sentence};
use super::fill::{catalogue, fill};
use super::protocol::Names;
use super::shell::bilingual;
use paxos_engine::node::NodeId;
use paxos_engine::sim::Mishap;
use paxos_protocols::with_protocol;
use paxos_session::Session;
use paxos_session::puzzles::{DELAY_STEPS, MAX_PUZZLE_EVENTS, NoPuzzle, PuzzleDraft, PuzzleView, Solution};
use paxos_session::scenario::literal;
use paxos_session::scenario::{Bilingual, EditBudget, EditKind, Expectation, MAX_EDITS, Scenario, Settings};

catalogue! {
    /// What the other screens need. The rest loads with a puzzle.
    pub struct PuzzleLink {
        puzzles: "Puzzles" | "谜题",
        all: "All puzzles" | "全部谜题",
        make: "Make a puzzle" | "自己出题",
        number: "Puzzle {number}" | "谜题 {number}",
        number_of: "Puzzle {number} of {last}" | "谜题 {number} / {last}",
        extra: "Extra {number}" | "附加题 {number}",
        extra_of: "Extra {number} of {last}" | "附加题 {number}/{last}",
        extras: "Extras" | "附加题",
        next_puzzle: "Next puzzle" | "下一道谜题",
        after_lesson: "Now do it yourself:" | "现在自己试试：",
    }
}

catalogue! {
    pub struct PuzzleLabels {
        about_all: "Each puzzle shows a run and sets a goal. Drop or delay a message, or crash a server, and see what follows. Some goals cannot be reached."
            | "每道谜题都有一次运行、一个目标。丢弃消息、延迟消息，或者让服务器崩溃，看看会怎样。有些目标是达不到的。",
        by_hand: "One more, in which you deliver every message yourself:" | "还有一道题，每条消息都要你亲手送达：",
        solved_mark: "{title} (solved)" | "{title}（已解出）",
        rules: "Rules" | "规则",
        drop_breaks: "A drop breaks a whole connection." | "丢一条消息，整条连接就断了。",
        plain_rules: "Each arrow is a message. After each edit, the run is played again from there." | "每个箭头是一条消息。每改一处，就从那里重新运行。",
        hint: "Hint" | "提示",
        impossible: "It can’t be done" | "这做不到",
        again: "Try again" | "再试一次",
        next: "Next: {title}" | "下一题：{title}",
        go_on: "Go on" | "继续",
        more: "More puzzles" | "更多谜题",
        why_impossible: "Why can’t it be done?" | "为什么做不到？",
        close: "Close" | "关闭",
        wrong_reason: "That does not stop you here." | "这一点在这里拦不住你。",
        sent: "Someone sent you a puzzle." | "有人发给你一道谜题。",
        sent_value: "{count} servers try to agree on a value with {protocol}." | "{count} 台服务器想用 {protocol} 商定一个值。",
        sent_log: "{count} servers try to keep the same data with {protocol}." | "{count} 台服务器想用 {protocol} 保持数据一致。",
        start_small: "New to this? Start small" | "第一次玩？从简单的开始",
        time_down: "Time runs down." | "时间向下流逝。",
        time_right: "Time runs to the right." | "时间向右流逝。",
        cheer: "{fact}!" | "{fact}！",
        broke: "You broke Paxos: “{one}” and “{other}” are both chosen!" | "你攻破了 Paxos：“{one}”和“{other}”都被选定了！",
        is_chosen: "{value} is chosen" | "{value}被选定",
        like_sender: "Like the sender, you needed {count:one edit|# edits}." | "和出题的人一样，你用了 {count} 处修改。",
        lesson: "Lesson: {title}" | "相关的课：{title}",
        share: "Share" | "分享",
        share_about: "Copy a link without the solution" | "复制不含解法的链接",
        copied: "The link is copied." | "链接已复制。",
        send_answer: "Send your answer" | "发送你的答案",
        send_back: "Send your solution" | "发送你的解法",
        solved: "Solved!" | "解出来了！",
        shorter: "This solution takes {count:1 edit|# edits}, although the puzzle allows {budget}." | "谜题允许修改 {budget} 处，这个解法只用了 {count} 处。",
        as_long: "This solution takes {count:1 edit|# edits}, as many as the puzzle allows." | "这个解法改了 {count} 处，正好用完谜题给的次数。",
        failed: "Not yet." | "还没成功。",
        searching: "Searching: {count} tries so far …" | "正在搜索：已尝试 {count} 种……",
        can_be_done: "It can be done: the search has found a way." | "做得到：已经搜到一种解法。",
        right: "Right, it can’t be done." | "没错，这做不到。",
        none_found: "The computer made {count} tries, and none meets the goal." | "程序试了 {count} 种改法，都没达成目标。",
        gave_up: "The search gave up after {count} tries, none of which meets the goal." | "试了 {count} 种都没达成目标，搜索就此停止。",
        author_can: "The author says that it can be done." | "出题者说做得到。",
        author_cannot: "The author says that it can’t be done." | "出题者说做不到。",
        scope: "The search tried each combination of {parts}." | "这些修改的所有组合都试过了：{parts}。",
        every_drop: "the drops that the picture offers" | "丢弃图中的任意消息",
        some_delays: "{count} delays for each message" | "每条消息的 {count} 种延迟",
        some_moments: "a fault between any two things that a server does" | "服务器每两个事件之间的故障",
        unchanged: "{facts}, with or without your {count:edit|edits}." | "{facts}，和{count:修改|修改}之前一样。",
        too_late: "{facts}, and that was settled before your {count:edit|edits}." | "{facts}，这在你{count:动手|动手}之前就已成定局。",
        rival_stalls: "{node} never gets to ask for votes for “{rival}”." | "{node} 始终没能为“{rival}”请求投票。",
        rival_gives_in: "{node} hears of a vote for “{value}”, and gives in." | "{node} 得知有人投了“{value}”，于是让步。",
        rival_lacks_votes: "{node} asks for votes for “{rival}”, and gets too few." | "{node} 为“{rival}”请求了投票，但票数不够。",
        only_one: "Only “{value}” is chosen, and the goal needs both values." | "只有“{value}”被选定，而目标是两个值都被选定。",
        no_hint: "The search finds no way. Perhaps there is none." | "没搜到解法，也许根本就没有。",
        dead_end: "The search finds no way on from these edits. Try again." | "照这样改下去，搜不到解法。再试一次吧。",
        look_at_messages: "Look at what {node} receives." | "看看 {node} 收到了什么。",
        look_at_node: "Look at what {node} knows, and when." | "看看 {node} 知道什么、何时知道。",
        drop_marked: "Drop the marked message from {from} to {to}." | "丢弃标出的消息：{from} 发给 {to} 的那条。",
        delay_marked: "Delay the marked message from {from} to {to} by {ticks} ticks." | "把标出的消息（{from} 发给 {to}）延迟 {ticks} 拍。",
        fault_marked: "Try this at the mark, at tick {tick}: {command}." | "在标记处（第 {tick} 拍）试试：{command}。",
        click: "Click" | "点击",
        tap: "Tap" | "轻点",
        to_drop: "{click} an arrow to drop that message." | "{click}箭头，就能丢弃消息。",
        to_delay: "{click} an arrow to delay that message by {ticks} ticks." | "{click}箭头，就能把消息延迟 {ticks} 拍。",
        to_edit_message: "{click} an arrow to drop or delay that message." | "{click}箭头，就能丢弃或延迟消息。",
        to_edit_node: "{click} a server’s line where it should fail." | "{click}服务器的线，让它在那一刻出故障。",
        to_restart: "{click} a server’s line where it should crash and restart." | "{click}服务器的线，让它在那一刻崩溃并重启。",
        to_wipe: "{click} a server’s line where its disk should be wiped." | "{click}服务器的线，在那一刻清空磁盘。",
        to_pause: "{click} the line of a server or a client to pause it there." | "{click}服务器或客户端的线，让它在那一刻暂停。",
        drops: "{count:No drops|1 drop|# drops} left" | "还能丢弃 {count} 次",
        delays: "{count:No delays|1 delay|# delays} left" | "还能延迟 {count} 次",
        crashes: "{count:No crashes|1 crash|# crashes} left" | "还能崩溃 {count} 次",
        restarts: "{count:No restarts|1 restart|# restarts} left" | "还能重启 {count} 次",
        wipes: "{count:No wipes|1 wipe|# wipes} left" | "还能清空 {count} 次",
        pauses: "{count:No pauses|1 pause|# pauses} left" | "还能暂停 {count} 次",
        cuts: "{count:No cuts|1 cut|# cuts} left" | "还能隔离 {count} 次",
        tab: "Puzzle" | "谜题",
        no_edits: "A puzzle is made from your own run. Drop or delay a message, or crash a server, so that the outcome changes. Then come back here."
            | "出题要用你自己的运行。先丢弃、延迟一条消息，或者让服务器崩溃，等结果变了再回来。",
        is_task: "This run is a task already. Send it with its link." | "这次运行本身就是一道题，直接发链接就行。",
        copy_puzzle: "Copy the puzzle’s link" | "复制谜题链接",
        try_it: "Try it in a new tab" | "在新标签页试玩",
        from_duel: "Start with a duel" | "从一场争夺开始",
        as_puzzle_about: "Your friend gets this run without your {count:edit|# edits}. The goal: {goal}." | "朋友会从你那 {count} 处修改之前的局面开始。目标：{goal}。",
        no_outcome: "Your edits change no outcome that a goal could state." | "你的修改没有改变能当作目标的结果。",
        only_luck: "Your edits change the outcome only by luck, so nobody could work them out." | "结果变了只是碰巧，别人推不出你的改法。",
        too_large: "A puzzle can have at most {events} events, and {edits} edits of one kind." | "一道谜题最多 {events} 个事件，每种修改最多 {edits} 处。",
        made_title: "A puzzle" | "一道谜题",
        made_task: "{instead} Change the run so that {goal}." | "{instead}修改这次运行，目标是：{goal}。",
    }
}

catalogue! {
    /// The front page, which is the first puzzle.
    pub struct FrontWords {
        click: "Each arrow is a message. Click one to drop it." | "每个箭头是一条消息，点击即可丢弃。",
        tap: "Each arrow is a message. Tap one to drop it." | "每个箭头是一条消息，轻点即可丢弃。",
        title: "Can you break Paxos, Raft and ZooKeeper?" | "你能搞坏 Paxos、Raft 和 ZooKeeper 吗？",
        description: "Run a Paxos, Raft or ZooKeeper cluster in your browser. Watch every message, drop it, crash a server, and see why the outcome changes."
            | "在浏览器里运行 Paxos、Raft 或 ZooKeeper 集群。看清每一条消息，丢掉它，让服务器崩溃，再看结果为什么变了。",
        go_on: "Go on learning" | "继续学习",
        last_run: "Your last run" | "你上次的运行",
    }
}

catalogue! {
    /// What follows the last puzzle of a protocol.
    pub struct EndingWords {
        progress: "{done} of {count} solved" | "已解出 {done} / {count}",
        unfinished: "These puzzles have more to show you." | "这些谜题里还另有门道。",
        shown: "What you showed" | "你证明了什么",
        open: "Not solved yet" | "还没解出",
        share: "Share “{title}”" | "分享“{title}”",
        own: "Make your own." | "自己出一道。",
        own_about: "Break a run in Just play, and send it to a friend as a puzzle." | "在“自由探索”里搞坏一次运行，出成谜题发给朋友。",
        extras: "{count:One more puzzle|# more puzzles} of this kind" | "再来 {count:1|#} 道同类谜题",
        lessons: "Next: the lessons" | "接下来：各课",
    }
}

catalogue! {
    /// The texts of the flow's card in a puzzle.
    pub struct MoveLabels {
        delay_it: "Delay" | "延迟",
        click_to_delay: "Click to delay it, or drag its head." | "点击即可延迟，也可以拖动箭头。",
        click_to_choose: "Click to drop or delay it." | "点击即可丢弃或延迟。",
        undo_delay: "Undo the delay" | "取消延迟",
        click_to_undo: "Click to undo the delay." | "点击可取消延迟。",
        wipe_here: "Wipe its disk here" | "在这里清空它的磁盘",
        pause_here: "Pause here" | "在这里暂停",
        journey: "sent at tick {sent}, due at tick {due}" | "第 {sent} 拍发出，第 {due} 拍到达",
        after_arrival: "after {message} from {from}" | "在收到 {from} 的 {message} 之后",
    }
}

/// Returns the author's words for what the player must achieve.
pub fn goal(lang: Lang, scenario: &Scenario) -> &str {
    let ask = scenario.body.iter().find(|line| line.what.is_exercise());
    ask.and_then(|line| bilingual(lang, line.what.shown_text()?)).unwrap_or_default()
}

/// Says how many edits of a kind are left.
pub fn edits_left(lang: Lang, left: &EditBudget, kind: EditKind) -> String {
    let words = PuzzleLabels::of(lang);
    let texts = [words.drops, words.delays, words.crashes, words.restarts, words.wipes, words.pauses, words.cuts];
    fill(texts[kind as usize], &[("count", &left.count(kind))])
}

/// Says how to make the edits that are left.
pub fn instruction(lang: Lang, left: &EditBudget, is_touch: bool) -> String {
    let words = PuzzleLabels::of(lang);
    let on_message = match [EditKind::Drop, EditKind::Delay].map(|kind| left.count(kind) > 0) {
        [true, true] => Some(words.to_edit_message),
        [true, false] => Some(words.to_drop),
        [false, true] => Some(words.to_delay),
        [false, false] => None,
    };
    let faults =
        [(EditKind::Pause, words.to_pause), (EditKind::Wipe, words.to_wipe), (EditKind::Restart, words.to_restart)];
    let on_node =
        faults.into_iter().find(|(kind, _)| left.count(*kind) > 0).map_or(words.to_edit_node, |(_, text)| text);
    let texts = on_message.into_iter().chain(left.has_faults().then_some(on_node));
    let click = if is_touch { words.tap } else { words.click };
    let say = |text| fill(text, &[("click", &click), ("ticks", &left.ticks(EditKind::Delay))]);
    texts.map(say).collect::<Vec<_>>().join(lang.pick(" ", ""))
}

/// Compares a solution's length with the budget.
pub fn length(lang: Lang, puzzle: &PuzzleView, is_made: bool) -> String {
    let words = PuzzleLabels::of(lang);
    let same = if is_made { words.like_sender } else { words.as_long };
    let text = if puzzle.left.total() > 0 { words.shorter } else { same };
    fill(text, &[("count", &puzzle.edit_count()), ("budget", &puzzle.budget.total())])
}

/// Says which edits a complete search has tried.
pub fn scope(lang: Lang, budget: &EditBudget) -> String {
    let words = PuzzleLabels::of(lang);
    let parts = [
        (budget.count(EditKind::Drop) > 0).then(|| words.every_drop.to_owned()),
        (budget.count(EditKind::Delay) > 0).then(|| fill(words.some_delays, &[("count", &DELAY_STEPS)])),
        budget.has_faults().then(|| words.some_moments.to_owned()),
    ];
    let parts: Vec<_> = parts.into_iter().flatten().collect();
    fill(words.scope, &[("parts", &parts.join(lang.pick(" and ", "、")))])
}

/// Names the server that a solution's first edit concerns or, if `is_plain`, that edit itself.
pub fn hint(lang: Lang, solution: &Solution, is_plain: bool) -> String {
    let words = PuzzleLabels::of(lang);
    let Some((at, command)) = solution.moves.first() else { return String::new() };
    let Some(((_, mishap), name)) = command.awaited().zip(solution.messages.first()) else {
        let Some(node) = EditKind::victim(command) else { return String::new() };
        let text = if is_plain { words.fault_marked } else { words.look_at_node };
        let command = within_sentence(&super::naming::command_name(lang, command));
        return fill(text, &[("node", &lang.name(node)), ("tick", &at.tick), ("command", &command)]);
    };
    let text = match mishap {
        _ if !is_plain => words.look_at_messages,
        Mishap::Loss => words.drop_marked,
        Mishap::Delay(_) => words.delay_marked,
    };
    let ticks = mishap.delay_ticks().unwrap_or_default();
    fill(
        text,
        &[
            ("node", &lang.name(name.to)),
            ("from", &lang.name(name.from)),
            ("to", &lang.name(name.to)),
            ("ticks", &ticks),
        ],
    )
}

/// Whether the puzzle was made from a run, and so has a solution.
pub fn is_made(scenario: &Scenario) -> bool {
    let title = |lang| Some(PuzzleLabels::of(lang).made_title.to_owned());
    scenario.title == Bilingual { en: title(Lang::EN), zh: title(Lang::ZH) }
}

/// Returns the author's rules, or else those of the protocol.
pub fn rules(lang: Lang, scenario: &Scenario) -> String {
    if let Some(authored) = bilingual(lang, &scenario.about) {
        return authored.to_owned();
    }
    let (labels, protocol) = (PuzzleLabels::of(lang), scenario.settings.protocol);
    let mut sentences = Vec::from_iter(with_protocol!(protocol, P => P::MAIN_RULES).iter().map(|rule| rule.text(lang)));
    if sentences.is_empty() {
        sentences.push(labels.plain_rules);
    }
    if protocol.keeps_tree() {
        sentences.push(labels.drop_breaks);
    }
    sentences.join(lang.pick(" ", ""))
}

/// Names a server for the first hint of a puzzle without a solution: the one that hears most, and starts nothing.
pub fn hint_without_solution(lang: Lang, run: &Session) -> String {
    let outline = run.untouched().outline();
    let Some(history) = outline.history() else { return String::new() };
    let starts =
        |node| history.commands().iter().any(|it| history.event(it.event).is_some_and(|it| it.node == Some(node)));
    let heard = |node| history.messages().filter(|trace| trace.name.to == node).count();
    let busiest = NodeId::all(run.scenario().settings.node_count).max_by_key(|node| (!starts(*node), heard(*node)));
    busiest.map_or_default(|node| fill(PuzzleLabels::of(lang).look_at_messages, &[("node", &lang.name(node))]))
}

/// Returns the puzzle with a title and a task in both languages.
pub fn made_puzzle(draft: &PuzzleDraft, settings: &Settings) -> Scenario {
    let both = |text: &dyn Fn(Lang) -> String| Bilingual { en: Some(text(Lang::EN)), zh: Some(text(Lang::ZH)) };
    let task = |lang| {
        // The opposite of a goal with “ever” or “never” would only repeat it.
        let news = draft.instead.iter().filter(|fact| !matches!(fact, Expectation::Quantified(..))).take(1);
        let instead = sentence(lang, settings, &news.cloned().collect::<Vec<_>>());
        let goal = within_sentence(&clause(lang, settings, &draft.goal));
        fill(PuzzleLabels::of(lang).made_task, &[("instead", &literal(&instead)), ("goal", &literal(&goal))])
            .trim_start()
            .to_owned()
    };
    draft.scenario(both(&|lang| PuzzleLabels::of(lang).made_title.to_owned()), both(&task))
}

/// Describes the puzzle that a run would make, or says why it makes none.
pub fn offer(lang: Lang, settings: &Settings, draft: &Result<PuzzleDraft, NoPuzzle>) -> String {
    let words = PuzzleLabels::of(lang);
    match draft {
        Ok(draft) => {
            let goal = within_sentence(&clause(lang, settings, &draft.goal));
            fill(words.as_puzzle_about, &[("count", &draft.budget.total()), ("goal", &goal)])
        }
        Err(NoPuzzle::NoEdits) => words.no_edits.to_owned(),
        Err(NoPuzzle::NoOutcome) => words.no_outcome.to_owned(),
        Err(NoPuzzle::Luck) => words.only_luck.to_owned(),
        Err(NoPuzzle::TooLarge) => fill(words.too_large, &[("events", &MAX_PUZZLE_EVENTS), ("edits", &MAX_EDITS)]),
    }
}
