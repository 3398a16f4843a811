import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { digestText } from "../../diagnose/recorded/digest_list.ts";
import { Comparer } from "../../front_door/compare.ts";
import { comparePeers } from "../../front_door/compare_peers.ts";
import { expected } from "../../front_door/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { REGISTRY } from "../../labs/registry.ts";
import { versionsOf } from "../../labs/version.ts";
import type { SuiteCase } from "../exam/cases.ts";
import { joinedNotes } from "../exam/examine.ts";
import { commandOf } from "../exam/examine_scenario.ts";
import { type CommandLine, timeoutOf } from "../options.ts";
import { stateOracleOf } from "../oracles/oracles.ts";
import { readPrintedHash } from "../program/printed_hash.ts";
import { runProgram } from "../program/program.ts";
import { badOutput } from "../program/program_feed.ts";
import type { UserProgram } from "../program/user_program.ts";
import { UsageError } from "../usage.ts";
import { type CrossLab, dumpFileOf, type ProgramOutput, saveDumpsCommand } from "./cross_lab.ts";

/** A line of digests is shorter than this. All lines of a run must fit into memory. */
const MAX_DIGEST_LINE_BYTES = 80;

/** Adapts a built-in lab to --cross. The simulation doesn't affect the verdict; the report only lists the programs that match it. */
export async function simulatedCrossLab(lab: Lab, line: CommandLine): Promise<CrossLab<SuiteCase>> {
  if (line.text("endpoint") !== undefined) {
    throw new UsageError("--cross asks no oracle; expected no --endpoint with it");
  }
  const context = { registry: REGISTRY, assay: line.assay, arePeers: true };
  const comparer = await Comparer.of({ lab: lab.id }, context);
  const timed = ({ command }: UserProgram, { is_large }: SuiteCase) => ({
    program: command,
    timeoutMilliseconds: Math.min(
      timeoutOf(line),
      is_large ? 1000 * LIMITS.large_run_seconds : Infinity,
    ),
  });
  const dumps = new WeakMap<ProgramOutput, FetchedDump>();
  const dumpOf = async (output: ProgramOutput, one: SuiteCase) => {
    const fetched = dumps.get(output) ?? (await fetchDump(output, one));
    dumps.set(output, fetched);
    return fetched;
  };
  return {
    id: lab.id,
    versions: await versionsOf(lab),
    stepName: lab.step_name,
    hasSpecifiedDigests: true,
    caseOf,
    commandOf: ({ command }, { scenario }) => commandOf(command, scenario),
    comparesDigests: ({ scenario: { steps }, is_large }) =>
      !is_large && steps > 0 && steps * MAX_DIGEST_LINE_BYTES <= LIMITS.file_bytes,

    async run(program, one) {
      const printed = await runProgram(timed(program, one), one.scenario.flags);
      if (printed.kind === "trouble") return printed.trouble;
      const read = await readPrintedHash(one.scenario, printed.stdout);
      if (read.kind === "bad-output") return badOutput(read.message, printed.stderr);
      return { sha256: read.sha256, dump: null };
    },

    async compare(one, a, b) {
      const [first, second] = [await dumpOf(a, one), await dumpOf(b, one)];
      const note = joinedNotes(first.note, second.note);
      const byHash = { report: null, is_swapped: false, ...(note !== null && { note }) };
      const found =
        first.file && second.file && (await comparePeers(comparer, first.file, second.file));
      if (found === null || found.report.verdict === "match") return byHash;
      const { reproduce } = found.report;
      const commands = { program: saveDumpsCommand([a, b], caseOf(one)), assay: reproduce.program };
      const report = { ...found.report, reproduce: { ...reproduce, ...commands } };
      return { ...byHash, ...found, report };
    },

    async baselineOf({ scenario }, outputs) {
      const sha256 = await builtInHashOf(scenario);
      if (sha256 === null) return undefined;
      const agreeing: string[] = [];
      const verdicts = new Map<string, boolean>();
      for (const { name, digests } of outputs.filter((output) => output.sha256 === sha256)) {
        const text = digests && digestText(digests).toLowerCase();
        if (text !== null && !verdicts.has(text))
          verdicts.set(text, await areBuiltInDigests(scenario, text));
        if (text === null || verdicts.get(text)) agreeing.push(name);
      }
      return { provenance: scenario.published ? "published" : "computed", sha256, agreeing };
    },
  };
}

function caseOf({ name, scenario }: SuiteCase) {
  return { name, flags: scenario.flags };
}

/** null if the run is beyond the simulation's limits. */
async function builtInHashOf(scenario: Scenario): Promise<string | null> {
  try {
    return scenario.listed?.sha256 ?? (await expected(scenario)).sha256;
  } catch (error) {
    if (error instanceof Problem) return null;
    throw error;
  }
}

async function areBuiltInDigests(scenario: Scenario, text: string): Promise<boolean> {
  const bytes = Buffer.from(text);
  const known = scenario.listed?.digests_sha256;
  if (known) return known === (await sha256Hex(bytes));
  try {
    const report = await stateOracleOf(undefined).onDigests(scenario, (push) => push(bytes), false);
    return report.verdict === "match";
  } catch (error) {
    if (error instanceof Problem) return false;
    throw error;
  }
}

type FetchedDump = Awaited<ReturnType<typeof fetchDump>>;

/** Runs a program again with --dump. The note says why there is no dump, or that it doesn't match the printed hash. */
async function fetchDump(output: ProgramOutput, one: SuiteCase) {
  const { name, program, sha256 } = output;
  const missing = (why: string) => ({
    file: null,
    note: `${name} gave no dump: with --dump, ${why}`,
  });
  const bytes = await program.dump(caseOf(one));
  if (!Buffer.isBuffer(bytes)) return missing(bytes.message);
  if (bytes.equals(Buffer.from(sha256))) return missing("the program prints a hash too");
  const note =
    (await sha256Hex(bytes)) === sha256
      ? null
      : `the hash of ${name} isn't that of its dump: it hashes something else, or isn't deterministic`;
  return { file: { name: dumpFileOf(output), bytes }, note };
}
