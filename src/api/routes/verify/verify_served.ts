import { Problem } from "../../../base/errors.ts";
import { checkServed } from "../../../custom_labs/check/check_served.ts";
import { readGoldenDump } from "../../../custom_labs/custom_lab.ts";
import { LabFileError, type ServedLab } from "../../../custom_labs/lab_files.ts";
import { recogniseServed } from "../../../custom_labs/served/recognise_served.ts";
import type { Registry } from "../../../labs/lab_entry.ts";
import { withGuess } from "../../../report/dump/guessed_report.ts";
import type { Report } from "../../../report/schema.ts";
import type { RequestRunContext } from "../../capacity/request_run_context.ts";
import type { AppContext } from "../../http/app_env.ts";
import { originOf } from "../../http/origin.ts";
import {
  openLabAdapter,
  withLabFileProblems,
  withReservedDumps,
} from "../../labs/custom_adapter.ts";

/**
 * Finds the custom lab that a dump or hash belongs to, and checks it there; null if there is none.
 * An unreadable lab is an error, because it might replace the dump's built-in lab.
 */
export async function verifyInServedLabs(
  c: AppContext,
  registry: Registry,
  served: readonly ServedLab[],
  submission: Uint8Array | string,
  runContext: RequestRunContext,
): Promise<Report | null> {
  const labs = await Promise.all(
    served.map(async (servedLab) =>
      withReservedDumps(await openLabAdapter(c, registry, servedLab), runContext),
    ),
  );
  const recognition = await recogniseServed(labs, submission, registry).catch((error) => {
    throw error instanceof LabFileError
      ? new Problem("lab-file", [{ detail: error.message }])
      : error;
  });
  if (recognition === null) return null;
  const { lab, testCase } = recognition;
  if (testCase === null) {
    const detail = `can't infer the case in ${lab.id}, which replaces ${lab.source?.lab.id} here; specify it with POST /v1/labs/${lab.id}/verify?scenario=ID`;
    throw new Problem("invalid-body", [{ detail }]);
  }
  await runContext.queue();
  const expected = await withLabFileProblems(lab.id, readGoldenDump(lab, testCase));
  const checking = checkServed(
    { origin: originOf(c.req.url), lab, testCase },
    expected,
    submission,
    runContext,
  );
  return withGuess(await withLabFileProblems(lab.id, checking), { others: [] });
}
