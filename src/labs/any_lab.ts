import type { Provenance } from "./expected.ts";

/**
 * What every lab offers, whatever its kind. src/api/routes/offered_lab.ts has what the API asks of it, src/cli/exam/examine.ts what
 * an exam asks, src/cli/bisection/bisection.ts what a bisection asks. Diagnosis, traces and events need a simulation. There are
 * three kinds:
 *
 * - a simulated lab computes the right dump (src/front_door/local_checker.ts). It also knows bugs and events: labs/lab.ts;
 * - a recorded one has it in files (src/diagnose/recorded/recorded_lab.ts), from a folder or an oracle;
 * - a reference program writes it when it is asked (src/cli/lab_folder/right_dumps.ts).
 */
export interface AnyLab<Case> {
  /** The right dump of a case: the final one, or that after a step. */
  dumpOf(one: Case, after?: number | null): Promise<RightDump>;
  /** The right digest of each step; null if nobody knows them. */
  digestsOf(one: Case): Promise<DigestList | null>;
  /** Lists the fields of a dump with their values; null without a layout. */
  readonly annotate: ((dump: Uint8Array) => Iterable<string>) | null;
  /** Fields that may differ, such as `saved_at`. If there are any, a different hash proves nothing. */
  readonly ignored: readonly string[];
}

/** A right dump, and where it comes from. */
export interface RightDump {
  readonly dump: Uint8Array;
  readonly sha256: string;
  /** `recorded`: it is stored in the lab's folder. `reference`: the reference program has just written it. */
  readonly provenance: Provenance | "recorded" | "reference";
  /** The step after which it was taken; missing or null for the final dump. */
  readonly after?: number | null;
}

/** A word for the state after each step, as programs print them with `--digests`. */
export interface DigestList {
  readonly first: number;
  readonly words: readonly string[];
}
