//! The five replicas ("Operations" of kv.md) and the workload that drives them ("Workload").

use std::collections::BTreeSet;
use std::rc::Rc;

use super::events::Proposed;
use super::parameters::{Cut, Parameters};
use super::replica::{Entry, LEADER, Op, REPLICAS, Replica, ReplicaId};
use crate::events::{EventLog, Observer};
use crate::splitmix64::SplitMix64;

pub const CURRENT_TERM: u64 = 1;

const QUORUM: u32 = REPLICAS / 2 + 1;

#[derive(Debug, Default)]
pub struct Cluster {
    /// Replica 0 is the leader.
    pub replicas: [Replica; REPLICAS as usize],
    partitioned: BTreeSet<ReplicaId>,
}

impl Cluster {
    pub fn partition(&mut self, ids: BTreeSet<ReplicaId>) {
        self.partitioned = ids;
    }

    /// Replicates an operation, and returns whether it was committed. If it wasn't, it stays in the
    /// logs that it reached, as an uncommitted tail.
    pub fn propose(&mut self, op: Op) -> bool {
        let [leader, followers @ ..] = &mut self.replicas;
        // The leader appends every entry, so its log says which index is next.
        let entry = Rc::new(Entry {
            term: CURRENT_TERM,
            idx: leader.last_idx() + 1,
            op,
        });
        leader.log.push(Rc::clone(&entry));
        if self.partitioned.contains(&LEADER) {
            return false;
        }

        let mut acks = 1;
        for (id, follower) in (1..).zip(followers) {
            if !self.partitioned.contains(&id) {
                if !follower.try_append(&entry) {
                    follower.truncate_and_replay(&leader.log, leader.commit_index);
                }
                acks += 1;
            }
        }
        if acks < QUORUM {
            return false;
        }
        for (id, replica) in (0..).zip(&mut self.replicas) {
            if !self.partitioned.contains(&id) {
                replica.commit_to(entry.idx);
            }
        }
        true
    }

    pub fn heal(&mut self) {
        let [leader, followers @ ..] = &mut self.replicas;
        for (id, follower) in (1..).zip(followers) {
            if self.partitioned.contains(&id) {
                follower.truncate_and_replay(&leader.log, leader.commit_index);
            }
        }
        self.partitioned.clear();
    }
}

/// A cluster under the seeded workload.
#[derive(Debug)]
pub struct Workload {
    pub cluster: Cluster,
    random: SplitMix64,
    keys: u64,
    cut: Option<Cut>,
    next_op: u32,
    /// None unless the run is observed.
    pub events: Option<EventLog>,
}

impl Workload {
    pub fn new(parameters: &Parameters) -> Self {
        Self {
            cluster: Cluster::default(),
            random: SplitMix64::new(parameters.seed),
            keys: parameters.keys.into(),
            cut: parameters.cut.clone(),
            next_op: 0,
            events: None,
        }
    }

    pub fn run(&mut self, ops: u32) {
        (0..ops).for_each(|_| self.op());
    }

    pub fn op(&mut self) {
        if let Some(cut) = &self.cut {
            if self.next_op == cut.from {
                self.cluster.partition(cut.replicas.clone());
            }
            if self.next_op == cut.until {
                self.cluster.heal();
                if cut.stops_at_heal {
                    return;
                }
            }
        }
        let op = self.draw();
        let observed_op = self.events.is_some().then(|| op.clone());
        let committed = self.cluster.propose(op);
        if let (Some(log), Some(op)) = (&mut self.events, observed_op) {
            let i = self.next_op.into();
            log.event(i, LEADER, &Proposed { op, committed });
        }
        self.next_op += 1;
    }

    fn draw(&mut self) -> Op {
        // Always draw three numbers, even if the operation needs no value.
        let [r1, r2, r3] = [(); 3].map(|()| self.random.next_u64());
        let key = format!("k{}", r2 % self.keys).into();
        match r1 >> 62 {
            3 => Op::Del(key),
            _ => Op::Put(key, (r3 % 10_000).to_le_bytes()),
        }
    }
}
