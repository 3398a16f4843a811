import { mixHash } from "../../base/bytes.ts";
import { Problem } from "../../base/errors.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Case } from "../../report/exam/exam.ts";
import { DivergenceFinder, type ProgramProbe } from "../divergence_finder.ts";
import type { Offers } from "../verdict/offers.ts";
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
  offers: Offers,
  context: SimulatedContext,
): Promise<DivergenceFinder> {
  const { posted, runContext } = context;
  const { scenario } = one;
  const outputOf = (request: StartRequest): Uint8Array | null => {
    const start = posted.start(request);
    return start && asStart(start).kind === "trouble" ? null : posted.bytes(request);
  };
  const events = outputOf(requestFor(one, "events"));
  await addFirstWrongStep(one, result, context);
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
      if (flag === "--dump") return outputOf(dumpRequest(posted, one));
      const name = `state${mixHash(0, utf8Bytes(`${flags} ${flag}`)) >>> 0}`;
      const request = requestFor({ ...one, flags }, name, flag);
      const hash = posted.start(requestFor(one, "hash", ""))?.output?.sha256;
      // A program that ignores the flag prints the same as without it.
      return posted.start(request)?.output?.sha256 === hash ? null : outputOf(request);
    },
    check: async (state, dump) =>
      verify(await context.expectedOf(state), dump, { ...context, until: "alignment" }),
  };
  const finder = new DivergenceFinder(probe, offers);
  if (posted.isPending || scenario.steps === 0) return finder;

  const firstWrongStep = async () => result.listing?.first_step ?? null;
  await finder.add({ scenario, firstWrongStep, report: null });
  return finder;
}

/** The verdict only needed the hash of the digests. This compares their lines. */
export async function addFirstWrongStep(
  one: ScenarioCase,
  result: Case,
  { posted, runContext }: SimulatedContext,
): Promise<void> {
  const { listing } = result;
  if (listing?.verdict !== "mismatch" || listing.first_step !== null) return;
  const digests = posted.bytes(requestFor(one, "digests"));
  if (digests === null || posted.isPending) return;
  const whole = { from: 0, until: one.scenario.steps, stride: 1 };
  const checked = await unlessUnreadable(
    verifyDigests(one.scenario, whole, (push) => push(digests), { runContext, diagnoses: false }),
  );
  if (checked === null) return;
  const { step = null, agrees_again = null } = checked.first_divergence ?? {};
  const extra_lines = checked.listing.extra_lines - checked.listing.missing_lines;
  result.listing = { ...listing, first_step: step, agrees_again, extra_lines };
}

/** Output that can't be read or is too long explains nothing, but the verdicts still hold. */
function unlessUnreadable<T>(report: Promise<T>): Promise<T | null> {
  return report.catch((error) => {
    if (error instanceof Problem && error.code !== "too-many-requests") return null;
    throw error;
  });
}
