//! Writes `kv`'s events to the event log ("`kv` events" in the contract).

use super::replica::Op;
use crate::events::{Listed, Object};

/// An operation, and whether it was committed.
pub struct Proposed {
    pub op: Op,
    pub committed: bool,
}

impl Listed for Proposed {
    fn name(&self) -> &'static str {
        "proposed"
    }

    fn put(&self, line: &mut Object) {
        match &self.op {
            Op::Put(key, value) => line
                .text("operation", "Put")
                .text("key", key)
                .text("value", u64::from_le_bytes(*value)),
            Op::Del(key) => line
                .text("operation", "Del")
                .text("key", key)
                .plain("value", "null"),
        };
        line.plain("committed", self.committed);
    }
}
