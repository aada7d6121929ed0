//! Keeps what a later module has worked out about a value, so that the value's own module need not import it.

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// Holds at most one result of each type.
#[derive(Clone, Default, Debug)]
pub(crate) struct Memo(RefCell<Vec<Rc<dyn Any>>>);

impl Memo {
    pub fn get<T: Any>(&self) -> Option<Rc<T>> {
        self.0.borrow().iter().find_map(|result| Rc::clone(result).downcast().ok())
    }

    pub fn set<T: Any>(&self, result: T) -> Rc<T> {
        let result = Rc::new(result);
        let mut results = self.0.borrow_mut();
        results.retain(|old| !old.is::<T>());
        results.push(result.clone());
        result
    }

    pub fn get_or_set<T: Any>(&self, work_out: impl FnOnce() -> T) -> Rc<T> {
        self.get().unwrap_or_else(|| self.set(work_out()))
    }

    pub fn clear(&self) {
        self.0.take();
    }
}
