import { createHash } from "node:crypto";
import { sha256Hex } from "../../../base/sha256.ts";
import { crashIn, errorSummary } from "../../../base/text/error_output.ts";
import { plural } from "../../../base/text/plural.ts";
import type { ContractCheck } from "../../../exam/executions/contract.ts";
import { describeProcessEnd } from "../../../exam/executions/ending.ts";
import type { FailedExecution } from "../../../exam/executions/outputs.ts";
import type { ParsedHashOutput } from "../../../exam/executions/printed_hash.ts";
import { readPrintedHash } from "../../../exam/executions/printed_hash.ts";
import { unwrapEnd, withoutWrapperLines } from "../../../exam/executions/wrappers.ts";
import { afterStep } from "../../../labs/define.ts";
import { dumpsOfDigest } from "../../../labs/digests/dumps_of_digest.ts";
import { simulate } from "../../../labs/expected.ts";
import type { Scenario } from "../../../labs/lab.ts";
import { lacksFlag } from "../../program/collect_scenario.ts";
import { findDifferingRuns } from "../../program/differing_runs.ts";
import { eventFlags } from "../../program/event_range.ts";
import { DigestsValidator, EventsValidator, lengthError } from "../../program/output_validators.ts";
import { type ProgramResult, runProgram, type TimedProgram } from "../../program/program.ts";

type Finding = Pick<ContractCheck, "outcome" | "message">;

const PASSED: Finding = { outcome: "kept", message: null };
const broken = (message: string): Finding => ({ outcome: "broken", message });

/**
 * Checks the contract on one scenario, which needs at least one step: outputs must be well-formed
 * and consistent (not necessarily correct), and invalid flags rejected.
 */
export async function runContractChecks(
  timed: TimedProgram,
  scenario: Scenario,
): Promise<ContractCheck[]> {
  const runner = new ContractRunner(timed, scenario);
  const hash = await checkHash(runner);
  // If the program doesn't run, nothing else can be checked.
  if (hash === null) return runner.checks;
  // Skip the consistency checks for a nondeterministic program, which would fail them all.
  if (await checkRuns(runner)) {
    await checkOrder(runner, hash.plain);
    const hasDumpAfter = await checkDumps(runner, hash);
    await checkDigests(runner, hasDumpAfter);
    await checkEvents(runner);
  }
  for (const { id, promise, args } of invalidCommandLines(scenario)) {
    runner.addCheck(id, promise, args, checkRefusal(await runner.run(args)));
  }
  return runner.checks;
}

class ContractRunner {
  readonly scenario: Scenario;
  readonly checks: ContractCheck[] = [];
  readonly timed: TimedProgram;

  constructor(timed: TimedProgram, scenario: Scenario) {
    this.timed = timed;
    this.scenario = scenario;
  }

  /**
   * Runs the program. With `onChunk`, the output is streamed instead of buffered, and may have any
   * length.
   */
  run(args: string, onChunk?: (chunk: Buffer) => void): Promise<ProgramResult> {
    const sink = onChunk && (async (chunk: Buffer): Promise<void> => onChunk(chunk));
    return runProgram(this.timed, args, sink);
  }

  /** Turns a failed check into `absent` if the program doesn't support the optional flag. */
  async unlessAbsent(flag: string, execution: ProgramResult, finding: Finding): Promise<Finding> {
    const isAbsent =
      finding !== PASSED && (await lacksFlag(this.timed, this.scenario.flags, flag, execution));
    const [name = ""] = flag.split(" ");
    const message = this.timed.without.includes(name.slice(2))
      ? `${name} was excluded by --without`
      : `${name} is unsupported, but optional`;
    return isAbsent ? { outcome: "absent", message } : finding;
  }

  addCheck(id: string, promise: string, args: string, finding: Finding): void {
    this.checks.push({ id, promise, ...finding, command: `${this.timed.program} ${args}` });
  }
}

/** What the program prints without an output flag, and the hash in it, if any. */
interface HashOutput {
  readonly plain: Buffer;
  readonly sha256: string | null;
}

/** Checks the printed hash's format. Returns null if the program doesn't run. */
async function checkHash(runner: ContractRunner): Promise<HashOutput | null> {
  const { scenario } = runner;
  const { flags } = scenario;
  const promise = "must print only 64 lower-case hex digits on stdout";
  const plain = await runner.run(flags);
  if (plain.kind === "trouble") {
    runner.addCheck("hash", promise, flags, failureFinding(plain));
    return null;
  }
  const hash = await readPrintedHash(scenario, plain.stdout);
  if (hash.kind === "hash") {
    runner.addCheck("hash", promise, flags, PASSED);
    return { plain: plain.stdout, sha256: hash.sha256 };
  }
  const expected = hash.printed && scenario.published ? `: ${scenario.published.sha256}` : "";
  runner.addCheck("hash", promise, flags, broken(hash.message + expected));
  return { plain: plain.stdout, sha256: digitsOf(hash) };
}

/** Checks that repeated runs print the same output. A failure goes first in the report. */
async function checkRuns(runner: ContractRunner): Promise<boolean> {
  const { timed, scenario, checks } = runner;
  const differing = await findDifferingRuns(timed, scenario);
  const [id, promise] = ["deterministic", "must print the same output on every run"];
  if (differing === null) runner.addCheck(id, promise, scenario.flags, PASSED);
  else checks.unshift({ id, promise, outcome: "broken", ...differing });
  return differing === null;
}

async function checkOrder(runner: ContractRunner, plain: Buffer): Promise<void> {
  const reversed = reversedFlags(runner.scenario);
  const result = await runner.run(reversed);
  const isSame = result.kind === "output" && Buffer.compare(result.stdout, plain) === 0;
  const finding = isSame ? PASSED : broken("the output differs");
  runner.addCheck(
    "any-order",
    "must accept the flags in any order",
    reversed,
    result.kind === "trouble" ? failureFinding(result) : finding,
  );
}

/** Checks the dumps against the hash. Returns whether the program supports --dump-after. */
async function checkDumps(
  runner: ContractRunner,
  hash: { readonly sha256: string | null },
): Promise<boolean> {
  const { flags, steps, lab } = runner.scenario;
  const agreesWithHash = async (result: ProgramResult): Promise<Finding> => {
    if (result.kind === "trouble") return failureFinding(result);
    const sha256 = await sha256Hex(result.stdout);
    if (sha256 === hash.sha256) return PASSED;
    if (hash.sha256 === null) return broken("no hash was printed to compare it with");
    return broken(
      `the SHA-256 of its ${plural(result.stdout.length, "byte")} is ${sha256}, but the program printed ${hash.sha256}`,
    );
  };
  const dumpFlags = `${flags} --dump`;
  const dumpPromise = "the hash must be the SHA-256 of --dump's output";
  const dump = await runner.run(dumpFlags);
  runner.addCheck(
    "dump",
    dumpPromise,
    dumpFlags,
    await runner.unlessAbsent("--dump", dump, await agreesWithHash(dump)),
  );

  const lastFlag = `--dump-after ${steps - 1}`;
  const last = `${flags} ${lastFlag}`;
  const lastDump = await runner.run(last);
  const finding = await runner.unlessAbsent(lastFlag, lastDump, await agreesWithHash(lastDump));
  runner.addCheck(
    "dump-after",
    `--dump-after the last ${lab.step_name} must print the final dump`,
    last,
    finding,
  );
  if (finding.outcome === "absent") return false;
  const beyond = `${flags} --dump-after ${steps}`;
  const promise = `must reject --dump-after ${steps} (the last ${lab.step_name} is ${steps - 1})`;
  runner.addCheck("dump-after-range", promise, beyond, checkRefusal(await runner.run(beyond)));
  return true;
}

/** Checks the form of --digests, and compares two of its lines with the output of --dump-after. */
async function checkDigests(runner: ContractRunner, hasDumpAfter: boolean): Promise<void> {
  const { scenario } = runner;
  const { flags, steps, lab } = scenario;
  const digestFlags = `${flags} --digests`;
  const formPromise = `--digests must print one line per ${lab.step_name} (its number from 0, a space, 64 hex digits)`;
  const [middle, last] = [Math.floor((steps - 1) / 2), steps - 1];
  const validator = new DigestsValidator([middle, last]);
  const digests = await runner.run(digestFlags, (chunk) => validator.push(chunk));
  const form = formFinding(digests, validator.parseError ?? lengthError(validator, steps));
  runner.addCheck(
    "digests",
    formPromise,
    digestFlags,
    await runner.unlessAbsent("--digests", digests, form),
  );
  if (form !== PASSED || !hasDumpAfter) return;
  for (const [step, digest] of validator.digests) {
    const parts = dumpsOfDigest(scenario, step);
    if (!(await isOrdered(parts, step))) continue;
    const finding = await agreesWithDigest(parts, step, digest, (args) => runner.run(args));
    const promise = `--digests and --dump-after must agree after ${lab.step_name} ${step}`;
    runner.addCheck(
      `digest-of-${step === last ? "last" : "middle"}`,
      promise,
      digestFlags,
      finding,
    );
  }
}

/** Checks that --events prints valid events in step order, and that the range flags filter them. */
async function checkEvents(runner: ContractRunner): Promise<void> {
  const { scenario } = runner;
  const { flags, steps, lab } = scenario;
  const args = `${flags} --events`;
  const promise = `--events must print one line of JSON per event, in ${lab.step_name} order`;
  const range = { from: Math.floor(steps / 2), until: Math.ceil((steps * 3) / 4) };
  const validator = new EventsValidator(scenario, range);
  const printed = await runner.run(args, (chunk) => validator.push(chunk));
  const form = formFinding(printed, validator.parseError);
  runner.addCheck("events", promise, args, await runner.unlessAbsent("--events", printed, form));
  if (form !== PASSED) return;
  const partArgs = `${flags} ${eventFlags(scenario, range)}`;
  const hash = createHash("sha256");
  const part = await runner.run(partArgs, (chunk) => void hash.update(chunk));
  const isSame = hash.digest("hex") === validator.hashOfRange();
  runner.addCheck(
    "events-of-a-part",
    "--events-from and --events-until must filter --events",
    partArgs,
    part.kind === "trouble"
      ? failureFinding(part)
      : isSame
        ? PASSED
        : broken("the lines differ from those of --events"),
  );
}

/** Recovers the hash from badly formatted output, if possible. */
function digitsOf(printed: ParsedHashOutput): string | null {
  if (printed.kind !== "bad-output" || printed.intended?.as !== "digits") return null;
  return printed.intended.sha256;
}

function formFinding(result: ProgramResult, parseError: string | null): Finding {
  if (result.kind === "trouble") return failureFinding(result);
  return parseError === null ? PASSED : broken(parseError);
}

function failureFinding({ trouble: { message, stderr } }: FailedExecution): Finding {
  const said = errorSummary(stderr);
  return { outcome: "trouble", message: said === "" ? message : `${message}; stderr: ${said}` };
}

/** Checks that the program rejected its flags: exit code 2, and a message on stderr. */
function checkRefusal(result: ProgramResult): Finding {
  if (result.kind === "output") return broken("exit code is 0, expected 2");
  const { kind, stderr } = result.trouble;
  const crash = crashIn(stderr);
  if (crash !== null) {
    const what = crash === "panic" ? "panicked" : "crashed";
    return broken(
      `the program ${what} (${errorSummary(stderr)}); expected only a message and exit code 2`,
    );
  }
  if (kind === "crashed" && result.ending)
    return broken(
      `the program ${describeProcessEnd(unwrapEnd(result.ending, stderr))}; expected exit code 2`,
    );
  if (kind !== "refused") return failureFinding(result);
  return withoutWrapperLines(stderr).length === 0
    ? broken("exited with code 2, but stderr is empty")
    : PASSED;
}

/** Whether the step's digest hashes these dumps in this order. */
async function isOrdered(parts: readonly Scenario[], step: number): Promise<boolean> {
  const run = (parts[0] as Scenario).start();
  while (run.step_index <= step) run.step();
  const dumps = parts.map((part) => simulate(afterStep(part, String(step))));
  return Buffer.compare(Buffer.concat(dumps), run.digestInput()) === 0;
}

async function agreesWithDigest(
  parts: readonly Scenario[],
  step: number,
  digest: string,
  ask: (args: string) => Promise<ProgramResult>,
): Promise<Finding> {
  const dumps: Buffer[] = [];
  for (const { flags } of parts) {
    const result = await ask(`${flags} --dump-after ${step}`);
    if (result.kind === "trouble") return failureFinding(result);
    dumps.push(result.stdout);
  }
  const sha256 = await sha256Hex(Buffer.concat(dumps));
  if (sha256 === digest) return PASSED;
  const what = parts.length === 1 ? "the dump" : `the ${parts.length} dumps together`;
  return broken(`the digest is ${digest}, but the SHA-256 of ${what} is ${sha256}`);
}

function reversedFlags({ flags }: Scenario): string {
  const words = flags.split(" ");
  const pairs = words.flatMap((word, i) => (i % 2 === 0 ? [`${word} ${words[i + 1]}`] : []));
  return pairs.toReversed().join(" ");
}

/** Builds command lines that a program must reject, each for a different reason. */
function invalidCommandLines({
  flags,
  lab,
}: Scenario): { id: string; promise: string; args: string }[] {
  const words = flags.split(" ");
  const [flag = "", value = ""] = words;
  const required = Object.values(lab.parameters).filter((parameter) => parameter.required);
  // A required parameter for which `?` is an invalid value.
  const typed = required.find(({ type }) => type.parse("?") === null);
  const at = typed === undefined ? -1 : words.indexOf(typed.flag);
  return [
    {
      id: "unknown-flag",
      promise: "must reject an unknown flag",
      args: `${flags} --no-such-flag 1`,
    },
    {
      id: "repeated-flag",
      promise: `must reject a second ${flag}`,
      args: `${flags} ${flag} ${value}`,
    },
    { id: "missing-flag", promise: `must require ${flag}`, args: words.slice(2).join(" ") },
    {
      id: "missing-value",
      promise: "must reject a flag without a value",
      args: words.slice(0, -1).join(" "),
    },
    { id: "stray-word", promise: "must reject a stray argument", args: `${flags} stray` },
    ...(at < 0
      ? []
      : [
          {
            id: "refused-value",
            promise: `must reject ${words[at]} '?'`,
            args: words.with(at + 1, "'?'").join(" "),
          },
        ]),
  ];
}
