//! Writes Raft messages and events to the event log ("`raft` events" in the contract).

use super::messages::{Body, Message, Term};
use crate::events::{Listed, Object};

impl Listed for Message {
    fn name(&self) -> &'static str {
        match self.body {
            Body::RequestVote { .. } => "RequestVote",
            Body::RequestVoteReply { .. } => "RequestVoteReply",
            Body::AppendEntries { .. } => "AppendEntries",
            Body::AppendReply { .. } => "AppendReply",
        }
    }

    fn put(&self, contents: &mut Object) {
        contents.plain("term", self.term);
        match &self.body {
            Body::RequestVote {
                last_index,
                last_term,
            } => contents
                .plain("last_index", last_index)
                .plain("last_term", last_term),
            Body::RequestVoteReply { granted } => contents.plain("granted", granted),
            Body::AppendEntries {
                prev_index,
                log,
                commit,
            } => contents
                .object("prev", |prev| {
                    prev.plain("index", prev_index)
                        .plain("term", log.term_at(*prev_index));
                })
                .plain("entries", log.len() - prev_index)
                .plain("commit", commit),
            Body::AppendReply {
                ok,
                match_index,
                len,
            } => contents
                .plain("ok", ok)
                .plain("match", match_index)
                .plain("log_len", len),
        };
    }
}

/// A node's events, other than messages and timers.
pub enum Event<'a> {
    Elected {
        term: Term,
        votes: usize,
    },
    /// The leader is about to append `payload` at `index`.
    Injected {
        term: Term,
        index: usize,
        payload: &'a str,
    },
    NoOp {
        term: Term,
        index: usize,
    },
}

impl Listed for Event<'_> {
    fn name(&self) -> &'static str {
        match self {
            Self::Elected { .. } => "elected",
            Self::Injected { .. } => "injected",
            Self::NoOp { .. } => "no_op",
        }
    }

    fn put(&self, line: &mut Object) {
        match self {
            Self::Elected { term, votes } => line.plain("term", term).plain("votes", votes),
            Self::Injected {
                term,
                index,
                payload,
            } => line
                .plain("term", term)
                .plain("index", index)
                .text("payload", payload),
            Self::NoOp { term, index } => line.plain("term", term).plain("index", index),
        };
    }
}
