//! The mistakes that Multi-Paxos introduces.

use crate::engine::node::Variant;
use crate::i18n::Lang;
use crate::i18n::fill::catalogue;

catalogue! {
    /// The name and origin of each mistake.
    pub struct MultiPaxosMistakeWords {
        apply_twice: "does a command twice" | "命令执行两次",
        apply_twice_who: "A command that is asked for again enters the log again, and is done again: nobody looks at its number." | "再次请求的命令又写进日志，又执行一次：没有人看它的序号。",
        skip_gap: "passes over a gap" | "跳过空缺",
        skip_gap_who: "A new leader fills no gap with a no-op, and servers pass over a slot of which they know nothing. Paxos Made Simple (section 3) says why that will not do." | "新的领导者不用空操作填补空缺，服务器跳过自己一无所知的槽位。Paxos Made Simple（第 3 节）说明了为什么不行。",
        long_lease: "a lease that lasts too long" | "租约过长",
        long_lease_who: "A leader counts on its lease for longer than those who granted it: as if it had begun when the grants came in, or clocks could be trusted further." | "领导者依靠租约的时间，超过授予者受约束的时间：仿佛从收到授予时才起算，或者过分相信时钟。",
        no_lease_margin: "a lease without a margin" | "租约不为时钟留余量",
        no_lease_margin_who: "A leader counts on its lease for as long as it was granted, although clocks may drift. Leases (Gray and Cheriton, 1989) takes an allowance for that off its term." | "领导者依靠租约的时间与授予的一样长，而时钟可能漂移。《Leases》（Gray 与 Cheriton，1989）会从期限中扣除这一余量。",
        wide_window: "a window wider than alpha" | "窗口宽于 α",
        wide_window_who: "A leader proposes where it is not settled yet who votes: more slots ahead than alpha, which Paxos Made Simple (section 3) names as the limit." | "在还没有确定由谁投票的槽位中，领导者就提出内容：超前的槽位多于 α，而 Paxos Made Simple（第 3 节）以 α 为限。",
    }
}

#[inline(never)]
pub(crate) fn mistake_words(variant: Variant, lang: Lang) -> Option<(&'static str, &'static str)> {
    let words = MultiPaxosMistakeWords::of(lang);
    Some(match variant {
        Variant::ApplyTwice => (words.apply_twice, words.apply_twice_who),
        Variant::SkipGap => (words.skip_gap, words.skip_gap_who),
        Variant::LongLease => (words.long_lease, words.long_lease_who),
        Variant::NoLeaseMargin => (words.no_lease_margin, words.no_lease_margin_who),
        Variant::WideWindow => (words.wide_window, words.wide_window_who),
        _ => return None,
    })
}
