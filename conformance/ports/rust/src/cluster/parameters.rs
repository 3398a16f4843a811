//! Parses and validates the parameters of `zab`, `raft` and `paxos` ("Parameters" in zab.md).

use crate::flags::{Flags, Refusal};
use crate::message_queue::NodeId;

pub const FLAGS: [&str; 7] = [
    "--seed",
    "--nodes",
    "--rounds",
    "--proposals",
    "--partition",
    "--outage",
    "--request",
];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Parameters {
    pub seed: u64,
    pub nodes: u32,
    pub rounds: u32,
    pub proposals: u32,
    pub partition: Vec<Link>,
    pub outages: Vec<Outage>,
    /// One extra command is due at each of these ticks. They may be in any order.
    pub requests: Vec<u32>,
}

/// One direction between two nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Link {
    pub src: NodeId,
    pub dst: NodeId,
}

/// Messages that would arrive over `link` at a tick t with from <= t < until are lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Outage {
    pub from: u32,
    pub until: u32,
    pub link: Link,
}

impl Parameters {
    /// The number of nodes in a majority.
    pub fn quorum(&self) -> usize {
        self.nodes as usize / 2 + 1
    }

    pub fn from_flags(flags: &Flags) -> Result<Self, Refusal> {
        let nodes = flags.number("--nodes", 1..=u32::MAX)?;
        Ok(Self {
            seed: flags.number("--seed", 0..=u64::MAX)?,
            nodes,
            rounds: flags.number("--rounds", 0..=u32::MAX)?,
            proposals: flags.number("--proposals", 0..=u32::MAX)?,
            partition: partition(flags, nodes)?,
            outages: outages(flags, nodes)?,
            requests: flags.list("--request")?.unwrap_or_default(),
        })
    }
}

fn partition(flags: &Flags, nodes: u32) -> Result<Vec<Link>, Refusal> {
    let numbers = flags.list("--partition")?.unwrap_or_default();
    let links: Option<_> = numbers
        .chunks(2)
        .map(|pair| match *pair {
            [s, d] => link(s, d, nodes),
            _ => None,
        })
        .collect();
    links.ok_or_else(|| {
        let expected = format!("pairs s,d of different ids below {nodes}");
        flags.refusal("--partition", expected)
    })
}

fn outages(flags: &Flags, nodes: u32) -> Result<Vec<Outage>, Refusal> {
    let numbers = flags.list("--outage")?.unwrap_or_default();
    let outages: Option<_> = numbers
        .chunks(4)
        .map(|quadruple| {
            let [from, until, s, d]: [u32; 4] = quadruple.try_into().ok()?;
            let link = link(s, d, nodes).filter(|_| from <= until)?;
            Some(Outage { from, until, link })
        })
        .collect();
    outages.ok_or_else(|| {
        let expected = format!(
            "quadruples from,until,s,d with from <= until and different ids s, d below {nodes}"
        );
        flags.refusal("--outage", expected)
    })
}

fn link(src: NodeId, dst: NodeId, nodes: u32) -> Option<Link> {
    (src < nodes && dst < nodes && src != dst).then_some(Link { src, dst })
}
