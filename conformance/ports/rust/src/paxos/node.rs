//! One node ("Node state", "on_tick" and "Handlers" of paxos.md): proposer, acceptor and learner.

use std::collections::BTreeSet;
use std::mem;
use std::rc::Rc;

use super::dump::put_node;
use super::events::Event;
use super::messages::{Accept, Accepts, Ballot, Message, Value};
use super::slots::Slots;
use crate::cluster::Member;
use crate::cluster::events::Timer;
use crate::cluster::parameters::Parameters;
use crate::events::Observer;
use crate::message_queue::{DelayKey, Links, NodeId, Tick};
use crate::splitmix64::splitmix64;

const ELECTION_TIMEOUT: Tick = 150;
const HEARTBEAT_INTERVAL: Tick = 50;
const NO_OP: &str = "";

type Outbox<'a, O> = crate::cluster::Outbox<'a, Message, O>;

#[derive(Debug)]
pub struct Node {
    pub id: NodeId,
    pub promised: Ballot,
    pub role: Role,
    pub my_ballot: Ballot,
    pub accepts: Accepts,
    pub learned: Slots<Value>,
    deadline: Tick,
    seed: u64,
    quorum: usize,
}

/// A node's role, with the state that exists only in that role.
#[derive(Debug)]
pub enum Role {
    Follower,
    Candidate(Candidacy),
    Leader(Leadership),
}

#[derive(Debug)]
pub struct Candidacy {
    promises: BTreeSet<NodeId>,
    /// The values in the promises, including the node's own.
    merged: Accepts,
}

#[derive(Debug)]
pub struct Leadership {
    heartbeat_due: Tick,
    /// Indexed by slot, so its length is next_slot.
    pub proposals: Vec<Proposal>,
}

#[derive(Debug)]
pub struct Proposal {
    value: Value,
    /// A set of ids. It never has more than a quorum, because counting stops there.
    acceptors: Vec<NodeId>,
}

impl Member for Node {
    type Message = Message;
    type Rank = Ballot;

    const LINKS: Links = Links {
        delay_key: DelayKey::Seq,
        are_fifo: false,
    };
    const MAGIC: &'static [u8; 8] = b"DSEPAX01";
    const COMMAND: &'static str = "val-";

    fn new(id: NodeId, parameters: &Parameters) -> Self {
        let mut node = Self {
            id,
            promised: Ballot::ZERO,
            role: Role::Follower,
            my_ballot: Ballot::ZERO,
            accepts: Accepts::default(),
            learned: Slots::default(),
            deadline: 0,
            seed: parameters.seed,
            quorum: parameters.quorum(),
        };
        node.reset_timer(0);
        node
    }

    fn leads_as(&self) -> Option<Ballot> {
        matches!(self.role, Role::Leader(_)).then_some(self.my_ballot)
    }

    fn propose(&mut self, value: Value, out: &mut Outbox<impl Observer>) {
        if let Role::Leader(leadership) = &self.role {
            let slot = leadership.proposals.len();
            out.emit(Event::Injected {
                slot,
                value: &value,
            });
        }
        self.propose_next(value, out);
    }

    fn on_tick(&mut self, out: &mut Outbox<impl Observer>) {
        match &mut self.role {
            Role::Leader(leadership) if out.now >= leadership.heartbeat_due => {
                out.emit(Timer::Heartbeat);
                leadership.heartbeat_due = out.now + HEARTBEAT_INTERVAL;
                self.send_heartbeat(out);
                self.repeat_undecided(out);
            }
            Role::Leader(_) => {}
            Role::Follower | Role::Candidate(_) => {
                if out.now >= self.deadline {
                    out.emit(Timer::Election);
                    self.start_election(out);
                }
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<impl Observer>) {
        match message {
            Message::Prepare { ballot } => self.on_prepare(from, ballot, out),
            Message::Promise { ballot, accepts } => self.on_promise(from, ballot, &accepts, out),
            Message::Accept {
                ballot,
                slot,
                value,
            } => self.on_accept(from, ballot, slot, value, out),
            Message::Accepted { ballot, slot } => self.on_accepted(from, ballot, slot, out),
            Message::Decided { slot, value } => self.learn(slot, value),
            Message::Heartbeat {
                ballot,
                first_unlearned,
            } => self.on_heartbeat(from, ballot, first_unlearned, out),
            Message::CatchUp { first_unlearned } => {
                for (slot, value) in self.learned.iter_from(first_unlearned) {
                    let value = value.clone();
                    out.send(from, Message::Decided { slot, value });
                }
            }
            Message::Nack { ballot, promised } => self.on_nack(ballot, promised, out),
        }
    }

    fn put(&self, out: &mut Vec<u8>) {
        put_node(out, self);
    }
}

/// Procedures that all roles share.
impl Node {
    fn reset_timer(&mut self, now: Tick) {
        let jitter = splitmix64(self.seed ^ u64::from(self.id) ^ now) % ELECTION_TIMEOUT;
        self.deadline = now + ELECTION_TIMEOUT + jitter;
    }

    fn learn(&mut self, slot: usize, value: Value) {
        if !self.learned.contains(slot) {
            self.learned.insert(slot, value);
        }
    }

    fn accept(&mut self, ballot: Ballot, slot: usize, value: Value) {
        Rc::make_mut(&mut self.accepts).insert(slot, Accept { ballot, value });
    }

    /// Promises the ballot and returns true, unless the node has promised a higher one. In that
    /// case it sends a Nack and returns false.
    fn obeys(&mut self, from: NodeId, ballot: Ballot, out: &mut Outbox<impl Observer>) -> bool {
        if ballot < self.promised {
            let promised = self.promised;
            out.send(from, Message::Nack { ballot, promised });
            return false;
        }
        self.promised = ballot;
        if ballot != self.my_ballot {
            self.emit_deposed(ballot, out);
            self.role = Role::Follower;
        }
        self.reset_timer(out.now);
        true
    }

    fn on_prepare(&mut self, from: NodeId, ballot: Ballot, out: &mut Outbox<impl Observer>) {
        if self.obeys(from, ballot, out) {
            let accepts = self.accepts.clone();
            out.send(from, Message::Promise { ballot, accepts });
        }
    }

    fn on_accept(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        slot: usize,
        value: Value,
        out: &mut Outbox<impl Observer>,
    ) {
        if self.obeys(from, ballot, out) {
            self.accept(ballot, slot, value);
            out.send(from, Message::Accepted { ballot, slot });
        }
    }

    fn on_heartbeat(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        leaders_first_unlearned: usize,
        out: &mut Outbox<impl Observer>,
    ) {
        if self.obeys(from, ballot, out) {
            let first_unlearned = self.learned.first_gap();
            if first_unlearned < leaders_first_unlearned {
                out.send(from, Message::CatchUp { first_unlearned });
            }
        }
    }

    fn on_nack(&mut self, ballot: Ballot, promised: Ballot, out: &mut Outbox<impl Observer>) {
        if ballot == self.my_ballot && !matches!(self.role, Role::Follower) {
            self.promised = promised.max(self.promised);
            self.emit_deposed(promised, out);
            self.role = Role::Follower;
            self.reset_timer(out.now);
        }
    }

    /// Emits `deposed` for a candidate or leader. Call this before changing the role.
    fn emit_deposed(&self, by: Ballot, out: &mut Outbox<impl Observer>) {
        if !matches!(self.role, Role::Follower) {
            out.emit(Event::Deposed(by));
        }
    }
}

/// Phase 1.
impl Node {
    fn start_election(&mut self, out: &mut Outbox<impl Observer>) {
        self.my_ballot = Ballot {
            round: self.my_ballot.round.max(self.promised.round) + 1,
            proposer: self.id,
        };
        self.promised = self.my_ballot;
        self.role = Role::Candidate(Candidacy {
            promises: BTreeSet::from([self.id]),
            merged: self.accepts.clone(),
        });
        self.reset_timer(out.now);
        let round = self.my_ballot.round;
        out.emit(Event::Campaigned { round });
        if !self.wins(out) {
            let ballot = self.my_ballot;
            out.broadcast(&Message::Prepare { ballot });
        }
    }

    fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        accepts: &Accepts,
        out: &mut Outbox<impl Observer>,
    ) {
        if ballot != self.my_ballot {
            return;
        }
        if let Role::Candidate(candidacy) = &mut self.role {
            candidacy.merge(accepts);
            candidacy.promises.insert(from);
            out.emit(Event::Promised {
                by: from,
                promises: candidacy.promises.len(),
            });
            self.wins(out);
        }
    }

    /// Makes the candidate a leader if a quorum has promised, and returns whether it did. The new
    /// leader proposes the values from the promises again, and fills the gaps with no-ops.
    fn wins(&mut self, out: &mut Outbox<impl Observer>) -> bool {
        let candidacy = match &mut self.role {
            Role::Candidate(candidacy) => candidacy,
            _ => return false,
        };
        if candidacy.promises.len() < self.quorum {
            return false;
        }
        let merged = mem::take(&mut candidacy.merged);
        self.role = Role::Leader(Leadership {
            heartbeat_due: out.now + HEARTBEAT_INTERVAL,
            proposals: Vec::new(),
        });
        out.emit(Event::Elected {
            round: self.my_ballot.round,
            next_slot: merged.end(),
        });
        for slot in 0..merged.end() {
            let value = match merged.get(slot) {
                Some(accept) => accept.value.clone(),
                None => {
                    out.emit(Event::Filled { slot });
                    NO_OP.into()
                }
            };
            self.propose_next(value, out);
        }
        self.send_heartbeat(out);
        true
    }
}

impl Candidacy {
    /// For each slot, keeps the value with the highest ballot.
    fn merge(&mut self, accepts: &Accepts) {
        for (slot, accept) in accepts.iter() {
            let known = self.merged.get(slot);
            if known.map_or(true, |known| accept.ballot > known.ballot) {
                Rc::make_mut(&mut self.merged).insert(slot, accept.clone());
            }
        }
    }
}

/// Phase 2.
impl Node {
    fn propose_next(&mut self, value: Value, out: &mut Outbox<impl Observer>) {
        let (id, ballot) = (self.id, self.my_ballot);
        let leadership = match &mut self.role {
            Role::Leader(leadership) => leadership,
            _ => return,
        };
        let slot = leadership.proposals.len();
        leadership.proposals.push(Proposal {
            value: value.clone(),
            acceptors: vec![id],
        });
        self.accept(ballot, slot, value.clone());
        out.broadcast(&Message::Accept {
            ballot,
            slot,
            value,
        });
        self.try_decide(slot, out);
    }

    fn try_decide(&mut self, slot: usize, out: &mut Outbox<impl Observer>) {
        let proposals = match &self.role {
            Role::Leader(Leadership { proposals, .. }) => proposals,
            _ => return,
        };
        let Proposal { value, acceptors } = &proposals[slot];
        if acceptors.len() >= self.quorum && !self.learned.contains(slot) {
            let value = value.clone();
            self.learn(slot, value.clone());
            out.emit(Event::Decided {
                slot,
                value: &value,
            });
            out.broadcast(&Message::Decided { slot, value });
        }
    }

    fn on_accepted(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        slot: usize,
        out: &mut Outbox<impl Observer>,
    ) {
        if ballot != self.my_ballot || self.learned.contains(slot) {
            return; // The slot is decided, so stop counting acceptors.
        }
        if let Role::Leader(leadership) = &mut self.role {
            let acceptors = &mut leadership.proposals[slot].acceptors;
            if !acceptors.contains(&from) {
                acceptors.push(from);
                self.try_decide(slot, out);
            }
        }
    }

    fn send_heartbeat(&self, out: &mut Outbox<impl Observer>) {
        out.broadcast(&Message::Heartbeat {
            ballot: self.my_ballot,
            first_unlearned: self.learned.first_gap(),
        });
    }

    fn repeat_undecided(&self, out: &mut Outbox<impl Observer>) {
        let proposals = match &self.role {
            Role::Leader(Leadership { proposals, .. }) => proposals,
            _ => return,
        };
        let ballot = self.my_ballot;
        let undecided = proposals.iter().enumerate().skip(self.learned.first_gap());
        for (slot, Proposal { value, .. }) in undecided {
            if !self.learned.contains(slot) {
                let value = value.clone();
                out.broadcast(&Message::Accept {
                    ballot,
                    slot,
                    value,
                });
            }
        }
    }
}
