//! One replica: its log, and the state machine that is the log's committed prefix, applied in order
//! ("State" and "Operations" of kv.md).

use std::collections::BTreeMap;
use std::rc::Rc;

pub type ReplicaId = u32;

pub const REPLICAS: u32 = 5;
pub const LEADER: ReplicaId = 0;

/// An operation. The specification's NoOp is omitted, because no workload proposes it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Op {
    Put(Rc<str>, [u8; 8]),
    Del(Rc<str>),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    pub term: u64,
    /// From 1, without gaps.
    pub idx: u64,
    pub op: Op,
}

#[derive(Debug, Default)]
pub struct Replica {
    /// Entries never change, so that replicas can share them.
    pub log: Vec<Rc<Entry>>,
    pub commit_index: u64,
    /// Ordered by the bytes of the keys, as the snapshot is.
    pub state_machine: BTreeMap<Rc<str>, [u8; 8]>,
}

impl Replica {
    pub fn last_idx(&self) -> u64 {
        self.log.len() as u64
    }

    /// Appends the entry, or returns false if that would leave a gap.
    pub fn try_append(&mut self, entry: &Rc<Entry>) -> bool {
        let fits = entry.idx == self.last_idx() + 1;
        if fits {
            self.log.push(Rc::clone(entry));
        }
        fits
    }

    pub fn commit_to(&mut self, idx: u64) {
        let known = idx.min(self.last_idx());
        while self.commit_index < known {
            match &self.log[self.commit_index as usize].op {
                Op::Put(key, value) => {
                    self.state_machine.insert(Rc::clone(key), *value);
                }
                Op::Del(key) => {
                    self.state_machine.remove(key);
                }
            }
            self.commit_index += 1;
        }
    }

    pub fn truncate_and_replay(&mut self, log: &[Rc<Entry>], commit: u64) {
        *self = Self {
            log: log.to_vec(),
            ..Self::default()
        };
        self.commit_to(commit);
    }
}
