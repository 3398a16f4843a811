import { useState } from "preact/hooks";
import { readReference, specificationOf } from "../../../report/diagnosis/specification_address.ts";
import {
  type RuleText,
  ruleOfBugIn,
  rulesIn,
} from "../../../report/diagnosis/specification_rules.ts";
import type { FindingDocument } from "../../../report/schema.ts";
import { quoteOf, quotesOf, type RuleQuote, type SoughtSteps } from "../../model/rule_quote.ts";
import { SectionLink, RuleText as WithCode } from "./rule_text.tsx";

/** A known bug, or else the section that a change or a wrong event breaks. */
interface Breach extends Pick<FindingDocument, "kind" | "bug"> {
  readonly changes: readonly Pick<FindingDocument["changes"][number], "section" | "word">[];
}

/** Quotes the rule of the specification that a cause breaks. */
export function ReadRule({
  lab,
  finding,
  isOpen,
}: {
  lab: string;
  finding: Breach;
  isOpen?: true;
}) {
  const { kind, bug } = finding;
  const hasRule = bug !== null ? kind !== "transport" : finding.changes[0]?.section != null;
  const read = async () => [(await ruleOf(lab, finding)) ?? []].flat();
  return hasRule ? <Quotes title="Read the rule" {...{ read, isOpen }} /> : null;
}

/** Quotes the rule that is running at a wrong event, and the procedures by which it leads to that event. */
export function ReadSteps({ sought }: { sought: SoughtSteps }) {
  const page = readReference(sought.section)?.page.replace(/\.md$/, "") ?? "";
  const read = async () => quotesOf(await rulesOf(page), sought);
  return (
    <Quotes
      title={sought.title}
      read={read}
      isOpen
      legend="The marked steps lead to this event or value."
    />
  );
}

/** A rule and those that it calls. Fetched when the user opens it. */
function Quotes({
  title,
  read,
  isOpen,
  legend,
}: {
  title: string;
  /** What the marks mean. */
  legend?: string;
  read(): Promise<readonly RuleQuote[]>;
  isOpen: true | undefined;
}) {
  const [quotes, setQuotes] = useState<readonly RuleQuote[] | null>(null);
  const [rule, ...called] = quotes ?? [];
  const isMarked = quotes?.some(({ paragraphs }) => paragraphs.some(({ isBroken }) => isBroken));
  const told = (text: string, kind?: string) => (
    <p key={text} class={kind}>
      <WithCode>{text}</WithCode>
    </p>
  );
  const stepsOf = ({ paragraphs }: RuleQuote) =>
    paragraphs.map(({ text, isBroken }) => told(text, isBroken ? "broken" : undefined));
  return (
    <details
      class="read-rule"
      open={isOpen}
      onToggle={({ currentTarget: { open } }) => open && quotes === null && read().then(setQuotes)}
    >
      <summary>{title}</summary>
      {quotes === null && <p class="hint">…</p>}
      {quotes?.length === 0 && <p class="hint">The specification could not be read.</p>}
      {rule?.lead != null && told(rule.lead)}
      {rule !== undefined && (
        <blockquote>
          {stepsOf(rule)}
          <SectionLink section={rule.title} />
        </blockquote>
      )}
      {called.length > 0 && <p class="hint">That rule calls:</p>}
      {called.map((one) => (
        <blockquote key={one.paragraphs[0]?.text}>{stepsOf(one)}</blockquote>
      ))}
      {legend !== undefined && isMarked && told(legend, "hint")}
    </details>
  );
}

export async function ruleOf(
  lab: string,
  { bug, changes: [change] }: Breach,
): Promise<RuleQuote | null> {
  const named = readReference(change?.section ?? "");
  const rules = await rulesOf(
    bug === null && named !== null ? named.page.replace(/\.md$/, "") : lab,
  );
  const own = rules.filter(({ section }) => section === named?.section);
  const rule =
    bug === null
      ? (own.find(({ name }) => name === change?.word) ?? own[0])
      : (ruleOfBugIn(rules, lab, bug) ?? (await ruleOfBug(lab, bug)));
  const isBroken = (step: string) => bug !== null && step.includes(`#${lab}-${bug})`);
  return rule ? quoteOf(rule, rule.page === rules[0]?.page ? rules : [], isBroken) : null;
}

/** The rule that a known bug breaks; null of another change, or if the specification can't be read. */
export async function ruleOfBug(lab: string, bug: string): Promise<RuleText | null> {
  for (const name of [lab, "kernel"]) {
    const found = ruleOfBugIn(await rulesOf(name), lab, bug);
    if (found !== undefined) return found;
  }
  return null;
}

/** The rules of a lab's page, or of `kernel`; none if it can't be read. */
async function rulesOf(name: string): Promise<RuleText[]> {
  const response = await fetch(`${specificationOf(name)}.txt`).catch(() => null);
  return response?.ok ? rulesIn(`${name}.md`, await response.text()) : [];
}
