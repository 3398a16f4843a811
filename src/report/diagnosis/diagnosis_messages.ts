import { hexOffset } from "../../base/hex.ts";
import { plural } from "../../base/text/plural.ts";
import { withoutFullStop } from "../../base/text/sentences.ts";
import type { SearchPart, SkippedSearch, SkipReason } from "../../diagnose/dump/budget.ts";
import type { DifferenceShape } from "../../diagnose/dump/difference_shape.ts";
import type { PartialMatch } from "../../diagnose/dump/dump_scorer.ts";
import type { Diagnosis, Finding, FindingEvidence, NextRun } from "../../diagnose/findings.ts";
import { REQUIRED_PREDICTIONS } from "../../diagnose/findings.ts";
import type { MutationDescription } from "../../diagnose/hypotheses/hypotheses.ts";
import { fixOf } from "../../diagnose/transport/corruption_bugs.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { courseMarkOfInvariant, differenceOf } from "../../labs/parts/course.ts";
import { isNotADumpRow } from "../../labs/parts/runbook.ts";
import { describeNeededFlags, findNeededFlags, type NeededFlags } from "../course/needed_flags.ts";
import { describeBugDivergence, describeHarm } from "../runs/effect_messages.ts";
import type { ChangeDocument, DiagnosisDocument, FindingDocument } from "../schema.ts";
import { IN_ANOTHER_ORDER } from "../text_parts/phrases.ts";
import { listDetailFields } from "./detail_fields.ts";
import { brokenBy, brokenId, describeEquivalentMutations } from "./mutation_messages.ts";
import { stallDocument } from "./stall_messages.ts";
import { describeSteps } from "./step_messages.ts";
import { describeFailures } from "./tried_messages.ts";

/** `program` is the command line that wrote the submission. */
export function diagnosisDocument(
  lab: Lab,
  diagnosis: Diagnosis,
  program?: string,
): DiagnosisDocument {
  const { findings, shared, told_apart_by, foretold, next, tried, left_out } = diagnosis;
  return {
    findings: findings.map((finding) => findingDocument(lab, finding, program)),
    shared: { ...shared },
    ...(diagnosis.stall && { stall: stallDocument(lab, diagnosis.stall, findings) }),
    told_apart_by: [...told_apart_by],
    decided_by: diagnosis.decided_by ?? null,
    ...(diagnosis.decided_by_published && { decided_by_published: diagnosis.decided_by_published }),
    ...findNeededFlags(lab, diagnosis.decided_by ?? told_apart_by[0]),
    ...(foretold !== null && foretold.runs > 0 && { foretold: { ...foretold } }),
    next: next && {
      ask: next.kind,
      id: "id" in next ? next.id : null,
      why: describeNext(lab, next),
    },
    tried: { ...tried },
    left_out: left_out.map(leftOutDocument),
    ...(diagnosis.unreadable !== undefined && { unreadable: diagnosis.unreadable }),
  };
}

/** The evidence for a known bug that reproduces all of a program's states, but not its events. */
export const SIMILAR_BUG_EVIDENCE =
  "reproduces your program's states but not its messages, so the real cause is only similar";

export function findingDocument(lab: Lab, finding: Finding, program?: string): FindingDocument {
  const { certainty, bugs, changes, changes_total, support, confirm } = finding;
  const memberIds = finding.members?.map(({ bugs, changes }) => (bugs[0] ?? changes[0])?.id);
  const broken = bugs.length < 2 ? (memberIds?.join("+") ?? brokenId(lab, changes)) : null;
  const isSimilar = certainty === "consistent" && support.kind === "evidence";
  const detail_fields = listDetailFields(lab, finding);
  return {
    certainty,
    bug: bugs[0]?.id ?? null,
    with:
      bugs
        .slice(1)
        .map(({ id }) => id)
        .join(" with ") || null,
    detail: null,
    ...describeFinding(lab, finding, program),
    evidence: isSimilar ? SIMILAR_BUG_EVIDENCE : describeSupport(lab, support),
    gives: reproducedExtent(support),
    ...(support.kind === "published" && { gives_published: "all" }),
    ...(detail_fields.length > 0 && { detail_fields }),
    ...(finding.isWeak && { is_weak: true }),
    runbook: support.kind === "runbook" ? support.row.id : null,
    ...(bugs.length === 1 && { runbook_row: bugs[0]?.runbook }),
    breaks: bugs.length < 2 ? brokenBy(lab, changes) : null,
    breaks_id: support.kind === "shape" ? support.shape.kind : broken,
    changes: changes.map(changeDocument),
    changes_total,
    confirm: [...confirm],
    ...(finding.effects && effectsDocument(lab, finding.effects, bugs)),
  };
}

export function effectsDocument(
  lab: Lab,
  { scenario, parameters, departure, harm }: NonNullable<Finding["effects"]>,
  bugs: readonly Bug[],
): Pick<FindingDocument, "departure" | "harm"> {
  const { step, first, is_lasting, right: expected, wrong: actual, fields } = departure;
  // Say "change", not "bug", for a mutation or for a rule that the course allows.
  const noun = bugs.length === 0 || differenceOf(lab, ...bugs) ? "change" : "bug";
  const sentences = describeBugDivergence(lab, departure, scenario, noun);
  return {
    departure: {
      scenario,
      ...(scenario === null && { parameters }),
      step,
      first,
      is_lasting,
      expected,
      actual,
      fields: [...fields],
      sentences,
    },
    ...(harm && {
      harm: {
        scenario: harm.scenario,
        parameters: Object.fromEntries(harm.query),
        step: harm.step,
        invariant: harm.invariant,
        ...courseMarkOfInvariant(lab, harm.invariant),
        sentence: describeHarm(lab, harm, noun),
      },
    }),
  };
}

/** Drops `rule`, which is only needed to describe the mutation. */
export function changeDocument({ rule: _, ...change }: MutationDescription): ChangeDocument {
  return change;
}

/** How much of a submission a cause reproduces; null if it was recognised without a run. */
function reproducedExtent(support: FindingEvidence): FindingDocument["gives"] {
  switch (support.kind) {
    case "same-bytes":
      return "dump";
    case "same-hash":
      return "hash";
    case "final-dumps":
    case "evidence":
      return "output";
    case "listing":
      return support.until === null ? "output" : "part";
    case "short-runs":
    case "one-run":
    case "published":
    case "partial":
      return "part";
    default:
      return null;
  }
}

type FindingText = Pick<FindingDocument, "kind" | "title" | "explanation" | "fix"> &
  Partial<Pick<FindingDocument, "detail" | "difference">>;

function describeFinding(
  lab: Lab,
  { bugs, changes, members, support }: Finding,
  program?: string,
): FindingText {
  if (members) return joinCauseTexts(members.map((member) => describeBugsOrMutations(lab, member)));
  if (support.kind === "runbook") {
    return {
      kind: null,
      title: `The usual cause for runbook row "${support.row.where}"`,
      explanation: support.row.culprit,
      fix: isNotADumpRow(support.row.id)
        ? "Check the file name, and send the dump itself."
        : `Find the first wrong ${lab.step_name}: run assay bisect, or POST /v1/labs/${lab.id}/bisect.`,
    };
  }
  if (support.kind === "undone") {
    const [{ title }, fix] = [support.bug, fixOf(support.bug, program)];
    return { kind: null, title, explanation: `${title}, and something else is wrong too.`, fix };
  }
  if (support.kind === "other-magic") {
    const { lab: other, scenario } = support;
    return {
      kind: "transport",
      title: `A dump of ${other.name}`,
      explanation: `This is a dump of ${other.name}${scenario === null ? "" : `, probably of scenario ${scenario.id}`}, not of ${lab.name}.`,
      fix: `Verify it with --lab ${other.id}${scenario === null ? "" : ` --scenario ${scenario.id}`}, or at /v1/labs/${other.id}/verify.`,
    };
  }
  if (support.kind === "shape") return { kind: null, ...describeShape(support.shape) };
  const text = describeBugsOrMutations(lab, { bugs, changes }, program);
  if (support.kind !== "other-steps") return text;
  const { matches: matchingSteps, asked } = support;
  if (matchingSteps.includes(-1) && asked > 1)
    return {
      ...text,
      fix: `This is the initial state. Check that your program runs its ${lab.step_name}s and makes its first state change.`,
    };
  if (matchingSteps.some((step) => step === asked - 1 || step === asked + 1)) return text;
  return { ...text, fix: "Check whether your run ends there, or stops making progress." };
}

/** Describes a combination of bugs or mutations as one cause. */
export function joinCauseTexts(texts: readonly Omit<FindingText, "detail">[]): FindingText {
  const differences = texts.map(({ difference }) => difference);
  const difference = differences.includes("open") ? "open" : "taught";
  return {
    kind: texts.every(({ kind }) => kind === "encoding") ? "encoding" : "protocol",
    ...(!differences.includes(undefined) && { difference }),
    title: texts.map(({ title }) => withoutFullStop(title)).join(" + "),
    explanation: texts.map(({ explanation }) => explanation).join(" Also: "),
    fix: texts.map(({ fix }) => fix).join(" Also: "),
  };
}

/** Describes the known bugs or, if there are none, the equivalent mutations. */
export function describeBugsOrMutations(
  lab: Lab,
  { bugs, changes }: Pick<Finding, "bugs" | "changes">,
  program?: string,
): FindingText {
  const [firstChange] = changes;
  if (bugs.length > 0 || firstChange === undefined) {
    const of = (text: (bug: Bug) => string, between = " Also: "): string =>
      bugs.map(text).join(between);
    const difference = differenceOf(lab, ...bugs);
    return {
      kind: bugs[0]?.kind ?? null,
      ...(difference && { difference }),
      title: of(({ title }) => title, " + "),
      explanation: of(({ description }) => description),
      fix: of((bug) => fixOf(bug, program)),
    };
  }
  const { title, sentence, detail, fix } = describeEquivalentMutations(lab, firstChange, changes);
  return {
    kind: firstChange.of === "layout" ? "encoding" : "protocol",
    title,
    explanation: sentence,
    detail,
    fix,
  };
}

function describeShape(shape: DifferenceShape): Omit<FindingText, "kind"> & Partial<FindingText> {
  switch (shape.kind) {
    case "other-order": {
      const { list, key, isAll } = shape;
      const how = key?.isText ? "as bytes" : "ascending";
      return {
        kind: key !== null && isAll ? "encoding" : null,
        title:
          key === null
            ? `The order of ${list} is wrong`
            : `The dump doesn't sort ${list} by ${key.name}`,
        explanation: isAll
          ? `Your dump has the same elements of ${list}, ${IN_ANOTHER_ORDER}.`
          : `Your dump has ${list} ${IN_ANOTHER_ORDER}, and something else differs too.`,
        fix:
          key === null
            ? `Check the order in which your program appends to ${list} and writes it.`
            : `Sort ${list} by ${key.name}, ${how}, before you write the dump. Hash maps aren't sorted.`,
      };
    }
    case "impossible":
      return {
        kind: "encoding",
        title: `This ${shape.field} is impossible`,
        explanation: `The dump can't be parsed with the value ${shape.actual}, but can with ${shape.expected}.`,
        fix: `Check the line that writes ${shape.field}, and whether the file was changed afterwards.`,
      };
    case "damaged-byte": {
      const bits = shape.bits === 1 ? "one bit" : `${shape.bits} bits`;
      return {
        title: "One corrupted byte",
        explanation: `The only difference is ${bits} at ${hexOffset(shape.offset)}. That suggests corruption in transit or in memory, rather than a logic bug.`,
        fix: "Rerun the program, then try a memory checker. Compare the dump's hash before and after transfer.",
      };
    }
    case "other-parameter": {
      const { scenario, flag, parameter, expected, actual } = shape;
      const things = actual === 1 ? parameter.replace(/s$/, "") : parameter;
      return {
        title: `The program misreads ${flag}, or ran another scenario`,
        explanation: `The dump has ${actual} ${things}, but ${scenario === null ? "this scenario" : `scenario ${scenario}`} has ${flag} ${expected}.`,
        fix: `Specify the scenario that the program ran, or check that it reads ${flag} ${expected}.`,
      };
    }
    case "whole-kind":
      return {
        ...describeWrongKind(shape.field_kind),
        explanation: `All ${shape.fields} ${shape.field_kind} fields are wrong, and nothing else is.`,
      };
  }
}

export function describeWrongKind(kind: string): Pick<FindingText, "title" | "fix"> {
  return {
    title: "One kind of field is wrong everywhere",
    fix: `Check how ${kind} is set and written.`,
  };
}

export function describeDecidingScenario(scenario: string, needed: NeededFlags): string {
  return `Run scenario ${scenario} to tell the possible causes apart.${describeNeededFlags(needed)}`;
}

function describeNext(lab: Lab, next: NextRun): string {
  switch (next.kind) {
    case "listing":
      return `Run assay bisect to find the first wrong ${lab.step_name}.`;
    case "scenario":
      return describeDecidingScenario(next.id, findNeededFlags(lab, next.id));
    case "suite":
      return `Run the ${next.id} suite with --digests and --events to prove or rule out this cause.`;
    case "events":
      return "Another cause could produce the same states with different messages. To rule that out, print them with --events, in Assay's format.";
    case "fresh":
      return next.runs < REQUIRED_PREDICTIONS.runs
        ? `Run assay explain to prove the cause, which takes ${REQUIRED_PREDICTIONS.runs} correct predictions in new scenarios (${next.runs} so far).`
        : `All ${next.runs} predictions in new scenarios were correct, but your program fails only ${next.wrong} of those scenarios; a proof needs ${REQUIRED_PREDICTIONS.wrong}.`;
  }
}

/**
 * Describes a finding's evidence, without a full stop. For a simulated cause, it starts with a verb
 * (`reproduces your dump exactly`); otherwise it is a complete sentence.
 */
function describeSupport(lab: Lab, support: FindingEvidence): string {
  switch (support.kind) {
    case "same-bytes":
      return `reproduces your dump exactly${support.isIntact ? ". The dump is otherwise correct" : ""}`;
    case "same-hash":
      return "reproduces your hash exactly";
    case "empty":
      return "0 bytes were received";
    case "empty-hash":
      return "this is the hash of 0 bytes: did the program run?";
    case "prefix":
      return `your dump matches the first ${support.size_bytes} of the ${support.of_bytes} expected bytes`;
    case "listed-hash": {
      const { id, title } = support.scenario;
      return `it is correct for ${support.lab.id} scenario ${id} (${title})`;
    }
    case "other-magic": {
      const { lab: other, scenario } = support;
      const like = scenario && `; the most similar scenario is ${scenario.id} (${scenario.title})`;
      return `it begins like a ${other.id} dump${like ?? ""}`;
    }
    case "other-scenarios": {
      const matches = support.matches.map(({ what, scenario }) => `${what}: ${scenario.flags}`);
      return `it is correct for ${matches.join("; and for ")}`;
    }
    case "other-steps":
      return `it is the correct state ${describeSteps(support.matches, lab.step_name, support.total)}`;
    case "final-dumps":
      return `reproduces your final state in all ${support.scenarios} scenarios; digests were not compared`;
    case "evidence":
      return describeExtent(support, lab.step_name);
    case "listing":
      return support.until === null
        ? "reproduces every line of your output"
        : `reproduces your output before ${lab.step_name} ${support.until}, including its first wrong line${support.isCutShort ? `; later ${lab.step_name}s were not compared` : ", but not the rest"}`;
    case "short-runs":
      return `reproduces your output in all ${support.runs} runs of up to ${plural(support.steps, lab.step_name)}, ${describeFailures(support.wrong_runs, support.runs)}. It doesn't reproduce every longer run`;
    case "one-run":
      return `reproduces your output in a failing run of ${plural(support.steps, lab.step_name)}. It doesn't reproduce every run`;
    case "published":
      return `reproduces your hashes in the ${plural(support.scenarios, "published scenario")}, ${describeFailures(support.wrong_scenarios, support.scenarios)}`;
    case "partial":
      return describeExplanation(support.explanation);
    case "shape":
      if (support.shape.kind === "other-order" && support.shape.isAll) {
        return "apart from the order, your dump is correct";
      }
      return "Assay inferred this from the differences, but couldn't reproduce your dump";
    case "undone":
      return "your dump starts correctly once that is undone";
    case "runbook":
      return "the first difference is there, but Assay couldn't reproduce your dump";
  }
}

type EvidenceSupport = Extract<FindingEvidence, { readonly kind: "evidence" }>;

/**
 * Says what a cause reproduces: `reproduces your program's states in 6 scenarios, …`. It avoids the
 * word "output", because a program may print things that weren't compared.
 */
function describeExtent(
  { extent, observedCount, hasShorterRuns }: EvidenceSupport,
  stepName: string,
): string {
  const { scenarios, wrong_scenarios, whole, states, wrong_states } = extent;
  const dumps = scenarios === 1 ? "final dump" : "final dumps";
  const what = `reproduces your program's ${whole + states > 0 ? "states" : dumps}`;
  const failing = describeFailures(wrong_scenarios, scenarios);
  const unit = hasShorterRuns ? "run" : "scenario";
  if (scenarios < observedCount)
    return `${what} in the ${plural(scenarios, unit)} tried (out of ${observedCount}), ${failing}`;
  if (scenarios > 1) return `${what} in ${plural(scenarios, unit)}, ${failing}`;
  return states > 1
    ? `${what} after each of ${states} ${stepName}s, including ${plural(wrong_states, "wrong state")}`
    : what;
}

function describeExplanation({ differing, first }: PartialMatch): string {
  if (first === null) return "reproduces your whole dump, but writes more bytes after it";
  return differing === 1
    ? `explains every wrong field except ${first}`
    : `explains the first wrong field, but not ${differing} others, starting with ${first}`;
}

const PARTS: Readonly<Record<Extract<SearchPart, string>, string>> = {
  "every-bug": "known bugs",
  pairs: "pairs of bugs",
  states: "the other states of the run",
  "near-states": "the states just before and after it",
  "more-states": "some states of the run",
  "extra-step": "a run that is one step too long",
  "more-scenarios": "some other scenarios",
  "more-pairs": "some pairs of bugs",
  "more-carriers": "some kinds of corruption in transit",
  "more-hashes": "some hashes",
  "every-change": "mutations",
  "more-changes": "some mutations",
  "every-hypothesis": "known bugs and mutations",
  "more-hypotheses": "some known bugs and mutations",
  "more-observations": "some of the scenarios",
  "more-events": "the events of some scenarios",
  "more-sets": "some combinations of mutations",
  "more-lines": "the later lines",
  effects: "the cause's effects",
};

const REASONS: Readonly<Record<SkipReason, string>> = {
  "work-spent": "the work limit was reached",
  "bytes-spent": "the byte limit was reached",
  "beyond-limit": "they need too much work or memory",
  "large-dump": "the dump is too large",
  "unkept-submission": "your dump is too large",
  "many-steps": "the run is too long",
  "large-run": "the run is too long",
  "small-budget": "this oracle has a small diagnosis budget; assay verify and the web UI try more",
  "not-closer": "the search adds changes only while they bring it closer to your program's output",
  ended: "it was stopped early",
};

export function leftOutDocument({ what, why }: SkippedSearch): { what: string; why: string } {
  return { what: describePart(what), why: REASONS[why] };
}

function describePart(part: SearchPart): string {
  if (typeof part === "string") return PARTS[part];
  if ("scenario" in part) return part.scenario;
  const bugs = part.bugs.join(" with ");
  return part.reading === null ? bugs : `${bugs}, variant ${part.reading}`;
}
