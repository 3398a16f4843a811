//! Runs lab `kv` and prints what its flags ask for.

#![forbid(unsafe_code)]

use std::io::Write;
use std::process::ExitCode;

use labs::events::EventLog;
use labs::flags::{self, Failure, Flags, Output};
use labs::kv::cluster::Workload;
use labs::kv::dump::{all_snapshots, snapshot};
use labs::kv::parameters::{FLAGS, Parameters};
use labs::sha256::sha256;

fn main() -> ExitCode {
    flags::run("kvctl", |words, out| kvctl(words, out))
}

fn kvctl(words: Vec<String>, out: &mut impl Write) -> Result<(), Failure> {
    let flags = Flags::parse(words, &FLAGS)?;
    let parameters = Parameters::from_flags(&flags)?;
    let steps = parameters.steps();
    let output = flags.output(steps)?;

    let mut workload = Workload::new(&parameters);
    let replica = parameters.replica as usize;
    match output {
        Output::Hash => {
            workload.run(steps);
            let dump = snapshot(&workload.cluster.replicas[replica]);
            write!(out, "{}", sha256(&dump))?;
        }
        Output::Dump => {
            workload.run(steps);
            out.write_all(&snapshot(&workload.cluster.replicas[replica]))?;
        }
        Output::DumpAfter(i) => {
            workload.run(i + 1);
            out.write_all(&snapshot(&workload.cluster.replicas[replica]))?;
        }
        Output::Digests => {
            for i in 0..steps {
                workload.op();
                writeln!(out, "{i} {}", sha256(&all_snapshots(&workload.cluster)))?;
            }
        }
        Output::Events { from, until } => {
            workload.run(from);
            workload.events = Some(EventLog::new(from.into()));
            for _ in from..until {
                workload.op();
                if let Some(log) = &mut workload.events {
                    log.print(out)?;
                }
            }
        }
    }
    Ok(())
}
