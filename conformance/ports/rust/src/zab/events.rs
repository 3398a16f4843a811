//! Writes ZAB messages and events to the event log ("`zab` events" in the contract).

use super::messages::{Freshness, Message, Zxid};
use crate::events::{Listed, Object};

impl Listed for Message {
    fn name(&self) -> &'static str {
        match self {
            Self::LookForLeader(_) => "LookForLeader",
            Self::Vote { .. } => "Vote",
            Self::NewEpoch { .. } => "NewEpoch",
            Self::AckEpoch { .. } => "AckEpoch",
            Self::RejectEpoch { .. } => "RejectEpoch",
            Self::NewLeader { .. } => "NewLeader",
            Self::AckLeader { .. } => "AckLeader",
            Self::Propose(_) => "Propose",
            Self::Ack(_) => "Ack",
            Self::Commit { .. } => "Commit",
            Self::Heartbeat { .. } => "Heartbeat",
            Self::HeartbeatAck { .. } => "HeartbeatAck",
        }
    }

    fn put(&self, contents: &mut Object) {
        match self {
            Self::LookForLeader(vote) => {
                contents.plain("epoch", vote.epoch);
                put_zxid(contents, "zxid", vote.zxid);
                contents.plain("candidate", vote.candidate);
            }
            Self::Vote { leader } => {
                contents.plain("leader", leader);
            }
            Self::NewEpoch { epoch, freshness } | Self::AckEpoch { epoch, freshness } => {
                let Freshness {
                    current_epoch,
                    last_zxid,
                } = *freshness;
                contents.plain("epoch", epoch);
                contents.plain("current_epoch", current_epoch);
                put_zxid(contents, "last_zxid", last_zxid);
            }
            Self::RejectEpoch { accepted_epoch } => {
                contents.plain("accepted_epoch", accepted_epoch);
            }
            Self::NewLeader { epoch, history } => {
                contents.plain("epoch", epoch);
                contents.object("history", |object| {
                    object.plain("history_len", history.len());
                    put_zxid(object, "last_zxid", history.last_zxid());
                });
            }
            Self::AckLeader { epoch, last_zxid } | Self::HeartbeatAck { epoch, last_zxid } => {
                contents.plain("epoch", epoch);
                put_zxid(contents, "last_zxid", *last_zxid);
            }
            Self::Propose(transaction) => {
                contents.object("transaction", |object| {
                    put_zxid(object, "zxid", transaction.zxid);
                    object.text("payload", &transaction.payload);
                });
            }
            Self::Ack(zxid) => put_zxid(contents, "zxid", *zxid),
            Self::Commit { epoch, zxid } => {
                contents.plain("epoch", epoch);
                put_zxid(contents, "zxid", *zxid);
            }
            Self::Heartbeat {
                epoch,
                last_zxid,
                last_committed,
            } => {
                contents.plain("epoch", epoch);
                put_zxid(contents, "last_zxid", *last_zxid);
                put_zxid(contents, "last_committed", *last_committed);
            }
        }
    }
}

fn put_zxid(object: &mut Object, name: &str, Zxid { epoch, counter }: Zxid) {
    object.object(name, |zxid| {
        zxid.plain("epoch", epoch).plain("counter", counter);
    });
}

/// A client command that the leader is about to propose.
pub struct Injected<'a> {
    pub payload: &'a str,
}

impl Listed for Injected<'_> {
    fn name(&self) -> &'static str {
        "injected"
    }

    fn put(&self, line: &mut Object) {
        line.text("payload", self.payload);
    }
}
