// The reference program: adds crates to a depot, and dumps its inventory.
//   rustc -O -o /tmp/depot-rust depot.rs && /tmp/depot-rust --crates 3 --price 10 --dump
use std::collections::{BTreeMap, HashMap};
use std::io::Write;

/// Writes seven bits per byte, lowest first. The high bit is set in every byte but the last.
fn varint(out: &mut Vec<u8>, mut value: u64) {
    while value > 127 {
        out.push(value as u8 | 128);
        value >>= 7;
    }
    out.push(value as u8);
}

fn main() {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let flags: HashMap<&str, &str> = words
        .chunks(2)
        .map(|pair| (pair[0].as_str(), pair.get(1).map_or("", |value| value)))
        .collect();
    let number = |name: &str, usual: i64| {
        flags.get(name).map_or(usual, |text| text.parse().expect("a whole number"))
    };
    let (crates, price) = (number("--crates", 1), number("--price", 1));
    let (owners, mut random) = (number("--owners", 1), number("--seed", 0) as u32);
    let label = flags.get("--label").copied().unwrap_or("");

    let mut balance: i64 = 0;
    let mut stored: Vec<(i64, u8)> = Vec::new();
    let mut owned: BTreeMap<String, u64> = BTreeMap::new();
    for id in 0..crates {
        random = random.wrapping_mul(1664525).wrapping_add(1013904223);
        let weight = i64::from(random >> 16) % 40 + 1;
        balance += weight * price;
        stored.push((weight, id as u8));
        *owned.entry(format!("owner-{}", i64::from(random >> 20) % owners)).or_default() += 1;
    }
    // Crates of the same weight stay in the order of their arrival.
    stored.sort_by_key(|&(weight, _)| weight);

    let mut out = b"DEP1".to_vec();
    varint(&mut out, label.len() as u64);
    out.extend(label.bytes());
    out.extend(balance.to_le_bytes());
    // Round down, even if the balance is negative.
    out.extend(balance.div_euclid(crates.max(1)).to_le_bytes());
    out.push(owned.len() as u8);
    for (name, count) in owned {
        out.push(name.len() as u8);
        out.extend(name.bytes());
        varint(&mut out, count);
    }
    out.push(crates as u8);
    out.extend(stored.iter().map(|&(_, id)| id));
    std::io::stdout().write_all(&out).expect("standard output");
}
