//! Writes Paxos messages and events to the event log ("`paxos` events" in the contract).

use super::messages::{Ballot, Message};
use crate::events::{Listed, Object};
use crate::message_queue::NodeId;

impl Listed for Message {
    fn name(&self) -> &'static str {
        match self {
            Self::Prepare { .. } => "Prepare",
            Self::Promise { .. } => "Promise",
            Self::Accept { .. } => "Accept",
            Self::Accepted { .. } => "Accepted",
            Self::Decided { .. } => "Decided",
            Self::Heartbeat { .. } => "Heartbeat",
            Self::CatchUp { .. } => "CatchUp",
            Self::Nack { .. } => "Nack",
        }
    }

    fn put(&self, contents: &mut Object) {
        match self {
            Self::Prepare { ballot } => put_ballot(contents, "ballot", *ballot),
            Self::Promise { ballot, accepts } => {
                put_ballot(contents, "ballot", *ballot);
                contents.object("accepts", |object| {
                    object.plain("accepts_len", accepts.len());
                    object.plain("end_slot", accepts.end());
                });
            }
            Self::Accept {
                ballot,
                slot,
                value,
            } => {
                contents.object("proposal", |proposal| {
                    put_ballot(proposal, "ballot", *ballot);
                    proposal.plain("slot", slot).text("value", value);
                });
            }
            Self::Accepted { ballot, slot } => {
                contents.object("proposal", |proposal| {
                    put_ballot(proposal, "ballot", *ballot);
                    proposal.plain("slot", slot);
                });
            }
            Self::Decided { slot, value } => {
                contents.object("decision", |decision| {
                    decision.plain("slot", slot).text("value", value);
                });
            }
            Self::Heartbeat {
                ballot,
                first_unlearned,
            } => {
                put_ballot(contents, "ballot", *ballot);
                contents.plain("first_unlearned", first_unlearned);
            }
            Self::CatchUp { first_unlearned } => {
                contents.plain("first_unlearned", first_unlearned);
            }
            Self::Nack { ballot, promised } => {
                put_ballot(contents, "ballot", *ballot);
                put_ballot(contents, "promised", *promised);
            }
        }
    }
}

fn put_ballot(object: &mut Object, name: &str, Ballot { round, proposer }: Ballot) {
    object.object(name, |ballot| {
        ballot.plain("round", round).plain("proposer", proposer);
    });
}

/// A node's events, other than messages and timers.
pub enum Event<'a> {
    Campaigned {
        round: u32,
    },
    Promised {
        by: NodeId,
        promises: usize,
    },
    Elected {
        round: u32,
        next_slot: usize,
    },
    /// The node stepped down because it saw this ballot.
    Deposed(Ballot),
    /// A no-op is about to be proposed in the slot.
    Filled {
        slot: usize,
    },
    /// The value is about to be proposed in the slot.
    Injected {
        slot: usize,
        value: &'a str,
    },
    Decided {
        slot: usize,
        value: &'a str,
    },
}

impl Listed for Event<'_> {
    fn name(&self) -> &'static str {
        match self {
            Self::Campaigned { .. } => "campaigned",
            Self::Promised { .. } => "promised",
            Self::Elected { .. } => "elected",
            Self::Deposed(_) => "deposed",
            Self::Filled { .. } => "filled",
            Self::Injected { .. } => "injected",
            Self::Decided { .. } => "decided",
        }
    }

    fn put(&self, line: &mut Object) {
        match self {
            Self::Campaigned { round } => line.plain("round", round),
            Self::Promised { by, promises } => line.plain("by", by).plain("promises", promises),
            Self::Elected { round, next_slot } => {
                line.plain("round", round).plain("next_slot", next_slot)
            }
            Self::Deposed(by) => line.plain("round", by.round).plain("by", by.proposer),
            Self::Filled { slot } => line.plain("slot", slot),
            Self::Injected { slot, value } | Self::Decided { slot, value } => {
                line.plain("slot", slot).text("value", value)
            }
        };
    }
}
