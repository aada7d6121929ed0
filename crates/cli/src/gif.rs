//! Makes the GIF of `export`, with a progress line.

use super::cancellation;
use super::png::Renderer;
use super::progress::Progress;
use paxos_export::picture::gif::{Film, GifEncoder, MAX_EVENTS, MAX_SECONDS, Scene};
use paxos_export::{ExportError, ExportOptions};
use paxos_session::Session;
use rayon::prelude::*;

/// Returns the file, or `None` after Ctrl-C.
pub fn make(run: &Session, options: &ExportOptions, frames: usize) -> Result<Option<Vec<u8>>, String> {
    let played = run.comparison().into_iter().chain([run]).map(|run| run.view().frontier).max().unwrap_or_default();
    if options.from > played {
        return Err(ExportError::Empty { played }.to_string());
    }
    let mut film = Film::with_frames(run, options, frames).map_err(|refused| {
        format!(
            "a GIF holds at most {MAX_EVENTS} events and {MAX_SECONDS} seconds. Choose a part, such as --from {} --to {}+{}.",
            options.from, refused.latest_end.tick, refused.latest_end.events
        )
    })?;
    cancellation::listen();
    let (renderer, mut encoder, total) = (Renderer::new()?, GifEncoder::default(), film.progress().1);
    let mut progress = Progress::start(Some(total as u64));
    let mut rendered = Vec::<(Scene, Vec<u8>)>::new();
    loop {
        let scenes: Vec<_> = std::iter::from_fn(|| film.next_scene()).take(2 * rayon::current_num_threads()).collect();
        if scenes.is_empty() && rendered.is_empty() {
            break;
        }
        // Only the encoding needs the scenes in order, so the other threads render the next ones meanwhile.
        let encode = || rendered.iter().try_for_each(|(scene, pixels)| encoder.add(scene, pixels));
        let render = |scene: Scene| renderer.pixels(&scene.svg, 1.0).map(|pixels| (scene, pixels.take_demultiplied()));
        let (encoded, next) = rayon::join(encode, || scenes.into_par_iter().map(render).collect::<Result<_, _>>());
        encoded.map_err(|error| error.to_string())?;
        rendered = next?;
        if cancellation::is_cancelled() {
            return Ok(None);
        }
        let done = film.progress().0;
        progress.update(done as u64, &format!("{done} of {total} scenes"));
    }
    encoder.finish().map(Some).map_err(|error| error.to_string())
}
