import { HINTS, NO_HINT } from "../../lab_folder/offsets/test_messages.ts";
import { CARGO_FILE, cargoSetup } from "./cargo_setup.ts";
import { BODY_MARK, type TestLanguage } from "./test_language.ts";

/**
 * `panic!` and `assert!` get explicit arguments, because before Rust 2021 they don't format a lone
 * string.
 */
export const rust: TestLanguage = {
  file: "assay_test.rs",
  projectFile: CARGO_FILE,
  stub: "dump",
  setup: cargoSetup,
  head: (_, lab) => `/// Returns your program's dump for a case's flags.
/// If cases are input files, the only flag is the file's path. Return an error to reject the file.
fn dump(flags: &[String]) -> Result<Vec<u8>, String> {
    todo!("fill in dump, for {flags:?}")
}

#[test]
fn assay() {
    // The lab's folder is relative to Cargo.toml.
    check(${lab}, dump);
}

`,
  body: String.raw`${BODY_MARK}

fn check(lab: &str, dump: fn(&[String]) -> Result<Vec<u8>, String>) {
    let read_or = |file: &str, remedy: &str| {
        std::fs::read(format!("{lab}/{file}"))
            .unwrap_or_else(|error| panic!("can't read {}/{}: {}{}", lab, file, error, remedy))
    };
    let read = |file: &str| read_or(file, "");
    let name = "golden/offsets.tsv";
    let renew = format!("; run assay export --lab {lab}");
    let table = String::from_utf8(read_or(name, &renew)).unwrap();
    let rows: Vec<Vec<&str>> = table.lines().map(|row| row.split('\t').collect()).collect();
    let rows_of = |kind: &'static str| rows.iter().filter(move |row| row[0] == kind);
    let cases = rows_of("case").count();
    assert!(cases > 0, "{}/{} has no cases {}", lab, name, table);
    // A merge can add cases without raising the total.
    let count = cases + rows_of("missing").count();
    let mut totals = rows_of("total").flat_map(|row| row[row.len() - 1].parse::<usize>());
    if !totals.any(|total| total <= count) {
        panic!("{}/{} is incomplete{}", lab, name, renew);
    }
    for row in rows_of("file") {
        if checksum(&read(row[1])).to_string() != row[2] {
            panic!("{}/{} has changed; restore it, or {}", lab, row[1], row[3]);
        }
    }
    let files = rows_of("file").chain(rows_of("unused"));
    let known: std::collections::HashSet<_> = files.map(|row| [lab, row[1]].join("/")).collect();
    for row in rows_of("pattern") {
        for path in find(lab, &row[1].split('/').collect::<Vec<_>>(), &[]) {
            assert!(known.contains(&path), "{} is new; {}", path, row[2]);
        }
    }
    rows_of("note").for_each(|row| println!("{}", row[1]));
    // A Rust program that panics exits with code 101.
    let may_panic = rows.contains(&vec!["rejection-code", "101"]);
    let (mut failures, mut may_follow_course) = (String::new(), true);
    for (i, row) in rows.iter().enumerate().filter(|(_, row)| row[0] == "case") {
        let (name, file, input) = (row[1], row[2], row[3]);
        let input = (!input.is_empty()).then(|| format!("{lab}/{input}"));
        let outcome = std::panic::catch_unwind(|| run_case(dump, &row[5..], input));
        let (failure, is_well_formed) = match outcome {
            Ok(Err(error)) if file.is_empty() => {
                println!("{name}: rejected: {error}");
                continue;
            }
            Err(_) if file.is_empty() && may_panic => continue,
            Ok(Ok(_)) if file.is_empty() => ("accepted, but it must be rejected".into(), false),
            Ok(Ok(actual)) if actual == read(file) => continue,
            Ok(Ok(actual)) => describe(lab, &rows, i, &actual, &read(file)),
            Ok(Err(error)) => (error, false),
            Err(_) => ("panicked".into(), false),
        };
        failures += &format!("{name}: {failure}\n");
        may_follow_course &= is_well_formed && rows.contains(&vec!["beyond-course", name]);
    }
    if may_follow_course && !failures.is_empty() {
        failures.extend(rows_of("course").map(|row| format!("course {}\n", row[1])));
    }
    failures.extend(rows_of("missing").map(|row| format!("{}\n", row[1])));
    assert!(failures.is_empty(), "{}", failures);
}

/// Runs a case and returns its dump, reading it from a file if a flag has the dump placeholder.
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

/// Lists the files that match a glob's segments. Skips symlink cycles.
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
    let entries = std::fs::read_dir(path).expect(path);
    let names: std::collections::BTreeSet<String> = entries
        .map(|entry| entry.expect(path).file_name().to_string_lossy().into())
        .collect();
    for name in &names {
        // macOS stores the attributes of NAME in ._NAME.
        let is_metadata = name.starts_with("._") && names.contains(&name[2..]);
        if is_metadata && rest.is_empty() && !part.starts_with("._") {
            continue;
        }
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

/// Describes the first difference. The flag is false if it points to an encoding bug.
fn describe(
    lab: &str,
    rows: &[Vec<&str>],
    case: usize,
    actual: &[u8],
    expected: &[u8],
) -> (String, bool) {
    let number = |text: &str| text.parse::<usize>().unwrap();
    let pairs = actual.iter().zip(expected);
    let at = pairs.take_while(|(a, b)| a == b).count();
    let field_at = |at| {
        let contains = |field: &&Vec<&str>| number(field[1]) <= at && at < number(field[2]);
        rows[case + 1..].iter().find(contains).unwrap()
    };
    let (field, magic) = (field_at(at), field_at(0));
    let (field_start, magic_end) = (number(field[1]), number(magic[2]));
    let start = field_start.max(at.saturating_sub(16));
    let end = number(field[2]).min(at + 16);
    let [got, want] = [actual, expected].map(|dump| value(dump, start, end, field[3]));
    let (path, mut hint) = (field[4], rows[number(field[5])][1].to_string());
    // One dump is the other with bytes inserted in a single place.
    let rest = actual.len().min(expected.len()) - at;
    let is_spliced = actual.ends_with(&expected[expected.len() - rest..]);
    // The field is a list's count, and the dump grew or shrank by at least that many elements.
    let is_counted = field.len() > 6 && end <= actual.len() && {
        let more = got.parse::<f64>().unwrap() - want.parse::<f64>().unwrap();
        (actual.len() as f64 - expected.len() as f64) / more >= number(field[6]) as f64
    };
    let mut is_well_formed = magic_end <= at && !is_spliced;
    if actual.len() == expected.len() {
        let reversed = actual[start..end].iter().rev();
        if field[3].starts_with(['u', 's']) && reversed.eq(&expected[start..end]) {
            (hint, is_well_formed) = (REVERSED.into(), false);
        }
    } else if magic[3] == "text" && magic_end <= at && has_nul(actual, expected, magic_end, at) {
        (hint, is_well_formed) = (format!("{NUL} {}.", magic[4]), false);
    } else if at < expected.len() && !is_counted {
        let mut words = String::from(if at == actual.len() { SHORT } else { MOVED });
        if field_start > 0 {
            words += &format!(" {WIDTHS} {}.", field_at(field_start - 1)[4]);
        }
        if at < actual.len() && hint != "${NO_HINT}" {
            words += &format!(" ${HINTS.otherwise} {hint}");
        }
        hint = words;
    }
    let saved = std::env::temp_dir().join(format!("assay-{}.bin", checksum(actual)));
    std::fs::write(&saved, actual).unwrap_or_else(|error| println!("{saved:?}: {error}"));
    let mut options = rows[case - 1][1].to_string();
    if !options.starts_with("--lab ") {
        let folder = std::env::current_dir().unwrap().join(lab);
        options = format!("--lab '{}' {options}", folder.display());
    }
    let text = format!("first divergence at {at:#x}, {path} is {got}, expected {want}\n")
        + &format!("size   {} bytes, expected {}", actual.len(), expected.len())
        + &format!("\nhint   {hint}\n")
        + &format!("cause  assay verify {options} '{}'", saved.display());
    (text, is_well_formed)
}

const NUL: &str = "${HINTS.nul}";
const REVERSED: &str = "${HINTS.reversed}";
const SHORT: &str = "${HINTS.short}";
const MOVED: &str = "${HINTS.moved}";
const WIDTHS: &str = "${HINTS.widths}";

/// Whether a NUL after the magic explains the bytes up to the first wrong one.
fn has_nul(actual: &[u8], expected: &[u8], magic_end: usize, at: usize) -> bool {
    let moved = &expected[magic_end..expected.len().min(at + 1)];
    actual[magic_end..].starts_with(&[&[0], moved].concat())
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
`,
};
