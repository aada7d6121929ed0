//! The texts that *Plan a cluster* shares with `survive`.

use super::fill::catalogue;

catalogue! {
    pub(crate) struct PlanWords {
        no_log: "Outages need a cluster whose clients keep writing. Choose a protocol with a log, such as “protocol raft”." | "模拟故障需要客户端不断写入。请选择带日志的协议，例如“protocol raft”。",
        no_site: "{server} is in no site. Add it to a “site” line." | "{server} 不属于任何站点。请把它加到某一行“site”中。",
        too_large: "The cluster is too large. The limits are {sites} sites, {voters} voters, {servers} servers and {clients} clients." | "集群太大。上限是 {sites} 个站点、{voters} 个投票者、{servers} 台服务器和 {clients} 个客户端。",
        never_steady: "Even without an outage, this cluster does not keep answering all its clients. The longest round trip takes {round_trip}, so the timeout should be about {timeout} or more." | "即使没有故障，这个集群也无法持续答复所有客户端。最长的往返需要 {round_trip}，超时时间应在 {timeout} 左右或更长。",
        fails: "{place} goes down" | "{place} 宕机",
        both_fail: "{site} and {server} go down" | "{site} 和 {server} 宕机",
        link_fails: "{one} loses its link to {other}" | "{one} 与 {other} 之间断网",
        is_cut_off: "{site} is cut off" | "{site} 被隔离",
        run_title: "{layout}: {outage}" | "{layout}：{outage}",
        run_caption: "{leader} leads, and every client keeps writing. Now {outage}. Play on to see the effect." | "{leader} 是领导者，每个客户端都在不断写入。现在 {outage}。继续播放，看看会怎样。",
        run_goes_on: "The cluster went on. The longest wait for a write was {ticks} ticks." | "集群继续服务。单次写入最长等待了 {ticks} 拍。",
        run_leaves_out: "The cluster went on, but stopped answering {clients}." | "集群继续服务，但 {clients} 再也得不到答复。",
        run_stops: "The cluster counts as stopped: no client gets steady answers any more. Waiting breaks none of the properties." | "集群算作停止服务：没有客户端还能持续得到答复。等待本身不会破坏任何性质。",
        simulated: "These are simulated times of the playground’s own implementations, not a benchmark of etcd or ZooKeeper." | "这些时间来自对本站自己的实现所做的模拟，不是 etcd 或 ZooKeeper 的性能测试。",
        method: "Each row sums up {runs:1 run|# runs}, with the leader in each site in turn. A client in every site writes four times per timeout. Its wait is the longest that one write took after the failure. The time of a write is measured without the other clients." | "每一行汇总 {runs} 次运行，领导者轮流位于各个站点。每个站点都有客户端，每个超时周期写入四次。等待时间是故障之后单次写入的最长用时。写入用时是在没有其他客户端时测得的。",
        never_led: "No run got a leader in {site}, so that case was not tried." | "没有一次运行的领导者位于 {site}，所以这种情况没有试过。",
        session: "The session timeout is {ticks} ticks. A client whose session has expired opens a new one." | "会话超时时间是 {ticks} 拍。会话过期后，客户端会打开新的会话。",
        connections: "Here a crash or a lost message closes a connection at once. A real ensemble can take up to its timeout longer to notice a silent server." | "在这里，崩溃或丢失一条消息会立即断开连接。真实的集群要察觉一台没有动静的服务器，最多还要再等一个超时时间。",
        direct_replies: "Here the leader replies to clients directly, so a client that cannot reach it gets no answer. A real cluster would relay the reply through a follower." | "在这里，领导者直接答复客户端，所以联系不上它的客户端得不到答复。真实的集群会通过跟随者转交答复。",
        no_sites: "The scenario has no “site” lines, so all servers count as one site. Add such lines to play the loss of a site." | "场景里没有“site”行，所以所有服务器算作一个站点。加上这样的行，才能模拟站点故障。",
        unused_lines: "Only the settings and the opening “set” lines were used, not the rest of the script." | "只用到了设置和开头的“set”行，脚本的其余部分没有执行。",
        unused_settings: "The settings “manual”, “beside” and “election” were not used." | "“manual”“beside”和“election”这几项设置没有用到。",
        raised_timeout: "The default timeout is too short for these round trips, so the runs use {timeout} ticks." | "默认的超时时间对这些往返来说太短，所以各次运行改用 {timeout} 拍。",
        lost_runs: "{runs:1 more run was|# more runs were} left out, because the cluster did not settle under the intended leader." | "另有 {runs} 次运行没有计入，因为集群没能在预定的领导者下稳定下来。",
        advice_unsafe: "This cluster has a mistake or quorums that need not overlap, so going on can mean that its servers disagree; remove that setting first." | "这个集群带有错误，或者法定人数之间未必有交集，所以“继续服务”可能意味着服务器之间出现分歧；请先去掉那项设置。",
        advice_timeout: "The timeout is too short for a round trip of {round_trip}, so elections fail; raise it to about {timeout}." | "相对于 {round_trip} 的往返时间，超时时间太短，选举会失败；请把它提高到 {timeout} 左右。",
        advice_quorums: "These quorums are not majorities, so choose their sizes by the rows that stop." | "这里的法定人数不是多数派，请根据会停止服务的各行来调整它们的大小。",
        advice_one_site: "All voters are in one site; to survive its loss, spread them over three sites as {layout}." | "所有投票者都在一个站点；要想在它宕机时继续服务，请按 {layout} 分布到三个站点。",
        advice_spread: "Losing {site} stops the cluster, because it holds {held} of the {voters} voters; use {layout} in {sites} sites." | "{site} 一宕机，集群就会停止服务，因为 {voters} 个投票者中有 {held} 个在那里；请改用 {sites} 个站点，按 {layout} 分布。",
        advice_stalls: "The cluster can stall when {outage}, although a majority can still talk; open that row to see why." | "当 {outage} 时，虽然多数派仍能互相联系，集群却可能停滞；打开那一行看看原因。",
        advice_even: "This layout survives the loss of any site, but {voters} voters tolerate no more failures than {fewer}; remove one from the largest site." | "任何一个站点宕机，这个布局都能继续服务；但 {voters} 个投票者能容忍的故障并不比 {fewer} 个多，可以从最大的站点去掉一个。",
        advice_grow: "This layout survives the loss of any site; to survive one more server on top of that, use {layout}." | "任何一个站点宕机，这个布局都能继续服务；要想再多容忍一台服务器宕机，请改用 {layout}。",
        advice_nothing: "This layout survives every outage that was tried, so it needs no change." | "在试过的所有故障下，这个布局都能继续服务，无需改动。",
    }
}
