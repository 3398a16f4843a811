//! Zxids, transactions, histories and the messages of ZAB.

use std::rc::Rc;

use crate::message_queue::NodeId;
use crate::shared_log::SharedLog;

/// Identifies a transaction. The derived order is lexicographic: epoch first, then counter.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Zxid {
    pub epoch: u32,
    pub counter: u32,
}

impl Zxid {
    pub const ZERO: Self = Self {
        epoch: 0,
        counter: 0,
    };

    /// The only zxid of `epoch` that may follow this one without a gap.
    pub fn successor_in(self, epoch: u32) -> Self {
        let counter = if epoch == self.epoch {
            self.counter + 1
        } else {
            1
        };
        Self { epoch, counter }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Transaction {
    pub zxid: Zxid,
    pub payload: Rc<str>,
}

/// Cheap to clone: a `NewLeader` carries a whole one.
pub type History = SharedLog<Transaction>;

impl History {
    /// ZERO when the history is empty.
    pub fn last_zxid(&self) -> Zxid {
        self.with(last_zxid_of)
    }

    /// The highest zxid of the history that is not above `bound`, or ZERO.
    pub fn floor(&self, bound: Zxid) -> Zxid {
        if self.last_zxid() <= bound {
            return self.last_zxid();
        }
        // Zxids ascend (invariant 4), so this is a binary search.
        self.with(|log| last_zxid_of(&log[..log.partition_point(|x| x.zxid <= bound)]))
    }
}

fn last_zxid_of(log: &[Transaction]) -> Zxid {
    log.last().map_or(Zxid::ZERO, |x| x.zxid)
}

/// The derived order says which vote is better: epoch first, then zxid, then candidate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Vote {
    pub epoch: u32,
    pub zxid: Zxid,
    pub candidate: NodeId,
}

/// How up to date a node is. The derived order compares current_epoch first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Freshness {
    pub current_epoch: u32,
    pub last_zxid: Zxid,
}

/// The messages, in the order of "Handlers" in zab.md. `epoch` is the epoch that the message refers
/// to. Fields hold the sender's values at the time of sending.
#[derive(Debug, Clone)]
pub enum Message {
    // Election
    LookForLeader(Vote),
    Vote {
        leader: NodeId,
    },
    // Discovery
    NewEpoch {
        epoch: u32,
        freshness: Freshness,
    },
    AckEpoch {
        epoch: u32,
        freshness: Freshness,
    },
    RejectEpoch {
        accepted_epoch: u32,
    },
    // Synchronization
    NewLeader {
        epoch: u32,
        history: History,
    },
    AckLeader {
        epoch: u32,
        last_zxid: Zxid,
    },
    // Broadcast
    Propose(Transaction),
    Ack(Zxid),
    Commit {
        epoch: u32,
        zxid: Zxid,
    },
    Heartbeat {
        epoch: u32,
        last_zxid: Zxid,
        last_committed: Zxid,
    },
    HeartbeatAck {
        epoch: u32,
        last_zxid: Zxid,
    },
}
