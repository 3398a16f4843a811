import * as fc from "fast-check";

/**
 * Random programs, described by how they respond to each flag in each case, and how much they log.
 */

export interface Answer {
  readonly code?: number;
  readonly stdout?: Buffer | string;
  readonly stderr?: string;
  /** The hash and size to post instead of those of `stdout`, which is then only a prefix. */
  readonly standsFor?: { sha256: string; size: number | null };
}

/**
 * One execution: the output flag, the whole command line, the correct output and the case's correct
 * hash.
 */
interface Question {
  readonly flag: string;
  readonly args: string;
  readonly right: Buffer;
  readonly hash: Buffer;
}

type Answers = Record<string, (question: Question) => Answer>;

const USAGE = "usage: kvctl --seed N --ops N --keys N --scenario NAME [--dump]\n".repeat(2);
const goPanic = (why: string) => ({ code: 2, stderr: `panic: ${why}\n\ngoroutine 1 [running]:\n` });
const rustPanic = (why: string, thread = 7) => ({
  code: 101,
  stderr: `\nthread 'main' (${thread}) panicked at src/main.rs:9:5:\n${why}\n`,
});
const cppException = (why: string) => ({
  code: 134,
  stderr: `terminate called after throwing an instance of 'std::logic_error'\n  what():  ${why}\n`,
});
const traceback = (why: string) => ({
  code: 1,
  stderr: `Traceback (most recent call last):\n  File "kv.py", line 9\n${why}\n`,
});

const UNKNOWN: Answers = {
  "exit code 2": ({ flag }) => ({ code: 2, stderr: `unknown flag ${flag}\n` }),
  "usage and exit code 1": () => ({ code: 1, stdout: USAGE }),
  "all arguments and exit code 1": ({ args }) => ({ code: 1, stderr: `bad usage: ${args}\n` }),
  "the flag, then usage": ({ flag }) => ({ stdout: `unknown option: ${flag}\n${USAGE}` }),
  "usage, then the flag": ({ flag }) => ({ stdout: `${USAGE}not defined: ${flag.slice(1)}\n` }),
  "the hash": ({ hash }) => ({ stdout: hash }),
  "a warning and the hash": ({ flag, hash }) => ({ stdout: `ignoring flag ${flag}\n${hash}` }),
  "a panic in Go": ({ flag }) => goPanic(`unknown flag ${flag}`),
  "a panic with all arguments": ({ args }) => rustPanic(`bad usage: ${args}`, args.length),
  "an exception in C++": ({ flag }) => cppException(flag),
  "an exception in Python": ({ flag }) => traceback(`KeyError: '${flag}'`),
};

const REFUSALS: Answers = {
  "an error exit": () => ({ code: 3, stderr: "not supported\n" }),
  "todo!": () => rustPanic("not yet implemented"),
  NotImplementedError: () => traceback("NotImplementedError"),
};

const FAULTS: Answers = {
  nothing: () => ({}),
  half: ({ right }) => ({ stdout: right.subarray(0, right.length >> 1) }),
  "half and an error": ({ right }) => ({ code: 2, stdout: right.subarray(0, right.length >> 1) }),
  "a label": ({ right }) => ({ stdout: Buffer.concat([Buffer.from("result: "), right]) }),
  hex: ({ right }) => ({ stdout: right.toString("hex") }),
  "a wrong byte": ({ right }) => ({
    stdout: Buffer.from(right).fill(right[20] === 48 ? 49 : 48, 20, 21),
  }),
  "an internal error": () => ({ code: 5, stderr: "internal error: no leader\n" }),
  "an internal error with exit code 1": () => ({ code: 1, stderr: "invariant violated\n" }),
  "a signal": () => ({ code: 139 }),
  "a panic in Go": () => goPanic("index out of range"),
  "a panic in Rust": () => rustPanic("attempt to add with overflow"),
  "an exception in C++": () => cppException("vector::at"),
  "an exception in Python": () => traceback("TypeError: must be str"),
  "a sanitizer's report": ({ right }) => ({
    stdout: right,
    stderr: "kv.cc:8:1: runtime error: overflow\n",
  }),
};

export const CASES = 3;
const DECLINES = ["like an unknown flag", ...Object.keys(REFUSALS)];
const everywhere = (name: string) => Array(CASES).fill(name);

/** Generates the name of a behaviour for each case. */
function answers(declines: string[], decliningWeight: number) {
  const any = fc.constantFrom(...declines, ...Object.keys(FAULTS));
  const inOneCase = fc
    .tuple(fc.constantFrom("right", "right", declines[0]), fc.nat(CASES - 1), any)
    .map(([usual, at, other]) => everywhere(usual).with(at, other));
  return fc.oneof(
    { weight: 7 - decliningWeight, arbitrary: fc.constant(everywhere("right")) },
    {
      weight: decliningWeight,
      arbitrary: fc.constantFrom(declines[0], declines[0], ...declines).map(everywhere),
    },
    { weight: 1, arbitrary: any.map(everywhere) },
    { weight: 1, arbitrary: inOneCase },
  );
}

export const programs = fc.record({
  unknown: fc.constantFrom(...Object.keys(UNKNOWN)),
  hash: answers(Object.keys(REFUSALS), 1),
  dump: answers(DECLINES, 3),
  digests: answers(DECLINES, 4),
  logLines: fc.constantFrom(0, 3, 200),
});

export function answerOf(program, name: string, question: Question): Answer {
  const all: Answers = {
    ...REFUSALS,
    ...FAULTS,
    right: ({ right }) => ({ stdout: right }),
    [DECLINES[0]]: UNKNOWN[program.unknown],
  };
  const { code = 0, stdout = "", stderr = "" } = all[name](question);
  const log = "tick=1 roles=[Leader, Follower]\n".repeat(program.logLines);
  // Nothing is logged after Python's traceback, or after a refusal.
  const isLast = /^(Traceback|not supported)/.test(stderr);
  return { code, stdout, stderr: log + stderr + (isLast ? "" : log) };
}

const isRight = (names: string[]) => names.every((name) => name === "right");
const isMissing = (names: string[]) => names.every((name) => DECLINES.includes(name));

/** Returns the outputs that a passing exam compares, or null if the program must not pass. */
export function offeredBy(program): string[] | null {
  const lacksHash = isMissing(program.hash.filter((name) => name !== "nothing"));
  const offered = ["hash", "dump", "digests"].filter((name) =>
    name === "hash" ? !lacksHash : !isMissing(program[name]),
  );
  const hasState = offered.includes("hash") || offered.includes("dump");
  return hasState && offered.every((name) => isRight(program[name])) ? offered : null;
}
