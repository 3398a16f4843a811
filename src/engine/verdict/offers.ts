import { type CaseOutputs, hasState, isDeclined, OUTPUT_NAMES } from "./outputs.ts";

/**
 * Says which outputs and optional flags a program has. The keys are their names without dashes, such as `dump` and `outage`.
 * One is missing only if the program declined it wherever it was tried. One that wasn't tried has no entry.
 */
export type Offers = Readonly<Record<string, Offer>>;

/** `ignored`: a scenario's flag had no effect, like an unknown one. The program may still have it, if the flag needn't have had any. */
type Offer = (typeof BY_STRENGTH)[number];

const BY_STRENGTH = ["missing", "ignored", "offered"] as const;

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
  const names = new Set(all.flatMap((offers) => Object.keys(offers)));
  const common = [...names].flatMap((name) => {
    const weakest = BY_STRENGTH.find((offer) => all.some((offers) => offers[name] === offer));
    const isKnown = weakest !== "offered" || all.every((offers) => name in offers);
    return weakest && isKnown ? [[name, weakest] as const] : [];
  });
  return Object.fromEntries(common);
}

/** Adds what one more case shows. */
export function offersAfter(before: Offers, outputs: CaseOutputs): Offers {
  let offers = before;
  const { flags = [], refusesFlags } = outputs;
  const declined = hasState(outputs) ? "ignored" : "missing";
  for (const name of refusesFlags === undefined ? [] : flags)
    offers = withOffer(offers, name, refusesFlags ? declined : "offered");
  // Without a final state, the program may never have come to its output.
  if (!hasState(outputs) || refusesFlags) return offers;
  for (const name of OUTPUT_NAMES) {
    const output = outputs[name];
    if (output !== undefined && output.kind !== "skipped")
      offers = withAnswer(offers, name, isDeclined(output));
  }
  return offers;
}

/** Adds the program's answer to one flag. */
export function withAnswer(offers: Offers, name: string, isMissing: boolean): Offers {
  return withOffer(offers, name, isMissing ? "missing" : "offered");
}

function withOffer(offers: Offers, name: string, offer: Offer): Offers {
  const known = offers[name];
  const isNews = known === undefined || BY_STRENGTH.indexOf(offer) > BY_STRENGTH.indexOf(known);
  return isNews ? { ...offers, [name]: offer } : offers;
}

export function lacks(offers: Offers, name: string): boolean {
  return offers[name] === "missing" || offers[name] === "ignored";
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
