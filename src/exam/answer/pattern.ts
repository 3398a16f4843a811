import { allOf, plural } from "../../base/text/plural.ts";
import { capitalise } from "../../base/text/sentences.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import { hasMalformedHash, idOfCase } from "../case_facts.ts";
import type { Case, CatchUpFinding, Exam, ReplicationFinding, SharedProperty } from "../exam.ts";

/**
 * Something that an exam's failing cases have in common. It is observed directly, so it holds
 * whatever the cause is, and whichever rules the program follows.
 */
export interface Pattern {
  readonly kind: "hash" | "dump" | "catch-up" | "replication" | "property";
  readonly sentences: readonly string[];
  readonly fix: string;
  /** The case that best illustrates the pattern, if any. */
  readonly case?: string | undefined;
  /** Whether the log also needs the first wrong state, to identify the node and the field. */
  readonly needsDivergence?: boolean;
}

/** The patterns found in an exam, by kind. leads.ts chooses which one to show. */
export type Patterns = { readonly [Kind in Pattern["kind"]]?: Pattern | undefined };

const CORRECT_THERE = "So your simulation is correct there.";

export function findPatterns(exam: Exam): Patterns {
  const { conclusion, shared_property: property } = exam;
  return {
    hash:
      findWrongHash(exam) ??
      findWrongPortHash(exam) ??
      findWrongDigest(conclusion?.first_fault, property),
    dump: findWrongDumpOutput(exam),
    "catch-up": conclusion?.catch_up && describeCatchUp(conclusion.catch_up),
    replication: conclusion?.replication && describeReplication(conclusion.replication),
    property: property && { kind: "property", ...describeProperty(property) },
  };
}

/** Detects a program that writes the correct dump, but prints a hash that doesn't match it. */
function findWrongHash(exam: Exam): Pattern | undefined {
  const wrongHashCase = exam.cases.find(
    ({ trouble, dump_fault }) => trouble !== null && dump_fault === "other-hash",
  );
  if (wrongHashCase === undefined) return undefined;
  const sentence = `The dump of ${idOfCase(exam, wrongHashCase)} is correct, but the printed hash doesn't match it. ${CORRECT_THERE}`;
  return { ...describeWrongHash(sentence, exam.shared_property), case: wrongHashCase.name };
}

/**
 * Detects a program whose hashes are all correct, but whose --dump writes other bytes. The hash and
 * the dump come from separate runs, so this says nothing about a program whose output varies.
 */
function findWrongDumpOutput({ cases, differing_runs }: Exam): Pattern | undefined {
  const isShown = ({ outcome, is_only_dump_wrong }: Case) =>
    outcome === "failed" && is_only_dump_wrong;
  if (differing_runs || !cases.some(isShown) || cases.some(mayHaveWrongHash)) return undefined;
  return {
    kind: "dump",
    sentences: ["Every printed hash is correct, so only the output of --dump is wrong."],
    fix: "Check how --dump is written and passed on: it must be exactly the bytes that you hash.",
  };
}

export function mayHaveWrongHash(testCase: Case): boolean {
  const { report, listing, is_only_dump_wrong } = testCase;
  if (hasMalformedHash(testCase) || listing?.verdict === "mismatch") return true;
  return report !== null && report.verdict !== "match" && !is_only_dump_wrong;
}

/**
 * Detects a wrong hash in a cross exam, where a second program with the same dump hashes it
 * correctly.
 */
function findWrongPortHash(exam: Exam): Pattern | undefined {
  const example = exam.cases.find(({ is_example }) => is_example);
  for (const testCase of example ? [example] : exam.cases) {
    const failure = testCase.cross?.own_failures?.find(({ same_dump_as }) => same_dump_as);
    if (failure === undefined || testCase.outcome !== "failed") continue;
    const { name, same_dump_as } = failure;
    const sentence = `In ${idOfCase(exam, testCase)}, the dumps of ${same_dump_as} and ${name} agree, but ${name} prints a hash that doesn't match them.`;
    return { ...describeWrongHash(sentence, exam.shared_property), case: testCase.name };
  }
  return undefined;
}

/** Detects a program that writes the correct dump, but prints a digest that doesn't match it. */
function findWrongDigest(
  divergence: RunDivergence | undefined,
  property?: SharedProperty,
): Pattern | undefined {
  if (!divergence?.is_digest) return undefined;
  const { sentence, digest_shift, case: name } = divergence;
  if (digest_shift === undefined)
    return { ...describeWrongHash(`${sentence} ${CORRECT_THERE}`, property), case: name };
  const fix =
    "Check when --digests hashes the state: line N must hold the hash of the --dump-after N output.";
  return { kind: "hash", sentences: [sentence], fix, case: name };
}

function describeWrongHash(sentence: string, property: SharedProperty | undefined): Pattern {
  const padding = property?.kind === "dump-length" ? describeProperty(property) : null;
  return {
    kind: "hash",
    sentences: [sentence, ...(padding?.sentences ?? [])],
    fix: padding?.fix ?? "Check your SHA-256, and that you hash exactly the dump's bytes.",
  };
}

function describeCatchUp({ kind, message, ...finding }: CatchUpFinding): Pattern {
  return {
    ...finding,
    kind: "catch-up",
    sentences: [message],
    needsDivergence: kind === "digests",
  };
}

function describeReplication({ message, ...finding }: ReplicationFinding): Pattern {
  return { ...finding, kind: "replication", sentences: [message] };
}

function describeProperty(property: SharedProperty): Pick<Pattern, "sentences" | "fix"> {
  const { kind, flag, bits, failing, lacking } = property;
  const [all, others] = [capitalise(allOf(failing, "failing cases")), plural(lacking, "case")];
  if (kind === "large-number") {
    return {
      sentences: [
        `${all} have ${flag} of 2^${bits} or more; the ${others} with smaller values pass.`,
      ],
      fix: `Check how ${flag} is parsed, stored and mixed in.`,
    };
  }
  return {
    sentences: [
      `${all} have a dump whose length is 55 to 63 modulo 64; the ${others} with other lengths pass.`,
    ],
    fix: "Check your SHA-256 padding: if the last block has 56 bytes or more, the length needs an extra block.",
  };
}
