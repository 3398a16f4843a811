import { joinList } from "../../base/text/lists.ts";
import { shellWord } from "../../base/text/shell_word.ts";
import {
  checkRecorded,
  notesOnUnknownByte,
  recordedVersions,
} from "../../engine/check_recorded.ts";
import { differenceIn, fitsOnlySecond } from "../../engine/files/compare_peers.ts";
import { ignoresNothing } from "../../engine/lab_settings.ts";
import { firstDifferentStep } from "../../engine/verdict/decide_cross.ts";
import { printedHashOf } from "../../recorded/case_output.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import { hasGoldenDigests } from "../../recorded/recorded_lab.ts";
import { shortInputField } from "../../recorded/short_input.ts";
import type { ExpectedOutput } from "../lab_folder/expected_dumps.ts";
import { checkRecordedDump } from "../lab_folder/folder_report.ts";
import {
  dumpOptionsIn,
  type FolderCase,
  type RecordedLabContext,
} from "../lab_folder/lab_context.ts";
import { detectNondeterminism } from "../lab_folder/nondeterminism.ts";
import { collectCase, commandForCase, decideWithValidInput } from "../program/collect_case.ts";
import { UsageError, warn } from "../usage.ts";
import { type CrossLab, dumpFileOf, type ProgramOutput, saveDumpsCommand } from "./cross_lab.ts";

/**
 * Adapts a recorded lab to --cross. Recorded dumps are optional, and only used to report which
 * programs match them. Only a hash in cases.tsv affects the verdict.
 */
export function folderCrossLab(context: RecordedLabContext): CrossLab<FolderCase> {
  const { lab, settings } = context;
  const advised = new Set<string>();
  return {
    id: lab.id,
    settings: context.programSettings,
    leftOut: lab.leftOut,
    missingInputs: lab.missingInputs,
    versions: recordedVersions(lab),
    stepName: "step",
    hasSpecifiedDigests: false,
    caseOf: ({ recordedCase }) => recordedCase,
    inputFieldOf: ({ recordedCase }) => shortInputField(lab, recordedCase),
    commandOf: (program, { recordedCase }, verdict) =>
      commandForCase(program, recordedCase)(verdict),
    collect: async (program, { recordedCase }) =>
      collectCase(program, recordedCase, {
        wantsDigests: ignoresNothing(settings),
        expectsDigests: await hasGoldenDigests(lab, recordedCase),
      }),
    decideAll: (program, outputs, before) =>
      decideWithValidInput(program, lab.cases, outputs, before),
    findDifferingRuns: async (program, { recordedCase }, result) =>
      (await detectNondeterminism(context, program, recordedCase, result)) ?? null,

    async compare({ recordedCase }, a, b) {
      if (a.sha256 === b.sha256) return null;
      const hashing = [a, b].filter(
        (output) => printedHashOf(recordedCase, dumpOf(output)) !== null,
      );
      if (hashing.length > 0) {
        const needed = `--cross needs a dump from ${joinList(hashing.map(({ name }) => name))}`;
        const note = [...notesOnUnknownByte(lab), needed].join("; ");
        return { report: null, is_swapped: false, note };
      }
      const isSwapped = fitsOnlySecond(lab.layout, dumpOf(a), dumpOf(b));
      const [expected, actual] = isSwapped ? [b, a] : [a, b];
      const { name, sha256 } = expected;
      const side = { name, sha256, dump: dumpOf(expected), provenance: "reference" } as const;
      const reproduce = {
        program: saveDumpsCommand([expected, actual], recordedCase),
        assay: diffCommandOf(context, [expected, actual]),
        curl: null,
        expected_dump: null,
        page: null,
      };
      const report = await checkRecorded(
        lab,
        recordedCase,
        side,
        dumpOf(actual),
        { name: actual.name },
        reproduce,
        undefined,
        settings,
      );
      return differenceIn({ report, is_swapped: isSwapped });
    },

    async baselineOf({ recordedCase }, outputs) {
      const recorded =
        (await readRecording(context, recordedCase)) ?? listedHashOf(context, recordedCase);
      if (recorded === null) return undefined;
      const { dump, digests } = recorded;
      const agrees = async (output: ProgramOutput): Promise<boolean> => {
        if (digests !== null && output.digests !== null) {
          const step = await firstDifferentStep(digests, output.digests, false);
          if (typeof step === "number") return false;
        }
        if (output.sha256 === dump.sha256) return true;
        const report = await checkRecordedDump(
          context,
          output.program,
          recordedCase,
          dump,
          dumpOf(output),
        );
        return report.verdict === "match";
      };
      const agreeing: string[] = [];
      for (const output of outputs) if (await agrees(output)) agreeing.push(output.name);
      const outcome = outputs.every(({ verdict }) => verdict.outcome !== "passed")
        ? "trouble"
        : "failed";
      const unmet =
        agreeing.length === 0 ? [{ testCase: { recordedCase }, result: { outcome } }] : [];
      for (const advice of context.expectedDumps.adviceOn(unmet)) {
        if (!advised.has(advice)) warn(`assay: ${advice}`);
        advised.add(advice);
      }
      return {
        provenance: "recorded",
        sha256: dump.sha256,
        agreeing,
        ...(recordedCase.sha256 === dump.sha256 && { is_listed: true }),
        ...(dump.isHash && { is_hash: true }),
      };
    },
  };
}

async function readRecording(
  { lab, expectedDumps, isAdHocCase }: RecordedLabContext,
  recordedCase: RecordedCase,
): Promise<ExpectedOutput | null> {
  const { name, expected, sha256, isRejected } = recordedCase;
  const isKnown = expected || sha256 || expectedDumps.reference || lab.manifest?.cases.has(name);
  if (isAdHocCase || isRejected || !isKnown) return null;
  return expectedDumps.of(recordedCase).catch(warnOfUnusable);
}

/** A hash in cases.tsv holds without a recording, unless the dump has fields that may differ. */
function listedHashOf(
  { settings }: RecordedLabContext,
  { sha256 }: RecordedCase,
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
  { commandLine, lab, folder }: RecordedLabContext,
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
