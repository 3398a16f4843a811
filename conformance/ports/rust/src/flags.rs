//! The command line of all four programs: `--flag value` pairs in any order, and at most one output
//! flag.

use std::collections::BTreeMap;
use std::env;
use std::fmt::{self, Display};
use std::io::{self, BufWriter, ErrorKind, StdoutLock, Write};
use std::ops::RangeInclusive;
use std::process::ExitCode;
use std::str::FromStr;

const DUMP: &str = "--dump";
const DUMP_AFTER: &str = "--dump-after";
const DIGESTS: &str = "--digests";
const EVENTS: &str = "--events";
const EVENTS_FROM: &str = "--events-from";
const EVENTS_UNTIL: &str = "--events-until";

/// The error for an invalid command line: names the flag, and says what was expected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal(String);

impl Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Why a program did not print its result.
#[derive(Debug)]
pub enum Failure {
    Refused(Refusal),
    NotPrinted(io::Error),
}

impl From<Refusal> for Failure {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::NotPrinted(error)
    }
}

/// Runs `program` with the words of the command line and standard output, and maps its outcome to
/// an exit code.
pub fn run(
    name: &str,
    program: fn(Vec<String>, &mut BufWriter<StdoutLock>) -> Result<(), Failure>,
) -> ExitCode {
    // A word that isn't UTF-8 is never valid, and stays invalid after this conversion.
    let words = env::args_os().skip(1);
    let words = words.map(|word| word.to_string_lossy().into_owned());
    let mut out = BufWriter::new(io::stdout().lock());
    let outcome = program(words.collect(), &mut out).and_then(|()| Ok(out.flush()?));
    let (code, message) = match outcome {
        Ok(()) => return ExitCode::SUCCESS,
        Err(Failure::Refused(refusal)) => (2, refusal.to_string()),
        // The reader closed the pipe, as `head` does, so exit without a message.
        Err(Failure::NotPrinted(error)) if error.kind() == ErrorKind::BrokenPipe => {
            return ExitCode::FAILURE;
        }
        Err(Failure::NotPrinted(error)) => (1, format!("standard output: {error}")),
    };
    // Not eprintln, which panics when standard error cannot be written.
    let _ = writeln!(io::stderr(), "{name}: {message}");
    ExitCode::from(code)
}

/// What to print.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Output {
    /// The SHA-256 of the final dump.
    Hash,
    /// The final dump.
    Dump,
    /// The dump of the state after this tick or operation.
    DumpAfter(u32),
    /// One digest for every tick or operation.
    Digests,
    /// The events of the ticks or operations in `from..until`.
    Events { from: u32, until: u32 },
}

/// The words of a command line, split into flags and values. The values are parsed later.
#[derive(Debug)]
pub struct Flags {
    values: BTreeMap<String, String>,
}

impl Flags {
    /// `known` are the lab's own flags.
    pub fn parse(words: impl IntoIterator<Item = String>, known: &[&str]) -> Result<Self, Refusal> {
        let mut values = BTreeMap::new();
        let mut words = words.into_iter();
        while let Some(flag) = words.next() {
            let value = if [DUMP, DIGESTS, EVENTS].contains(&flag.as_str()) {
                String::new()
            } else if [DUMP_AFTER, EVENTS_FROM, EVENTS_UNTIL].contains(&flag.as_str())
                || known.contains(&flag.as_str())
            {
                // No legal value begins with dashes: one that does is the next flag.
                match words.next().filter(|word| !word.starts_with("--")) {
                    Some(word) => word,
                    None => return Err(Refusal(format!("{flag}: expected a value after it"))),
                }
            } else {
                let known = known.join(" ");
                return Err(Refusal(format!(
                    "{flag:?}: expected one of the flags {known} {DUMP} {DUMP_AFTER} {DIGESTS} \
                    {EVENTS} {EVENTS_FROM} {EVENTS_UNTIL}"
                )));
            };
            if values.contains_key(&flag) {
                return Err(Refusal(format!("{flag}: expected only once")));
            }
            values.insert(flag, value);
        }
        Ok(Self { values })
    }

    pub fn value(&self, flag: &str) -> Option<&str> {
        self.values.get(flag).map(String::as_str)
    }

    /// The error for an invalid or missing value of `flag`.
    pub fn refusal(&self, flag: &str, expected: impl Display) -> Refusal {
        match self.value(flag) {
            Some(value) => Refusal(format!("{flag}: expected {expected}, got {value:?}")),
            None => Refusal(format!("{flag}: expected {expected}, but it is missing")),
        }
    }

    pub fn number<T>(&self, flag: &str, range: RangeInclusive<T>) -> Result<T, Refusal>
    where
        T: FromStr + PartialOrd + Display,
    {
        self.value(flag)
            .and_then(number)
            .filter(|number| range.contains(number))
            .ok_or_else(|| {
                let (low, high) = range.into_inner();
                self.refusal(flag, format_args!("a decimal number from {low} to {high}"))
            })
    }

    pub fn number_or<T>(
        &self,
        flag: &str,
        range: RangeInclusive<T>,
        default: T,
    ) -> Result<T, Refusal>
    where
        T: FromStr + PartialOrd + Display,
    {
        match self.value(flag) {
            Some(_) => self.number(flag, range),
            None => Ok(default),
        }
    }

    /// Parses an optional flag's comma-separated u32 numbers. An empty list is invalid.
    pub fn list(&self, flag: &str) -> Result<Option<Vec<u32>>, Refusal> {
        self.value(flag)
            .map(|value| {
                let numbers: Option<_> = value.split(',').map(number).collect();
                let expected = format!("decimal numbers up to {} and commas", u32::MAX);
                numbers.ok_or_else(|| self.refusal(flag, expected))
            })
            .transpose()
    }

    /// Parses the output flags. `steps` is the number of ticks or operations in the whole run.
    pub fn output(&self, steps: u32) -> Result<Output, Refusal> {
        let mut asked = [DUMP, DUMP_AFTER, DIGESTS, EVENTS]
            .into_iter()
            .filter(|flag| self.values.contains_key(*flag));
        let output = match asked.next() {
            None => Output::Hash,
            Some(DUMP) => Output::Dump,
            Some(DIGESTS) => Output::Digests,
            Some(EVENTS) => self.events(steps)?,
            Some(_) => {
                let step = self.value(DUMP_AFTER).and_then(number);
                let step = step.filter(|&step: &u32| step < steps).ok_or_else(|| {
                    self.refusal(DUMP_AFTER, format_args!("a decimal number below {steps}"))
                })?;
                Output::DumpAfter(step)
            }
        };
        if let Some(second) = asked.next() {
            return Err(Refusal(format!(
                "{second}: expected at most one of {DUMP}, {DUMP_AFTER}, {DIGESTS} and {EVENTS}"
            )));
        }
        let mut bounds = [EVENTS_FROM, EVENTS_UNTIL].into_iter();
        match bounds.find(|&bound| self.value(bound).is_some() && self.value(EVENTS).is_none()) {
            None => Ok(output),
            Some(bound) => Err(self.refusal(bound, format_args!("to be used with {EVENTS} only"))),
        }
    }

    fn events(&self, steps: u32) -> Result<Output, Refusal> {
        let until = self.number_or(EVENTS_UNTIL, 0..=steps, steps)?;
        let from = self.number_or(EVENTS_FROM, 0..=until, 0)?;
        Ok(Output::Events { from, until })
    }
}

/// Parses one or more ASCII digits. Allows leading zeros, but unlike `FromStr`, no sign.
fn number<T: FromStr>(text: &str) -> Option<T> {
    let only_digits = text.bytes().all(|byte| byte.is_ascii_digit());
    only_digits.then(|| text.parse().ok()).flatten()
}
