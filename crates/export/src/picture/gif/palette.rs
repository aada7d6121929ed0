//! The colours of a GIF. A colour keeps its entry for the whole film and is never dithered, so nothing flickers.

use foldhash::fast::FixedState;
use hashbrown::HashMap;

/// Red, green, blue and alpha.
pub(super) type Pixel = [u8; 4];

/// The entry for a pixel that stays as it was in the frame before.
pub(super) const UNCHANGED: u8 = 0;
/// The soft edges of shapes may fill the palette this far. The rest is kept for areas that appear later.
const MAX_ENTRIES_FOR_EDGES: usize = 208;
/// A colour that spans this many pixels in both directions fills an area.
const AREA: usize = 3;

#[derive(Default)]
pub(super) struct GifPalette {
    /// Entry 1 and those after it.
    colors: Vec<Pixel>,
    entries: HashMap<u32, u8, FixedState>,
}

impl GifPalette {
    /// Gives the colours that fill areas exact entries, before an edge of a similar colour can claim them.
    pub fn reserve_areas(&mut self, pixels: &[Pixel], width: usize) {
        let (down, mut last) = (AREA * width, [0; 4]);
        for at in (0..pixels.len().saturating_sub(down + AREA)).step_by(AREA) {
            let color = pixels[at];
            if color != last
                && color[3] == u8::MAX
                && [AREA, down, down + AREA].iter().all(|by| pixels[at + by] == color)
            {
                last = color;
                if self.colors.len() < usize::from(u8::MAX) && !self.colors.contains(&color) {
                    self.add(color);
                }
            }
        }
    }

    pub fn entry(&mut self, color: Pixel) -> u8 {
        if let Some(entry) = self.entries.get(&u32::from_le_bytes(color)) {
            return *entry;
        }
        let distance =
            |other: &Pixel| (0..3).map(|at| usize::from(color[at].abs_diff(other[at])).pow(2)).sum::<usize>();
        // A fuller palette accepts a coarser match.
        let tolerance = (12 + self.colors.len() / 8).pow(2);
        match self.colors.iter().map(distance).zip(1..=u8::MAX).min() {
            Some((distance, entry)) if distance <= tolerance || self.colors.len() >= MAX_ENTRIES_FOR_EDGES => {
                self.entries.insert(u32::from_le_bytes(color), entry);
                entry
            }
            _ => self.add(color),
        }
    }

    fn add(&mut self, color: Pixel) -> u8 {
        self.colors.push(color);
        self.entries.insert(u32::from_le_bytes(color), self.colors.len() as u8);
        self.colors.len() as u8
    }

    /// Returns the red, green and blue of each entry. [`UNCHANGED`] gets the background's, for viewers that show it.
    pub fn table(&self) -> Vec<u8> {
        self.colors.iter().take(1).chain(&self.colors).flat_map(|color| [color[0], color[1], color[2]]).collect()
    }
}
