//! One node ("Node state", "on_tick" and "Handlers" of raft.md).

use std::collections::BTreeSet;
use std::rc::Rc;

use super::dump::put_node;
use super::events::Event;
use super::messages::{Body, Entry, Log, Message, Term};
use crate::cluster::Member;
use crate::cluster::events::Timer;
use crate::cluster::parameters::Parameters;
use crate::events::Observer;
use crate::message_queue::{DelayKey, Links, NodeId, Tick};
use crate::splitmix64::splitmix64;

const ELECTION_TIMEOUT: Tick = 150;
const HEARTBEAT_INTERVAL: Tick = 50;

type Outbox<'a, O> = crate::cluster::Outbox<'a, Message, O>;

#[derive(Debug)]
pub struct Node {
    pub id: NodeId,
    pub current_term: Term,
    pub voted_for: Option<NodeId>,
    pub role: Role,
    /// Like next_index and match_index, a number of entries.
    pub commit_index: usize,
    pub log: Log,
    election_deadline: Tick,
    seed: u64,
    nodes: usize,
    quorum: usize,
}

/// A node's role, with the state that exists only in that role.
#[derive(Debug)]
pub enum Role {
    Follower,
    Candidate { votes: BTreeSet<NodeId> },
    Leader(Leadership),
}

#[derive(Debug)]
pub struct Leadership {
    heartbeat_due: Tick,
    /// Whether a follower has reported entries beyond those that this leader sent.
    tail_seen: bool,
    /// By node id: how many of the leader's entries the node probably has (`next_index`), and how
    /// many it certainly has (`match_index`). The leader's own elements are unused.
    next_index: Vec<usize>,
    match_index: Vec<usize>,
}

impl Member for Node {
    type Message = Message;
    type Rank = Term;

    const LINKS: Links = Links {
        delay_key: DelayKey::Tick,
        are_fifo: false,
    };
    const MAGIC: &'static [u8; 8] = b"DSERAFT1";
    const COMMAND: &'static str = "cmd-";

    fn new(id: NodeId, parameters: &Parameters) -> Self {
        let mut node = Self {
            id,
            current_term: 0,
            voted_for: None,
            role: Role::Follower,
            commit_index: 0,
            log: Log::default(),
            election_deadline: 0,
            seed: parameters.seed,
            nodes: parameters.nodes as usize,
            quorum: parameters.quorum(),
        };
        node.reset_timer(0);
        node
    }

    fn leads_as(&self) -> Option<Term> {
        matches!(self.role, Role::Leader(_)).then_some(self.current_term)
    }

    fn propose(&mut self, payload: Rc<str>, out: &mut Outbox<impl Observer>) {
        out.emit(Event::Injected {
            term: self.current_term,
            index: self.log.len() + 1,
            payload: &payload,
        });
        self.append(payload);
        self.replicate_to_all(out);
        self.advance_commit();
    }

    fn on_tick(&mut self, out: &mut Outbox<impl Observer>) {
        if let Role::Leader(leadership) = &mut self.role {
            if out.now >= leadership.heartbeat_due {
                out.emit(Timer::Heartbeat);
                leadership.heartbeat_due = out.now + HEARTBEAT_INTERVAL;
                let tail_seen = leadership.tail_seen;
                self.send_heartbeats(tail_seen, out);
            }
        } else if out.now >= self.election_deadline {
            out.emit(Timer::Election);
            self.start_election(out);
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<impl Observer>) {
        let Message { term, body } = message;
        if term > self.current_term {
            self.become_follower(term, out.now);
        }
        let is_current = term == self.current_term;
        match body {
            Body::RequestVote {
                last_index,
                last_term,
            } => self.on_request_vote(from, is_current, (last_term, last_index), out),
            Body::RequestVoteReply { granted } => {
                if is_current && granted {
                    self.on_vote(from, out);
                }
            }
            Body::AppendEntries {
                prev_index,
                log,
                commit,
            } => {
                if is_current {
                    self.on_append_entries(from, prev_index, log, commit, out);
                } else {
                    self.refuse_entries(from, out);
                }
            }
            Body::AppendReply {
                ok,
                match_index,
                len,
            } => {
                if is_current {
                    self.on_append_reply(from, ok, match_index, len, out);
                }
            }
        }
    }

    fn put(&self, out: &mut Vec<u8>) {
        put_node(out, self);
    }
}

/// Elections.
impl Node {
    fn reset_timer(&mut self, now: Tick) {
        let jitter = splitmix64(self.seed ^ u64::from(self.id) ^ now) % ELECTION_TIMEOUT;
        self.election_deadline = now + ELECTION_TIMEOUT + jitter;
    }

    fn become_follower(&mut self, term: Term, now: Tick) {
        self.current_term = term;
        self.voted_for = None;
        self.role = Role::Follower;
        self.reset_timer(now);
    }

    fn start_election(&mut self, out: &mut Outbox<impl Observer>) {
        self.current_term += 1;
        self.voted_for = Some(self.id);
        self.role = Role::Candidate {
            votes: BTreeSet::from([self.id]),
        };
        self.reset_timer(out.now);
        if self.quorum == 1 {
            self.become_leader(out);
            return;
        }
        out.broadcast(&self.message(Body::RequestVote {
            last_index: self.log.len(),
            last_term: self.log.last_term(),
        }));
    }

    fn on_request_vote(
        &mut self,
        from: NodeId,
        is_current: bool,
        last: (Term, usize),
        out: &mut Outbox<impl Observer>,
    ) {
        let granted = is_current
            && self.voted_for.map_or(true, |other| other == from)
            && last >= (self.log.last_term(), self.log.len());
        if granted {
            self.voted_for = Some(from);
            self.reset_timer(out.now);
        }
        self.send(from, Body::RequestVoteReply { granted }, out);
    }

    fn on_vote(&mut self, from: NodeId, out: &mut Outbox<impl Observer>) {
        if let Role::Candidate { votes } = &mut self.role {
            votes.insert(from);
            if votes.len() >= self.quorum {
                self.become_leader(out);
            }
        }
    }

    fn become_leader(&mut self, out: &mut Outbox<impl Observer>) {
        let votes = match &self.role {
            Role::Candidate { votes } => votes.len(),
            _ => 0,
        };
        self.role = Role::Leader(Leadership {
            heartbeat_due: out.now + HEARTBEAT_INTERVAL,
            tail_seen: false,
            next_index: vec![self.log.len(); self.nodes],
            match_index: vec![0; self.nodes],
        });
        out.emit(Event::Elected {
            term: self.current_term,
            votes,
        });
        self.replicate_to_all(out);
    }
}

/// Replication.
impl Node {
    fn message(&self, body: Body) -> Message {
        Message {
            term: self.current_term,
            body,
        }
    }

    fn send(&self, to: NodeId, body: Body, out: &mut Outbox<impl Observer>) {
        out.send(to, self.message(body));
    }

    /// Appends an entry with the current term. Only for a leader.
    fn append(&mut self, payload: Rc<str>) {
        let term = self.current_term;
        self.log.append(Entry { term, payload });
    }

    fn replicate_to_all(&self, out: &mut Outbox<impl Observer>) {
        for peer in out.peers() {
            self.replicate(peer, out);
        }
    }

    fn replicate(&self, to: NodeId, out: &mut Outbox<impl Observer>) {
        if let Role::Leader(leadership) = &self.role {
            let body = Body::AppendEntries {
                prev_index: leadership.next_index[to as usize],
                log: self.log.clone(),
                commit: self.commit_index,
            };
            self.send(to, body, out);
        }
    }

    /// Replicates to all peers. First appends a no-op if the leader needs an entry of its own term,
    /// to commit older entries or to overwrite a follower's extra tail.
    fn send_heartbeats(&mut self, tail_seen: bool, out: &mut Outbox<impl Observer>) {
        let has_uncommitted = self.log.len() > self.commit_index;
        if self.log.last_term() != self.current_term && (has_uncommitted || tail_seen) {
            self.append("".into());
            out.emit(Event::NoOp {
                term: self.current_term,
                index: self.log.len(),
            });
        }
        self.replicate_to_all(out);
    }

    fn on_append_entries(
        &mut self,
        from: NodeId,
        prev_index: usize,
        log: Log,
        commit: usize,
        out: &mut Outbox<impl Observer>,
    ) {
        self.role = Role::Follower;
        self.reset_timer(out.now);
        if prev_index > self.log.len() || self.log.term_at(prev_index) != log.term_at(prev_index) {
            self.refuse_entries(from, out);
            return;
        }
        // The logs agree up to prev_index. If the message has a new or conflicting entry, merging
        // yields exactly the leader's log. Otherwise the log stays unchanged.
        let last_carried = log.len();
        if self.log.common_len(&log) < last_carried {
            self.log = log;
        }
        self.commit_index = self.commit_index.max(commit.min(last_carried));
        let body = Body::AppendReply {
            ok: true,
            match_index: last_carried,
            len: self.log.len(),
        };
        self.send(from, body, out);
    }

    fn refuse_entries(&self, from: NodeId, out: &mut Outbox<impl Observer>) {
        let body = Body::AppendReply {
            ok: false,
            match_index: 0,
            len: self.log.len(),
        };
        self.send(from, body, out);
    }

    fn on_append_reply(
        &mut self,
        from: NodeId,
        ok: bool,
        match_index: usize,
        len: usize,
        out: &mut Outbox<impl Observer>,
    ) {
        let leadership = match &mut self.role {
            Role::Leader(leadership) => leadership,
            _ => return,
        };
        let peer = from as usize;
        if ok {
            leadership.tail_seen |= len > match_index;
            let known = match_index.max(leadership.match_index[peer]);
            leadership.match_index[peer] = known;
            leadership.next_index[peer] = known;
            self.advance_commit();
        } else {
            let next = &mut leadership.next_index[peer];
            *next = next.saturating_sub(1);
            self.replicate(from, out);
        }
    }

    fn advance_commit(&mut self) {
        let len = self.log.len();
        let leadership = match &mut self.role {
            Role::Leader(leadership) => leadership,
            _ => return,
        };
        if len == self.commit_index {
            return; // The usual case: everything is already committed.
        }
        // The highest index that a quorum holds is the quorum-th highest match index.
        let mut held = leadership.match_index.clone();
        held[self.id as usize] = len;
        let rank = held.len() - self.quorum;
        let (_, &mut held_by_quorum, _) = held.select_nth_unstable(rank);
        // Terms never decrease along a log, so if this entry is from an older term, so are all
        // before it.
        if held_by_quorum > self.commit_index
            && self.log.term_at(held_by_quorum) == self.current_term
        {
            self.commit_index = held_by_quorum;
        }
    }
}
