import type { Exam } from "../exam.ts";
import { type CaseOutputs, hasState, isDeclined, OUTPUT_NAMES } from "./outputs.ts";

/**
 * The outputs and optional flags that a program supports, keyed by name without dashes, such as
 * `dump` and `outage`. A capability is `missing` only if the program declined it every time it was
 * tried. Untried capabilities have no entry.
 */
export type Capabilities = Readonly<Record<string, Support>>;

/**
 * `ignored` means that a scenario flag had no effect, like an unknown flag. The program may still
 * support it, since a flag needn't change every output.
 */
type Support = (typeof BY_STRENGTH)[number];

const BY_STRENGTH = ["missing", "ignored", "offered"] as const;

/** The user's settings for a program's outputs and optional flags, by name without dashes. */
export interface FlagSettings {
  /** The program must support these, or it fails the exam. */
  readonly required: readonly string[];
  /** These are never passed to the program, because it uses them for another purpose. */
  readonly without: readonly string[];
}

export const NO_SETTINGS: FlagSettings = { required: [], without: [] };

export function buildSettingsFields({
  required = [],
  without,
}: Partial<FlagSettings> & Pick<FlagSettings, "without">): Pick<Exam, "required" | "without"> {
  const toFlags = (names: readonly string[]) => names.map((name) => `--${name}`);
  return {
    ...(required.length > 0 && { required: toFlags(required) }),
    ...(without.length > 0 && { without: toFlags(without) }),
  };
}

/**
 * For commands that don't run a program: assumes that it has only a hash and the required flags.
 */
export function assumedCapabilities({ required }: FlagSettings): Capabilities {
  return Object.fromEntries(["hash", ...required].map((name) => [name, "offered"]));
}

/** Before the first execution, only the flags that the user excluded count as missing. */
export function initialCapabilities({ without }: Pick<FlagSettings, "without">): Capabilities {
  return Object.fromEntries(without.map((name) => [name, "missing"]));
}

/** The capabilities that several programs share. A flag is missing if any of them lacks it. */
export function commonCapabilities(all: readonly Capabilities[]): Capabilities {
  const names = new Set(all.flatMap((capabilities) => Object.keys(capabilities)));
  const common = [...names].flatMap((name) => {
    const weakest = BY_STRENGTH.find((support) =>
      all.some((capabilities) => capabilities[name] === support),
    );
    const isKnown = weakest !== "offered" || all.every((capabilities) => name in capabilities);
    return weakest && isKnown ? [[name, weakest] as const] : [];
  });
  return Object.fromEntries(common);
}

export function updateCapabilities(before: Capabilities, outputs: CaseOutputs): Capabilities {
  let capabilities = before;
  const { flags = [], refusesFlags } = outputs;
  const declined = hasState(outputs) ? "ignored" : "missing";
  for (const name of refusesFlags === undefined ? [] : flags)
    capabilities = withSupport(capabilities, name, refusesFlags ? declined : "offered");
  // Without a final state, learn nothing about output flags: the program may have failed before
  // reaching them.
  if (!hasState(outputs) || refusesFlags) return capabilities;
  for (const name of OUTPUT_NAMES) {
    const output = outputs[name];
    if (output !== undefined && output.kind !== "skipped")
      capabilities = withFlagResult(capabilities, name, isDeclined(output));
  }
  return capabilities;
}

export function withFlagResult(
  capabilities: Capabilities,
  name: string,
  isMissing: boolean,
): Capabilities {
  return withSupport(capabilities, name, isMissing ? "missing" : "offered");
}

function withSupport(capabilities: Capabilities, name: string, support: Support): Capabilities {
  const known = capabilities[name];
  const isStronger =
    known === undefined || BY_STRENGTH.indexOf(support) > BY_STRENGTH.indexOf(known);
  return isStronger ? { ...capabilities, [name]: support } : capabilities;
}

export function lacks(capabilities: Capabilities, name: string): boolean {
  return capabilities[name] === "missing" || capabilities[name] === "ignored";
}

export type Refusals = readonly Required<Pick<CaseOutputs, "flags" | "assayFlags">>[];

export function addRefusal(refusals: Refusals = [], outputs: CaseOutputs): Refusals {
  const { flags = [], assayFlags = [], refusesFlags } = outputs;
  if (!refusesFlags || hasState(outputs)) return refusals;
  const isKnown = refusals.some((refusal) => refusal.flags.join() === flags.join());
  return isKnown ? refusals : [...refusals, { flags, assayFlags }];
}

/**
 * Finds the published flags that were refused only together with one of Assay's flags that the
 * program lacks. Such a refusal says nothing about them, and most programs do support them.
 */
function findBystanders(capabilities: Capabilities, refusals: Refusals): string[] {
  const blamed = refusals.flatMap(({ flags, assayFlags }) =>
    assayFlags.some((name) => lacks(capabilities, name)) ? assayFlags : flags,
  );
  return refusals.flatMap(({ flags }) => flags).filter((name) => !blamed.includes(name));
}

/** The flags that select an output, in the order in which a user should implement them. */
export const OUTPUT_FLAGS = ["dump", "dump-after", "digests", "events"];

/**
 * Builds the report fields that list unsupported output flags (`lacks`) and scenario flags
 * (`refused_flags`). Flags in `without` are omitted, because they were never tried.
 */
export function missingFlags(
  capabilities: Capabilities,
  without: readonly string[] = [],
  refusals: Refusals = [],
): { lacks: string[]; refused_flags?: string[] } {
  const toFlags = (names: readonly string[]) =>
    names
      .filter((name) => lacks(capabilities, name) && !without.includes(name))
      .map((name) => `--${name}`);
  const omitted = [...OUTPUT_FLAGS, "hash", ...findBystanders(capabilities, refusals)];
  const others = Object.keys(capabilities).filter((name) => !omitted.includes(name));
  const refused_flags = toFlags(others.sort());
  return { lacks: toFlags(OUTPUT_FLAGS), ...(refused_flags.length > 0 && { refused_flags }) };
}
