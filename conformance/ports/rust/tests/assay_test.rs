use labs::cluster::{Member, program};
use labs::flags::Flags;
use labs::kv::cluster::Workload;
use labs::kv::dump::snapshot;
use labs::kv::parameters::{FLAGS, Parameters};

fn cluster_dump<N: Member>(flags: &[String]) -> Result<Vec<u8>, String> {
    let mut dump = Vec::new();
    let words = [flags, &["--dump".into()]].concat();
    program::run::<N>(words, &mut dump).map_err(|failure| format!("{failure:?}"))?;
    Ok(dump)
}

fn kv_dump(flags: &[String]) -> Result<Vec<u8>, String> {
    let parameters = Flags::parse(flags.to_vec(), &FLAGS)
        .and_then(|flags| Parameters::from_flags(&flags))
        .map_err(|refusal| refusal.to_string())?;
    let mut workload = Workload::new(&parameters);
    workload.run(parameters.ops);
    let replica = &workload.cluster.replicas[parameters.replica as usize];
    Ok(snapshot(replica))
}

#[test]
fn zab() {
    check("../testdata/zab", cluster_dump::<labs::zab::node::Node>);
}

#[test]
fn raft() {
    check("../testdata/raft", cluster_dump::<labs::raft::node::Node>);
}

#[test]
fn paxos() {
    check("../testdata/paxos", cluster_dump::<labs::paxos::node::Node>);
}

#[test]
fn kv() {
    check("../testdata/kv", kv_dump);
}

// Written by assay export --test. Nothing below needs editing.

fn check(lab: &str, dump: fn(&[String]) -> Result<Vec<u8>, String>) {
    let read = |file: &str| {
        std::fs::read(format!("{lab}/{file}"))
            .unwrap_or_else(|error| panic!("can't read {lab}/{file}: {error}"))
    };
    let table = String::from_utf8(read("golden/offsets.tsv")).unwrap();
    let rows: Vec<Vec<&str>> = table.lines().map(|row| row.split('\t').collect()).collect();
    let rows_of = |kind: &'static str| rows.iter().filter(move |row| row[0] == kind);
    let cases = rows_of("case").count();
    assert!(cases > 0, "{lab}/golden/offsets.tsv has no cases {table}");
    if !rows.contains(&vec!["total", &cases.to_string()]) {
        panic!("{lab}/golden/offsets.tsv is incomplete; run assay export --lab {lab}");
    }
    for row in rows_of("file") {
        if checksum(&read(row[1])).to_string() != row[2] {
            let (file, remedy) = (row[1], row[3]);
            panic!("{lab}/{file} has changed; restore it, or {remedy}");
        }
    }
    let files = rows_of("file").chain(rows_of("unused"));
    let known: std::collections::HashSet<_> = files.map(|row| [lab, row[1]].join("/")).collect();
    for row in rows_of("pattern") {
        for path in find(lab, &row[1].split('/').collect::<Vec<_>>(), &[]) {
            assert!(known.contains(&path), "{path} is new; {}", row[2]);
        }
    }
    rows_of("note").for_each(|row| println!("{}", row[1]));
    // A panic ends a Rust program with the exit code 101.
    let may_panic = rows.contains(&vec!["rejection-code", "101"]);
    let mut failures = String::new();
    for (i, row) in rows.iter().enumerate().filter(|(_, row)| row[0] == "case") {
        let (name, file, input) = (row[1], row[2], row[3]);
        let input = (!input.is_empty()).then(|| format!("{lab}/{input}"));
        let failure = match std::panic::catch_unwind(|| run_case(dump, &row[5..], input)) {
            Ok(Err(error)) if file.is_empty() => {
                println!("{name}: rejected: {error}");
                continue;
            }
            Err(_) if file.is_empty() && may_panic => continue,
            Ok(Ok(_)) if file.is_empty() => "accepted, but it must be rejected".into(),
            Ok(Ok(actual)) if actual == read(file) => continue,
            Ok(Ok(actual)) => describe(&rows, i, &actual, &read(file)),
            Ok(Err(error)) => error,
            Err(_) => "panicked".into(),
        };
        failures += &format!("{name}: {failure}\n");
    }
    assert!(failures.is_empty(), "{}", failures);
}

/// If the flags name a file for the dump, returns that file's bytes.
fn run_case(
    dump: fn(&[String]) -> Result<Vec<u8>, String>,
    flags: &[&str],
    input: Option<String>,
) -> Result<Vec<u8>, String> {
    let (process, thread) = (std::process::id(), std::thread::current().id());
    let path = std::env::temp_dir().join(format!("assay-{process}-{thread:?}.bin"));
    let replace = |flag: &&str| flag.replace("{dump}", &path.to_string_lossy());
    std::fs::remove_file(&path).ok();
    let returned = dump(&flags.iter().map(replace).chain(input).collect::<Vec<_>>())?;
    if !flags.iter().any(|flag| flag.contains("{dump}")) {
        return Ok(returned);
    }
    let written = std::fs::read(&path).map_err(|error| format!("{path:?}: {error}"));
    std::fs::remove_file(&path).ok();
    written
}

/// Lists the files that match a pattern's parts. Follows no link to a folder above.
fn find(path: &str, parts: &[&str], above: &[&std::path::Path]) -> Vec<String> {
    let target = std::fs::canonicalize(path).unwrap_or_default();
    let (mut found, part, rest) = match parts {
        [] if target.is_dir() => return vec![],
        [] => return vec![path.into()],
        _ if !target.is_dir() || above.contains(&target.as_path()) => return vec![],
        ["**", rest @ ..] => (find(path, rest, above), "*", parts),
        [part, rest @ ..] => (vec![], *part, rest),
    };
    let above = [above, &[&target]].concat();
    for entry in std::fs::read_dir(path).expect(path) {
        let name = entry.expect(path).file_name();
        let name = name.to_string_lossy();
        if matches(part.as_bytes(), name.as_bytes()) && (part != "*" || !name.starts_with('.')) {
            found.extend(find(&format!("{path}/{name}"), rest, &above));
        }
    }
    found
}

fn matches(part: &[u8], name: &[u8]) -> bool {
    match part {
        [] => name.is_empty(),
        [b'*', rest @ ..] => (0..=name.len()).any(|i| matches(rest, &name[i..])),
        [first, rest @ ..] => name.first() == Some(first) && matches(rest, &name[1..]),
    }
}

fn describe(rows: &[Vec<&str>], case: usize, actual: &[u8], expected: &[u8]) -> String {
    let number = |text: &str| text.parse::<usize>().unwrap();
    let pairs = actual.iter().zip(expected);
    let at = pairs.take_while(|(a, b)| a == b).count();
    let contains = |field: &&Vec<&str>| number(field[1]) <= at && at < number(field[2]);
    let field = rows[case + 1..].iter().find(contains).unwrap();
    let start = number(field[1]).max(at.saturating_sub(16));
    let end = number(field[2]).min(at + 16);
    let [got, want] = [actual, expected].map(|dump| value(dump, start, end, field[3]));
    let (path, hint, url) = (field[4], rows[number(field[5])][1], rows[case][4]);
    let saved = std::env::temp_dir().join(format!("assay-{}.bin", checksum(actual)));
    std::fs::write(&saved, actual).unwrap_or_else(|error| println!("{saved:?}: {error}"));
    format!("first divergence at {at:#x}, {path} is {got}, expected {want}\n")
        + &format!("size   {} bytes, expected {}", actual.len(), expected.len())
        + &format!("\nhint   {hint}\n")
        + &format!("cause  curl -sS --data-binary '@{}' {url}", saved.display())
}

fn value(dump: &[u8], start: usize, end: usize, kind: &str) -> String {
    let mut bytes = dump[start..end.min(dump.len())].to_vec();
    if kind == "text" {
        return format!("\"{}\"", bytes.escape_ascii());
    } else if kind == "hex" || end > dump.len() {
        return format!("{bytes:02x?}").replace(", ", "");
    } else if kind.ends_with("le") {
        bytes.reverse();
    }
    let sign = -i128::from(kind.starts_with('s') && bytes[0] >= 0x80);
    let value = bytes.iter().fold(sign, |n, &b| n * 256 + i128::from(b));
    value.to_string()
}

fn checksum(bytes: &[u8]) -> u32 {
    let add = |sum: u32, &b: &u8| sum.wrapping_mul(65599).wrapping_add(b.into());
    bytes.iter().filter(|&&b| b != b'\r').fold(1, add)
}
