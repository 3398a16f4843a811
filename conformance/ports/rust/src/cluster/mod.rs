//! The cluster loop that `zab`, `raft` and `paxos` share: the nodes, the links and the clock
//! ("Cluster loop").

pub mod events;
pub mod parameters;
pub mod program;

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

use self::parameters::{Link, Outage, Parameters};
use crate::events::{Listed, Observer, Unobserved};
use crate::little_endian::put_u32;
use crate::message_queue::{Links, MessageQueue, NodeId, Tick};

/// The cluster's interface to a protocol. A node's messages enter the network immediately, in the
/// current tick.
pub trait Member {
    type Message: Clone + Listed;
    /// The cluster gives commands to the node with the highest rank.
    type Rank: Ord;

    const LINKS: Links;
    const MAGIC: &'static [u8; 8];
    /// The prefix of each payload. The command's number follows in decimal.
    const COMMAND: &'static str;

    fn new(id: NodeId, parameters: &Parameters) -> Self;

    /// The node's rank as a leader, or None if it doesn't accept commands now.
    fn leads_as(&self) -> Option<Self::Rank>;

    /// Submits a client command. The node must be a leader.
    fn propose(&mut self, payload: Rc<str>, out: &mut Outbox<Self::Message, impl Observer>);

    fn on_message(
        &mut self,
        from: NodeId,
        message: Self::Message,
        out: &mut Outbox<Self::Message, impl Observer>,
    );

    fn on_tick(&mut self, out: &mut Outbox<Self::Message, impl Observer>);

    /// Writes the node's part of the "Canonical dump".
    fn put(&self, out: &mut Vec<u8>);
}

/// Where a node's messages go.
pub struct Outbox<'a, M, O: Observer> {
    pub queue: &'a mut MessageQueue<M, O>,
    pub now: Tick,
    pub src: NodeId,
    pub nodes: u32,
}

impl<M: Clone + Listed, O: Observer> Outbox<'_, M, O> {
    pub fn send(&mut self, dst: NodeId, message: M) {
        let seq = self.queue.next_seq();
        let observer = &mut self.queue.observer;
        observer.message("sent", self.now, seq, self.src, dst, &message);
        self.queue.send(self.now, self.src, dst, message);
    }

    pub fn broadcast(&mut self, message: &M) {
        for peer in self.peers() {
            self.send(peer, message.clone());
        }
    }

    /// Passes one of this node's events to the observer.
    pub fn emit(&mut self, event: impl Listed) {
        self.queue.observer.event(self.now, self.src, &event);
    }

    /// The other nodes by ascending id. The order matters, because it determines each message's
    /// seq.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> {
        let src = self.src;
        (0..self.nodes).filter(move |&peer| peer != src)
    }
}

#[derive(Debug)]
pub struct Cluster<N: Member, O: Observer = Unobserved> {
    pub nodes: Vec<N>,
    now: Tick,
    queue: MessageQueue<N::Message, O>,
    schedule: Schedule,
    pending: VecDeque<Rc<str>>,
    /// When each link loses its messages.
    down: BTreeMap<Link, Vec<Range<Tick>>>,
}

impl<N: Member> Cluster<N> {
    pub fn new(parameters: &Parameters) -> Self {
        Self::observed(parameters, Unobserved)
    }
}

impl<N: Member, O: Observer> Cluster<N, O> {
    pub fn observed(parameters: &Parameters, observer: O) -> Self {
        let &Parameters { seed, nodes, .. } = parameters;
        Self {
            nodes: (0..nodes).map(|id| N::new(id, parameters)).collect(),
            now: 0,
            queue: MessageQueue::new(seed, N::LINKS, observer),
            schedule: Schedule::new(parameters),
            pending: VecDeque::new(),
            down: down(parameters),
        }
    }

    pub fn observer(&mut self) -> &mut O {
        &mut self.queue.observer
    }

    pub fn run(&mut self, ticks: u32) {
        (0..ticks).for_each(|_| self.tick());
    }

    pub fn tick(&mut self) {
        for payload in self.schedule.due(self.now, N::COMMAND) {
            self.pending.push_back(payload);
        }
        self.inject();
        self.deliver();
        for id in 0..self.nodes.len() {
            let (node, mut out) = self.turn_of(id);
            node.on_tick(&mut out);
        }
        self.now += 1;
    }

    /// "Canonical dump": little-endian, no padding, no trailer.
    pub fn dump(&self) -> Vec<u8> {
        let mut out = N::MAGIC.to_vec();
        put_u32(&mut out, self.nodes.len() as u32);
        for node in &self.nodes {
            node.put(&mut out);
        }
        out
    }

    fn inject(&mut self) {
        if self.pending.is_empty() {
            return;
        }
        let leaders = (0..).zip(&self.nodes);
        let leader = leaders
            .filter_map(|(id, node)| Some((node.leads_as()?, Reverse(id))))
            .max();
        if let Some((_, Reverse(leader))) = leader {
            while let Some(payload) = self.pending.pop_front() {
                let (node, mut out) = self.turn_of(leader);
                node.propose(payload, &mut out);
            }
        }
    }

    fn deliver(&mut self) {
        self.queue.order_due(self.now);
        while let Some(envelope) = self.queue.pop_due(self.now) {
            let (src, dst) = (envelope.src, envelope.dst);
            let is_down = self.is_down(Link { src, dst });
            let kind = if is_down { "lost" } else { "delivered" };
            let observer = &mut self.queue.observer;
            observer.message(kind, self.now, envelope.seq, src, dst, &envelope.message);
            if !is_down {
                let (node, mut out) = self.turn_of(dst as usize);
                node.on_message(src, envelope.message, &mut out);
            }
        }
    }

    fn is_down(&self, link: Link) -> bool {
        let mut times = self.down.get(&link).into_iter().flatten();
        times.any(|time| time.contains(&self.now))
    }

    fn turn_of(&mut self, id: usize) -> (&mut N, Outbox<'_, N::Message, O>) {
        let nodes = self.nodes.len() as u32;
        let node = &mut self.nodes[id];
        let out = Outbox {
            queue: &mut self.queue,
            now: self.now,
            src: id as NodeId,
            nodes,
        };
        (node, out)
    }
}

/// A partition is an outage that never ends.
fn down(parameters: &Parameters) -> BTreeMap<Link, Vec<Range<Tick>>> {
    let mut down: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for &link in &parameters.partition {
        down.entry(link).or_default().push(0..Tick::MAX);
    }
    for &Outage { from, until, link } in &parameters.outages {
        let time = Tick::from(from)..Tick::from(until);
        down.entry(link).or_default().push(time);
    }
    down
}

/// The client's commands. They fall due in order, so only the next one needs checking.
#[derive(Debug)]
struct Schedule {
    rounds: u64,
    proposals: u64,
    next: u64,
    /// The ticks of `--request`, ascending.
    requests: Vec<Tick>,
}

impl Schedule {
    fn new(parameters: &Parameters) -> Self {
        let mut requests: Vec<Tick> = parameters.requests.iter().map(|&t| t.into()).collect();
        requests.sort_unstable();
        Self {
            rounds: parameters.rounds.into(),
            proposals: parameters.proposals.into(),
            next: 0,
            requests,
        }
    }

    fn due(&mut self, now: Tick, command: &'static str) -> impl Iterator<Item = Rc<str>> {
        let first = self.next;
        while self.next < self.proposals
            && (self.next + 1) * self.rounds / (self.proposals + 1) == now
        {
            self.next += 1;
        }
        let earlier = self.requests.partition_point(|&t| t < now) as u64;
        let so_far = self.requests.partition_point(|&t| t <= now) as u64;
        (first + earlier..self.next + so_far).map(move |i| format!("{command}{i}").into())
    }
}
