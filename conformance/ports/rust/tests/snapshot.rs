use std::process::Command;

/// Pins every offset of "Snapshot" in kv.md.
#[test]
fn test_snapshot_byte_format() {
    let flags = "--seed 42 --ops 4 --keys 16 --scenario default --dump";
    let mut kvctl = Command::new(env!("CARGO_BIN_EXE_kvctl"));
    let dump = kvctl.args(flags.split(' ')).output().unwrap().stdout;
    assert_eq!(dump.len(), 0x55);
    let pin = |offset: usize, field: &str, expected: &[u8]| {
        let actual = &dump[offset..][..expected.len()];
        assert_eq!(actual, expected, "{field} at {offset:#x}");
    };
    pin(0x00, "magic", b"DSEDKV20");
    pin(0x08, "commit_index", &4u64.to_le_bytes());
    pin(0x10, "current_term", &1u64.to_le_bytes());
    pin(0x18, "live_keys", &3u32.to_le_bytes());
    pin(0x1c, "entries[0].key_len", &3u32.to_le_bytes());
    pin(0x20, "entries[0].key", b"k12");
    pin(0x23, "entries[0].value_len", &8u32.to_le_bytes());
    pin(0x27, "entries[0].value", &2334u64.to_le_bytes());
    pin(0x2f, "entries[1].key_len", &3u32.to_le_bytes());
    pin(0x33, "entries[1].key", b"k13");
    pin(0x36, "entries[1].value_len", &8u32.to_le_bytes());
    pin(0x3a, "entries[1].value", &9769u64.to_le_bytes());
    pin(0x42, "entries[2].key_len", &3u32.to_le_bytes());
    pin(0x46, "entries[2].key", b"k15");
    pin(0x49, "entries[2].value_len", &8u32.to_le_bytes());
    pin(0x4d, "entries[2].value", &310u64.to_le_bytes());
}
