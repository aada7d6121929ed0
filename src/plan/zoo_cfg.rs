//! Fills the form from a ZooKeeper's configuration file.

use super::deployment::{MAX_SERVERS, MAX_SITES};
use super::form::{PlanForm, SiteForm};
use crate::engine::sim::MAX_SPAN_TICKS;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::planner::PlannerWords;
use crate::scenario::{is_site_name, lines};

/// ZooKeeper's default `tickTime`, the `syncLimit` of its sample file, and the session that `zkCli` asks for.
const TICK_TIME: u32 = 3_000;
const SYNC_LIMIT: u32 = 5;
const SESSION: u32 = 30_000;

struct Member<'a> {
    id: &'a str,
    host: String,
    is_observer: bool,
}

/// Returns the form, and sentences on what was guessed or left out. Fails with a sentence. The file has no round trips,
/// so those of the `old` form stay.
pub fn read(text: &str, old: &PlanForm, lang: Lang) -> Result<(PlanForm, Vec<String>), String> {
    let words = PlannerWords::of(lang);
    let properties = properties(text);
    let members = members(&properties);
    if members.is_empty() || members.len() > MAX_SERVERS.into() {
        return Err(fill(
            if members.is_empty() { words.cfg_empty } else { words.cfg_large },
            &[("servers", &MAX_SERVERS)],
        ));
    }
    let protocol = PlanForm::protocols().find(|protocol| protocol.keeps_tree()).expect("a protocol keeps a tree");
    let (mut form, sites) = (PlanForm { protocol, ..old.clone() }, guess_sites(&members, &properties));
    form.set_voters(&vec![1; sites.len()]);
    let mut listed = Vec::new();
    for (site, (name, group)) in form.sites.iter_mut().zip(sites) {
        let observers = group.iter().filter(|member| member.is_observer).count();
        let name = Some(name).filter(|name| is_site_name(name)).unwrap_or_else(|| format!("site-{}", listed.len() + 1));
        listed.push(format!(
            "{name} ({})",
            group.iter().map(|it| format!("server.{}", it.id)).collect::<Vec<_>>().join(", ")
        ));
        *site = SiteForm {
            name,
            voters: (group.len() - observers).to_string(),
            observers: observers.to_string(),
            ..site.clone()
        };
    }
    let number = |key: &str, default: u32| match properties.iter().rfind(|(known, _)| *known == key) {
        Some((_, value)) => value.parse().map_err(|_| fill(words.cfg_number, &[("key", &key), ("value", value)])),
        None => Ok(default),
    };
    let tick = number("tickTime", TICK_TIME)?;
    let timeout = tick.saturating_mul(number("syncLimit", SYNC_LIMIT)?).min(MAX_SPAN_TICKS);
    let longest = number("maxSessionTimeout", tick.saturating_mul(20))?;
    let session =
        SESSION.min(longest).max(number("minSessionTimeout", 0)?).clamp(timeout, MAX_SPAN_TICKS.min(10 * timeout));
    (form.timeout, form.session) = (timeout.to_string(), session.to_string());
    let mut notes = vec![fill(words.cfg_sites, &[("sites", &listed.join("; "))]), words.cfg_times.to_owned()];
    let is_hierarchical = properties.iter().any(|(key, _)| key.starts_with("group.") || key.starts_with("weight."));
    notes.extend(is_hierarchical.then(|| words.cfg_groups.to_owned()));
    Ok((form, notes))
}

/// Reads Java's properties format, in which `=`, `:` or a space ends the key.
fn properties(text: &str) -> Vec<(&str, &str)> {
    let is_separator = |it: char| matches!(it, '=' | ':') || it.is_whitespace();
    let all = lines(text.trim_start_matches('\u{feff}')).map(str::trim).filter(|line| !line.starts_with(['#', '!']));
    all.filter_map(|line| line.split_once(is_separator))
        .map(|(key, value)| (key, value.trim_start_matches(is_separator)))
        .collect()
}

/// Reads each `server.1=host:2888:3888:observer;2181`. A later line replaces an earlier one with its number.
fn members<'a>(properties: &[(&'a str, &str)]) -> Vec<Member<'a>> {
    let mut members: Vec<Member<'a>> = Vec::new();
    for (id, value) in
        properties.iter().filter_map(|(key, value)| Some((key.strip_prefix("server.")?, value.to_lowercase())))
    {
        let address = value.split(';').next().unwrap_or_default().trim();
        let host = address.strip_prefix('[').map_or_else(|| address.split(':').next(), |rest| rest.split(']').next());
        members.retain(|member| member.id != id);
        members.push(Member {
            id,
            host: host.unwrap_or_default().to_owned(),
            is_observer: address.ends_with(":observer"),
        });
    }
    members
}

/// Groups the servers by their `group` lines, or else by their hosts. If that gives too many sites, there is one.
fn guess_sites<'a>(members: &'a [Member<'a>], properties: &[(&str, &str)]) -> Vec<(String, Vec<&'a Member<'a>>)> {
    let parts: Vec<_> = members.iter().map(|member| host_parts(&member.host)).collect();
    let mut sites: Vec<(String, Vec<_>)> = Vec::new();
    for (member, own) in members.iter().zip(&parts) {
        let lists =
            |(key, ids): &&(&str, &str)| key.starts_with("group.") && ids.split(':').any(|id| id.trim() == member.id);
        let distinct = own.iter().filter(|part| !parts.iter().all(|other| other.contains(part)));
        let by_host = || distinct.copied().collect::<Vec<_>>().join("-");
        let name = properties.iter().find(lists).map_or_else(by_host, |(key, _)| key.replace('.', "-"));
        match sites.iter_mut().find(|(known, _)| *known == name) {
            Some((_, group)) => group.push(member),
            None => sites.push((name, vec![member])),
        }
    }
    if sites.len() > MAX_SITES { vec![(String::new(), members.iter().collect())] } else { sites }
}

/// Splits a host into the parts that may name its site: all but the number of the machine.
fn host_parts(host: &str) -> Vec<&str> {
    if host.parse::<std::net::IpAddr>().is_ok() {
        return host.rsplit_once(['.', ':']).map(|(network, _)| network).into_iter().collect();
    }
    let mut parts: Vec<_> = host.split(['.', '-']).collect();
    let in_first_label = host.split('.').next().unwrap_or_default().split('-').count();
    let is_number = |part: &&str| part.bytes().all(|byte| byte.is_ascii_digit());
    let first = &parts[..in_first_label];
    let numbered = first
        .iter()
        .rposition(is_number)
        .or_else(|| first.iter().position(|it| it.ends_with(|it: char| it.is_ascii_digit())));
    if let Some(index) = numbered {
        parts[index] = parts[index].trim_end_matches(|it: char| it.is_ascii_digit());
    }
    parts.retain(|part| !part.is_empty());
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sites(text: &str) -> Vec<String> {
        let (form, _) = read(text, &PlanForm::default(), Lang::En).expect("servers");
        assert!(form.scenario(Lang::En).is_ok());
        form.sites.iter().map(|site| format!("{} {}+{}", site.name, site.voters, site.observers)).collect()
    }

    fn of_hosts(hosts: &str) -> Vec<String> {
        sites(
            &(1..)
                .zip(hosts.split(' '))
                .map(|(id, host)| format!("server.{id}={host}:2888:3888\n"))
                .collect::<String>(),
        )
    }

    #[test]
    fn hosts_suggest_sites() {
        assert_eq!(of_hosts("zk1.fra.example.com zk2.fra.example.com zk1.ams.example.com"), ["fra 2+0", "ams 1+0"]);
        assert_eq!(of_hosts("zk-dc1-1 zk-dc1-2 zk-dc2-1"), ["dc1 2+0", "dc2 1+0"]);
        assert_eq!(of_hosts("zk1-dc1 zk2-dc1 zk3-dc2"), ["dc1 2+0", "dc2 1+0"]);
        assert_eq!(of_hosts("10.0.1.5 10.0.1.6 10.0.2.5"), ["site-1 2+0", "site-2 1+0"]);
        assert_eq!(of_hosts("[fd00:1::1] [fd00:2::1] [fd00:2::2]"), ["site-1 1+0", "site-2 2+0"]);
        assert_eq!(of_hosts("zoo1 zoo2 zoo3"), ["site-1 3+0"]);
    }

    #[test]
    fn a_file_as_people_save_it_reads_like_a_clean_one() {
        let text = "\u{feff}tickTime = 2000\r\n# server.9=old:1:2\r\nsyncLimit: 2 \r\n  server.1=a:1:2:participant;2181\r\n\
                    server.2=b:1:2\r\nserver.3=c:1:2:OBSERVER;0.0.0.0:2181\r\ngroup.1=1\r\ngroup.2=2:3";
        assert_eq!(sites(text), ["group-1 1+0", "group-2 1+1"]);
        let (form, notes) = read(text, &PlanForm::default(), Lang::En).expect("servers");
        assert_eq!((&*form.timeout, &*form.session), ("4000", "30000"));
        assert!(notes.last().is_some_and(|note| note.contains("weights")), "{notes:?}");
    }

    #[test]
    fn the_round_trips_that_were_typed_stay() {
        let mut old = PlanForm::default();
        old.sites[1].round_trips[0] = "77".to_owned();
        let (form, _) = read("server.1=a:1:2\nserver.2=b:1:2", &old, Lang::En).expect("servers");
        assert_eq!((form.sites.len(), &*form.sites[1].round_trips[0]), (2, "77"));
    }

    #[test]
    fn a_file_that_cannot_be_used_says_why() {
        let problem = |text| read(text, &PlanForm::default(), Lang::En).err().unwrap_or_default();
        assert!(problem("dynamicConfigFile=zoo.cfg.dynamic").contains("dynamic"));
        assert!(problem("server.1=a:1:2\ntickTime=2s").contains("tickTime"));
    }
}
