import type { Run } from "../../labs/lab.ts";
import { MutantAborted } from "../../labs/mutations/run.ts";
import { OutOfFuel } from "../../labs/mutations/switch.ts";

/** Matches JavaScript's results for an out-of-bounds read and for a division with a remainder. */
const JS_ARTEFACTS = /undefined|NaN|-?Infinity|\d+\.\d{9,}/g;

/**
 * A node's log is read backwards, so positions should decrease. After this many that don't, the log
 * is assumed to be cyclic.
 */
const MAX_REPEATS = 10_000;

/**
 * Replaces values such as `undefined` and `NaN` with `?`, because a typed program could never
 * produce them.
 */
function sanitise<T>(value: T): T;
function sanitise(value: unknown): unknown {
  if (value === undefined) return "?";
  if (typeof value === "number") return Number.isInteger(value) ? value : "?";
  if (typeof value === "string") return value.replace(JS_ARTEFACTS, "?");
  if (value === null || typeof value !== "object") return value;
  if (Array.isArray(value)) return value.map(sanitise);
  const copy: Record<string, unknown> = { ...value };
  for (const name in copy) copy[name] = sanitise(copy[name]);
  return copy;
}

/**
 * Explains the abort of a mutant that produces a dump, but crashes or hangs when its messages or
 * logs are read.
 */
function wrapMutantError(error: unknown): unknown {
  const message = "with this change, Assay's simulation crashes or takes too long";
  return error instanceof MutantAborted ? new Error(message, { cause: error }) : error;
}

/** Wraps a mutant's run so that its events and state are safe to display. Dumps are unchanged. */
export function displayableRun(run: Run): Run {
  return {
    steps: run.steps,
    get step_index() {
      return run.step_index;
    },
    get messages() {
      return run.messages;
    },
    observe: (observer) => run.observe(observer && ((event) => observer(sanitise(event)))),
    observeSends: (observer) =>
      run.observeSends?.(observer && ((sent) => observer(sanitise(sent)))),
    step() {
      try {
        run.step();
      } catch (error) {
        throw wrapMutantError(error);
      }
    },
    dump: (encoding) => run.dump(encoding),
    digestInput: (encoding) => run.digestInput(encoding),
    digestParts: (encoding) => run.digestParts(encoding),
    scope: () => sanitise(run.scope()),
    hidden: () => sanitise(run.hidden?.() ?? []),
    *log(node, last) {
      let [repeats, place] = [0, Infinity];
      try {
        for (const entry of run.log?.(node, last) ?? []) {
          if (!(entry.place < place) && ++repeats > MAX_REPEATS)
            throw new MutantAborted(new OutOfFuel());
          place = entry.place;
          yield sanitise(entry);
        }
      } catch (error) {
        throw wrapMutantError(error);
      }
    },
    violations: () => run.violations(),
    release: () => run.release?.(),
  };
}
