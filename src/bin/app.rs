//! The page's entry point. Does nothing without a `#paxos-app` element, such as in a worker or on a page that only uses
//! the JavaScript API.

use paxos_playground::page as ui;

fn main() {
    ui::report_panics();
    ui::mount();
}
