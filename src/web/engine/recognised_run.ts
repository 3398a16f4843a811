import { fitsParameters } from "../../diagnose/recognition/inferred_parameters.ts";
import {
  type Recognition,
  recogniseDump,
  recogniseHash,
} from "../../diagnose/recognition/recognise.ts";
import { dumpParseError, endsEarly } from "../../dumps/layout/fields.ts";
import { listedScenarios, offeredScenarios } from "../../labs/define.ts";
import { REGISTRY } from "../../labs/registry.ts";
import { defaultSubject } from "../../report/links/page_url.ts";
import { findCaseNamedBy } from "../model/file_names.ts";
import type { RecognisedSubject, RunLogFile, SubmittedInput } from "./protocol.ts";

interface RecogniseInput extends SubmittedInput {
  readonly name?: string;
  readonly runLog: Pick<RunLogFile, "of" | "runLog"> | null;
}

/** Finds a submission's lab and likeliest scenario. Returns null if it matches no lab. */
export async function recogniseRun(input: RecogniseInput): Promise<RecognisedSubject | null> {
  const recognition = await recogniseSubmission(input);
  if (recognition === null) return null;
  const { lab, scenario, others = [], ...rest } = recognition;
  const possible = listedScenarios(lab).filter((candidate) =>
    fitsParameters(candidate, recognition.shown),
  );
  return {
    ...rest,
    subject: defaultSubject(lab.id, scenario?.id ?? null),
    parseError: input.dump && dumpParseError(lab.field_map, input.dump),
    isTruncated: input.dump !== null && endsEarly(lab.field_map, input.dump),
    others: others.map(({ id }) => id),
    possible: possible.map(({ id }) => id),
    named: await findConflictingRun(input.name ?? "", recognition),
  };
}

/** Finds the scenario that a file is named after, unless it expects the recognised one's dump. */
async function findConflictingRun(file: string, { scenario }: Recognition) {
  const lab = await REGISTRY.find(({ id }) => file.startsWith(`${id}-`))?.load();
  if (lab === undefined) return undefined;
  const hashes = new Map(offeredScenarios(lab).map(({ id, sha256 }) => [id, sha256]));
  const named = findCaseNamedBy(file, [...hashes.keys()], [`${lab.id}-`]);
  if (named === undefined || hashes.get(named) === scenario?.sha256) return undefined;
  return defaultSubject(lab.id, named);
}

async function recogniseSubmission({
  dump,
  sha256,
  runLog,
}: RecogniseInput): Promise<Recognition | null> {
  if (runLog !== null) {
    const { recogniseRunLog } = await import("../../diagnose/check/recognise_run_log.ts");
    return recogniseRunLog(runLog.runLog, runLog.of, REGISTRY);
  }
  if (dump !== null) return recogniseDump(dump, REGISTRY);
  const correct = await recogniseHash(sha256 ?? "", REGISTRY);
  if (correct !== null) return correct;
  const { recogniseWrongHash } = await import("../../diagnose/check/recognise_wrong_hash.ts");
  return recogniseWrongHash(sha256 ?? "", REGISTRY);
}
