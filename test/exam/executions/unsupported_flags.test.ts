import { expect, test } from "vitest";
import {
  answersAsWithoutFlag,
  hasPartOfOutput,
  isBinary,
  isPlainRefusal,
  isProse,
  isSameAnswer,
  isSameOutput,
  UNKNOWN_FLAG,
} from "../../../src/exam/executions/unsupported_flags.ts";
import {
  DUMP,
  exited,
  goPanic,
  HASH,
  OTHER_HASH,
  printed,
  SANITIZER,
  stopped,
  traceback,
  truncated,
  USAGE,
} from "./executions.ts";

/** A flag that counts as unsupported isn't checked, so these rules must excuse no real failure. */

test.each([
  ["exit code 2", exited(2), true],
  ["exit code 1 and usage", exited(1, USAGE), false],
  ["an internal error", exited(1, "", "internal error: index out of range\n"), false],
  ["an unsupported flag", exited(1, "", `--dump isn't supported yet\n${USAGE}`), true],
  ["an unsupported option, on stdout", exited(3, "unsupported option\n"), true],
  [
    "a last word, under go run",
    exited(1, "", "outages are not implemented\nexit status 1\n"),
    true,
  ],
  ["something else unsupported", exited(1, "", "unsupported message type 7\n"), false],
  ["not supported, in the log only", exited(1, "", "colours not supported\nno leader\n"), false],
  ["not supported, in a panic", exited(2, "", goPanic("type 7 is not supported")), false],
  ["exit code 0", exited(0), false],
  ["a signal", exited(139), false],
  ["a timeout in the job", exited(124), false],
  ["a timeout in the runner", stopped("timed-out"), false],
  ["a missing program", exited(127), false],
  ["an error after a hash", exited(2, HASH), false],
  ["an error after a dump", exited(2, DUMP), false],
  ["an error after a digest", exited(2, "0 a\n"), false],
  ["a panic", exited(2, "", goPanic("nil map")), false],
  ["an exception", exited(1, "", traceback("KeyError")), false],
  ["not implemented", exited(2, "", goPanic("not implemented")), true],
  ["not yet implemented", exited(2, "", goPanic("not yet implemented")), true],
  ["unimplemented", exited(2, "", goPanic("unimplemented")), true],
  ["NotImplementedError", exited(1, "", traceback("NotImplementedError")), true],
  ["not implemented, after a hash", exited(2, HASH, goPanic("not implemented")), false],
  ["not implemented, in the log only", exited(2, "", `not implemented\n${goPanic("nil")}`), false],
  ["not implemented, and a signal", exited(139, "", "not implemented"), false],
  ["not implemented, from a sanitizer", exited(1, "", `${SANITIZER}SUMMARY: unimplemented`), false],
])("a plain refusal has an error, and no crash or output: %s", (_, execution, isRefusal) => {
  expect(
    [execution, truncated({ stdout: new Uint8Array(), ...execution })].map(isPlainRefusal),
  ).toEqual([isRefusal, isRefusal]);
});

test.each([
  ["", true],
  [" \n", true],
  ["no", true],
  ["n", false],
  ["ERROR: 3", true],
  ["NO 3", true],
  ["N 3", false],
  ["ERROR", false],
  ["123", false],
  ["0 word", false],
  ["10,  word \nmore text", false],
  ["  0 word\n", false],
  ["2 flags are unknown", true],
  ["unknown: 0 word", true],
  ['{"kind":"send"}', false],
  ['{"error":"usage"}', true],
  ["hash 1234567f", false],
  ["hash 0x1234567f", false],
  ["hash 123456789f", false],
  ["hash 123456f", true],
  ["since 20240101", true],
  ["name_1234567f", true],
  [`hash ${"z".repeat(32)}`, false],
  [`hash ${"z".repeat(31)}`, true],
  [`hash ${"z/_".repeat(14)}z=`, false],
  [`hash ${"z/_".repeat(14)}=`, true],
  [`hash [${"171, ".repeat(12)}`, false],
  [`hash [${"0xab:".repeat(12)}`, false],
  [`hash [${"171, ".repeat(11)}`, true],
])("%j is a message, and not an attempt at an output: %s", (text, isMessage) => {
  expect(isProse(text)).toBe(isMessage);
});

test.each([
  ["nothing", "", false, false],
  ["short usage", "usage", false, false],
  ["long usage", USAGE, false, false],
  ["a hash", HASH, false, true],
  ["a control byte", "usage\x01", true, true],
  ["a leading NUL", "\0usage", true, true],
  ["a NUL as byte 80", `${USAGE.slice(0, 79)}\0`, true, true],
  ["a NUL as byte 81", `${USAGE.slice(0, 80)}\0`, false, false],
  ["a control byte as byte 81", `${USAGE.slice(0, 80)}\x01`, false, false],
  ["a hash after byte 80", `${USAGE}${HASH}`, false, false],
])("every runner classifies an output by its first 80 bytes: %s", (_, stdout, binary, isPart) => {
  for (const execution of [exited(2, stdout), truncated(exited(2, stdout))])
    expect([isBinary(execution), hasPartOfOutput(execution)]).toEqual([binary, isPart]);
});

test.each([
  ["a stopped run", stopped("timed-out"), false],
  ["only a posted hash", { ...printed(""), size: null }, true],
])("an execution without bytes counts as binary only if it had output: %s", (_, run, binary) => {
  expect([isBinary(run), hasPartOfOutput(run)]).toEqual([binary, binary]);
});

const posted = (stdout: string, sha256: string) => truncated(printed(stdout), sha256);

test.each([
  ["equal bytes", printed(HASH), printed(HASH), true],
  ["other bytes", printed(HASH), printed(OTHER_HASH), false],
  ["another size", printed(USAGE), printed(`${USAGE}\n`), false],
  ["equal hashes", posted(USAGE, HASH), posted(USAGE, HASH), true],
  ["other hashes", posted(USAGE, HASH), posted(USAGE, OTHER_HASH), false],
  ["only one hash", posted(USAGE, HASH), printed(USAGE), true],
  ["one failure", printed(HASH), exited(1, HASH), false],
  ["two failures", exited(1, HASH), exited(1, HASH), false],
])("two outputs are the same only if both runs succeed and agree: %s", (_, a, b, isSame) => {
  expect([isSameOutput(a, b), isSameOutput(b, a)]).toEqual([isSame, isSame]);
  expect(isSameOutput(a, undefined)).toBe(false);
});

const panicked = (why: string) => exited(2, "", goPanic(why));
/** Responds in the same way to --dump and to the unknown flag. */
const alike = (respond) => [respond("--dump"), respond(UNKNOWN_FLAG)];
const [SHORT, FILLER] = ["usage: kvctl", "x ".repeat(40)];

test.each([
  ["the same usage", ...alike(() => printed(USAGE)), true],
  ["the flag after the usage", ...alike((flag) => printed(`${USAGE}${flag}`)), true],
  ["the flag, twice", ...alike((flag) => printed(`${flag}: bad ${flag}`)), true],
  ["the flag with one dash", ...alike((flag) => printed(`bad ${flag.slice(1)}`)), true],
  ["the flag across byte 80", ...alike((flag) => printed(`${FILLER.slice(8)}${flag} x`)), true],
  ["more after the same start", printed(`${USAGE}12345678`), printed(USAGE), false],
  ["less after the same start", printed(USAGE), printed(`${USAGE}123`), false],
  ["other long text", printed(USAGE.toUpperCase()), printed(USAGE), false],
  [
    "another byte 66",
    printed(`${FILLER.slice(0, 65)}y${USAGE}`),
    printed(`${FILLER.slice(0, 66)}${USAGE}`),
    false,
  ],
  ["other short text", printed(`${SHORT}a`), printed(`${SHORT}b`), false],
  [
    "another last byte of 80",
    printed(`${FILLER.slice(1)}a`),
    printed(`${FILLER.slice(1)}b`),
    false,
  ],
  ["the hash of another case", printed(HASH), printed(OTHER_HASH), true],
  ["a longer hash", printed(HASH), printed(`${HASH}12345678`), false],
  ["another number of 11 digits", printed("1".repeat(11)), printed("2".repeat(11)), false],
  ["a dump, and nothing", printed(DUMP), printed(""), false],
  ["the same crash", exited(139), exited(139), true],
  ["another signal", exited(139), exited(134), false],
  ["another exit code", exited(1), exited(3), false],
  ["the same error, in other words", exited(1, "no --dump here"), exited(1, USAGE), false],
  ["the same error, after output", exited(1, DUMP), exited(1, USAGE), false],
  ["a crash, and a silent success", exited(139), exited(0), false],
  ["other logs", exited(139, "", "tick 1"), exited(139, "", "tick 2"), true],
  ["a panic on the flag", ...alike((flag) => panicked(`bad flag ${flag}`)), true],
  ["another panic", panicked("nil map"), panicked(`bad flag ${UNKNOWN_FLAG}`), false],
  ["other ids", panicked("(12) ==34== 0x5a"), panicked("(567) ==890== 0xbcd"), true],
  ["other numbers", panicked("index 1"), panicked("index 2"), false],
  ["two timeouts", stopped("timed-out"), stopped("timed-out"), false],
  ["two timeouts in the job", exited(124), exited(124), false],
  ["a timeout, and too much output", stopped("timed-out"), stopped("bad-output"), false],
])(
  "--dump counts as unknown only if the program responds as to an unknown flag: %s",
  (_, dump, unknown, isSame) => {
    expect(isSameAnswer(dump, "--dump", unknown)).toBe(isSame);
  },
);

test.each([
  ["12:00:07 [812] bad call: --stop heal --dump", true],
  ["error: unexpected argument '--dump' found\n  tip: try '--jump'", true],
  ["Unrecognized option: dump", true],
  ["--dump: unknown option", true],
  ["--dump is undefined", true],
  ["unknown: --dump", true],
  ["invariant violated", false],
  ["", false],
  ["--dump failed", false],
  ["--dump: invalid state", false],
  ["--dump: Invalid argument", false],
  ["unexpected message type in --dump", false],
  ["invalid value for --dump", false],
  ["unknown option --dump-after", false],
  ["invalid index\nusage: kvctl --dump", false],
])("with the exit code of an unknown flag, %j declines --dump: %s", (message, isSame) => {
  const unknown = `11:59:58 [79] bad call: ${UNKNOWN_FLAG} 1`;
  for (const print of [(text) => exited(1, "", text), (text) => exited(1, text)])
    expect(isSameAnswer(print(message), "--dump", print(unknown), "--stop heal")).toBe(isSame);
});

test("a long usage message on stdout may repeat the arguments", () => {
  const [dump, unknown] = alike((flag) => truncated(exited(1, `bad call: ${flag}\n${USAGE}`)));
  expect(isSameAnswer(dump, "--dump", unknown)).toBe(true);
});

const [UNKNOWN, PLAIN] = [`${UNKNOWN_FLAG} 3`, ""];

test.each([
  ["a refusal", exited(2), {}, true],
  ["a timeout", stopped("timed-out"), {}, false],
  ["the crash of an unknown flag", exited(139), { [UNKNOWN]: exited(139) }, true],
  ["the error of an unknown flag", exited(1), { [UNKNOWN]: exited(1) }, true],
  ["an error of its own", exited(1), { [UNKNOWN]: exited(2) }, false],
  ["a crash of its own", exited(139), { [UNKNOWN]: exited(2) }, false],
  ["the usual output", printed(HASH), { [UNKNOWN]: exited(2), [PLAIN]: printed(HASH) }, true],
  ["other output", printed("x"), { [UNKNOWN]: exited(2), [PLAIN]: printed(HASH) }, false],
  ["a message", printed("bad --dump-after"), { [UNKNOWN]: printed(`bad ${UNKNOWN_FLAG}`) }, true],
  [
    "output, before the reruns arrive",
    printed(HASH),
    { [UNKNOWN]: undefined, [PLAIN]: undefined },
    false,
  ],
])("--dump-after is unsupported only if reruns show it: %s", async (_, run, reruns, isMissing) => {
  const requested: string[] = [];
  const rerun = async (flags: string) => {
    requested.push(flags);
    return reruns[flags];
  };
  expect(await answersAsWithoutFlag(rerun, "--dump-after 3", run)).toBe(isMissing);
  expect(requested).toEqual(Object.keys(reruns));
});
