import { plural } from "../../base/text/plural.ts";
import type { Exam, SharedProperty } from "../exam/exam.ts";
import { idOfCase } from "../exam/summary.ts";

/** What the failing cases of an exam share. It is a fact about them, whatever the cause and whose rules the program has. */
export interface Pattern {
  readonly kind: "hash" | "catch-up" | "property";
  readonly sentences: readonly string[];
  /** What to check. */
  readonly fix: string;
  /** The case that shows it best, if one does. */
  readonly case?: string | undefined;
  /** Whether only the first wrong state says who is wrong, and in which field. */
  readonly needsDivergence?: boolean;
}

export function patternOf(exam: Exam): Pattern | null {
  const { conclusion, shared_property: property } = exam;
  const unhashed = findWrongHash(exam);
  if (unhashed !== null) {
    const fact = `${unhashed.sentence} So the simulation is correct there.`;
    const ofLength = property?.kind === "dump-length" ? describeProperty(property) : null;
    const fix = ofLength?.fix ?? "Check your SHA-256, and that it gets exactly the dump's bytes.";
    const sentences = [fact, ...(ofLength?.sentences ?? [])];
    return { kind: "hash", sentences, fix, case: unhashed.case };
  }
  const found = conclusion?.catch_up;
  if (found !== undefined) {
    const needsDivergence = found.kind === "digests";
    return { ...found, kind: "catch-up", sentences: [found.message], needsDivergence };
  }
  return property === undefined ? null : { kind: "property", ...describeProperty(property) };
}

/** A hash or a digest that isn't that of the program's correct dump. */
function findWrongHash(exam: Exam): { sentence: string; case?: string | undefined } | null {
  const unhashed = exam.cases.find(
    ({ trouble, dump_fault }) => trouble !== null && dump_fault === "other-hash",
  );
  if (unhashed !== undefined) {
    const sentence = `The dump of ${idOfCase(exam, unhashed)} is correct, but the printed hash isn't its hash.`;
    return { sentence, case: unhashed.name };
  }
  const divergence = exam.conclusion?.first_fault;
  return divergence?.is_digest ? divergence : null;
}

function describeProperty(property: SharedProperty): Pick<Pattern, "sentences" | "fix"> {
  const { kind, flag, bits, failing, lacking } = property;
  const [all, others] = [`All ${failing} failing cases`, plural(lacking, "case")];
  if (kind === "large-number") {
    return {
      sentences: [`${all} have ${flag} of 2^${bits} or more; the ${others} below that pass.`],
      fix: `Check how ${flag} is parsed, stored and mixed in.`,
    };
  }
  return {
    sentences: [
      `${all} have a dump whose length is 55 to 63 modulo 64; the ${others} with other lengths pass.`,
    ],
    fix: "Check the padding of your SHA-256: from 56 bytes in the last block on, the length needs another block.",
  };
}
