import { mixHash } from "../../base/bytes.ts";
import { Problem } from "../../base/errors.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Case } from "../../report/exam/exam.ts";
import { DivergenceFinder, type ProgramProbe } from "../divergence_finder.ts";
import { verify } from "../verify.ts";
import { verifyDigests } from "../verify_digests.ts";
import { verifyEvents } from "../verify_events.ts";
import { asStart, commandOf, dumpRequest, requestFor } from "./posted_starts.ts";
import type { StartRequest } from "./posted_suite.ts";
import type { ScenarioCase } from "./scenario_outputs.ts";
import type { SimulatedContext } from "./suite_exam.ts";

/** Finds the first wrong event or state of a failed case, as an exam does. Adds the first wrong step to `result`. */
export async function findDivergence(
  one: ScenarioCase,
  result: Case,
  context: SimulatedContext,
): Promise<DivergenceFinder> {
  const { posted, runContext } = context;
  const { scenario } = one;
  const outputOf = (request: StartRequest): Uint8Array | null => {
    const start = posted.start(request);
    return start && asStart(start).kind === "trouble" ? null : posted.bytes(request);
  };
  const events = outputOf(requestFor(one, "events"));
  const digests =
    result.listing?.verdict === "mismatch" ? outputOf(requestFor(one, "digests")) : null;
  const whole = { from: 0, until: scenario.steps, stride: 1 };
  const options = { runContext, diagnoses: false };
  const probe: ProgramProbe = {
    program: commandOf(posted, { flags: "" }),
    async firstEvent() {
      if (!events?.length) return "none";
      const report = await unlessUnreadable(
        verifyEvents(scenario, whole, (push) => push(events), options),
      );
      return report === null ? "none" : report.first_difference;
    },
    async dump({ flags }, flag) {
      if (flag === "--dump")
        return result.dump_fault === "unsupported" ? null : outputOf(dumpRequest(posted, one));
      const name = `state${mixHash(0, utf8Bytes(`${flags} ${flag}`)) >>> 0}`;
      const request = requestFor({ ...one, flags }, name, flag);
      const hash = posted.start(requestFor(one, "hash", ""))?.output?.sha256;
      // A program that ignores the flag prints the same as without it.
      return posted.start(request)?.output?.sha256 === hash ? null : outputOf(request);
    },
    check: async (state, dump) =>
      verify(await context.expectedOf(state), dump, { ...context, until: "alignment" }),
  };
  const finder = new DivergenceFinder(probe, []);
  if (posted.isPending || scenario.steps === 0) return finder;

  const checked =
    digests &&
    (await unlessUnreadable(verifyDigests(scenario, whole, (push) => push(digests), options)));
  const { step = null, agrees_again = null } = checked?.first_divergence ?? {};
  if (checked && result.listing) {
    const { extra_lines, missing_lines } = checked.listing;
    result.listing = {
      ...result.listing,
      first_step: step,
      agrees_again,
      extra_lines: extra_lines - missing_lines,
    };
  }
  await finder.add({ scenario, firstWrongStep: async () => step, report: null });
  return finder;
}

/** Output that can't be read or is too long explains nothing, but the verdicts still hold. */
function unlessUnreadable<T>(report: Promise<T>): Promise<T | null> {
  return report.catch((error) => {
    if (error instanceof Problem && error.code !== "too-many-requests") return null;
    throw error;
  });
}
