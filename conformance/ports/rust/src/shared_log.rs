//! A log that is cheap to send.

use std::cell::RefCell;
use std::rc::Rc;

/// The first `len` entries of a log that may be shared with others.
///
/// Cloning takes constant time, and a clone doesn't change when the original grows, so a message
/// can carry a whole log. Shared entries are never modified or removed. A log copies its prefix
/// only if it appends an entry that differs from the one already at that position.
#[derive(Debug, Clone)]
pub struct SharedLog<E> {
    entries: Rc<RefCell<Vec<E>>>,
    len: usize,
}

impl<E> Default for SharedLog<E> {
    fn default() -> Self {
        Self {
            entries: Rc::default(),
            len: 0,
        }
    }
}

impl<E> SharedLog<E> {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn for_each(&self, visit: impl FnMut(&E)) {
        self.with(|entries| entries.iter().for_each(visit));
    }

    pub fn with<T>(&self, read: impl FnOnce(&[E]) -> T) -> T {
        read(&self.entries.borrow()[..self.len])
    }
}

impl<E: Clone + PartialEq> SharedLog<E> {
    pub fn append(&mut self, entry: E) {
        let shared = self.entries.borrow().get(self.len).cloned();
        match shared {
            None => self.entries.borrow_mut().push(entry),
            Some(next) if next == entry => {}
            Some(_) => {
                let mut own = self.entries.borrow()[..self.len].to_vec();
                own.push(entry);
                self.entries = Rc::new(RefCell::new(own));
            }
        }
        self.len += 1;
    }
}
