import { joinList } from "../../../base/text/lists.ts";
import { shellWord } from "../../../base/text/shell_word.ts";
import { printedHashOf } from "../../../custom_labs/cases/case_output.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import {
  checkCustomOutput,
  customLabVersions,
  isQuickMatch,
  notesOnUnknownByte,
} from "../../../custom_labs/check/check_custom.ts";
import { ignoresNothing } from "../../../custom_labs/check/lab_settings.ts";
import { hasGoldenDigests } from "../../../custom_labs/custom_lab.ts";
import { differenceIn, fitsOnlySecond } from "../../../exam/cross/compare_peers.ts";
import { firstDifferentStep } from "../../../exam/cross/decide_cross.ts";
import { placeField } from "../../../exam/executions/case_sides.ts";
import type { ReferenceDump } from "../../../labs/any_lab.ts";
import type { Report } from "../../../report/schema.ts";
import { UsageError, warn } from "../../arguments/usage.ts";
import type { ExpectedOutput } from "../../lab_folder/expected_dumps.ts";
import { checkCustomDump } from "../../lab_folder/folder_report.ts";
import {
  type CustomLabContext,
  dumpOptionsIn,
  type FolderCase,
} from "../../lab_folder/lab_context.ts";
import { detectNondeterminism } from "../../lab_folder/nondeterminism.ts";
import { showFailure } from "../../lab_folder/shown_case.ts";
import { collectCase, commandForCase, decideWithValidInput } from "../../program/collect_case.ts";
import { type CrossLab, dumpFileOf, type ProgramOutput, saveDumpsCommand } from "./cross_lab.ts";

/**
 * Adapts a custom lab to --cross. Recorded dumps are optional, and only used to report which
 * programs match them. Only a hash in cases.tsv or an expected answer affects the verdict.
 */
export function folderCrossLab(context: CustomLabContext): CrossLab<FolderCase> {
  const { lab, settings } = context;
  const advised = new Set<string>();
  return {
    id: lab.id,
    settings: context.programSettings,
    leftOut: lab.leftOut,
    unusedEntries: lab.unusedEntries,
    commentRows: lab.commentRows,
    missingInputs: lab.missingInputs,
    versions: customLabVersions(lab),
    stepName: "step",
    hasSpecifiedDigests: false,
    caseOf: ({ customCase }) => customCase,
    showCase: async ({ customCase }, hasPassed) =>
      hasPassed ? placeField(customCase) : showFailure(context, customCase),
    commandOf: (program, { customCase }, verdict) => commandForCase(program, customCase)(verdict),
    collect: async (program, { customCase }) =>
      collectCase(program, customCase, {
        wantsDigests: ignoresNothing(settings),
        expectsDigests: !customCase.input && (await hasGoldenDigests(lab, customCase)),
      }),
    decideAll: (program, outputs, before) =>
      decideWithValidInput(program, lab.cases, outputs, before),
    findDifferingRuns: async (program, { customCase }, result) =>
      (await detectNondeterminism(context, program, customCase, result)) ?? null,

    async compare({ customCase }, a, b) {
      if (a.sha256 === b.sha256) return null;
      const hashing = [a, b].filter((output) => printedHashOf(customCase, dumpOf(output)) !== null);
      if (hashing.length > 0) {
        const needed = `--cross needs a dump from ${joinList(hashing.map(({ name }) => name))}`;
        const note = [...notesOnUnknownByte(lab), needed].join("; ");
        return { report: null, is_swapped: false, note };
      }
      const isSwapped = fitsOnlySecond(lab.layout, dumpOf(a), dumpOf(b));
      const [expected, actual] = isSwapped ? [b, a] : [a, b];
      const { name, sha256 } = expected;
      const side = { name, sha256, dump: dumpOf(expected), provenance: "reference" } as const;
      if (await isQuickMatch(lab, customCase, side, dumpOf(actual), settings)) return null;
      const reproduce = {
        program: saveDumpsCommand([expected, actual], customCase),
        assay: diffCommandOf(context, [expected, actual]),
        curl: null,
        expected_dump: null,
        page: null,
      };
      const report = await checkCustomOutput(
        lab,
        customCase,
        side,
        dumpOf(actual),
        { name: actual.name },
        reproduce,
        undefined,
        { ...settings, arePeers: true },
      );
      return differenceIn({ report, is_swapped: isSwapped });
    },

    async baselineOf({ customCase }, outputs) {
      const recorded =
        (await readRecording(context, customCase)) ?? listedHashOf(context, customCase);
      if (recorded === null) return undefined;
      const { dump, digests } = recorded;
      const agreeing: string[] = [];
      const mismatches = new Map<string, Report>();
      for (const output of outputs) {
        const step =
          digests && output.digests && (await firstDifferentStep(digests, output.digests, false));
        if (typeof step === "number") continue;
        const wrong = await findMismatch(context, customCase, dump, output);
        if (wrong === undefined) agreeing.push(output.name);
        else mismatches.set(output.name, wrong);
      }
      const outcome = outputs.every(({ verdict }) => verdict.outcome !== "passed")
        ? "trouble"
        : "failed";
      const unmet =
        agreeing.length === 0 ? [{ testCase: { customCase }, result: { outcome } }] : [];
      for (const advice of context.expectedDumps.adviceOn(unmet)) {
        if (!advised.has(advice)) warn(`assay: ${advice}`);
        advised.add(advice);
      }
      return {
        provenance: "recorded",
        sha256: dump.sha256,
        agreeing,
        ...(customCase.sha256 === dump.sha256 && { is_listed: true }),
        ...(customCase.expected && { is_answer: true, mismatches }),
        ...(dump.isHash && { is_hash: true }),
      };
    },
  };
}

/** Compares an output with the lab's dump as an ordinary exam does; undefined if they match. */
async function findMismatch(
  context: CustomLabContext,
  customCase: CustomCase,
  expected: ReferenceDump,
  output: ProgramOutput,
): Promise<Report | undefined> {
  const { lab, settings } = context;
  const dump = dumpOf(output);
  if (output.sha256 === expected.sha256) return undefined;
  if (await isQuickMatch(lab, customCase, expected, dump, settings)) return undefined;
  const report = await checkCustomDump(context, output.program, customCase, expected, dump);
  return report.verdict === "match" ? undefined : report;
}

async function readRecording(
  { lab, expectedDumps, isAdHocCase }: CustomLabContext,
  customCase: CustomCase,
): Promise<ExpectedOutput | null> {
  const { name, expected, sha256, isRejected } = customCase;
  // An answer decides the case, so a failure to read it must not be just a warning.
  if (expected !== undefined) return expectedDumps.of(customCase);
  const isKnown = sha256 || expectedDumps.reference || lab.manifest?.cases.has(name);
  if (isAdHocCase || isRejected || !isKnown) return null;
  return expectedDumps.of(customCase).catch(warnOfUnusable);
}

/** A hash in cases.tsv holds without a recording, unless the dump has fields that may differ. */
function listedHashOf(
  { settings }: CustomLabContext,
  { sha256 }: CustomCase,
): ExpectedOutput | null {
  if (sha256 === undefined || !ignoresNothing(settings)) return null;
  const dump = Buffer.from(sha256);
  return { dump: { dump, sha256, provenance: "recorded", isHash: true }, digests: null };
}

/** The cast is safe: in a custom lab only rejections have no dump. */
function dumpOf({ dump }: ProgramOutput): Uint8Array {
  return dump as Uint8Array;
}

/** Reports an unusable recording as a warning, since the programs can still be compared. */
function warnOfUnusable(error: unknown): null {
  if (!(error instanceof UsageError)) throw error;
  warn(`assay: ${error.message}`);
  return null;
}

function diffCommandOf(
  { commandLine, lab, folder }: CustomLabContext,
  sides: readonly ProgramOutput[],
): string {
  const options = [
    ...(lab.layout === null && Object.keys(lab.options).length === 0
      ? []
      : [["lab", folder] as const]),
    ...dumpOptionsIn(commandLine),
  ];
  const flags = options.map(([name, value]) => `--${name} ${shellWord(value)}`);
  return [commandLine.assay, "diff", ...sides.map(dumpFileOf), ...flags].join(" ");
}
