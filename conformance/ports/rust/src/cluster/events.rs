//! The events that the cluster labs share ("Events" in the contract).

use crate::events::{Listed, Object};

/// A timer that has run out.
#[derive(Debug, Clone, Copy)]
pub enum Timer {
    Election,
    Heartbeat,
}

impl Listed for Timer {
    fn name(&self) -> &'static str {
        "timer"
    }

    fn put(&self, line: &mut Object) {
        let timer = match self {
            Self::Election => "election",
            Self::Heartbeat => "heartbeat",
        };
        line.text("timer", timer);
    }
}
