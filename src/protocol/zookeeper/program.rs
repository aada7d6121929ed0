//! Runs a recipe in a client, alongside the user's console commands.

use super::super::zab::{Config, Timer};
use super::super::{Value, Variant};
use super::client::{Client, Connection, Line, Purpose};
use super::{Out, Reason, because};
use crate::tree::Event;
use crate::zookeeper::{Answer, Deed, Habits, Printed, Program, Recipe, Says};

impl Client {
    /// Returns the running recipe, if any.
    pub fn program(&self) -> Option<&Program> {
        self.program.as_deref()
    }

    /// Starts a recipe, or prints why it cannot start.
    pub(super) fn run(&mut self, config: &Config, recipe: Result<Recipe, String>, out: &mut Out) {
        let recipe = match recipe {
            Err(usage) => return self.shows(&Printed::text(usage), out),
            Ok(_) if self.connection() == Connection::Over => return self.shows(&Printed::text("Not connected"), out),
            Ok(_) if self.program.is_some() => {
                return self.shows(&Printed::text("One program at a time: \u{201c}close\u{201d} ends it"), out);
            }
            Ok(recipe) => recipe,
        };
        let has = |variant| config.variants.has(variant);
        let habits = Habits { herd: has(Variant::Herd), unfenced: has(Variant::NoFencing) };
        self.say(Says::Begins(recipe.path().clone()), out);
        let (program, first) = Program::begin(recipe, habits, self.mark());
        self.program = Some(Box::new(program));
        self.perform(first, out);
    }

    /// Advances the running recipe, if any, then prints its messages and performs its next action.
    fn go_on_with(&mut self, out: &mut Out, step: impl FnOnce(&mut Program, &mut Vec<Says>) -> Deed) {
        let Some(program) = &mut self.program else { return };
        let mut messages = Vec::new();
        let action = step(program, &mut messages);
        messages.into_iter().for_each(|says| self.say(says, out));
        self.perform(action, out);
    }

    pub(super) fn program_answered(&mut self, answer: Answer, out: &mut Out) {
        self.go_on_with(out, |program, messages| program.answered(answer, &mut |says| messages.push(says)));
    }

    pub(super) fn program_notified(&mut self, event: &Event, out: &mut Out) {
        self.go_on_with(out, |program, _| program.notified(event));
    }

    pub(super) fn program_worked(&mut self, out: &mut Out) {
        self.go_on_with(out, |program, _| program.worked());
    }

    pub(super) fn program_suspended(&mut self, out: &mut Out) {
        self.go_on_with(out, |program, messages| program.suspended(&mut |says| messages.push(says)));
    }

    /// Opens a new session for the recipe after the old one has expired.
    pub(super) fn program_ended(&mut self, out: &mut Out) {
        if self.program.is_some() {
            self.begin_anew(out);
            self.go_on_with(out, |program, messages| program.ended(&mut |says| messages.push(says)));
        }
    }

    fn perform(&mut self, action: Deed, out: &mut Out) {
        match action {
            Deed::Ask(request) => self.ask(request, Purpose::Program, out),
            Deed::Work(ticks) => out.set_timer(Timer::Work, ticks),
            Deed::Rest => {}
            Deed::End => self.program = None,
        }
    }

    fn say(&mut self, says: Says, out: &mut Out) {
        let text = says.to_string();
        self.note(Line::Printed(text.as_str().into()));
        out.explain(because(Reason::Runs { says, text: Some(Value::of_parts(&text)) }));
    }
}
