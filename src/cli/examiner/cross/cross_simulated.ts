import { Problem } from "../../../base/errors.ts";
import { sha256Hex } from "../../../base/sha256.ts";
import { digestText } from "../../../custom_labs/golden/digest_list.ts";
import { caseEvidence } from "../../../diagnose/program/evidence.ts";
import { expectedHash } from "../../../engine/expected.ts";
import { summarizeCaseOutcomes } from "../../../exam/cause/case_findings.ts";
import { comparePeers, findBrokenInOne } from "../../../exam/cross/compare_peers.ts";
import { findFlagWithoutEffect } from "../../../exam/cross/unvaried_output.ts";
import { findWrongPorts } from "../../../exam/cross/wrong_ports.ts";
import type { CaseOutputs } from "../../../exam/executions/outputs.ts";
import { givenOutput } from "../../../exam/executions/outputs.ts";
import { type AutoSuite, describeChoice, loadProbes } from "../../../exam/plan/auto_suite.ts";
import type { HashedScenario } from "../../../exam/plan/hash_without.ts";
import { type CasePlan, HASH_AND_DUMP } from "../../../exam/plan/plan_suite.ts";
import { commandForVerdict, joinedNotes } from "../../../exam/verdict/decide_case.ts";
import { decideSuite } from "../../../exam/verdict/decide_suite.ts";
import { findIgnoredFlags, findIgnoredRequirements } from "../../../exam/verdict/ignored_flags.ts";
import { Comparer } from "../../../files/compare/compare.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { REGISTRY } from "../../../labs/registry.ts";
import { computeVersions } from "../../../labs/version.ts";
import { type CommandLine, parseJobs } from "../../arguments/options.ts";
import { UsageError } from "../../arguments/usage.ts";
import { stateOracleOf } from "../../oracles/oracles.ts";
import { collectScenario } from "../../program/collect_scenario.ts";
import { findDifferingRuns, hashesOfOutputs } from "../../program/differing_runs.ts";
import type { ProgramSettings } from "../../program/program_settings.ts";
import { findUninitialisedMemoryIn } from "../../program/uninitialised_memory.ts";
import type { UserProgram } from "../../program/user_program.ts";
import type { SuiteCase } from "../cases.ts";
import { formatScenarioCommand } from "../simulated/examine_scenario.ts";
import { createInvariantChecker } from "./cross_invariants.ts";
import { type CrossLab, dumpFileOf, type ProgramOutput, saveDumpsCommand } from "./cross_lab.ts";
import { examineOddPrograms } from "./odd_programs.ts";
import { searchSplits } from "./split_search.ts";

/**
 * Adapts a built-in lab to --cross. Only published hashes affect the verdict; the report also lists
 * the programs that match the simulation.
 */
export async function simulatedCrossLab(
  lab: Lab,
  commandLine: CommandLine,
  settings: ProgramSettings,
  auto: AutoSuite | null = null,
): Promise<CrossLab<SuiteCase>> {
  if (commandLine.text("endpoint") !== undefined) {
    throw new UsageError("--cross doesn't use an oracle; omit --endpoint");
  }
  const context = { registry: REGISTRY, assay: commandLine.assay, arePeers: true };
  const comparer = await Comparer.of({ lab: lab.id }, context);
  const timed = ({ command }: UserProgram) => ({ ...settings, program: command });
  const collect = (program: UserProgram, testCase: SuiteCase, plan: CasePlan) =>
    collectScenario(timed(program), testCase.scenario, {
      ...plan,
      isLarge: testCase.is_large,
      collector: program.collector,
    });
  return {
    id: lab.id,
    settings,
    versions: await computeVersions(lab),
    stepName: lab.step_name,
    hasSpecifiedDigests: true,
    caseOf,
    commandOf: ({ command }, { scenario }, verdict) =>
      commandForVerdict(formatScenarioCommand(command, scenario), verdict),
    collect,
    createInvariantChecker: (interruption) => createInvariantChecker(settings, interruption),
    decideAll: async (_, outputs, before) => decideSuite(outputs, before),
    findDifferingRuns: async (program, testCase, _, outputs) =>
      (await findUninitialisedMemoryIn(timed(program), testCase.scenario)) ??
      findDifferingRuns(timed(program), testCase.scenario, {
        ...hashesOfOutputs(outputs),
        isParallel: parseJobs(commandLine) > 1,
      }),

    dumpsFollower: ({ scenario }) => lab.catch_up?.dumpsFollower(scenario.parameters),

    async findIgnoredFlags(program, runs) {
      const hashProbe = {
        prepare: () => true,
        async hash(scenario: Scenario) {
          const { outputs } = await collect(program, { name: "", scenario }, HASH_AND_DUMP);
          return stateHashOf(outputs);
        },
      };
      const { ignored_flags = [] } = await findIgnoredFlags(
        lab,
        listedHashes(runs),
        async () => hashProbe,
      );
      const stateHashes = [...runs].flatMap(([{ scenario }, outputs]) => {
        const sha256 = stateHashOf(outputs);
        return sha256 === null ? [] : [[scenario, sha256] as const];
      });
      const probes = settings.required.length === 0 ? [] : await loadProbes(lab);
      const unmet = await findIgnoredRequirements(
        lab,
        settings.required,
        new Map(stateHashes),
        probes.map(({ scenario }) => scenario),
        hashProbe,
      );
      const all = new Set([...ignored_flags, ...unmet.map((name) => `--${name}`)]);
      return all.size === 0 ? {} : { ignored_flags: [...all] };
    },

    async conclude(runner, results, shrunk, pairs, interruption) {
      const splits = await searchSplits(runner, pairs, commandLine, interruption);
      const odd = await examineOddPrograms(lab, commandLine, runner, results, shrunk, interruption);
      const examined = [...results].map(([testCase, result]) => ({ testCase, result }));
      const flag_without_effect = findFlagWithoutEffect(lab, [...results]);
      return {
        cross: {
          ...(splits.length > 0 && { splits }),
          ...(odd.length > 0 && { odd }),
          ...(flag_without_effect && { flag_without_effect }),
        },
        ...(auto && {
          auto: describeChoice(auto, [...results.keys()], runner.capabilities, settings.without),
        }),
        ...summarizeCaseOutcomes(lab, examined, runner.capabilities),
      };
    },

    async findWrongPorts(names, results, interruption) {
      const outcomes = [...results].map(([{ scenario }, result]) => ({ scenario, result }));
      const { runContext } = interruption;
      const find = () =>
        findWrongPorts(names, outcomes, {
          ...context,
          runContext,
          namedFiles: commandLine.namedFiles,
        });
      return (await interruption.unlessInterrupted(find)) ?? [];
    },

    async compare(testCase, a, b) {
      const [first, second] = [dumpOf(a, testCase), dumpOf(b, testCase)];
      if (a.sha256 === b.sha256 && first.sha256 === second.sha256) return null;
      const note = joinedNotes(first.note, second.note);
      const byHash = { report: null, is_swapped: false, ...(note !== null && { note }) };
      const comparison =
        first.file && second.file && (await comparePeers(comparer, first.file, second.file));
      if (comparison === null || comparison.report.verdict === "match") return byHash;
      const { reproduce } = comparison.report;
      const commands = {
        program: saveDumpsCommand([a, b], caseOf(testCase)),
        assay: reproduce.program,
      };
      const report = { ...comparison.report, reproduce: { ...reproduce, ...commands } };
      return { ...byHash, ...comparison, report, ...findBrokenInOne(lab, [a, b]) };
    },

    async baselineOf({ scenario, listed }, outputs) {
      const sha256 = listed?.sha256 ?? (await expectedHash(scenario));
      if (sha256 === null) return undefined;
      const agreeing: string[] = [];
      const verdicts = new Map<string, boolean>();
      const withState = outputs.filter(
        (output) => output.sha256 === sha256 && output.verdict.outcome === "passed",
      );
      for (const { name, digests } of withState) {
        const text = digests && digestText(digests);
        if (text !== null && !verdicts.has(text))
          verdicts.set(text, await areBuiltInDigests(scenario, text));
        if (text === null || verdicts.get(text)) agreeing.push(name);
      }
      return { provenance: scenario.published ? "published" : "computed", sha256, agreeing };
    },
  };
}

function stateHashOf(outputs: CaseOutputs): string | null {
  return (givenOutput(outputs, "hash") ?? givenOutput(outputs, "dump"))?.sha256 ?? null;
}

function caseOf({ name, scenario }: SuiteCase) {
  return { name, flags: scenario.flags };
}

/** Collects evidence of ignored flags from listed scenarios only: others would need simulating. */
function listedHashes(runs: ReadonlyMap<SuiteCase, CaseOutputs>): HashedScenario[] {
  return [...runs].flatMap(([{ scenario }, { hash }]) =>
    hash?.kind !== "given" || scenario.listed === null
      ? []
      : caseEvidence(scenario, hash.sha256, hash.sha256 === scenario.listed.sha256),
  );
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

/**
 * Returns a program's dump and its hash, or else its printed hash and a note on the missing dump.
 * Only a published hash makes a dump known to be correct, since ports needn't follow Assay's rules.
 */
function dumpOf(output: ProgramOutput, { scenario }: SuiteCase) {
  const { name, outputs, dump: bytes, sha256 } = output;
  const dumpOutput = givenOutput(outputs, "dump");
  if (dumpOutput && bytes) {
    const isKnownCorrect = dumpOutput.sha256 === scenario.published?.sha256;
    const file = { name: dumpFileOf(output), bytes, isKnownCorrect };
    return { file, sha256: dumpOutput.sha256, note: null };
  }
  const why = outputs.dump?.kind === "failed" ? `: ${outputs.dump.failure.message}` : "";
  return { file: null, sha256, note: `${name} wrote no dump${why}` };
}
