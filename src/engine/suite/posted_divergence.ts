import { Problem } from "../../base/errors.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Case } from "../../report/exam/exam.ts";
import { isDigestsFailure } from "../../report/exam/summary.ts";
import { DivergenceFinder } from "../divergence_finder.ts";
import { firstEventOf, type ProgramProbe } from "../program_probe.ts";
import { isBinary } from "../verdict/answers.ts";
import type { Offers } from "../verdict/offers.ts";
import { lacks } from "../verdict/offers.ts";
import { locateWrongDigests } from "../verdict/printed_digests.ts";
import { readHash, readOptionalDump } from "../verdict/read_outputs.ts";
import { verify } from "../verify.ts";
import { verifyDigests } from "../verify_digests.ts";
import { verifyEvents } from "../verify_events.ts";
import { searchedRuns, wrongRunOfCase } from "../wrong_runs.ts";
import { keyOf } from "./output_note.ts";
import { asStart, commandOf, dumpRequest, requestFor, startName } from "./posted_starts.ts";
import type { PostedSuite, StartRequest } from "./posted_suite.ts";
import { decidingDump, type ScenarioCase, type ScenarioResult } from "./scenario_outputs.ts";
import type { SimulatedContext } from "./suite_exam.ts";

/** Finds the first wrong event or state of a posted suite, as an exam does. */
export async function findDivergence(
  results: readonly ScenarioResult[],
  offers: Offers,
  context: SimulatedContext,
): Promise<DivergenceFinder> {
  const { posted, runContext } = context;
  const failed = results.filter(({ result }) => result.outcome === "failed");
  // A client that isn't a job can't be asked for more, and may post the events of some cases only.
  const logged = posted.isJob ? [] : failed.filter((one) => posted.has(requestFor(one, "events")));
  const wrong = (logged.length > 0 ? logged : failed).map((one) => ({
    ...wrongRunOfCase(one.scenario, one.result),
    one,
  }));
  for (const { one } of searchedRuns(wrong, runContext)) {
    await addFirstWrongStep(one, one.result, context);
    // The log shows the final dump of whichever case has the clearest divergence.
    if (one.shownBy === "dump") decidingDump(posted, one);
  }
  const finder = new DivergenceFinder(probeOf(results, offers, context), offers);
  await finder.searchSuite(wrong, context);
  return finder;
}

/** Compares the digests of healed runs with a correct final dump, because their last line shows whether all replicas converged. */
export async function compareHealedDigests(
  failed: readonly ScenarioResult[],
  context: SimulatedContext,
): Promise<void> {
  const healed = failed
    .filter(({ scenario, result }) => isDigestsFailure(result) && healBefore(scenario) !== null)
    .map((failure) => ({ ...wrongRunOfCase(failure.scenario, failure.result), failure }));
  for (const { failure } of searchedRuns(healed, context.runContext))
    await addFirstWrongStep(failure, failure.result, context);
}

function outputOf(posted: PostedSuite, request: StartRequest): Uint8Array | null {
  const start = posted.start(request);
  return start && asStart(start).kind === "trouble" ? null : posted.bytes(request);
}

export function probeOf(
  results: readonly ScenarioResult[],
  offers: Offers,
  context: SimulatedContext,
): ProgramProbe {
  const { posted, runContext, origin } = context;
  const indexes = new Map(results.map(({ flags, index }) => [flags, index]));
  const numbered = ({ flags }: Scenario) => ({ flags, index: indexes.get(flags) ?? 0 });
  /** A case of the suite isn't run again. */
  const requestOf = (scenario: Scenario, output: "hash" | "dump"): StartRequest => {
    const [one, { flags }] = [numbered(scenario), scenario];
    const request = output === "dump" ? dumpRequest(posted, one) : requestFor(one, output, "");
    return indexes.has(flags) ? request : { ...request, name: `${keyOf(flags)}.${output}` };
  };
  const state = lacks(offers, "hash") ? "dump" : "hash";
  return {
    program: commandOf(posted, { flags: "" }),
    origin,
    runContext,
    isPending: () => posted.isPending,
    prepare: (scenarios) =>
      !posted.hasHungOften &&
      (posted.isJob || scenarios.length === 0) &&
      !scenarios.map((one) => posted.start(requestOf(one, state))).includes(undefined),
    async hash(scenario) {
      const given = posted.start(requestOf(scenario, state));
      const output =
        given &&
        (await (state === "hash"
          ? readHash(asStart(given), scenario)
          : readOptionalDump(asStart(given))));
      return output?.kind === "given" ? output.sha256 : null;
    },
    async remember(key, find) {
      // The runs of a repeated search are evidence for a cause.
      if (runContext.diagnosis_work === undefined) return find();
      const name = `${keyOf(key)}.found`;
      const note = posted.note(name) ?? "";
      const found = /^\d{1,4}$/.test(note) ? Number(note) : await find();
      if (found !== null) posted.keepNote(name, String(found));
      return found;
    },
    async start(scenario, flag) {
      const output = flag.replaceAll("-", "");
      const request =
        flag === "" ? requestOf(scenario, "hash") : requestFor(numbered(scenario), output, flag);
      const given = posted.start(request);
      return given && asStart(given);
    },
    async firstEvent(scenario) {
      const request = requestFor(numbered(scenario), "events");
      // Event logs are large, so a job sends one only once its size is known.
      const start = posted.start(request);
      if (start === undefined || asStart(start).kind === "trouble") return "none";
      const found = await posted.finding(request, async (events) => {
        const whole = { from: 0, until: scenario.steps, stride: 1 };
        const report = await unlessUnreadable(
          verifyEvents(scenario, whole, (push) => push(events), { runContext, diagnoses: false }),
        );
        return report === null ? "none" : firstEventOf(report);
      });
      return found === undefined ? "none" : found;
    },
    async dump(scenario, flag) {
      if (flag === "--dump") return outputOf(posted, requestOf(scenario, "dump"));
      const one = numbered(scenario);
      const request = requestFor(one, `state${keyOf(`${one.flags} ${flag}`)}`, flag);
      const given = posted.start(request);
      // A program that doesn't know the flag prints a message, or the same as without it.
      const plain = posted.find(startName(one.index, "hash"))?.output?.sha256;
      return given && (!isBinary(asStart(given)) || given.output?.sha256 === plain)
        ? null
        : outputOf(posted, request);
    },
    check: async (scenario, dump) =>
      verify(await context.expectedOf(scenario), dump, { ...context, until: "alignment" }),
  };
}

/** The verdict only needed the hash of the digests. This compares their lines. */
export async function addFirstWrongStep(
  one: ScenarioCase,
  result: Case,
  { posted, runContext }: SimulatedContext,
): Promise<void> {
  const { listing } = result;
  if (listing?.verdict !== "mismatch" || listing.first_step !== null) return;
  const found = await posted.finding(requestFor(one, "digests"), async (digests) => {
    const whole = { from: 0, until: one.scenario.steps, stride: 1 };
    const checked = await unlessUnreadable(
      verifyDigests(one.scenario, whole, (push) => push(digests), { runContext, diagnoses: false }),
    );
    if (checked === null) return null;
    const extra_lines = checked.listing.extra_lines - checked.listing.missing_lines;
    return { ...locateWrongDigests(checked), extra_lines };
  });
  if (found && !posted.isPending) result.listing = { ...listing, ...found };
}

/** Output that can't be read or is too long explains nothing, but the verdicts still hold. */
function unlessUnreadable<T>(report: Promise<T>): Promise<T | null> {
  return report.catch((error) => {
    if (error instanceof Problem && error.code !== "too-many-requests") return null;
    throw error;
  });
}
