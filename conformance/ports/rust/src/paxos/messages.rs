//! Ballots, values and the messages of Paxos.

use std::rc::Rc;

use super::slots::Slots;
use crate::message_queue::NodeId;

/// The derived order is lexicographic: round first, then proposer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ballot {
    pub round: u32,
    pub proposer: NodeId,
}

impl Ballot {
    pub const ZERO: Self = Self {
        round: 0,
        proposer: 0,
    };
}

/// A no-op is the empty string.
pub type Value = Rc<str>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Accept {
    pub ballot: Ballot,
    pub value: Value,
}

/// All values that a node has accepted. Promises share them, so they are copied on write.
pub type Accepts = Rc<Slots<Accept>>;

/// The messages, in the order of "Handlers" in paxos.md. Fields hold the sender's values at the
/// time of sending.
#[derive(Debug, Clone)]
pub enum Message {
    Prepare {
        ballot: Ballot,
    },
    Promise {
        ballot: Ballot,
        accepts: Accepts,
    },
    Accept {
        ballot: Ballot,
        slot: usize,
        value: Value,
    },
    Accepted {
        ballot: Ballot,
        slot: usize,
    },
    Decided {
        slot: usize,
        value: Value,
    },
    Heartbeat {
        ballot: Ballot,
        /// The sender's lowest unlearned slot.
        first_unlearned: usize,
    },
    CatchUp {
        first_unlearned: usize,
    },
    /// The refusal of `ballot`, by a node that has promised a higher one.
    Nack {
        ballot: Ballot,
        promised: Ballot,
    },
}
