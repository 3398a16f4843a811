import type { ByteChange, Layout } from "../../dumps/layout/layout.ts";

/** The description of a bug. */
export interface BugText {
  /** Never rename or reuse an id. */
  readonly id: string;
  /** Shown as the heading for a wrong dump, so it must not read like the correct rule. */
  readonly title: string;
  /** One sentence: what exactly the program does wrong. */
  readonly description: string;
  /** Says what a developer would notice. A protocol bug names its harm here, or {@link STAYS_SAFE} if it does none. */
  readonly effect: string;
  /** How the bug breaks the protocol's safety guarantees, if it always does. `effect` then repeats this text. */
  readonly unsafe?: string;
  /** The query string of a scenario in which the bug breaks an invariant, if it breaks none in the suites. */
  readonly unsafe_in?: string;
  /** Set if the bug is that a run does nothing at all. */
  readonly skips_run?: true;
  /** Given if only the suite `auto` shows the bug: the flags that a program needs for that. */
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
 * `protocol`: the program breaks a rule of the simulation. `encoding`: it writes a correct state wrongly. `transport`: the dump or
 * its hash was changed after it was written; all labs share these bugs.
 */
export type BugKind = "protocol" | "encoding" | "transport";

/**
 * What the course says about a known bug, as far as we have seen its pages; model-labelled. `forbidden`: its text or a published hash
 * excludes it. `taught`: it is the course's own rule. `open`: the pages are silent or disagree.
 */
export const COURSE_STANCES = ["forbidden", "taught", "open"] as const;
export type CourseStance = (typeof COURSE_STANCES)[number];

/** A known bug: a common mistake with a name. */
export interface Bug extends BugText {
  readonly kind: BugKind;
  readonly course: CourseStance;
  /** In how many ways a program can have the bug, at least 1. Each is tried. */
  readonly variants: number;
  /** False if no dump or digest can ever show the bug. It is listed only to inform. */
  readonly is_observable: boolean;
}

/** The bugs of one kind, in the order of the catalogue. */
export function bugsOf(bugs: readonly Bug[], kind: BugKind): readonly Bug[] {
  return bugs.filter((bug) => bug.kind === kind);
}

/** One way to have a bug. `variant` counts from 0. */
export interface BugVariant {
  readonly bug: string;
  readonly variant: number;
}

/** All ways to have a bug. */
export function variantsOf({ id, variants }: Bug): BugVariant[] {
  return Array.from({ length: variants }, (_, variant) => ({ bug: id, variant }));
}

/** A bug with a wrong set of rules or a wrong layout for each variant. */
export type BugDefinition<R> = Omit<BugText, "effect"> &
  ({ readonly effect: string } | { readonly unsafe: string }) & {
    readonly variants: readonly [R, ...R[]];
    /** Default: `forbidden`. */
    readonly course?: CourseStance;
    /** Default: true. */
    readonly is_observable?: boolean;
  };

/** Turns a declared bug into a row of the catalogue. */
export function toCatalogueEntry<R>(
  kind: BugKind,
  { variants, is_observable = true, course = "forbidden", ...text }: BugDefinition<R>,
): Bug {
  const effect = "effect" in text ? text.effect : `Unsafe: ${text.unsafe}`;
  return { ...text, effect, kind, course, variants: variants.length, is_observable };
}

/** The catalogue of a lab's own bugs. */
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

/** Returns a function that builds one set of rules per variant, by overriding some of the correct rules. */
export function withChanges<R extends object>(correctRules: R) {
  return (first: Partial<R>, ...others: readonly Partial<R>[]): readonly [R, ...R[]] => [
    { ...correctRules, ...first },
    ...others.map((change) => ({ ...correctRules, ...change })),
  ];
}

/** The rules or layout of a variant. Throws an Error if it doesn't exist, since ids come from the catalogue. */
export function resolveVariant<R>(
  bugs: readonly BugDefinition<R>[],
  { bug, variant }: BugVariant,
): R {
  const bugVariant = bugs.find(({ id }) => id === bug)?.variants[variant];
  if (bugVariant === undefined) throw new Error(`${bug} has no variant ${variant} here`);
  return bugVariant;
}

/** The rules of a program that has several bugs. If two change the same rule, the later one wins. */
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

/** A wrong way to write a state: a known bug or a mutation of the layout. */
export type WrongEncoding = BugVariant | ByteChange;

/** The layout for a wrong encoding, or the correct layout if `encoding` is undefined. */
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
 * A likely misreading of the specification that no mutation of our sources can simulate, for example another order of the steps
 * of a tick. A lab declares the misreadings that it can run.
 */
export interface Misreading {
  /** Stable, in kebab case. */
  readonly id: string;
  /** One sentence: what exactly the program does wrong. */
  readonly sentence: string;
  /** The misread rule in a word or two, for example `seq` or `Cluster loop`. */
  readonly where: string;
  /** The misread section, for example `kernel.md, "Ticks and messages"`. */
  readonly section: string;
}

/** Finds a misreading by its id. Throws an Error if the lab doesn't have it. */
export function misreadingOf<T extends Misreading>(all: readonly T[], id: string): T {
  const match = all.find((bug) => bug.id === id);
  if (match === undefined) throw new Error(`unknown misreading ${id}`);
  return match;
}
