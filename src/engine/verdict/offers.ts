import { type CaseOutputs, hasState, isDeclined, OUTPUT_NAMES } from "./outputs.ts";

/**
 * Says which outputs and optional flags a program has. The keys are their names without dashes, such as `dump` and `outage`.
 * One is missing only if the program declined it wherever it was tried. One that wasn't tried has no entry.
 */
export type Offers = Readonly<Record<string, "offered" | "missing">>;

/** What the user says about a program's outputs and optional flags, by the same names. */
export interface FlagSettings {
  /** The program must have these, so that losing one fails the exam. */
  readonly required: readonly string[];
  /** The program never gets these, because they mean something else to it. */
  readonly without: readonly string[];
}

export const NO_SETTINGS: FlagSettings = { required: [], without: [] };

/** The members of a report that repeat the settings. */
export function settingsMembers({
  required = [],
  without,
}: Partial<FlagSettings> & Pick<FlagSettings, "without">): {
  required?: string[];
  without?: string[];
} {
  const flagsOf = (names: readonly string[]) => names.map((name) => `--${name}`);
  return {
    ...(required.length > 0 && { required: flagsOf(required) }),
    ...(without.length > 0 && { without: flagsOf(without) }),
  };
}

/** The offers of a program that has only its hash and what is required, for commands that start no program. */
export function assumedOffers({ required }: FlagSettings): Offers {
  return Object.fromEntries(["hash", ...required].map((name) => [name, "offered"]));
}

/** The offers of a program before its first start. */
export function untriedOffers({ without }: Pick<FlagSettings, "without">): Offers {
  return Object.fromEntries(without.map((name) => [name, "missing"]));
}

/** What several programs all offer. A flag is missing if one of them lacks it. */
export function commonOffers(all: readonly Offers[]): Offers {
  const isCommon = ([name, offer]: [string, string]) =>
    offer === "missing" || all.every((offers) => offers[name] === offer);
  return Object.fromEntries(all.flatMap((offers) => Object.entries(offers)).filter(isCommon));
}

/** Adds what one more case shows. */
export function offersAfter(before: Offers, outputs: CaseOutputs): Offers {
  let offers = before;
  const note = (name: string, isMissing: boolean): void => {
    offers = withAnswer(offers, name, isMissing);
  };
  const { flags = [], refusesFlags } = outputs;
  if (refusesFlags !== undefined) for (const name of flags) note(name, refusesFlags);
  // Without a final state, the program may never have come to its output.
  if (!hasState(outputs) || refusesFlags) return offers;
  for (const name of OUTPUT_NAMES) {
    const output = outputs[name];
    if (output !== undefined && output.kind !== "skipped") note(name, isDeclined(output));
  }
  return offers;
}

/** Adds the program's answer to one flag. */
export function withAnswer(offers: Offers, name: string, isMissing: boolean): Offers {
  const offer = isMissing && offers[name] !== "offered" ? "missing" : "offered";
  return offers[name] === offer ? offers : { ...offers, [name]: offer };
}

export function lacks(offers: Offers, name: string): boolean {
  return offers[name] === "missing";
}

/** The flags that choose an output, in the order in which a program should get them. */
export const OUTPUT_FLAGS = ["dump", "dump-after", "digests", "events"];

/** The members of a report that name missing flags: those that choose an output, and those of scenarios. Those of `without` weren't tried. */
export function missingFlags(
  offers: Offers,
  without: readonly string[] = [],
): { lacks: string[]; refused_flags?: string[] } {
  const flagsOf = (names: readonly string[]) =>
    names
      .filter((name) => lacks(offers, name) && !without.includes(name))
      .map((name) => `--${name}`);
  const others = Object.keys(offers).filter((name) => ![...OUTPUT_FLAGS, "hash"].includes(name));
  const refused_flags = flagsOf(others.sort());
  return { lacks: flagsOf(OUTPUT_FLAGS), ...(refused_flags.length > 0 && { refused_flags }) };
}
