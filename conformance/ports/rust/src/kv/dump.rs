//! "Snapshot" of kv.md: little-endian, no padding, no trailer.

use super::cluster::{CURRENT_TERM, Cluster};
use super::replica::Replica;
use crate::little_endian::{put_bytes, put_u32, put_u64};

const MAGIC: &[u8; 8] = b"DSEDKV20";

pub fn snapshot(replica: &Replica) -> Vec<u8> {
    let mut out = Vec::new();
    put_snapshot(&mut out, replica);
    out
}

/// Concatenates the snapshots of replicas 0 to 4. A digest hashes these bytes.
pub fn all_snapshots(cluster: &Cluster) -> Vec<u8> {
    let mut out = Vec::new();
    for replica in &cluster.replicas {
        put_snapshot(&mut out, replica);
    }
    out
}

fn put_snapshot(out: &mut Vec<u8>, replica: &Replica) {
    out.extend_from_slice(MAGIC);
    put_u64(out, replica.commit_index);
    put_u64(out, CURRENT_TERM);
    put_u32(out, replica.state_machine.len() as u32);
    for (key, value) in &replica.state_machine {
        put_bytes(out, key.as_bytes());
        put_bytes(out, value);
    }
}
