//! The page's example: half an hour of a made-up shop on three servers.
//!
//! A worker's session expires while it holds a lock. The leader s1 logs a change alone and crashes in the middle of the
//! next record. Later, a short session deletes `/shop/config/payments`. s3 stops before the end.

use super::Request::{Create, CreateEphemeral, Delete, Set};
use super::{Compression, Release, Writer};
use crate::{SessionId, Time};

const SHOP: SessionId = SessionId(0x0100_0042_17a0_0000);
const FIRST_WORKER: SessionId = SessionId(0x0200_0042_1b30_0000);
const SECOND_WORKER: SessionId = SessionId(0x0300_0042_1c90_0000);
const CONSOLE: SessionId = SessionId(0x0200_0042_1b30_002f);
/// 2026-03-02 09:00 UTC.
const START: Time = Time(1_772_442_000_000);
const SECOND: i64 = 1_000;

/// Returns the paths and contents of the files.
pub fn example() -> Vec<(String, Vec<u8>)> {
    let mut s2 = Writer::new(Release::V3_8, START);
    s2.start_epoch(1);
    set_up(&mut s2);
    take_orders(&mut s2, 1..=14, FIRST_WORKER);
    s2.snapshot(Compression::None);
    s2.request(FIRST_WORKER, CreateEphemeral("/shop/locks/stock", b"worker-1"));
    s2.wait(30 * SECOND);
    s2.end(FIRST_WORKER, false);
    take_orders(&mut s2, 15..=20, SECOND_WORKER);
    let s1 = crashed_leader(&s2);
    s2.start_epoch(2);
    s2.wait(4 * SECOND);
    take_orders(&mut s2, 21..=26, SECOND_WORKER);
    delete_by_mistake(&mut s2);
    take_orders(&mut s2, 27..=30, SECOND_WORKER);
    let s3 = s2.clone();
    take_orders(&mut s2, 31..=33, SECOND_WORKER);
    let files = |(server, writer): (&'static str, Writer)| {
        writer.files.into_iter().map(move |(name, bytes)| (format!("{server}/version-2/{name}"), bytes))
    };
    [("s1", s1), ("s2", s2), ("s3", s3)].into_iter().flat_map(files).collect()
}

fn set_up(server: &mut Writer) {
    server.open(SHOP, 30_000);
    let folders = ["", "/config", "/locks", "/orders", "/orders/open", "/orders/done", "/workers"];
    for folder in folders {
        server.request(SHOP, Create(&format!("/shop{folder}"), b""));
    }
    server.request(SHOP, Create("/shop/config/database", br#"{"host":"db1.example.com","port":5432,"pool":20}"#));
    server.request(SHOP, Create("/shop/config/payments", br#"{"currency":"EUR","retries":3,"methods":["card"]}"#));
    server.request(SHOP, Create("/shop/config/payments-test", br#"{"currency":"EUR","sandbox":true}"#));
    server
        .request(SHOP, Create("/shop/config/key", &(0..48).map(|byte: u8| byte.wrapping_mul(167)).collect::<Vec<_>>()));
    for (worker, name) in [(FIRST_WORKER, "worker-1"), (SECOND_WORKER, "worker-2")] {
        server.wait(40 * SECOND);
        server.open(worker, 30_000);
        server.request(worker, CreateEphemeral(&format!("/shop/workers/{name}"), name.as_bytes()));
    }
}

/// The worker finishes two of every three orders.
fn take_orders(server: &mut Writer, numbers: std::ops::RangeInclusive<i64>, worker: SessionId) {
    for number in numbers {
        let (open, done) = (format!("/shop/orders/open/{number:04}"), format!("/shop/orders/done/{number:04}"));
        let items: Vec<String> = (0..=number % 7).map(|item| format!("\"item-{}\"", number * 3 + item)).collect();
        server.wait((20 + number * 7 % 30) * SECOND);
        server
            .request(SHOP, Create(&open, format!(r#"{{"order":{number},"items":[{}]}}"#, items.join(",")).as_bytes()));
        if number % 3 != 0 {
            server.wait(5 * SECOND);
            server.multi(worker, &[Delete(&open), Create(&done, b"shipped")]);
        }
    }
}

fn crashed_leader(leader: &Writer) -> Writer {
    let mut leader = leader.clone();
    leader.wait(SECOND);
    leader.request(SHOP, Set("/shop/config/database", br#"{"host":"db2.example.com","port":5432,"pool":20}"#));
    leader.request(SHOP, Set("/shop/config/database", br#"{"host":"db2.example.com","port":5432,"pool":40}"#));
    if let Some((_, log)) = leader.files.last_mut() {
        log.truncate(log.len() - 30);
    }
    leader
}

fn delete_by_mistake(server: &mut Writer) {
    server.open(CONSOLE, 30_000);
    server.wait(45 * SECOND);
    server.request(CONSOLE, Set("/shop/config/payments", br#"{"currency":"EUR","retries":5,"methods":["card"]}"#));
    server.wait(50 * SECOND);
    server.request(CONSOLE, Delete("/shop/config"));
    server.wait(25 * SECOND);
    server.request(CONSOLE, Delete("/shop/config/payments"));
    server.wait(10 * SECOND);
    server.end(CONSOLE, true);
}
