//! Writes SVG. Whatever users wrote goes through [`escape`], and so stays text.

use crate::drawing::draw::px;
use crate::export::is_line_break;

/// Letters, by families that systems have, the first of which office programs take. Chinese ones stand behind: in those, quotes are as wide as Chinese signs.
const FONTS: &str =
    "Arial, Helvetica, 'Noto Sans', 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', 'Noto Sans SC', sans-serif";

/// An SVG, or a part of one, as far as it is written.
#[derive(Default, Debug)]
pub struct Svg(String);

impl Svg {
    /// A drawing of this size, which stands alone; the title is for those who cannot see it.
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

    /// The whole drawing.
    pub fn end(mut self) -> String {
        self.close("svg");
        self.0.push('\n');
        self.0
    }

    /// What is written so far; it begins anew.
    pub fn take(&mut self) -> String {
        std::mem::take(&mut self.0)
    }

    /// Appends what is SVG already.
    pub fn put(&mut self, written: &str) {
        self.0.push_str(written);
    }

    /// Opens an element that has others in it.
    pub fn open(&mut self, name: &str, attributes: &[(&str, &str)]) {
        self.tag(name, attributes);
        self.0.push('>');
    }

    /// Closes it.
    pub fn close(&mut self, name: &str) {
        self.0.push_str("</");
        self.0.push_str(name);
        self.0.push('>');
    }

    /// A whole element, with a text in it or empty. Attributes with no value are left out.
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

    /// Writes the halo that keeps a text readable over lines. The text itself must follow.
    ///
    /// The halo is a separate element because LibreOffice ignores `paint-order` and paints a stroke over its letters.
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

/// Appends a text as it stands in XML. Signs that XML forbids are left out, and those that would turn the direction of what follows.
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
    fn what_users_wrote_stays_text() {
        let mut svg = Svg::default();
        svg.element("text", &[("x", "1"), ("y", ""), ("fill", "a\"b")], Some("<b> & \u{1}\u{202E}שלום\n”"));
        assert_eq!(svg.take(), "<text x=\"1\" fill=\"a&quot;b\">&lt;b&gt; &amp; שלום ”</text>");
    }
}
