import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { plural } from "../../base/text/plural.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { changedBetween } from "../../custom_labs/check/compare_runs.ts";
import {
  CASES_FILE,
  digestsSha256,
  expectationOf,
  expectedFrom,
  goldenFile,
  isLfsPointer,
} from "../../custom_labs/custom_lab.ts";
import { compareDigests, digestText, readDigests } from "../../custom_labs/golden/digest_list.ts";
import { readLabText } from "../../custom_labs/lab_files.ts";
import type { DigestsCheck } from "../../exam/exam.ts";
import type { ReadDigests } from "../../exam/executions/read_outputs.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import { collectDigests } from "../program/collect_case.ts";
import {
  type FailedRecording,
  interferenceFailure,
  type Recorder,
  type RunningRecorder,
  recordingFailure,
} from "./recording.ts";
import { updateCommand } from "./update_command.ts";

/**
 * Compares a program's outputs with the recorded ones, and chooses which to keep. Writes nothing.
 */

export interface DumpChoice {
  readonly kind: "new" | "updated" | "unchanged" | "changed";
  /** The dump that the lab has afterwards. */
  readonly kept: Uint8Array;
  readonly note: string;
}

/**
 * Chooses between the stored dump and the new one. If cases.tsv has a hash, keeps whichever matches
 * it, regardless of --update, and fails if neither does.
 */
export async function chooseDump(
  recorder: Recorder,
  testCase: CustomCase,
  dump: Uint8Array,
): Promise<DumpChoice | FailedRecording> {
  if (testCase.sha256 === undefined) return compareWithStored(recorder, testCase, dump);
  const hashOf = async (bytes: Uint8Array) =>
    (await expectedFrom(testCase, bytes, "recorded")).sha256;
  const choice = await compareWithStored({ ...recorder, mayChange: () => true }, testCase, dump);
  if (choice.kind === "trouble" || (await hashOf(choice.kept)) === testCase.sha256) return choice;
  const actual = await hashOf(dump);
  if (actual === testCase.sha256) return { kind: "updated", kept: dump, note: "" };
  return recordingFailure(
    `the program's hash is ${actual}, but ${CASES_FILE} has ${testCase.sha256}. If the program is correct, edit that hash; --update won't change it`,
  );
}

async function compareWithStored(
  { golden: { lab }, context, mayChange, call }: Recorder,
  testCase: CustomCase,
  dump: Uint8Array,
): Promise<DumpChoice | FailedRecording> {
  const file = goldenFile(testCase.name);
  const known = lab.manifest?.cases.get(testCase.name);
  const stored =
    testCase.prints === "hash" ? known && Buffer.from(known.sha256) : await lab.files.read(file);
  const take = (kind: DumpChoice["kind"], note = "", kept = dump) => ({ kind, note, kept });
  if (known && known.flags !== testCase.flags)
    return take("updated", `its flags were ${known.flags || "none"}`);
  if (known && known.input_sha256 !== testCase.input?.sha256)
    return take("updated", "its input changed");
  if (!stored) {
    const isOtherHash = known !== undefined && known.sha256 !== (await sha256Hex(dump));
    if (!isOtherHash || mayChange(testCase)) return take("new");
    return recordingFailure(
      `the dump doesn't match the recorded hash. To replace it: ${updateCommand(call, testCase.name)}`,
    );
  }
  if (testCase.prints === "hash") {
    if (areEqual(stored, dump)) return take("unchanged");
    return mayChange(testCase) ? take("updated") : take("changed", "", stored);
  }
  // Trust the manifest's hash over the stored file, which may have been overwritten.
  const isDamaged = known !== undefined && (await sha256Hex(stored)) !== known.sha256;
  if (!isDamaged && areEqual(stored, dump)) return take("unchanged");
  if (!isDamaged && (await changedBetween(lab.layout, stored, dump, context.settings)) === null) {
    return take("unchanged", "only ignored fields differ", stored);
  }
  if (isDamaged && (await sha256Hex(dump)) === known.sha256) {
    return isLfsPointer(stored)
      ? take("unchanged", "stored as a Git LFS pointer")
      : take("updated", "it was damaged");
  }
  if (mayChange(testCase)) return take("updated");
  if (isLfsPointer(stored))
    return recordingFailure(`${file} is a Git LFS pointer, not the dump; run git lfs pull`);
  return isDamaged ? damageFailure(file, testCase, call) : take("changed", "", stored);
}

interface DigestsNotes {
  readonly note: string;
  /** A variant of `note` without the step count. */
  readonly summary?: string;
}

export interface DigestsChoice extends DigestsNotes {
  readonly kind: "unchanged" | "updated";
  /** The digests that the lab has afterwards. */
  readonly kept: string | null;
}

/**
 * Chooses between the stored digests and the new ones. With `mayReplace`, old digests are removed
 * even if there are no new ones, because they may belong to another run.
 */
export async function chooseDigests(
  recorder: RunningRecorder,
  testCase: CustomCase,
  digests: DigestList | null,
  mayReplace: boolean,
): Promise<
  DigestsChoice | FailedRecording | { readonly kind: "changed"; readonly check: DigestsCheck }
> {
  const { lab } = recorder.golden;
  const { files, manifest } = lab;
  const file = goldenFile(testCase.name, "digests");
  const stored = await readLabText(files, file);
  const storedHash = await digestsSha256(stored);
  const { digests_sha256: recordedHash = storedHash } = manifest?.cases.get(testCase.name) ?? {};
  const isRecorded = storedHash === recordedHash && expectationOf(lab, testCase) !== undefined;
  const usable = await usableDigests(recorder, testCase, digests, isRecorded ? stored : null);
  if ("trouble" in usable) return usable;
  const { text, ...notes } = usable;
  const hash = await digestsSha256(text);
  if (hash === recordedHash && text === stored) return { kind: "unchanged", kept: text, ...notes };
  const updated = { kind: "updated", kept: text, ...notes } as const;
  if (mayReplace || hash === recordedHash || recordedHash === null) return updated;
  if (stored === null || storedHash !== recordedHash)
    return damageFailure(file, testCase, recorder.call);
  const before = readDigests(stored);
  if ("parseError" in before) return updated;
  if (digests !== null && text !== null)
    return { kind: "changed", check: await compareDigests(before, digests) };
  return {
    kind: "unchanged",
    kept: stored,
    note: `${notes.note || "no digests"}, so the old ones are unchecked`,
  };
}

/**
 * Formats digests for storage. Unless they equal the `recorded` ones, they are dropped if they are
 * too many, or differ between runs alone.
 */
async function usableDigests(
  { program, turns }: RunningRecorder,
  testCase: CustomCase,
  digests: DigestList | null,
  recorded: string | null,
): Promise<({ readonly text: string | null } & DigestsNotes) | FailedRecording> {
  if (digests === null) return { text: null, note: "" };
  const text = digestText(digests);
  const { words } = digests;
  // Flag constant digests, which result from a CRC over a dump that ends with its own CRC.
  const areSame = words.length > 1 && words.every((word) => word === words[0]);
  const remark = areSame ? ", all the same" : "";
  const note = `digests of ${plural(words.length, "step")}${remark}`;
  const usable = { text, note, summary: `digests${remark}` };
  if (text === recorded) return usable;
  if (words.length > LIMITS.digest_lines) return { text: null, note: "no digests: too many steps" };
  const rerun = () => turns.alone(() => collectDigests(program, testCase));
  const textOf = (read: ReadDigests | null) => (read?.list ? digestText(read.list) : null);
  const again = await rerun();
  if (again?.output.kind === "failed")
    return { kind: "trouble", trouble: again.output.failure, concernsDigests: true };
  if (textOf(again) === text) return usable;
  if (turns.isParallel && textOf(await rerun()) === textOf(again))
    return { ...interferenceFailure("the digests"), concernsDigests: true };
  return { text: null, note: "no digests: they changed between two runs" };
}

function damageFailure(
  file: string,
  { name }: CustomCase,
  call: Recorder["call"],
): FailedRecording {
  return recordingFailure(
    `${file} has changed since it was recorded; restore it, or run ${updateCommand(call, name)}`,
  );
}
