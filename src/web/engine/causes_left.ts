import { bestScenario, rivalsOf, runsGiving } from "../../diagnose/causes_apart.ts";
import { ChangedRuns } from "../../diagnose/changed_runs.ts";
import { comparisonBy } from "../../digests/feed.ts";
import { ListingComparator, wholeRun } from "../../digests/listing_comparator.ts";
import { EventComparator } from "../../events/event_comparator.ts";
import { judgeProgram } from "../../judge/judge_program.ts";
import { scenarioById } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { variantsOf } from "../../labs/parts/bug.ts";
import { isKnownToPass } from "../../labs/parts/suite.ts";
import { LIMITS } from "../../limits.ts";
import { brokenBy, changeInWords } from "../../report/diagnosis/change_words.ts";
import { diagnosisDocument } from "../../report/diagnosis/diagnosis_words.ts";
import {
  type CausesLeft,
  type ClosestBug,
  dumpCauses,
  nameIn,
} from "../../report/diagnosis/dump_causes.ts";
import type { FindingDocument } from "../../report/schema.ts";
import type { About, EarlierCauses, HeldListing, SeenDump } from "./protocol.ts";
import { scenarioOfSubject } from "./subject.ts";

/** The files are on the user's own machine, so their size is the only limit. */
export const UNBOUNDED = Number.POSITIVE_INFINITY;

/** The number of a variant in the name of a known bug (changed_scenario.ts). */
const VARIANT = /:\d+(?=\+|$)/g;

/** A listing of the same run, later dumps of other runs, or earlier dumps that were right. */
type Evidence =
  | Pick<HeldListing, "of" | "listing">
  | { readonly later: readonly SeenDump[] }
  | { readonly passed: readonly SeenDump[] };

/** Finds out which causes of a wrong dump also fit other evidence, and what can tell these apart. */
export async function causesLeft(given: EarlierCauses & Evidence): Promise<CausesLeft> {
  const scenario = await scenarioOfSubject(given.subject);
  const { lab } = scenario;
  const passed = "passed" in given ? given.passed : [];
  const dumps = "later" in given ? given.later : passed;
  const giving = async ({ subject, sha256 }: SeenDump, names: readonly string[]) =>
    runsGiving(await scenarioOfSubject(subject), { title: "", names }, sha256);
  /** Those variants that give everything. */
  const fitting = async (names: readonly string[]): Promise<string[]> => {
    let runs = await giving(given, names);
    for (const dump of dumps)
      runs = await giving(
        dump,
        runs.map(({ name }) => name),
      );
    const found: string[] = [];
    for (const { name, scenario: run } of runs) {
      if (!("listing" in given) || (await gives(run, given.of, given.listing))) found.push(name);
    }
    return found;
  };
  const kept = new Map<FindingDocument, string[]>();
  const titles = given.causes.map(({ title }) => title);
  for (const { findings, names } of given.causes) {
    for (const finding of findings) {
      const own = nameIn(finding);
      const isOwn = (name: string) => name === own || name.replace(VARIANT, "") === own;
      const variants = await fitting(names.filter(isOwn));
      if (variants.length > 0) kept.set(finding, variants);
      if (variants.length > 0 && finding.bug !== null) continue;
      // Changes with the same dumps in the suites may break another rule, or send other messages.
      for (const one of await changesAlike(lab, finding)) {
        const isNew = ![...kept.keys()].some(({ title }) => title === one.title);
        if (!isNew || (variants.length > 0 && !titles.includes(one.title))) continue;
        const found = await fitting([nameIn(one) ?? ""]);
        if (found.length > 0) kept.set(one, found);
      }
    }
  }
  const left = dumpCauses({ findings: [...kept.keys()] }).map((cause) => ({
    ...cause,
    names: cause.findings.flatMap((one) => kept.get(one) ?? []),
  }));
  const out = titles.filter((title) => !left.some((cause) => cause.title === title));
  const idsOf = (all: readonly SeenDump[]) => all.flatMap(({ subject }) => subject.scenario ?? []);
  const seen = new Set(idsOf([given, ...dumps]));
  const id = left.length < 2 ? null : await bestScenario(lab, await rivalsOf(lab, left), seen);
  const next = id === null ? null : { id, command: scenarioById(lab, id).command };
  const run = scenario.listed === null ? "the earlier run" : `scenario ${scenario.listed.id}`;
  const earlier = "later" in given ? run : null;
  return {
    left,
    out,
    earlier,
    isAfterSeveral: dumps.length > 1,
    passed: passed.map(({ subject }) => subject.scenario),
    command: scenario.command,
    next,
  };
}

/** Searches for the causes that give a wrong dump and all others, as an exam does; null if it finds none, or can't try everything. */
export async function causesOfAll(given: {
  readonly own: EarlierCauses & { readonly isRight: boolean };
  readonly others: readonly (SeenDump & { readonly isRight: boolean })[];
}): Promise<CausesLeft | null> {
  const { own, others } = given;
  const cases = await Promise.all(
    [own, ...others].map(async ({ subject, sha256, isRight }) => ({
      scenario: await scenarioOfSubject(subject),
      final: { sha256, agrees: isRight },
      listing: null,
      states: [],
    })),
  );
  const { lab, command } = await scenarioOfSubject(own.subject);
  const found = await judgeProgram({ lab, cases }, { work: LIMITS.exam_work });
  if (found === null || found.findings.length === 0 || found.left_out.length > 0) return null;
  const diagnosis = diagnosisDocument(lab, found);
  const left = dumpCauses(diagnosis);
  const id = diagnosis.decided_by ?? null;
  return {
    left,
    out: own.causes
      .map(({ title }) => title)
      .filter((title) => !left.some((one) => one.title === title)),
    earlier: null,
    passed: others.map(({ subject }) => subject.scenario),
    command,
    next: id === null ? null : { id, command: scenarioById(lab, id).command },
    classes: diagnosis.shared.classes,
  };
}

let lastSet: { readonly key: string; readonly closest: ClosestBug | null } | null = null;

/** The known bug that gives the most of these wrong dumps of listed scenarios; null if none gives two. */
export async function closestBug({
  dumps,
}: {
  readonly dumps: readonly (SeenDump & { readonly isRight: boolean })[];
}): Promise<ClosestBug | null> {
  // The user goes from one dump of a set to the next.
  const key = dumps
    .map(({ subject, sha256 }) => subject.scenario + sha256)
    .sort()
    .join();
  if (lastSet?.key === key) return lastSet.closest;
  const runs = await Promise.all(
    dumps.map(async (one) => ({
      ...one,
      id: one.subject.scenario ?? "",
      scenario: await scenarioOfSubject(one.subject),
    })),
  );
  const wrong = runs.filter(({ isRight }) => !isRight).sort((a, b) => a.id.localeCompare(b.id));
  const lab = wrong[0]?.scenario.lab;
  let closest: ClosestBug | null = null;
  for (const bug of lab?.bugs.filter(({ kind }) => kind !== "transport") ?? []) {
    const passes = (id: string) =>
      variantsOf(bug).map((one) => isKnownToPass(lab?.suites ?? [], id, one));
    const gives: string[] = [];
    for (const { id, scenario, sha256 } of wrong.filter((one) => passes(one.id).includes(false))) {
      if ((await runsGiving(scenario, { title: "", names: [bug.id] }, sha256)).length > 0)
        gives.push(id);
    }
    if (gives.length <= (closest?.gives ?? 1)) continue;
    const spoils = runs.filter(({ isRight, id }) => isRight && !passes(id).includes(true)).length;
    const misses = wrong.map(({ id }) => id).filter((id) => !gives.includes(id));
    closest = { id: bug.id, title: bug.title, gives: gives.length, misses, spoils };
  }
  lastSet = { key, closest };
  return closest;
}

/** Each change of the simulation that a finding stands for, as a finding of its own. */
async function changesAlike(lab: Lab, finding: FindingDocument): Promise<FindingDocument[]> {
  if (finding.with !== null) return [];
  const texts = (await (await ChangedRuns.of(lab)).mutants?.inWords()) ?? [];
  return finding.changes.flatMap((listed) => {
    const rule = texts.find(({ id }) => id === listed.id)?.rule;
    if (rule === undefined) return [];
    const change = { ...listed, rule };
    const { sentence: explanation, ...words } = changeInWords(lab, change);
    const breaks = brokenBy(lab, [change]);
    return [{ ...finding, ...words, explanation, breaks, bug: null, changes: [listed] }];
  });
}

export async function areEventsRight(given: About & Pick<HeldListing, "listing">) {
  return gives(await scenarioOfSubject(given.subject), "events", given.listing);
}

/** Whether a run gives every line of a listing. */
async function gives(run: Scenario, of: "digests" | "events", listing: Uint8Array) {
  if (of === "digests") return (await firstWrongStep(run, listing)) === null;
  const comparator = new EventComparator(run, wholeRun(run), { mostLines: UNBOUNDED });
  return (await comparisonBy(comparator, (push) => push(listing))).difference === null;
}

/** The first step whose digest a run doesn't give; null if it gives all. */
export async function firstWrongStep(run: Scenario, listing: Uint8Array): Promise<number | null> {
  const limits = { lines: UNBOUNDED, hashed_bytes: UNBOUNDED };
  const comparator = new ListingComparator(run, wholeRun(run), limits);
  return (await comparisonBy(comparator, (push) => push(listing))).divergence?.step ?? null;
}
