import type { QuotedRule } from "../explain/explain_schema.ts";
import { wrapped } from "../words/labelled.ts";
import type { RuleSought } from "./sought_rule.ts";
import { readReference } from "./specification_address.ts";
import { hasWord, type RuleText, stepsOf, titleOf, withoutLinks } from "./specification_rules.ts";
import { clausesOf, unseenValues } from "./unseen_values.ts";

/** Lines that a quote may take of a terminal's screen. */
const QUOTED_LINES = 6;
/** Further lines for the steps that lead to a wrong event or state: any of them may be the broken one. */
const SPARE_LINES = 3;
const WIDTH = 84;
/** Rows of a table: one for what is right, and one for what the program did. */
const QUOTED_ROWS = 2;
/** Procedures call each other: so many calls away from where it began, a rule explains nothing. */
const MOST_CALLS = 4;

const CONDITION = /\b(if|when|unless)\b/i;

/** The rules of a page such as `LAB.md`, in their order; none if there is no such page. */
type ReadRules = (page: string) => readonly RuleText[];

/**
 * The rule that has an effect: a section itself if it tells of it, else a procedure that it calls. The first word that leads to
 * one decides. Null if no reference names a section.
 */
export function quoteOfRule(
  sought: RuleSought,
  readAll: ReadRules,
  most = QUOTED_LINES,
): QuotedRule | null {
  const { sections, words, role } = sought;
  const read = role === undefined ? readAll : forRole(readAll, role);
  const nearestTo = (word: string): readonly RuleText[] =>
    sections
      .map((reference) => chainTo(reference, word, read))
      .filter((chain) => chain !== null)
      .toSorted((a, b) => a.length - b.length)[0] ?? [];
  const word = words.find((one) => nearestTo(one).length > 0) ?? "";
  const [chain, shown] = suspectIn(word, sought, nearestTo);
  if (chain.length > 0) return quoteOfChain(chain, shown, sought, read, most);
  const [own] = sections.flatMap((reference) => unitsOf(reference, read)[0] ?? []);
  return own === undefined ? null : quoted([own], () => false, most);
}

/** The chain to the step with a word, and that word; or those of a rule that is likelier to be the broken one. */
function suspectIn(
  word: string,
  { isAdded, taken, changed, about }: RuleSought,
  nearestTo: (word: string) => readonly RuleText[],
): [readonly RuleText[], string] {
  const chain = word === "" ? [] : nearestTo(word);
  if (chain.length === 1) return [chain, word];
  if (about === "kept" && changed !== undefined) {
    // A procedure that sets the value needn't have run. The handler has, and so has the procedure that changes the role.
    const own = nearestTo(changed);
    if (own.length === 1 && isHandler(own[0] as RuleText)) return [own, changed];
    const running = taken === undefined ? [] : nearestTo(taken);
    if (taken !== undefined && running.length > 1) return [running, taken];
  }
  const [caller, last] = [chain.at(-2), chain.at(-1)];
  if (caller === undefined || last === undefined) return [chain, word];
  // If a procedure always has the effect, its caller decides whether that is due.
  const steps = decidingSteps([last], (text) => hasWord(text, [word]), false);
  const isPassed =
    isAdded && !CONDITION.test(steps.join()) && !isBefore(caller, chain[0] as RuleText);
  return isPassed && last.name !== null ? [chain.slice(0, -1), `\`${last.name}`] : [chain, word];
}

/** Leaves out the items that a list has for other roles: `- **Leader**: …`, with their indented lines. */
export function forRole(read: ReadRules, role: string): ReadRules {
  const known = new Map<string, RuleText[]>();
  const own = (rule: RuleText): RuleText => {
    if (rule.section !== "on_tick") return rule;
    let isOther = false;
    const lines = rule.lines.filter((line) => {
      if (/^\S/.test(line)) isOther = line.startsWith("- **") && !hasWord(line, [role]);
      return !isOther;
    });
    return { ...rule, lines };
  };
  return (page) => {
    if (!known.has(page)) known.set(page, read(page).map(own));
    return known.get(page) ?? [];
  };
}

/** Quotes the rule at the end of a chain, and what else may have had the same effect. */
function quoteOfChain(
  chain: readonly RuleText[],
  word: string,
  { also = [], beside, unless, carried, about, taken, changed }: RuleSought,
  read: ReadRules,
  most: number,
): QuotedRule {
  const [first, last] = [chain[0] as RuleText, chain.at(-1) as RuleText];
  const rules = read(last.page);
  const matters = (text: string): boolean =>
    hasWord(text, [word, ...also]) && !(unless !== undefined && text.includes(unless));
  const sender = beside && chainTo(beside.section, beside.text, read)?.at(-1);
  const sending = beside && sender ? stepWith(sender, beside.text) : [];
  const hasOthers = / =|\{$|^reset_timer$/.test(word) && isHandler(first);
  const running = rules.filter((one) => one === first || isBefore(one, first));
  const calls =
    hasOthers && carried === undefined ? running.flatMap(({ lines }) => lines).join("\n") : "";
  const near = about === "state" ? rules : calledFrom(calls, rules);
  const others = othersWith(word, last, near);
  // Any step of a procedure may have come with an added one.
  const more = word === taken ? SPARE_LINES : 0;
  const room = most + more - sending.length - (near === rules ? others.length : 0);
  const rule = quoted(chain, matters, room, about === "state" ? 0 : SPARE_LINES);
  const checked = about === "kept" && chain.length === 1 ? withChecks(last, matters) : null;
  const own = checked ?? rule.lines;
  // A whole call stands for its procedure as well.
  const step = about === "untold" || word.endsWith(")`") ? (stepsOf(last).find(matters) ?? "") : "";
  const isSetting = (text: string): boolean => hasWord(text, [`${changed} =`]);
  const called =
    word === taken
      ? calledFrom(last.lines.join("\n"), rules)
          .filter((one) => one !== last && one.lines.some(isSetting))
          .flatMap((one) => quoted([one], isSetting).lines)
      : calledFrom(step, rules).flatMap((one) => quoted([one], matters).lines);
  const guard = about === "value" || about === "state" ? [] : guardOf(chain, about === "kept");
  const before = [...guard, ...sending].filter((line) => !own.some((one) => one.startsWith(line)));
  const lines = [...before, ...own, ...called, ...others];
  const deciding =
    about === "alone" || word === taken ? [] : decidingSteps(chain, matters, about === "value");
  const unseen = unseenValues(rules, lines, deciding, carried ?? null);
  return { ...rule, lines, ...(unseen === null ? {} : { unseen }) };
}

/** The steps that decide on an effect: those that have it and, unless only its value is wrong, those that lead to it. */
function decidingSteps(
  chain: readonly RuleText[],
  matters: (text: string) => boolean,
  isValue: boolean,
): string[] {
  const last = chain.at(-1) as RuleText;
  const steps = stepsOf(last).map(withoutLinks);
  const hit = steps.findLastIndex(matters);
  // A heading stands for the steps below it.
  if (steps[hit]?.endsWith(":")) return steps.slice(hit);
  const caller = chain.at(-2);
  const calling =
    caller === undefined ? [] : stepsOf(caller).filter((step) => isCalledIn(step, last.name));
  if (!isValue) return [...calling, ...steps.slice(0, hit + 1)];
  // A value may come from the caller.
  const passing = calling.filter((step) => new RegExp(`\`${last.name}\\((?!t\\))`).test(step));
  return [
    ...passing,
    ...steps
      .filter((step) => !isRow(step))
      .flatMap(clausesOf)
      .filter(matters),
  ];
}

/**
 * The condition on which a handler does anything, if the chain ends in that handler or in a procedure that it calls. `isKept` says that
 * a right run changes nothing, perhaps because of this condition.
 */
function guardOf([first, called, ...further]: readonly RuleText[], isKept: boolean): string[] {
  if (first === undefined || (!isKept && (called?.name === null || further.length > 0))) return [];
  const guard = /^Ignored unless .*?\.(?= |$)/m.exec(stepsOf(first).join("\n"))?.[0];
  return guard === undefined ? [] : wrapped(guard, WIDTH);
}

/** The step that matters, behind the checks that may stop the rule before it; null if there are none. */
function withChecks(rule: RuleText, matters: (text: string) => boolean): string[] | null {
  const steps = stepsOf(rule).map(withoutLinks);
  const hit = steps.findIndex(matters);
  const checks = steps.slice(0, hit).filter((step) => /\band stop\b/.test(step));
  if (hit < 0 || checks.length === 0) return null;
  const own = [hit, ...partsAmong(steps, hit)].map((i) => steps[i] as string);
  return [...checks, ...own].flatMap((step) => wrapped(step, WIDTH));
}

/** The procedures that a text calls, and those that they call. */
function calledFrom(text: string, rules: readonly RuleText[]): RuleText[] {
  const found = new Set(rules.filter(({ name }) => isCalledIn(text, name)));
  for (const { lines } of found) {
    for (const one of rules) if (isCalledIn(lines.join("\n"), one.name)) found.add(one);
  }
  return [...found];
}

/** Other procedures that set the same value or send the same message, each in a line. */
function othersWith(word: string, own: RuleText, rules: readonly RuleText[]): string[] {
  return rules
    .flatMap((rule) => {
      const step =
        rule === own || rule.name === null || rule.name === word
          ? ""
          : stepsOf(rule).find((one) => hasWord(one, [word]));
      if (!step) return [];
      const text = withoutLinks(step).replace(/^\s*(\d+\.|[-*])\s+/, "");
      return shortened(wrapped(`${rule.name}: ${text}`, WIDTH - 2), 1);
    })
    .slice(0, CALLING_LINES);
}

/** The rules of a section that say anything. */
function unitsOf(reference: string, read: ReadRules): RuleText[] {
  const named = readReference(reference);
  if (named === null) return [];
  return read(named.page).filter(
    ({ section, lines }) => section === named.section && lines.some((line) => line !== ""),
  );
}

/** From a section over the procedures that it calls to the nearest rule that has a word; null if none has. */
export function chainTo(
  reference: string,
  word: string,
  read: ReadRules,
): readonly RuleText[] | null {
  const units = unitsOf(reference, read);
  const has = ({ lines }: RuleText): boolean => lines.some((line) => hasWord(line, [word]));
  // A procedure says more than the table of the fields.
  const begin =
    units.find(({ name }) => name === word) ??
    units.find((one) => one.name !== null && has(one)) ??
    units.find(has) ??
    units[0];
  if (begin === undefined) return null;
  const rules = read(begin.page);
  let chains: (readonly RuleText[])[] = [[begin]];
  const seen = new Set([begin]);
  for (let calls = 0; calls <= MOST_CALLS; calls++) {
    const found = chains.find((chain) => has(chain.at(-1) as RuleText));
    if (found !== undefined) return found;
    chains = chains.flatMap((chain) => {
      const text = (chain.at(-1) as RuleText).lines.join("\n");
      const called = rules.filter(
        (rule) => !seen.has(rule) && (isCalledIn(text, rule.name) || isBefore(rule, begin)),
      );
      for (const rule of called) seen.add(rule);
      return called.map((rule) => [...chain, rule]);
    });
  }
  return null;
}

/** The rules above all message handlers apply before each of them. */
function isBefore({ section }: RuleText, handler: RuleText): boolean {
  return section === "Handlers" && isHandler(handler);
}

function isHandler({ section }: RuleText): boolean {
  return section.endsWith("}");
}

export function isCalledIn(text: string, name: string | null): boolean {
  return name !== null && new RegExp(`\`${name}\\b`).test(text);
}

/** Lines that may be quoted of a step that calls the rule. */
const CALLING_LINES = 2;

/** The sentence of a rule that has a text, such as the call of a procedure. */
function stepWith(rule: RuleText, text: string): string[] {
  const steps = stepsOf(rule);
  const at = steps.findIndex((one) => one.includes(text));
  const step = steps[at] ?? "";
  if (isRow(step)) return rowLines(step);
  const number = /^\s*(\d+\.|[-*])\s+/.exec(step)?.[0] ?? "";
  const sentence = withoutLinks(step.slice(number.length))
    .replaceAll("**", "")
    .split(/(?<=[.;])\s+(?=[A-Z`])/)
    .find((one) => one.includes(text));
  if (sentence === undefined) return [];
  // An `else` says nothing without its `if`, nor does a step without the case that it is listed under.
  const isElse = /^else\b/i.test(sentence) && step.startsWith(number + sentence.slice(0, 4));
  const heading = steps.find(
    (one, i) => /^If .*:$/.test(withoutLinks(one)) && partsAmong(steps, i).includes(at),
  );
  const condition = isElse ? steps[at - 1] : heading;
  return [
    ...(condition === undefined
      ? []
      : shortened(wrapped(withoutLinks(condition).trim(), WIDTH - 2), 1)),
    ...shortened(wrapped(`${number.trimStart()}${sentence}`, WIDTH - 2), CALLING_LINES),
  ];
}

function shortened(lines: string[], most: number): string[] {
  const cut = lines.slice(0, most);
  return cut.length < lines.length ? [...cut.slice(0, -1), `${cut.at(-1)} …`] : cut;
}

/** The last rule of a chain with the steps that matter, behind the step that calls it: the program may break either. */
export function quoted(
  chain: readonly RuleText[],
  matters: (text: string) => boolean,
  most = QUOTED_LINES,
  spare = 0,
): QuotedRule {
  const [first, last] = [chain[0] as RuleText, chain.at(-1) as RuleText];
  const called = chain.slice(1).map(({ name, section }) => name ?? section);
  const names = first.name === null ? called : [first.name, ...called];
  const place = titleOf(first);
  const caller = chain.at(-2);
  const calling =
    caller === undefined || last.name === null ? [] : stepWith(caller, `\`${last.name}`);
  return {
    section: titleOf(last),
    place: names.length === 0 ? place : `${place}: ${names.join(" -> ")}`,
    path: [place, ...names],
    lines: [...calling, ...excerpt(stepsOf(last), matters, most - calling.length, spare)],
  };
}

function isRow(step: string): boolean {
  return /^\s*\|/.test(step);
}

function rowLines(row: string): string[] {
  const cells = row.split("|").map((cell) => withoutLinks(cell).trim());
  return wrapped(cells.filter((cell) => cell !== "").join("  "), WIDTH);
}

/** The steps that matter, with their cases and parts; then, as far as there is room, the steps around them. */
function excerpt(
  steps: readonly string[],
  matters: (text: string) => boolean,
  most: number,
  spare: number,
): string[] {
  // A row of a table says all by itself.
  const rows = steps.filter((step) => isRow(step) && matters(step));
  if (rows.length > 0) return rows.slice(0, QUOTED_ROWS).flatMap(rowLines);
  const told = steps.filter((step) => !isRow(step));
  const texts = told.map((step) => wrapped(withoutLinks(step), WIDTH));
  const all = [...told.keys()];
  const hits = all.filter((i) => matters(told[i] as string));
  const [hit = 0] = hits;
  const partsOf = (at: number): number[] => partsAmong(told, at);
  const cases = all.filter((i) => partsOf(i).includes(hit));
  const kept = new Set([hit]);
  const takeAll = (some: readonly number[], room: number): boolean => {
    const fits = [...new Set([...kept, ...some])].flatMap((i) => texts[i] ?? []).length <= room;
    if (fits) for (const i of some) kept.add(i);
    return fits;
  };
  const take = (some: readonly number[], room: number) => some.every((i) => takeAll([i], room));
  const name = told[0]?.startsWith("**`") ? [0] : [];
  for (const some of [hits, name, cases.toReversed(), hits.flatMap(partsOf)]) {
    take(some, most + spare);
  }
  // A definition stands alone.
  if (hits.length === 0 || !/^(- (\w+ )?\*\*|\*\*[A-Z])/.test(told[hit] ?? "")) {
    // The steps before it say in which case it applies.
    for (const i of all.slice(0, hit).toReversed()) {
      const isPart = all.some((one) => !cases.includes(one) && partsOf(one).includes(i));
      if (!isPart && !cases.includes(i) && !takeAll([i, ...partsOf(i)], most + spare)) break;
    }
    take(all.slice(hit), most);
  }
  return all.flatMap((i) => (kept.has(i) ? (texts[i] ?? []) : []));
}

/** The indexes of the steps that are listed below a step. */
function partsAmong(steps: readonly string[], at: number): number[] {
  const later = [...steps.keys()].slice(at + 1);
  const end = later.findIndex((i) => depthOf(steps[i]) <= depthOf(steps[at]));
  return end < 0 ? later : later.slice(0, end);
}

/** 0 for a paragraph, more for the items of its list. */
function depthOf(step = ""): number {
  const indent = /^( *)(\d+\.|[-*]) |^( +)/.exec(step);
  return indent === null ? 0 : 1 + (indent[1] ?? indent[3] ?? "").length;
}
