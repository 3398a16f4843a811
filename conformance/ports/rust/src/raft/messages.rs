//! The log and the messages of Raft.

use std::rc::Rc;

use crate::shared_log::SharedLog;

pub type Term = u64;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    pub term: Term,
    /// Empty in a no-op.
    pub payload: Rc<str>,
}

/// Entries have the indexes 1, 2, ...; the length is also the last index.
pub type Log = SharedLog<Entry>;

impl Log {
    /// The term of the entry at an index, 0 for the index 0.
    pub fn term_at(&self, index: usize) -> Term {
        match index.checked_sub(1) {
            Some(place) => self.with(|entries| entries[place].term),
            None => 0,
        }
    }

    /// 0 when the log is empty.
    pub fn last_term(&self) -> Term {
        self.term_at(self.len())
    }

    /// The length of the two logs' common prefix. Logs with the same term at an index agree up to
    /// that index (invariant 3), so a binary search on the terms is enough.
    pub fn common_len(&self, other: &Self) -> usize {
        self.with(|own| {
            other.with(|others| {
                let len = own.len().min(others.len());
                if len == 0 || own[len - 1].term == others[len - 1].term {
                    return len; // The usual case: one log is a prefix of the other.
                }
                let (mut same, mut different) = (0, len);
                while different - same > 1 {
                    let middle = same + (different - same) / 2;
                    if own[middle - 1].term == others[middle - 1].term {
                        same = middle;
                    } else {
                        different = middle;
                    }
                }
                same
            })
        })
    }
}

/// Fields hold the sender's values at the time of sending. `term` is its current_term.
#[derive(Debug, Clone)]
pub struct Message {
    pub term: Term,
    pub body: Body,
}

/// The message types, in the order of "Handlers" in raft.md.
#[derive(Debug, Clone)]
pub enum Body {
    RequestVote {
        last_index: usize,
        last_term: Term,
    },
    RequestVoteReply {
        granted: bool,
    },
    AppendEntries {
        prev_index: usize,
        /// The sender's whole log, which supplies prev_term and the entries after `prev_index`.
        log: Log,
        commit: usize,
    },
    AppendReply {
        ok: bool,
        match_index: usize,
        len: usize,
    },
}
