//! All cases.

mod access;
mod answering;
mod answers;
mod api;
mod article;
mod branches;
mod chapters;
mod check;
mod code;
mod course;
mod data;
mod editor;
mod element;
mod embed;
mod exercise;
mod fates;
mod faults;
mod figures;
pub mod flow;
mod forced_colors;
mod frame;
pub mod front;
mod gestures;
mod guide;
mod hosts;
mod input;
mod keeping;
mod keyboard;
mod lab;
mod layout;
mod log;
mod logs;
mod marking;
mod motion;
mod offline;
mod parts;
mod person;
mod places;
mod posters;
pub mod practice;
mod puzzles;
mod questions;
mod readers;
mod recipes;
mod selection;
mod settings;
mod share;
mod sites;
mod smoke;
mod stage;
mod start;
mod taps;
mod time;
mod translation;
mod tutorials;
mod verdicts;
mod walk_through;
mod workers;
mod writing;
mod zookeeper;

use crate::suite::Case;
pub use selection::Selection;

/// All cases in running order, with the quick and basic ones first.
fn all() -> impl Iterator<Item = &'static Case> {
    [
        smoke::CASES,
        api::CASES,
        time::CASES,
        motion::CASES,
        questions::CASES,
        stage::CASES,
        guide::CASES,
        front::CASES,
        answers::CASES,
        places::CASES,
        puzzles::CASES,
        practice::CASES,
        article::CASES,
        course::CASES,
        chapters::CASES,
        answering::CASES,
        verdicts::CASES,
        input::CASES,
        editor::CASES,
        code::CASES,
        sites::CASES,
        flow::CASES,
        logs::CASES,
        start::CASES,
        gestures::CASES,
        walk_through::CASES,
        taps::CASES,
        layout::CASES,
        fates::CASES,
        faults::CASES,
        branches::CASES,
        share::CASES,
        marking::CASES,
        keeping::CASES,
        parts::CASES,
        writing::CASES,
        check::CASES,
        exercise::CASES,
        lab::CASES,
        log::CASES,
        zookeeper::CASES,
        data::CASES,
        workers::CASES,
        keyboard::CASES,
        settings::CASES,
        embed::CASES,
        frame::CASES,
        element::CASES,
        figures::CASES,
        posters::CASES,
        tutorials::CASES,
        hosts::CASES,
        offline::CASES,
        access::CASES,
        forced_colors::CASES,
        readers::CASES,
        translation::CASES,
        // `./dev test recipes` builds the pages for these.
        if std::env::var_os("E2E_RECIPES").is_some() { recipes::CASES } else { &[] },
    ]
    .into_iter()
    .flatten()
}
