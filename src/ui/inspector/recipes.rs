//! Explains the steps of ZooKeeper recipes: locks, elections, barriers and queues.

use super::explain::{Gaps, Sentence, Tell};
use super::rules::ZooKeeperRule;
use crate::ui::i18n::recipes::says_words;
use crate::zookeeper::Says;

impl Tell<'_> {
    pub(super) fn of_recipe(&self, says: &Says) -> Sentence {
        let (lead, why, argument) = says_words(self.lang, says);
        let gaps: Gaps<'_> = &["path", "own", "before", "count", "data", "error"].map(|gap| (gap, &argument as _));
        let (rule, line) = rule_of(says);
        self.zk((lead, why), gaps, rule, line, 88)
    }
}

/// Returns the recipe's rule and the line to highlight.
fn rule_of(says: &Says) -> (ZooKeeperRule, u8) {
    use ZooKeeperRule::{Barrier, Queue, TakeFrom};
    match says {
        Says::Begins(_) | Says::BeginsAnew | Says::GivesUp(_) => (Queue, 0),
        Says::Queues(_) => (Queue, 1),
        Says::Has(_) => (Queue, 3),
        Says::Waits(_) | Says::WaitsForAny(_) => (Queue, 4),
        Says::Wrote(_) | Says::WroteUnfenced(_) | Says::Fenced(_) => (Queue, 6),
        Says::LetsGo(_) | Says::HasTwo(_) => (Queue, 7),
        Says::StepsDown(_) => (Queue, 8),
        Says::Comes(_) => (Barrier, 1),
        Says::Enters => (Barrier, 2),
        Says::Counts(_) => (Barrier, 4),
        Says::SeesOff(_) | Says::Leaves => (Barrier, 6),
        Says::Empty => (TakeFrom, 1),
        Says::Took(_) | Says::MayHaveTaken(_) => (TakeFrom, 3),
    }
}
