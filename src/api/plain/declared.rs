//! Checks JSON values against the types in `paxos.d.ts`. Parses only the TypeScript that plain objects need.

use serde_json::Value;
use std::sync::LazyLock;

static DECLARATIONS: LazyLock<Vec<String>> = LazyLock::new(|| tokens(include_str!("../../../www/paxos.d.ts")));

enum Type {
    Name(String),
    Text(String),
    List(Box<Type>),
    Tuple(Vec<Type>),
    Object(Vec<(String, Type)>),
    Union(Vec<Type>),
    /// An indexed access type, `Name["field"]`.
    Field(String, String),
}

/// Describes where `value` deviates from the declared type `name`. Returns `None` if it conforms.
pub(super) fn mismatch(value: &Value, name: &str) -> Option<String> {
    Type::Name(name.to_owned()).mismatch(value, name)
}

/// Returns the sorted string literals of the type `name`.
pub(super) fn texts(name: &str) -> Vec<String> {
    let texts =
        |types: Vec<Type>| types.into_iter().flat_map(|one| if let Type::Text(text) = one { Some(text) } else { None });
    let mut texts: Vec<String> = match declared(name) {
        Type::Union(types) => texts(types).collect(),
        one => texts(vec![one]).collect(),
    };
    texts.sort();
    texts
}

impl Type {
    fn mismatch(&self, value: &Value, at: &str) -> Option<String> {
        let wrong = |is_right: bool| (!is_right).then(|| format!("{at} is {value}"));
        match (self, value) {
            (Type::Name(name), _) => match name.as_str() {
                "string" => wrong(value.is_string()),
                "number" => wrong(value.is_number()),
                "boolean" => wrong(value.is_boolean()),
                "null" => wrong(value.is_null()),
                _ => declared(name).mismatch(value, at),
            },
            (Type::Text(text), _) => wrong(value.as_str() == Some(text)),
            (Type::List(each), Value::Array(values)) => {
                let mut values = values.iter().enumerate();
                values.find_map(|(index, value)| each.mismatch(value, &format!("{at}[{index}]")))
            }
            (Type::Tuple(types), Value::Array(values)) => wrong(types.len() == values.len()).or_else(|| {
                let mut pairs = types.iter().zip(values);
                pairs.find_map(|(one, value)| one.mismatch(value, at))
            }),
            (Type::Object(fields), Value::Object(values)) => {
                let unknown = values.keys().find(|key| fields.iter().all(|(name, _)| name != *key));
                let unknown = unknown.map(|key| format!("{at}.{key} is not declared"));
                unknown.or_else(|| {
                    fields.iter().find_map(|(name, of)| match values.get(name) {
                        Some(value) => of.mismatch(value, &format!("{at}.{name}")),
                        None => Some(format!("{at}.{name} is missing")),
                    })
                })
            }
            (Type::Union(types), _) => {
                let all: Vec<_> = types.iter().map(|one| one.mismatch(value, at)).collect();
                if all.iter().any(Option::is_none) {
                    return None;
                }
                // The error with the longest path belongs to the closest match.
                all.into_iter().flatten().max_by_key(|wrong| wrong.split(' ').next().map(str::len))
            }
            (Type::Field(name, field), _) => match declared(name) {
                Type::Object(fields) => {
                    let of = fields.iter().find(|(known, _)| known == field);
                    of.map_or(Some(format!("{name} has no {field}")), |(_, of)| of.mismatch(value, at))
                }
                _ => Some(format!("{name} is not an object")),
            },
            _ => wrong(false),
        }
    }
}

/// Parses the declaration of the type `name`.
fn declared(name: &str) -> Type {
    let tokens = &*DECLARATIONS;
    let is_match = |pair: &[String]| matches!(pair[0].as_str(), "interface" | "type") && pair[1] == name;
    let begin = tokens.windows(2).position(is_match).unwrap_or_else(|| panic!("{name} is not declared"));
    // A `type` declaration has an equals sign after its name.
    let at = begin + if tokens[begin] == "type" { 3 } else { 2 };
    TypeParser { tokens, at }.parse_type()
}

/// Splits the source into words, quoted strings and punctuation, and skips comments.
fn tokens(source: &str) -> Vec<String> {
    let mut tokens = Vec::new();
    let mut rest = source.trim_start();
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '/' if rest.starts_with("/*") => rest.find("*/").map_or(rest.len(), |end| end + 2),
            '"' => rest[1..].find('"').map_or(rest.len(), |end| end + 2),
            _ if first.is_alphanumeric() => rest.find(|sign: char| !sign.is_alphanumeric()).unwrap_or(rest.len()),
            _ => first.len_utf8(),
        };
        let token = &rest[..length];
        if !token.starts_with("/*") {
            tokens.push(token.to_owned());
        }
        rest = rest[length..].trim_start();
    }
    tokens
}

struct TypeParser<'a> {
    tokens: &'a [String],
    at: usize,
}

impl TypeParser<'_> {
    fn peek(&self) -> &str {
        self.tokens.get(self.at).map_or("", String::as_str)
    }

    fn next(&mut self) -> String {
        self.at += 1;
        self.tokens[self.at - 1].clone()
    }

    fn consume(&mut self, sign: &str) -> bool {
        let is_match = self.peek() == sign;
        self.at += usize::from(is_match);
        is_match
    }

    /// Parses a union or a single type.
    fn parse_type(&mut self) -> Type {
        self.consume("|");
        let mut all = vec![self.member()];
        while self.consume("|") {
            all.push(self.member());
        }
        match all.len() {
            1 => all.remove(0),
            _ => Type::Union(all),
        }
    }

    fn member(&mut self) -> Type {
        let mut one = match self.peek() {
            "{" => self.object(),
            "[" => self.tuple(),
            _ => match self.next() {
                text if text.starts_with('"') => Type::Text(text.trim_matches('"').to_owned()),
                name => Type::Name(name),
            },
        };
        while self.consume("[") {
            one = match (one, self.next()) {
                (one, end) if end == "]" => Type::List(Box::new(one)),
                (Type::Name(name), field) => {
                    self.consume("]");
                    Type::Field(name, field.trim_matches('"').to_owned())
                }
                _ => panic!("indexed access requires a named type"),
            };
        }
        one
    }

    fn object(&mut self) -> Type {
        let mut fields = Vec::new();
        self.consume("{");
        while !self.consume("}") {
            let name = self.next();
            assert!(self.consume(":"), "expected a type after {name}");
            fields.push((name, self.parse_type()));
            self.consume(";");
        }
        Type::Object(fields)
    }

    fn tuple(&mut self) -> Type {
        let mut types = Vec::new();
        self.consume("[");
        while !self.consume("]") {
            types.push(self.parse_type());
            self.consume(",");
        }
        Type::Tuple(types)
    }
}
