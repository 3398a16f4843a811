import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { CRASH_LINES, crashIn, errorSummary } from "../../../src/base/text/error_output.ts";

/** Short outputs in each runtime's format. In a crash, `>` marks the line to quote. */
const CRASHES = {
  Ada: "\n>raised STORAGE_ERROR : stack overflow",
  Clojure:
    ">Execution error (ArithmeticException) at kv/mean (kv.clj:8).\nDivide by zero\n\nFull report at:\n/tmp/clojure-1.edn",
  D: ">object.Exception@src/kv.d(40): no entry\n----------------\n??:? _Dmain [0x41]",
  Dart: "Unhandled exception:\n>RangeError (index): Invalid value: 9\n#0      main (file:///kv.dart:4:2)",
  Elixir: ">** (KeyError) key :term not found\n    kv.exs:7: (file)",
  "an Elixir exit": ">** (exit) :timeout\n    kv.exs:7: (file)",
  "an Elixir task":
    "** (EXIT from #PID<0.7.0>) an exception was raised:\n>    ** (RuntimeError) no entry\n        kv.exs:7: KV.get/1",
  Erlang:
    ">Runtime terminating during boot ({badarith,[]})\n\nCrash dump is being written to: erl_crash.dump...done",
  escript: ">escript: exception error: bad argument\n  in function  kv:get/1 (kv.erl, line 7)",
  Fortran: "At line 9 of file kv.f90\n>Fortran runtime error: End of file\n\n#0  0x41 in ???",
  Gleam: ">runtime error: panic\n\nno entry\n\nstacktrace:\n  kv.get src/kv.gleam:7",
  Guile:
    "Backtrace:\nIn ice-9/eval.scm:\n    619:8  0 (_ #f)\n\n>kv.scm:7:2: In procedure cdr: Wrong type",
  Haskell: ">kv: no entry\nCallStack (from HasCallStack):\n  error, called at Kv.hs:7:3 in main:Kv",
  "Haskell's Prelude": ">kv: Prelude.last: empty list",
  "a Haskell pattern": ">kv: src/Kv.hs:(7,1)-(9,20): Non-exhaustive patterns in case",
  JRuby: ">KeyError: key not found: :term\n     get at kv.rb:7\n  <main> at kv.rb:9",
  Julia:
    ">ERROR: MethodError: no method matching get()\nClosest candidates are:\n  get(::Int)\nStacktrace:\n [1] top-level scope",
  Lua: ">lua: kv.lua:7: attempt to call a nil value\nstack traceback:\n\t[C]: in ?",
  Nim: "kv.nim(7) get\n>Error: unhandled exception: key not found: term [KeyError]",
  "Nim's recursion": "kv.nim(7) get\n>Error: call depth limit reached in a debug build",
  OCaml: ">Exception: Not_found.",
  "OCaml's recursion": ">Stack overflow during evaluation (looping recursion?).",
  "a Python group":
    "  + Exception Group Traceback (most recent call last):\n  +-+--- 1 ---\n>    | KeyError: 7\n    +---",
  Racket: ">hash-ref: no value found for key\n  key: 'term\n  context...:\n   /kv.rkt:7:0: get",
  Ruby: ">kv.rb:7:in `get': no entry (Kv::Missing)\n\tfrom kv.rb:9:in `<main>'",
  "Ruby with a snippet":
    ">my kv/é.rb:7:in 'get': undefined method 'sise' (NoMethodError)\n\n  log.sise\n     ^^^^^\nDid you mean?  size\n\tfrom my kv/é.rb:9:in '<main>'",
  SBCL: '>Unhandled DIVISION-BY-ZERO in thread #<SB-THREAD:THREAD "main thread" RUNNING>:\n0: (GET)',
  Tcl: '>invalid command name "gte"\n    while executing\n"gte 7"\n    (file "kv.tcl" line 9)',
};

/** Deliberate messages that resemble a crash. */
const REJECTIONS = [
  "** (Mix) no such key",
  "** (kv:41): WARNING **: no such key",
  "ERROR: no such key",
  "Error: unhandled key",
  "Exception: no such key",
  "Unhandled key in line 7",
  "Syntax error in line 7",
  "runtime error: no such key",
  "kv: Prelude is missing",
  "kv.d(7): Error: no such key",
  "raised limit : 7",
  "no such key\n    while executing line 7",
  "no such key\nFull report at: errors.txt",
  "Stacktrace: omitted",
  "kv.rb:7:in 'get': no such key (line 2)",
  "In file included from kv.h:7,\n                 from kv.c:1:\nerror: no such key",
  "java.io.IOException: no such key\n\tat Kv.get(Kv.java:7)",
  "ERROR STOP no such key\n\nError termination. Backtrace:\n#0  0x41 in ???",
  "Error in get() : no such key\nExecution halted",
];

/** Searches as the curl job does. */
function grepFinds(stderr: string): boolean {
  const args = ["-q", "-a", "-E", CRASH_LINES.exception.join("\n")];
  const env = { ...process.env, LC_ALL: "C" };
  const { status } = spawnSync("grep", args, { input: stderr, env });
  expect([0, 1]).toContain(status);
  return status === 0;
}

test.each(Object.entries(CRASHES))("a crash in %s is recognised and quoted", (_, marked) => {
  const stderr = `reading the input\n${marked.replace(/^>/m, "")}\n`;
  const quote = /^>(.*)/m.exec(marked)[1].trim();
  for (const text of [stderr, stderr.replaceAll("\n", "\r\n")])
    expect([crashIn(text), errorSummary(text)]).toEqual(["exception", quote]);
  expect(grepFinds(stderr)).toBe(true);
});

test.each(REJECTIONS)("%j is no crash", (stderr) => {
  expect([crashIn(stderr), grepFinds(stderr)]).toEqual([null, false]);
});
