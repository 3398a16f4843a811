use std::process::Command;

/// No proposal follows heal(), so only heal() can have caught up replicas 3 and 4.
#[test]
fn test_stop_at_heal() {
    let flags = "--seed 7 --ops 2000 --keys 128 --scenario partition --stop heal";
    let expected = "0b1a11b8dde7f5a5ec0fe0be218c0e1f155b89b192a17011ae1cc8a23ac8f9f7";
    let run = |more: [&str; 2]| {
        let mut kvctl = Command::new(env!("CARGO_BIN_EXE_kvctl"));
        kvctl.args(flags.split(' ')).args(more).output().unwrap()
    };
    for replica in ["0", "1", "2", "3", "4"] {
        let hash = String::from_utf8(run(["--replica", replica]).stdout).unwrap();
        assert_eq!(hash, expected, "replica {replica}");
    }
    assert_eq!(run(["--dump-after", "1501"]).status.code(), Some(2));
}
