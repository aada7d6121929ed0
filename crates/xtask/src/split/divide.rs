//! Decides what each part contains, by following calls and pointers from its gates.

use super::CORE;
use super::linked::{Item, Linked};
use super::module::{Function, Module};
use crate::part::Part;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use wasmparser::ExternalKind;

/// The slots of each part's gates.
type Gates = BTreeMap<Part, Vec<Item>>;

/// Pairs of parts that have much in common, and the name of the file for that.
const SHARED: [(&str, [Part; 2]); 2] =
    [("chart", [Part::Flow, Part::Panels]), ("broadcast", [Part::Zab, Part::ZooKeeper])];

/// What the core, one part or a pair's shared file contains.
pub struct Piece {
    pub name: &'static str,
    pub bases: Vec<&'static str>,
    /// Each item, with the function through which the search found it.
    pub items: BTreeMap<Item, Option<u32>>,
}

impl Piece {
    pub fn functions(&self) -> impl Iterator<Item = u32> {
        self.items.keys().filter_map(|item| if let Item::Function(index) = item { Some(*index) } else { None })
    }
}

/// Moves the body of each gate into a new function, which the gate calls through a new slot of the table.
pub fn cut_at_gates(module: &mut Module<'_>) -> Gates {
    let mut all = Gates::new();
    for (position, index) in module.own().enumerate() {
        let Some(part) = part_of_gate(&module.functions[position].name) else { continue };
        let (slot, ty) = (module.add_slot(module.own().end), module.function_types[index as usize]);
        let mut call = wasm_encoder::Function::new([]);
        for parameter in 0..module.types[ty as usize].params().len() as u32 {
            call.instructions().local_get(parameter);
        }
        call.instructions().i32_const(slot as i32).call_indirect(0, ty).end();
        let name = format!("gate to {}", part.name());
        let gate = Function { body: call.into_raw_body(), name, ..Function::default() };
        let behind = std::mem::replace(&mut module.functions[position], gate);
        module.functions.push(behind);
        module.function_types.push(ty);
        all.entry(part).or_default().push(Item::Slot(slot));
    }
    all
}

/// Returns the part that a function is a gate to.
fn part_of_gate(function: &str) -> Option<Part> {
    // Generic arguments or LLVM's number may follow the path.
    let path = function.split(['<', '.']).next()?.trim_end_matches(':');
    match path.split("::").collect::<Vec<_>>()[..] {
        ["paxos_session", "part", name] | ["paxos_session", "part", "protocol", name] => Part::named(name),
        _ => None,
    }
}

#[derive(Clone, Copy)]
pub struct Graph<'a> {
    pub module: &'a Module<'a>,
    pub linked: &'a Linked,
}

impl Graph<'_> {
    /// Returns the core and the parts. Each comes after its bases.
    pub fn divide(self, gates: &Gates) -> Vec<Piece> {
        let mut pieces = vec![Piece { name: CORE, bases: Vec::new(), items: self.core(gates) }];
        let mut add = |name, bases: Vec<_>, mut items: BTreeMap<_, _>| {
            for base in pieces.iter().filter(|piece| bases.contains(&piece.name)) {
                items.retain(|item, _| !base.items.contains_key(item));
            }
            pieces.push(Piece { name, bases, items });
        };
        for (name, pair) in SHARED {
            add(name, vec![CORE], self.common(gates, &pair));
        }
        for (part, slots) in gates {
            let is_needed = |one: &Part| one == part || part.bases().contains(one);
            let shared = SHARED.iter().filter(|(_, pair)| pair.iter().any(is_needed)).map(|(name, _)| *name);
            let bases = [CORE].into_iter().chain(shared).chain(part.bases().iter().map(|base| base.name()));
            add(part.name(), bases.collect(), self.reach(slots));
        }
        pieces
    }

    fn core(self, gates: &Gates) -> BTreeMap<Item, Option<u32>> {
        let exports = self.module.exports.iter().filter(|export| export.kind == ExternalKind::Func);
        let functions = exports.map(|export| export.index).chain(0..self.module.own().start).map(Item::Function);
        let roots: Vec<_> = functions.chain(self.linked.roots.iter().copied()).collect();
        self.common(gates, Part::PROTOCOLS).into_iter().chain(self.reach(&roots)).collect()
    }

    /// Returns what all of these parts need.
    fn common(self, gates: &Gates, parts: &[Part]) -> BTreeMap<Item, Option<u32>> {
        let each = parts.iter().filter_map(|part| gates.get(part)).map(|slots| self.reach(slots));
        each.reduce(|all, one| all.into_iter().filter(|(item, _)| one.contains_key(item)).collect()).unwrap_or_default()
    }

    fn reach(self, roots: &[Item]) -> BTreeMap<Item, Option<u32>> {
        let mut pending: VecDeque<_> = roots.iter().map(|root| (*root, None)).collect();
        let mut reached = BTreeMap::new();
        while let Some((item, through)) = pending.pop_front() {
            reached.entry(item).or_insert_with(|| {
                let user = if let Item::Function(index) = item { Some(index) } else { through };
                pending.extend(self.used_by(item).into_iter().map(|used| (used, user)));
                through
            });
        }
        reached
    }

    pub fn used_by(self, item: Item) -> Vec<Item> {
        match item {
            Item::Slot(slot) => Vec::from_iter(self.module.slots.get(&slot).copied().map(Item::Function)),
            Item::Static(index) => self.linked.statics[index].points_at.clone(),
            Item::Function(index) => {
                let Some(function) = self.module.function(index) else { return Vec::new() };
                let pointers = self.linked.used_by.get(function.symbol).cloned();
                let pointers = pointers.unwrap_or_else(|| self.possible_pointers(&function.numbers));
                function.calls.iter().copied().map(Item::Function).chain(pointers).collect()
            }
        }
    }

    /// A function that wasm-bindgen wrote or renamed has no relocations, so any of its constants may be a pointer.
    fn possible_pointers(self, numbers: &BTreeSet<u32>) -> Vec<Item> {
        let statics = numbers.iter().flat_map(|number| self.linked.statics_at(*number)).map(Item::Static);
        statics.chain(numbers.range(..self.linked.slot_count).copied().map(Item::Slot)).collect()
    }

    /// Lists the functions and statics of each part by size, each with a function that uses it.
    pub fn report(self, parts: &[Piece]) -> String {
        let mut lines = Vec::new();
        for part in parts {
            for (item, user) in &part.items {
                let (size, name) = match *item {
                    Item::Static(index) => (self.linked.statics[index].addresses.len(), "data"),
                    Item::Function(index) if let Some(own) = self.module.function(index) => {
                        (own.body.len(), &*own.name)
                    }
                    _ => continue,
                };
                let user = user.and_then(|user| self.module.function(user)).map_or("", |user| &user.name);
                lines.push(format!("{}\t{size:>6}\t{name}\t{user}\n", part.name));
            }
        }
        lines.sort_by(|a, b| b.cmp(a));
        lines.concat()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Function `i` calls the listed functions. The first is the entry point.
    const PROGRAM: [(&str, &[u32]); 12] = [
        ("main", &[1, 2, 3, 4, 9, 10]),
        ("paxos_session::part::protocol::raft::<main::{closure#0}>", &[5, 6]),
        ("paxos_session::part::protocol::zab.12", &[5]),
        ("paxos_session::part::page", &[6, 7]),
        ("paxos_session::part::editor", &[7, 8]),
        ("engine", &[]),
        ("log", &[]),
        ("diagram", &[]),
        ("header::<paxos_session::part::tools>", &[]),
        ("paxos_session::part::flow", &[11]),
        ("paxos_session::part::panels", &[11]),
        ("arrows", &[]),
    ];

    #[test]
    fn each_function_goes_where_the_rules_say() {
        let function = |(name, calls): (&str, &[u32])| Function {
            name: name.to_owned(),
            calls: calls.iter().copied().collect(),
            ..Function::default()
        };
        let mut module = Module::default();
        (module.functions, module.function_types) = (PROGRAM.map(function).into(), vec![0; PROGRAM.len()]);
        module.types.push(wasmparser::FuncType::new([], []));
        let gates = cut_at_gates(&mut module);
        let linked = Linked { roots: vec![Item::Function(0)], ..Linked::default() };
        let parts = Graph { module: &module, linked: &linked }.divide(&gates);
        let holders = |index| {
            let holders = parts.iter().filter(|part| part.items.contains_key(&Item::Function(index)));
            holders.map(|part| part.name).collect::<Vec<_>>().join(" ")
        };
        assert_eq!([0, 1, 5, 6, 7, 8].map(holders), ["core", "core", "core", "raft page", "page", "editor"]);
        assert_eq!(holders(11), "chart");
    }
}
