//! The event log: one line of JSON per event ("Events" in the contract).

use std::fmt::{Debug, Display, Write as _};
use std::io::{self, Write};

use crate::message_queue::{NodeId, Tick};

/// A message or event that can be written to the event log. Its name is the message's type or the
/// event's kind.
pub trait Listed {
    fn name(&self) -> &'static str;

    /// Writes the fields, in the order that the contract specifies.
    fn put(&self, object: &mut Object);
}

/// Receives the events of a run. The simulation is generic over this trait, so an unobserved run
/// pays nothing for events.
pub trait Observer {
    /// The sequence number stored with each message in flight; `()` if the run is unobserved.
    type Seq: Copy + Debug;

    fn seq(seq: u64) -> Self::Seq;

    /// Records a message event. `kind` is `sent`, `delivered` or `lost`.
    fn message(
        &mut self,
        kind: &str,
        tick: Tick,
        seq: Self::Seq,
        src: NodeId,
        dst: NodeId,
        message: &impl Listed,
    );

    /// Records any other event of a node.
    fn event(&mut self, tick: Tick, node: NodeId, event: &impl Listed);
}

#[derive(Debug)]
pub struct Unobserved;

impl Observer for Unobserved {
    type Seq = ();

    fn seq(_: u64) {}

    fn message(&mut self, _: &str, _: Tick, (): (), _: NodeId, _: NodeId, _: &impl Listed) {}

    fn event(&mut self, _: Tick, _: NodeId, _: &impl Listed) {}
}

/// Buffers the event lines until they are printed.
#[derive(Debug)]
pub struct EventLog {
    first: Tick,
    lines: String,
}

impl EventLog {
    /// Creates a log that ignores events before tick `first`.
    pub fn new(first: Tick) -> Self {
        let lines = String::new();
        Self { first, lines }
    }

    pub fn print(&mut self, out: &mut impl Write) -> io::Result<()> {
        out.write_all(self.lines.as_bytes())?;
        self.lines.clear();
        Ok(())
    }

    /// Appends the line for an event. `put` writes the fields after `kind` and `tick`.
    fn emit(&mut self, kind: &str, tick: Tick, put: impl FnOnce(&mut Object)) {
        if tick < self.first {
            return;
        }
        object(&mut self.lines, |line| {
            line.text("kind", kind).plain("tick", tick);
            put(line);
        });
        self.lines.push('\n');
    }
}

impl Observer for EventLog {
    type Seq = u64;

    fn seq(seq: u64) -> u64 {
        seq
    }

    fn message(
        &mut self,
        kind: &str,
        tick: Tick,
        seq: u64,
        src: NodeId,
        dst: NodeId,
        message: &impl Listed,
    ) {
        self.emit(kind, tick, |line| {
            line.plain("seq", seq).plain("from", src).plain("to", dst);
            line.text("type", message.name());
            line.object("contents", |contents| message.put(contents));
        });
    }

    fn event(&mut self, tick: Tick, node: NodeId, event: &impl Listed) {
        self.emit(event.name(), tick, |line| {
            line.plain("node", node);
            event.put(line);
        });
    }
}

/// A JSON object that is being written. No value needs escapes.
#[derive(Debug)]
pub struct Object<'a> {
    json: &'a mut String,
    is_empty: bool,
}

impl Object<'_> {
    /// Writes an unquoted value: a number, a boolean or null.
    pub fn plain(&mut self, name: &str, value: impl Display) -> &mut Self {
        self.name(name);
        // Writing to a String can't fail.
        let _ = write!(self.json, "{value}");
        self
    }

    pub fn text(&mut self, name: &str, value: impl Display) -> &mut Self {
        self.plain(name, format_args!("\"{value}\""))
    }

    pub fn object(&mut self, name: &str, put: impl FnOnce(&mut Object)) -> &mut Self {
        self.name(name);
        object(self.json, put);
        self
    }

    fn name(&mut self, name: &str) {
        let comma = if self.is_empty { "" } else { "," };
        self.is_empty = false;
        let _ = write!(self.json, "{comma}\"{name}\":");
    }
}

fn object(json: &mut String, put: impl FnOnce(&mut Object)) {
    json.push('{');
    put(&mut Object {
        json,
        is_empty: true,
    });
    json.push('}');
}
