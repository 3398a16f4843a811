import { plural } from "../../base/text/plural.ts";
import { shellWord } from "../../base/text/shell_word.ts";
import type { Lab } from "../../labs/lab.ts";
import { listed } from "../../labs/parts/narration.ts";
import { readReference } from "../../labs/parts/rule_id.ts";
import type { StepSummary } from "../../labs/trace/account.ts";
import { foretoldInWords, sureness } from "../diagnosis/diagnosis_text.ts";
import { sectionAddresses } from "../diagnosis/specification_address.ts";
import { stderrLines } from "../exam/summary.ts";
import { accountLines } from "../runs/trace_words.ts";
import { labelled } from "../words/labelled.ts";
import { DEFAULT_PORT, parameterOptions } from "../words/local_commands.ts";
import { visible } from "../words/visible.ts";
import type { ExplainAnswer, ExplainedChange, ExplainReport, Fault } from "./explain_schema.ts";
import { quotedRule } from "./quoted_rule.ts";

/** One page on a program, for a person: the cause, what goes wrong first, the shortest run that shows it, what to do next. */

const LISTED_RULES = 8;
const LISTED_EXPLANATIONS = 3;
const LISTED_EVENTS = 12;
const LISTED_FIELDS = 12;
const LISTED_FAULTS = 5;
const LISTED_RUNS = 8;

const HEADS: Readonly<Record<ExplainAnswer["status"], string>> = {
  ask: "OPEN",
  right: "MATCH",
  explained: "EXPLAINED",
  unexplained: "UNEXPLAINED",
};

/** A part of the page: a title and its lines. */
export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
}

/** Everything that `assay explain` has found. */
export function renderExplainText(lab: Lab, report: ExplainReport): string {
  return page(explainSections(lab, report));
}

/** The page of an answer alone, as the API gives it. */
export function renderAnswerText(lab: Lab, answer: ExplainAnswer): string {
  return page(answerSections(lab, answer));
}

export function page(sections: readonly Section[]): string {
  const blocks = sections.map(({ title, lines }) =>
    [visible(title), ...lines.map((line) => (line === "" ? "" : `  ${visible(line)}`))].join("\n"),
  );
  return `${blocks.join("\n\n")}\n`;
}

export function explainSections(lab: Lab, report: ExplainReport, isWhole = true): Section[] {
  const { answer } = report;
  const rules = new Quotes(report.rules);
  return [
    headOf(answer, report),
    ...crashSections(report),
    ...(answer === null ? [] : causeSections(answer, rules, report.assay)),
    ...faultSections(report, rules),
    ...(answer === null ? [] : placeSections(lab, answer, report)),
    ...programSections(report, isWhole ? LISTED_RUNS : 1),
  ];
}

export function answerSections(lab: Lab, answer: ExplainAnswer): Section[] {
  const { next } = answer;
  const rules = new Quotes({});
  const sections: Section[] = [
    headOf(answer, null),
    ...causeSections(answer, rules),
    ...placeSections(lab, answer, null),
    ...(next === null
      ? []
      : [
          {
            title: "run next, and send the output",
            lines: [next.why, ...next.scenarios.map(({ command }) => command)],
          },
        ]),
  ];
  const applied = answer.status === "right" ? [] : appliedSections(answer.first_wrong?.rules ?? []);
  const lines = sectionAddresses([...rules.quoted, ...applied], answer.page);
  return lines.length === 0 ? sections : [...sections, { title: "the rules in full", lines }];
}

/** The sections of the specification: each is quoted where it is named first. */
class Quotes {
  private readonly rules: ExplainReport["rules"];
  readonly quoted = new Set<string>();

  constructor(rules: ExplainReport["rules"]) {
    this.rules = rules;
  }

  /** A section by its name and, once, what it says. */
  of(section: string): string[] {
    const lines = this.quoted.has(section) ? [] : (this.rules[section] ?? []);
    this.quoted.add(section);
    return labelled("rule", section, ...lines.map((line) => `| ${line}`));
  }
}

/** The first line, and what was seen. */
export function headOf(answer: ExplainAnswer | null, report: ExplainReport | null): Section {
  const random = report?.differing_runs ?? null;
  if (random !== null) {
    const [fault] = report?.faults ?? [];
    const lines = [
      ...labelled("run twice", random.command),
      ...(fault === undefined
        ? []
        : [...labelled("one run", fault.sentence), ...quotedRule(fault.rule)]),
      "Often a hash map is iterated in its own order. Mend this first: no cause can be found before.",
    ];
    return { title: `BROKEN  ${random.message}`, lines };
  }
  if (answer === null) {
    const isBroken = (report?.trouble.length ?? 0) === 0 && report?.is_ended !== true;
    const title = isBroken
      ? "BROKEN  the program prints no hash as the contract asks, so nothing else was tried"
      : "TROUBLE  the program could not be run";
    return { title, lines: [] };
  }
  if (report?.faults[0]?.is_foundation) {
    const title = "BROKEN  a rule below the protocol is wrong: mend this first";
    return { title, lines: labelled("program", report.program) };
  }
  const { scenarios, wrong_scenarios, whole } = answer.seen;
  const states =
    whole === 0 ? "" : `; every state was seen in ${whole === scenarios ? "all" : whole}`;
  // A person who stopped it cannot send more.
  const isCutShort = report?.is_ended === true && answer.status === "ask";
  const crash = wrong_scenarios === 0 ? (report?.crash ?? null) : null;
  const title =
    crash !== null
      ? `TROUBLE  ${crashInWords(crash)}`
      : isCutShort
        ? "ENDED  stopped before any cause was tried"
        : answer.status === "right" && (report?.trouble.length ?? 0) > 0
          ? "TROUBLE  the program gave no answer in some scenarios; the others are right"
          : answer.status === "right" && (report?.faults.length ?? 0) > 0
            ? `${HEADS.unexplained}  every state is right in ${plural(scenarios, "scenario")}, but not every event`
            : `${HEADS[answer.status]}  ${answer.message}`;
  const seen = `${plural(scenarios, "scenario")}, ${wrong_scenarios} of them failing${states}`;
  if (report === null) return { title, lines: labelled("seen", seen) };
  const { program, beyond_suites, is_ended, unweighed } = report;
  return {
    title,
    lines: [
      ...labelled("program", program),
      ...labelled("seen", seen),
      ...(beyond_suites === 0
        ? []
        : labelled("beyond", beyondInWords(beyond_suites, wrong_scenarios, report.trouble.length))),
      ...(is_ended ? stoppedLines(answer, report) : []),
      ...(unweighed === 0
        ? []
        : labelled(
            "unchecked",
            `${plural(unweighed, "scenario")} that the program ran after the cause was found`,
          )),
    ],
  };
}

/** Why not everything was tried, what was not, and how to go on. The causes that were left out have lines of their own. */
export function stoppedLines(
  { next, left_out }: ExplainAnswer,
  { spent_budget }: ExplainReport,
): string[] {
  if (spent_budget === null) return labelled("stopped", "by Ctrl-C, before everything was tried");
  const more = Math.ceil((5 * spent_budget) / 2);
  return [
    ...labelled(
      "stopped",
      `the budget of ${spent_budget} s ran out. Use --budget ${more} to try more.`,
    ),
    ...(next === null || left_out.length > 0 ? [] : labelled("not tried", next.why)),
  ];
}

function beyondInWords(scenarios: number, wrong: number, unanswered: number): string {
  const found =
    wrong > 0 ? "the last one fails" : unanswered > 0 ? "the last one gave no answer" : "all right";
  return `all suites pass; then ${plural(scenarios, "more scenario")}, ${found}`;
}

type Crash = NonNullable<ExplainReport["crash"]>;

export function crashInWords({ scenarios, of, last_words, message }: Crash): string {
  return `the program crashes in ${scenarios} of ${plural(of, "scenario")}: ${last_words || message}`;
}

/** How the program crashes, in its own words, and the smallest command that shows it. */
function crashSections({ crash }: ExplainReport): Section[] {
  if (crash === null) return [];
  const { scenarios, of, message, stderr, command } = crash;
  return [
    {
      title: `the crash in ${scenarios} of ${plural(of, "scenario")}`,
      lines: [
        message,
        ...stderrLines(stderr).map((line) => line.trimStart()),
        ...labelled("rerun", command),
      ],
    },
  ];
}

/** Faults of the program itself: broken promises, missing flags, crashes. */
function programSections(
  { contract, lacks, trouble, differing_runs }: ExplainReport,
  listed: number,
): Section[] {
  // That the program is random was said first.
  const broken = contract.broken.filter(({ command }) => command !== differing_runs?.command);
  const unlisted = broken.length - listed;
  const lines = [
    ...broken
      .slice(0, listed)
      .flatMap(({ id, message, command }) => labelled("broken", `${id}: ${message}`, command)),
    ...(unlisted > 0 ? [`and ${plural(unlisted, "more broken rule")} of the contract`] : []),
    ...lacks.flatMap((flag) => labelled("lacks", `${flag}: ${LACKS[flag] ?? "it is optional"}`)),
    ...[...Map.groupBy(trouble, ({ message }) => message)].flatMap(([message, runs]) => {
      const more = runs.length - listed;
      return labelled(
        "trouble",
        message,
        ...runs.slice(0, listed).map(({ command }) => command),
        ...(more > 0 ? [`and ${more} more: the JSON report has them`] : []),
      );
    }),
  ];
  return lines.length === 0 ? [] : [{ title: "the program", lines }];
}

/** What more output would give. */
export const LACKS: Readonly<Record<string, string>> = {
  "--digests": "it would show where a run goes wrong first, and rule out more causes",
  "--events": "it would show the first wrong message, and tell apart bugs with the same states",
  "--dump-after": "it would show the fields of the first wrong state",
  "--dump": "it would show the fields that differ",
};

/** What explains everything that was seen; else what comes closest. */
function causeSections(answer: ExplainAnswer, rules: Quotes, assay = "assay"): Section[] {
  const { status, explanations, explanations_total, closest, tried, left_out } = answer;
  const effort = [
    ...labelled("tried", `${effortInWords(tried)}${foretold(answer)}`),
    ...left_out.flatMap(({ what, why }) => labelled("not tried", `${what} (${why})`)),
  ];
  const partial =
    closest === null
      ? []
      : [
          {
            title: "closest partial explanation",
            lines: [...changesLines(closest.changes, "likely", rules, assay), closest.sentence],
          },
        ];
  if (explanations.length === 0) {
    return status === "unexplained"
      ? [{ title: "cause", lines: ["not found", ...effort] }, ...partial]
      : partial;
  }
  const shown = explanations.slice(0, LISTED_EXPLANATIONS);
  const more = explanations_total - shown.length;
  const lines = [
    ...shown.flatMap(({ changes }, i) =>
      changesLines(changes, i > 0 ? "or" : surenessOf(answer), rules, assay),
    ),
    ...(more > 0 ? [`and ${more} more: the JSON report has them`] : []),
    ...effort,
  ];
  return [{ title: "cause", lines }, ...partial];
}

/** How sure the first cause is, in the word that an exam uses for it. */
export function surenessOf(answer: ExplainAnswer): string {
  const [first] = answer.explanations;
  return first === undefined ? "" : sureness(asFinding(first), answer.explanations_total === 1);
}

/** An explanation counts as a known bug if all its changes are. */
export function asFinding({ certainty, changes }: ExplainAnswer["explanations"][number]) {
  return {
    certainty,
    bug: changes.every((one) => one.bug !== null) ? (changes[0]?.bug ?? null) : null,
  };
}

function foretold({ explanations: [first] }: ExplainAnswer): string {
  return first === undefined || first.foretold.runs === 0
    ? ""
    : `; ${foretoldInWords(first.foretold)}`;
}

function changesLines(
  changes: readonly ExplainedChange[],
  label: string,
  rules: Quotes,
  assay: string,
): string[] {
  return changes.flatMap((change, i) => {
    const { bug, title, explanation, fix, section } = change;
    const about = bug === null ? explanation : `${bug}: ${title}`;
    return [
      ...labelled(i === 0 ? label : "and", about, ...(bug === null ? [] : [explanation])),
      // A page without a section says nothing.
      ...(section !== null && readReference(section) !== null ? rules.of(section) : []),
      ...labelled("fix", fix),
      ...(bug !== null && section === null ? labelled("more", `${assay} bugs ${bug}`) : []),
    ];
  });
}

export function effortInWords({ bugs, changes, sets }: ExplainAnswer["tried"]): string {
  const all = [plural(bugs, "known bug"), plural(changes, "single change")];
  return listed(sets === 0 ? all : [...all, `${plural(sets, "combination")} of them`]);
}

/** What goes wrong first by the program's own output; only the first fault is told with its surroundings. */
function faultSections({ faults, differing_runs }: ExplainReport, rules: Quotes): Section[] {
  // A random program's first fault is already told; its others are noise.
  if (faults.length === 0 || differing_runs !== null) return [];
  const shown = faults.slice(0, faults[0]?.is_foundation ? 1 : LISTED_FAULTS);
  const more = faults.length - shown.length;
  const lines = [
    ...shown.flatMap((fault, i) => [
      ...(i === 0 ? [] : [""]),
      ...faultLines(fault, rules, i === 0),
    ]),
    ...(more > 0 ? ["", `and ${more} more: the JSON report has them`] : []),
  ];
  return [{ title: "what goes wrong first", lines }];
}

function faultLines(fault: Fault, rules: Quotes, isFirst: boolean): string[] {
  const { sentence, section, lines, around, command, scenarios } = fault;
  return [
    sentence,
    ...[
      ...lines,
      ...(section === null ? [] : rules.of(section)),
      ...(isFirst ? around : []),
      ...labelled("rerun", command),
      ...labelled("seen in", plural(scenarios, "scenario")),
    ].map((line) => `  ${line}`),
  ];
}

/** Where it shows, how to run it again, and where to look next. */
function placeSections(lab: Lab, answer: ExplainAnswer, report: ExplainReport | null): Section[] {
  const { first_wrong: first, status } = answer;
  if (status === "right") {
    return report === null || report.trouble.length > 0 ? [] : [beyondSection(lab, report)];
  }
  if (first === null) return [];
  return [
    commandSection(lab, first, report),
    nextSection(lab, answer, first, report),
    stateSection(lab, first),
  ];
}

type First = NonNullable<ExplainAnswer["first_wrong"]>;

function commandSection(lab: Lab, { command, step }: First, report: ExplainReport | null): Section {
  const smallest = report?.smallest ?? null;
  const flags = command.slice(lab.program.length + 1);
  const own = report === null ? command : `${report.program} ${flags}`;
  return {
    title: "the shortest run that shows it",
    lines: [
      smallest?.command ?? own,
      ...(step === null || (smallest !== null && smallest.command !== own)
        ? []
        : [`${own} --dump-after ${step}`]),
    ],
  };
}

function nextSection(
  lab: Lab,
  { page: url }: ExplainAnswer,
  { scenario, step, query }: First,
  report: ExplainReport | null,
): Section {
  const named =
    scenario === null ? parameterOptions(Object.entries(query)) : `--scenario ${scenario}`;
  const program = report === null ? "PROGRAM" : shellWord(report.program);
  const around =
    step === null ? "" : ` --from ${Math.max(0, step - 2)} --until ${step + 1} --events`;
  const assay = report?.assay ?? "assay";
  return {
    title: "next",
    lines: [
      `${assay} bisect --lab ${lab.id} ${named} --program ${program}`,
      `${assay} trace --lab ${lab.id} ${named}${around}`,
      ...(url === null
        ? []
        : [
            url.startsWith("/")
              ? `${assay} serve, then open http://127.0.0.1:${DEFAULT_PORT}${url}`
              : url,
          ]),
    ],
  };
}

/** The first wrong state, and the rules that a right run applies in its step. */
function stateSection(lab: Lab, { sentence, account, rules }: First): Section {
  const told = account as StepSummary | null;
  const sections = appliedSections(rules);
  return {
    title: "the first wrong state",
    lines: [
      sentence,
      ...(told === null
        ? []
        : [
            "",
            ...accountLines(lab, {
              ...told,
              events: told.events.slice(0, LISTED_EVENTS),
              changes: told.changes.slice(0, LISTED_FIELDS),
            }),
          ]),
      ...(sections.length === 0
        ? []
        : ["", `Rules that apply in that ${lab.step_name}: ${sections.join("; ")}`]),
    ],
  };
}

/** The sections of the rules that apply in a step: those that apply for the first time, if there are any. */
function appliedSections(rules: First["rules"]): (string | null)[] {
  const named = rules.filter(({ section }) => readReference(section ?? "") !== null);
  const fresh = named.filter(({ is_new }) => is_new);
  const sections = (fresh.length > 0 ? fresh : named).map(({ section }) => section);
  return [...new Set(sections)].slice(0, LISTED_RULES);
}

/** A program that passes every suite may still have rare bugs. */
function beyondSection(lab: Lab, { assay = "assay", program }: ExplainReport): Section {
  return {
    title: "next",
    lines: [
      "Look for rare bugs in random scenarios:",
      `${assay} random --lab ${lab.id} --program ${shellWord(program)} --count 1000`,
    ],
  };
}
