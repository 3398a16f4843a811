import type { ByteChange, Layout } from "../../dumps/layout/layout.ts";

export interface BugText {
  /** Never rename or reuse an id. */
  readonly id: string;
  /** Shown as the heading for a wrong dump, so it must not read like the correct rule. */
  readonly title: string;
  /** One sentence: what exactly the program does wrong. */
  readonly description: string;
  /** Describes the symptom. A protocol bug states its harm, or {@link STAYS_SAFE}. */
  readonly effect: string;
  /** How the bug breaks the protocol's safety, if it always does. `effect` then repeats this. */
  readonly unsafe?: string;
  /** A scenario (as a query string) in which the bug violates an invariant, if no suite has one. */
  readonly unsafe_in?: string;
  /** Set if the bug makes the program skip the whole run. */
  readonly skips_run?: true;
  /** Set if only the `auto` suite detects the bug: the flags that the program must support. */
  readonly auto_flags?: readonly string[];
  /** Why programmers make this mistake: a language, an idiom or an oversight. */
  readonly cause: string;
  /** The id of the runbook row that leads to this bug; null if there is none. */
  readonly runbook: string | null;
  /** Where to look, and the correct behaviour. */
  readonly fix: string;
}

/** The last sentence of `effect` for a harmless bug. */
export const STAYS_SAFE = "This breaks no safety rule.";

/**
 * `protocol`: the program breaks a simulation rule. `encoding`: it serialises a correct state
 * incorrectly. `transport`: the dump or hash was altered after it was written (shared by all labs).
 */
export type BugKind = "protocol" | "encoding" | "transport";

/**
 * What the course says about a known bug, model-labelled from the pages that we have seen.
 * `forbidden`: its text or a published hash rules it out. `taught`: it is the course's own rule.
 * `open`: the pages are silent or disagree.
 */
export const COURSE_STANCES = ["forbidden", "taught", "open"] as const;
export type CourseStance = (typeof COURSE_STANCES)[number];

/** A known bug: a common mistake with a name. */
export interface Bug extends BugText {
  readonly kind: BugKind;
  readonly course: CourseStance;
  /** The number of variants of the bug, at least 1. Diagnosis tries each. */
  readonly variants: number;
  /** False if no dump or digest can reveal the bug, which is then listed only for information. */
  readonly is_observable: boolean;
}

export function bugsOf(bugs: readonly Bug[], kind: BugKind): readonly Bug[] {
  return bugs.filter((bug) => bug.kind === kind);
}

/** One variant of a known bug. `variant` counts from 0. */
export interface BugVariant {
  readonly bug: string;
  readonly variant: number;
}

export function variantsOf({ id, variants }: Bug): BugVariant[] {
  return Array.from({ length: variants }, (_, variant) => ({ bug: id, variant }));
}

/** A bug as a lab declares it, with a modified rule set or layout for each variant. */
export type BugDefinition<R> = Omit<BugText, "effect"> &
  ({ readonly effect: string } | { readonly unsafe: string }) & {
    readonly variants: readonly [R, ...R[]];
    /** The course's stance on the bug. Default: `forbidden`. */
    readonly course?: CourseStance;
    /** See {@link Bug.is_observable}. Default: true. */
    readonly is_observable?: boolean;
  };

export function toCatalogueEntry<R>(
  kind: BugKind,
  { variants, is_observable = true, course = "forbidden", ...text }: BugDefinition<R>,
): Bug {
  const effect = "effect" in text ? text.effect : `Unsafe: ${text.unsafe}`;
  return { ...text, effect, kind, course, variants: variants.length, is_observable };
}

/** Builds a lab's bug catalogue, and the lookup for its encoding bugs' layouts. */
export function knownBugs<R, T>(
  protocol: readonly BugDefinition<R>[],
  encoding: readonly BugDefinition<Layout<T>>[],
) {
  return {
    bugs: [
      ...protocol.map((bug) => toCatalogueEntry("protocol", bug)),
      ...encoding.map((bug) => toCatalogueEntry("encoding", bug)),
    ],
    encodedLayout: (variant: BugVariant): Layout<T> => resolveVariant(encoding, variant),
  };
}

/** Returns a function that builds one rule set per variant by overriding `correctRules`. */
export function withChanges<R extends object>(correctRules: R) {
  return (first: Partial<R>, ...others: readonly Partial<R>[]): readonly [R, ...R[]] => [
    { ...correctRules, ...first },
    ...others.map((change) => ({ ...correctRules, ...change })),
  ];
}

/** Returns a variant's rules or layout. An unknown id is an internal error, not bad input. */
export function resolveVariant<R>(
  bugs: readonly BugDefinition<R>[],
  { bug, variant }: BugVariant,
): R {
  const bugVariant = bugs.find(({ id }) => id === bug)?.variants[variant];
  if (bugVariant === undefined) throw new Error(`${bug} has no variant ${variant} here`);
  return bugVariant;
}

/** Merges the rule changes of several bugs. If two change the same rule, the later one wins. */
export function rulesWith<R extends object>(
  correctRules: R,
  bugs: readonly BugDefinition<R>[],
  variants: readonly BugVariant[],
): R {
  const changes = variants.map((variant) =>
    Object.entries(resolveVariant(bugs, variant)).filter(
      ([rule, value]) => value !== (correctRules as Readonly<Record<string, unknown>>)[rule],
    ),
  );
  return changes.length === 0
    ? correctRules
    : { ...correctRules, ...Object.fromEntries(changes.flat()) };
}

/** An incorrect way to serialise a state: a known bug or a layout mutation. */
export type WrongEncoding = BugVariant | ByteChange;

/** Returns the layout for `encoding`, or the correct layout if that is undefined. */
export function layoutOf<T>(
  layout: Layout<T>,
  bugs: readonly BugDefinition<Layout<T>>[],
  encoding: WrongEncoding | undefined,
): Layout<T> {
  if (encoding === undefined) return layout;
  // Layout mutations are derived from this lab's layout, so the cast is safe.
  return "layout" in encoding ? (encoding.layout as Layout<T>) : resolveVariant(bugs, encoding);
}

/**
 * A likely misreading of the specification that no source mutation can simulate, such as reordering
 * the steps of a tick.
 */
export interface Misreading {
  /** A stable id, in kebab case. */
  readonly id: string;
  /** One sentence: what exactly the program does wrong. */
  readonly sentence: string;
  /** The misread rule in a word or two, for example `seq` or `Cluster loop`. */
  readonly where: string;
  /** The misread section, for example `kernel.md, "Ticks and messages"`. */
  readonly section: string;
}

export function misreadingOf<T extends Misreading>(all: readonly T[], id: string): T {
  const match = all.find((bug) => bug.id === id);
  if (match === undefined) throw new Error(`unknown misreading ${id}`);
  return match;
}
