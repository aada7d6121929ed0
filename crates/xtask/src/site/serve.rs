//! Serves the page on this machine and rebuilds it after each change.
//!
//! The page is built first. Requests for the editor, the runtime, the other programs and the plain pages wait until
//! those are built too.

use super::content_type::content_type;
use super::plan::{Plan, Program};
use super::{compile, editor, pages, runtime};
use crate::files;
use crate::install::rust::Toolchain;
use crate::progress::{note, timed};
use anyhow::{Context, Result, bail, ensure};
use std::collections::BTreeSet;
use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, SystemTime};
use tiny_http::{Header, Request, Response, Server};

/// How often the watched files are checked for changes.
const POLL_INTERVAL: Duration = Duration::from_millis(700);

/// Stands for the plain pages among the programs that are being built.
const PAGES: &str = "plain pages";

/// The served folder, and the names of the programs that are still being built.
struct Site {
    folder: PathBuf,
    headers: Vec<Header>,
    building: Mutex<BTreeSet<String>>,
    built: Condvar,
}

/// `./dev serve`.
pub fn run(options: &[&str]) -> Result<()> {
    let (mut port, mut release) = (None, false);
    let mut options = options.iter();
    while let Some(&option) = options.next() {
        match option {
            "--port" => {
                port = Some(options.next().and_then(|port| port.parse().ok()).context("--port needs a number")?)
            }
            "--release" => release = true,
            _ => bail!("unknown option {option}; usage: ./dev serve [--port N] [--release]"),
        }
    }
    let port = port.map_or_else(|| free_port(8080), Ok)?;
    ensure!(is_free(port), "port {port} is taken; choose another, or leave out --port to get a free one");
    serve(&Plan::read(Path::new("."))?, &Toolchain::install(release)?, Path::new("target/serve"), port)
}

/// Returns the first free port from `first` upwards.
pub fn free_port(first: u16) -> Result<u16> {
    (first..=u16::MAX).find(|port| is_free(*port)).context("no port is free")
}

fn is_free(port: u16) -> bool {
    TcpListener::bind(("127.0.0.1", port)).is_ok()
}

fn serve(plan: &Plan, toolchain: &Toolchain, folder: &Path, port: u16) -> Result<()> {
    let server = Server::http((plan.address.as_str(), port))
        .map_err(|error| anyhow::anyhow!("cannot listen on port {port}: {error}"))?;
    let programs = plan.programs.iter().map(|program| program.name.as_str());
    let all = programs.chain([editor::FILE.trim_end_matches(".js"), runtime::FILE, PAGES]).map(str::to_owned).collect();
    let header = |(name, value): (&String, &String)| header(name, value);
    let headers = plan.headers.iter().map(header).collect::<Result<_>>()?;
    let site = Arc::new(Site { folder: folder.to_owned(), headers, building: Mutex::new(all), built: Condvar::new() });
    let serving = site.clone();
    thread::spawn(move || {
        for request in server.incoming_requests() {
            let site = serving.clone();
            // Browsers close connections at any time, so errors are ignored.
            thread::spawn(move || drop(site.answer(request)));
        }
    });
    let address = format!("http://{}:{port}/", plan.address);
    loop {
        let seen = newest(&plan.watched);
        if let Err(error) = site.build(plan, toolchain, &address) {
            eprintln!("\n{error:#}\nThe next change starts a new build.");
        }
        while newest(&plan.watched) == seen {
            thread::sleep(POLL_INTERVAL);
        }
    }
}

impl Site {
    fn build(&self, plan: &Plan, toolchain: &Toolchain, address: &str) -> Result<()> {
        let (page, others) = plan.programs.split_at(1);
        timed("building the page", usual_seconds(page, toolchain), || {
            super::build_with(plan, page, toolchain, &self.folder, |_| Ok(()))
        })?;
        self.finish(&page[0].name);
        note(&format!("The page is at  {address}  (edits are rebuilt; reload to see them; Ctrl-C stops the server)"));
        let bundled = editor::bundle(&self.folder);
        self.finish(editor::FILE.trim_end_matches(".js"));
        let has_runtime = timed("building the JavaScript runtime", 40, || runtime::build(toolchain, &self.folder));
        self.finish(runtime::FILE);
        timed("building the other programs", usual_seconds(others, toolchain), || {
            compile::all(others, toolchain, &self.folder, |program| self.finish(program))
        })?;
        let written = timed("writing the lessons and the manual", 120, || pages::write(&self.folder));
        self.finish(PAGES);
        bundled.and(has_runtime).and(written)
    }

    fn finish(&self, program: &str) {
        self.building.lock().unwrap_or_else(PoisonError::into_inner).remove(program);
        self.built.notify_all();
    }

    /// Blocks while the program that produces `file` is being built.
    fn wait_for(&self, file: &str) {
        let is_page = file.starts_with("lessons") || file.starts_with("manual");
        let program = if is_page { PAGES } else { file.trim_end_matches("_bg.wasm").trim_end_matches(".js") };
        let building = self.building.lock().unwrap_or_else(PoisonError::into_inner);
        drop(self.built.wait_while(building, |building| building.contains(program)));
    }

    fn answer(&self, request: Request) -> Result<()> {
        let path = request.url().split(['?', '#']).next().unwrap_or_default().trim_start_matches('/').to_owned();
        self.wait_for(&path);
        let file = self.folder.join(&path);
        let file = if file.is_dir() { file.join("index.html") } else { file };
        let inside = !path.split('/').any(|part| part.starts_with('.'));
        let mut answer = match fs::read(&file).ok().filter(|_| inside) {
            Some(bytes) => Response::from_data(bytes).with_header(header("Content-Type", content_type(&file))?),
            None => Response::from_data("not found\n").with_status_code(404),
        };
        for header in &self.headers {
            answer.add_header(header.clone());
        }
        Ok(request.respond(answer)?)
    }
}

fn header(name: &str, value: &str) -> Result<Header> {
    Header::from_bytes(name, value).map_err(|()| anyhow::anyhow!("{name}: {value} is not a valid header"))
}

fn usual_seconds(programs: &[Program], toolchain: &Toolchain) -> u64 {
    let is_rebuild = programs.iter().all(|program| compile::linker_output(program, toolchain.release).exists());
    match (toolchain.release, is_rebuild) {
        (true, _) => 300,
        (false, false) => 200,
        (false, true) => 40,
    }
}

/// Returns the latest modification time in these files and folders.
fn newest(paths: &[PathBuf]) -> Option<SystemTime> {
    paths.iter().flat_map(|path| files::walk(path)).filter_map(|path| path.metadata().ok()?.modified().ok()).max()
}
