//! Messages in flight ("Ticks and messages" in kernel.md).

use crate::events::Observer;
use crate::splitmix64::splitmix64;

pub type NodeId = u32;
pub type Tick = u64;

/// The network rules that differ between labs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Links {
    pub delay_key: DelayKey,
    /// If set, a message never overtakes an earlier one on its link.
    pub are_fifo: bool,
}

/// The value that is hashed with the seed and the link to get a message's delay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DelayKey {
    /// The message's sequence number.
    Seq,
    /// The tick in which it is sent.
    Tick,
}

const MAX_DELAY: u64 = 3;

/// One bucket for each tick at which a message in flight can arrive, and one that is being
/// delivered. The FIFO rule never delays a message beyond `MAX_DELAY`, because the one that it
/// waits for was sent no later.
const BUCKETS: usize = MAX_DELAY as usize + 1;

#[derive(Debug)]
pub struct Envelope<M, S> {
    pub seq: S,
    pub src: NodeId,
    pub dst: NodeId,
    pub message: M,
}

/// The messages in flight. Instead of a heap, it has one bucket per arrival tick, which is sorted
/// when that tick comes.
#[derive(Debug)]
pub struct MessageQueue<M, O: Observer> {
    /// Observes all events, so that no node needs an observer of its own.
    pub observer: O,
    seed: u64,
    links: Links,
    next_seq: u64,
    buckets: [Vec<Envelope<M, O::Seq>>; BUCKETS],
    /// By source, then destination: when the link's previous message arrives. Rows grow on demand,
    /// so that a large cluster that sends nothing costs nothing.
    last_arrival: Vec<Vec<Tick>>,
}

impl<M, O: Observer> MessageQueue<M, O> {
    pub fn new(seed: u64, links: Links, observer: O) -> Self {
        Self {
            observer,
            seed,
            links,
            next_seq: 0,
            buckets: Default::default(),
            last_arrival: Vec::new(),
        }
    }

    pub fn send(&mut self, now: Tick, src: NodeId, dst: NodeId, message: M) {
        let last = match self.links.delay_key {
            DelayKey::Seq => self.next_seq,
            DelayKey::Tick => now,
        };
        let key = self.seed ^ u64::from(src) ^ u64::from(dst) ^ last;
        let seq = self.next_seq();
        self.next_seq += 1;
        let mut arrival = now + 1 + splitmix64(key) % MAX_DELAY;
        if self.links.are_fifo {
            let previous = self.last_arrival_on(src, dst);
            arrival = arrival.max(*previous);
            *previous = arrival;
        }
        self.buckets[bucket_of(arrival)].push(Envelope {
            seq,
            src,
            dst,
            message,
        });
    }

    /// The sequence number of the next message.
    pub fn next_seq(&self) -> O::Seq {
        O::seq(self.next_seq)
    }

    /// Sorts the messages that arrive at `now` for `pop_due`. Pop them all before the next tick,
    /// which may reuse the bucket.
    pub fn order_due(&mut self, now: Tick) {
        let due = &mut self.buckets[bucket_of(now)];
        // A bucket is in seq order already, and this sort is stable.
        due.sort_by_key(|envelope| envelope.src);
        // Reverse it, because `pop_due` takes from the end.
        due.reverse();
    }

    /// The next message that arrives at `now`, in `(src, seq)` order.
    pub fn pop_due(&mut self, now: Tick) -> Option<Envelope<M, O::Seq>> {
        self.buckets[bucket_of(now)].pop()
    }

    fn last_arrival_on(&mut self, src: NodeId, dst: NodeId) -> &mut Tick {
        let (src, dst) = (src as usize, dst as usize);
        if self.last_arrival.len() <= src {
            self.last_arrival.resize_with(src + 1, Vec::new);
        }
        let row = &mut self.last_arrival[src];
        if row.len() <= dst {
            row.resize(dst + 1, 0);
        }
        &mut row[dst]
    }
}

fn bucket_of(tick: Tick) -> usize {
    (tick % BUCKETS as u64) as usize
}
