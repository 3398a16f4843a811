import { sha256Hex } from "../../base/sha256.ts";
import { offeredScenarios, scenarioById } from "../../labs/define.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";
import { findCaseNamedBy } from "../model/file_names.ts";
import type { InputFile, SetDump } from "./protocol.ts";
import { recogniseRun } from "./recognised_run.ts";
import { loadLabById } from "./subject.ts";

/** Finds each file's scenario. Returns null unless they are this lab's dumps of different runs. */
export async function recogniseDumpSet(input: {
  readonly lab: string;
  readonly files: readonly InputFile[];
  /** Whether B.bin names scenario B, as zab-B.bin does. It may also be one side of a comparison. */
  readonly allowsBareNames: boolean;
}): Promise<SetDump[] | null> {
  const lab = await loadLabById(input.lab);
  const listed = offeredScenarios(lab);
  const names = listed.map(({ id }) => id);
  const prefixes = input.allowsBareNames ? [`${lab.id}-`, ""] : [`${lab.id}-`];
  const dumps: (SetDump & { readonly possible: readonly string[] })[] = [];
  for (const { name, bytes } of input.files) {
    const named = findCaseNamedBy(name, names, prefixes);
    const submission = { dump: bytes, sha256: null, runLog: null };
    const run = named === undefined ? await recogniseRun(submission) : null;
    if (named === undefined && run?.subject.lab !== lab.id) return null;
    const scenario =
      named ?? (run?.is_guess && !run.is_fitting ? null : run?.subject.scenario) ?? null;
    const sha256 = await sha256Hex(bytes);
    const isCorrect = listed.some(
      (candidate) => candidate.id === scenario && candidate.sha256 === sha256,
    );
    const isNamed = named !== undefined;
    const isSure = isNamed || isCorrect;
    dumps.push({
      name,
      scenario,
      sha256,
      isCorrect,
      isNamed,
      isSure,
      possible: run?.possible ?? [],
    });
  }
  const ids = dumps.flatMap(({ scenario }) => scenario ?? []);
  // Two dumps that may be from the same run aren't a set: the user wants to compare them.
  const isPair =
    dumps.length === 2 && dumps.some((dump, i) => dump.possible.includes(ids[1 - i] ?? ""));
  if (isPair || ids.length < 2 || new Set(ids).size < ids.length) return null;
  const flagsOf = ({ scenario }: SetDump) =>
    scenario === null ? [] : assayFlagsOf(scenarioById(lab, scenario)).map((flag) => `--${flag}`);
  const written = dumps.filter((_, i) => input.files[i]?.bytes.length !== 0);
  // If every dump is empty, don't blame unsupported flags.
  if (written.length === 0) return dumps;
  const taken = new Set(written.flatMap(flagsOf));
  return dumps.map((dump) => ({
    ...dump,
    lacks: flagsOf(dump).filter((flag) => !taken.has(flag)),
  }));
}
