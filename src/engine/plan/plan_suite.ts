import type { Lab } from "../../labs/lab.ts";
import {
  catchUpFlagsOf,
  leftOutFlagOf,
  ownFlagsIn,
  ownFlagsOf,
} from "../../labs/scenario_flags.ts";
import type { PlannedCase } from "../verdict/case_starts.ts";
import { type FlagSettings, lacks, type Offers } from "../verdict/offers.ts";
import { OUTPUT_NAMES } from "../verdict/outputs.ts";
import type { LabCase } from "./suite_case.ts";

/** Chooses the cases of an exam and their outputs, for every command and for the job. start_plan.ts then plans each case. */

/** What a user asks for. suite_request.ts builds it. */
export interface SuiteRequest<One extends LabCase = LabCase> extends FlagSettings {
  /** Whether the suite leaves out the cases that a program can't take. */
  readonly adapts: boolean;
  readonly selected: readonly One[];
  /** The cases that check the requirements, whether they are selected or not. */
  readonly checks: readonly One[];
  /** The cases that run first, to show what a program offers. They only count if the plan has them too. */
  readonly opening: readonly One[];
}

export type CasePlan = Pick<PlannedCase, "outputs" | "isProbe" | "dumpsIfWrong">;

/** The cases in the order of the report. */
export type SuitePlan<One> = ReadonlyMap<One, CasePlan>;

export const EVERY_OUTPUT: CasePlan = { outputs: OUTPUT_NAMES };

export function planOpening<One extends LabCase>({
  opening,
  without,
}: Pick<SuiteRequest<One>, "opening" | "without">): SuitePlan<One> {
  return withOutputs(
    opening.filter((one) => !usesAny(without, one)),
    {},
  );
}

/** `offers` is what the opening showed. For programs that are compared with each other, give their `commonOffers`. */
export function planSuite<One extends LabCase>(
  request: SuiteRequest<One>,
  offers: Offers,
): SuitePlan<One> {
  const { adapts, selected, checks, required, without } = request;
  const allowed = selected.filter((one) => !usesAny(without, one));
  const suited = adapts ? allowed.filter((one) => suits(one, offers)) : allowed;
  // If no selected case suits the program, their errors say why.
  const chosen = new Set(suited.length > 0 ? suited : allowed);
  const isUsable = (flag: string) => required.includes(flag) || offers[flag] === "offered";
  const isUnmet = (flag: string) => required.includes(flag) && lacks(offers, flag);
  for (const one of checks) {
    const flags = ownFlagsOf(one.scenario);
    // A program that ignores a required flag may fail only the probe that has the other flags too.
    if (flags.every(isUsable) || flags.some(isUnmet)) chosen.add(one);
  }
  return withOutputs(
    candidatesOf(request).filter((one) => chosen.has(one)),
    offers,
  );
}

/** Every case that some program gets. */
export function candidatesOf<One extends LabCase>({ selected, checks }: SuiteRequest<One>): One[] {
  return [...new Set([...selected, ...checks])];
}

/** Whether a program can take a random scenario with these parameters. */
export function takesParameters(
  lab: Lab,
  given: ReadonlyMap<string, string>,
  offers: Offers,
): boolean {
  const isMissing = (flag: string) => lacks(offers, flag);
  if (ownFlagsIn(lab, [...given.keys()]).some(isMissing)) return false;
  if (hasOwnFlag(lab, offers)) return true;
  return Object.entries(lab.published_max ?? {}).every(
    ([name, max]) => Number(given.get(name)) <= max,
  );
}

export function usesAny(flags: readonly string[], one: LabCase): boolean {
  return flags.length > 0 && leftOutFlagOf(one.scenario, flags) !== undefined;
}

/** A case that `auto` shares with a fixed suite gets all outputs, as it does there. The others mostly need one start. */
export function comparesEveryOutput({ part }: LabCase): boolean {
  return part !== "probes" && part !== "short" && part !== "recovery" && part !== "heal";
}

function suits({ part, scenario }: LabCase, offers: Offers): boolean {
  const has = (name: string): boolean => offers[name] === "offered";
  // A program that gave no state has errors already, and would only repeat them.
  if (!has("hash") && !has("dump")) return part === "published";
  if (part === "thorough" && !hasOwnFlag(scenario.lab, offers)) return false;
  if (part === "recovery" && has("digests")) return false;
  // After a heal all replicas are equal, so no probe need show the flag that chooses one. A program without it passes anyway.
  const mayHave = (name: string): boolean =>
    part === "heal" && name === catchUpFlagsOf(scenario.lab)?.replica && offers[name] === "ignored";
  return ownFlagsOf(scenario).every((name) => has(name) || mayHave(name));
}

/** A program with none of Assay's own flags may also refuse values beyond the published ranges. */
function hasOwnFlag(lab: Lab, offers: Offers): boolean {
  return ownFlagsIn(lab, Object.keys(lab.parameters)).some((flag) => offers[flag] === "offered");
}

function withOutputs<One extends LabCase>(cases: readonly One[], offers: Offers): SuitePlan<One> {
  const probe: CasePlan = { outputs: ["hash", "dump"], isProbe: true };
  const finalState: CasePlan = {
    outputs: [lacks(offers, "hash") ? "dump" : "hash"],
    dumpsIfWrong: !lacks(offers, "dump"),
  };
  const planOf = (one: One): CasePlan => {
    if (comparesEveryOutput(one)) return EVERY_OUTPUT;
    return one.part === "probes" ? probe : finalState;
  };
  return new Map(cases.map((one) => [one, planOf(one)]));
}
