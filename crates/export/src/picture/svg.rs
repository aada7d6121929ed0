//! A minimal SVG writer. All text and attribute values pass through [`escape`], so user input cannot become markup.

use crate::is_line_break;
use paxos_presentation::drawing::draw::px;

/// Common system fonts. Office programs use only the first. Chinese fonts come last because their quotation marks are
/// full-width.
const FONTS: &str =
    "Arial, Helvetica, 'Noto Sans', 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', 'Noto Sans SC', sans-serif";

/// An SVG document or fragment under construction.
#[derive(Default, Debug)]
pub struct Svg(String);

impl Svg {
    /// Starts a standalone document. The title is for screen readers.
    pub fn begin(width: f64, height: f64, title: &str) -> Self {
        let (width, height) = (px(width), px(height));
        let view_box = format!("0 0 {width} {height}");
        let mut svg = Self::default();
        svg.open(
            "svg",
            &[
                ("xmlns", "http://www.w3.org/2000/svg"),
                ("width", &width),
                ("height", &height),
                ("viewBox", &view_box),
                ("font-family", FONTS),
                ("role", "img"),
            ],
        );
        svg.element("title", &[], Some(title));
        svg
    }

    /// Closes the document and returns its text.
    pub fn end(mut self) -> String {
        self.close("svg");
        self.0.push('\n');
        self.0
    }

    /// Returns the output so far and clears the buffer.
    pub fn take(&mut self) -> String {
        std::mem::take(&mut self.0)
    }

    /// Appends markup without escaping it.
    pub fn put(&mut self, written: &str) {
        self.0.push_str(written);
    }

    /// Writes a start tag.
    pub fn open(&mut self, name: &str, attributes: &[(&str, &str)]) {
        self.tag(name, attributes);
        self.0.push('>');
    }

    /// Writes an end tag.
    pub fn close(&mut self, name: &str) {
        self.0.push_str("</");
        self.0.push_str(name);
        self.0.push('>');
    }

    /// Writes a complete element with optional text content. Attributes with empty values are omitted.
    pub fn element(&mut self, name: &str, attributes: &[(&str, &str)], text: Option<&str>) {
        self.tag(name, attributes);
        match text {
            Some(text) => {
                self.0.push('>');
                escape(&mut self.0, text);
                self.close(name);
            }
            None => self.0.push_str("/>"),
        }
    }

    /// Writes a text in this colour. `layout` has the attributes for its position and its font.
    pub fn text(&mut self, layout: &[(&str, &str)], color: &str, text: &str) {
        self.element("text", &[layout, &[("fill", color)]].concat(), Some(text));
    }

    /// Writes a text in which only the quoted value has `value_color`.
    pub(crate) fn text_with_value(
        &mut self,
        layout: &[(&str, &str)],
        color: &str,
        value_color: &str,
        parts: [&str; 3],
    ) {
        self.open("text", layout);
        for (part, color) in parts.into_iter().zip([color, value_color, color]) {
            if !part.is_empty() {
                self.element("tspan", &[("fill", color)], Some(part));
            }
        }
        self.close("text");
    }

    /// Writes the halo that keeps a text readable over lines. The caller must write the text next.
    ///
    /// The halo is a separate element because LibreOffice ignores `paint-order` and would paint the stroke over the
    /// letters.
    pub fn halo(&mut self, layout: &[(&str, &str)], ground: &str, width: f64, text: &str) {
        let width = px(width);
        let outline =
            [("stroke", ground), ("stroke-width", &width), ("stroke-linejoin", "round"), ("aria-hidden", "true")];
        self.text(&[layout, &outline].concat(), ground, text);
    }

    fn tag(&mut self, name: &str, attributes: &[(&str, &str)]) {
        self.0.push('<');
        self.0.push_str(name);
        for (key, value) in attributes.iter().filter(|(_, value)| !value.is_empty()) {
            self.0.push(' ');
            self.0.push_str(key);
            self.0.push_str("=\"");
            escape(&mut self.0, value);
            self.0.push('"');
        }
    }
}

/// Appends XML-escaped text. Drops bidirectional control characters and the characters that XML forbids.
pub fn escape(svg: &mut String, text: &str) {
    for c in text.chars() {
        match c {
            '&' => svg.push_str("&amp;"),
            '<' => svg.push_str("&lt;"),
            '>' => svg.push_str("&gt;"),
            '"' => svg.push_str("&quot;"),
            c if c == '\t' || is_line_break(c) => svg.push(' '),
            c if c.is_control() || matches!(c, '\u{FFFE}' | '\u{FFFF}') => {}
            '\u{200E}' | '\u{200F}' | '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}' => {}
            c => svg.push(c),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_user_input() {
        let mut svg = Svg::default();
        svg.element("text", &[("x", "1"), ("y", ""), ("fill", "a\"b")], Some("<b> & \u{1}\u{202E}שלום\n”"));
        assert_eq!(svg.take(), "<text x=\"1\" fill=\"a&quot;b\">&lt;b&gt; &amp; שלום ”</text>");
    }
}
