//! A map from slot numbers, starting at 0, to values.

/// Stores the values in a vector, because gaps are rare.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Slots<T> {
    values: Vec<Option<T>>,
    /// How many slots have a value, and which is the first without one.
    filled: usize,
    first_gap: usize,
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Self {
            values: Vec::new(),
            filled: 0,
            first_gap: 0,
        }
    }
}

impl<T> Slots<T> {
    pub fn get(&self, slot: usize) -> Option<&T> {
        self.values.get(slot)?.as_ref()
    }

    pub fn contains(&self, slot: usize) -> bool {
        self.get(slot).is_some()
    }

    /// Sets the slot's value, replacing any earlier one.
    pub fn insert(&mut self, slot: usize, value: T) {
        if self.values.len() <= slot {
            self.values.resize_with(slot + 1, || None);
        }
        if self.values[slot].replace(value).is_none() {
            self.filled += 1;
        }
        while self.contains(self.first_gap) {
            self.first_gap += 1;
        }
    }

    /// How many slots have a value.
    pub fn len(&self) -> usize {
        self.filled
    }

    pub fn is_empty(&self) -> bool {
        self.filled == 0
    }

    /// One more than the highest slot with a value.
    pub fn end(&self) -> usize {
        self.values.len()
    }

    /// The lowest slot without a value.
    pub fn first_gap(&self) -> usize {
        self.first_gap
    }

    /// The slots from `first` on that have a value, ascending.
    pub fn iter_from(&self, first: usize) -> impl Iterator<Item = (usize, &T)> {
        let values = self.values.iter().enumerate().skip(first);
        values.filter_map(|(slot, value)| Some((slot, value.as_ref()?)))
    }

    pub fn iter(&self) -> impl Iterator<Item = (usize, &T)> {
        self.iter_from(0)
    }
}
