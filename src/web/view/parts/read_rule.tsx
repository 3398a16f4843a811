import { useState } from "preact/hooks";
import { readReference, specificationOf } from "../../../report/diagnosis/specification_address.ts";
import {
  type RuleText,
  ruleOfBugIn,
  rulesIn,
} from "../../../report/diagnosis/specification_rules.ts";
import type { FindingDocument } from "../../../report/schema.ts";
import { quoteOf, type RuleQuote, senderIn } from "../../model/rule_quote.ts";
import { SectionLink, RuleText as WithCode } from "./rule_text.tsx";

/** A known bug, or else the section that a change or a wrong event breaks. */
interface Breach extends Pick<FindingDocument, "kind" | "bug"> {
  readonly changes: readonly Pick<FindingDocument["changes"][number], "section" | "word">[];
}

/** Quotes the rule of the specification that a cause breaks. Fetched when the user opens it. */
export function ReadRule({
  lab,
  finding,
  isOpen,
}: {
  lab: string;
  finding: Breach;
  isOpen?: true;
}) {
  const [rule, setRule] = useState<RuleQuote | "unread" | null>(null);
  const { kind, bug } = finding;
  const hasRule = bug !== null ? kind !== "transport" : finding.changes[0]?.section != null;
  if (!hasRule) return null;
  const read = async () => setRule((await ruleOf(lab, finding)) ?? "unread");
  return (
    <details
      class="read-rule"
      open={isOpen}
      onToggle={({ currentTarget: { open } }) => open && rule === null && read()}
    >
      <summary>Read the rule</summary>
      {rule === null && <p class="hint">…</p>}
      {rule === "unread" && <p class="hint">The specification could not be read.</p>}
      {rule !== null && rule !== "unread" && (
        <>
          {rule.lead !== null && (
            <p>
              <WithCode>{rule.lead}</WithCode>
            </p>
          )}
          <blockquote>
            {rule.paragraphs.map(({ text, isBroken }) => (
              <p key={text} class={isBroken ? "broken" : undefined}>
                <WithCode>{text}</WithCode>
              </p>
            ))}
            <SectionLink section={rule.title} />
          </blockquote>
          {rule.names.map((text) => (
            <p key={text} class="hint">
              <WithCode>{text}</WithCode>
            </p>
          ))}
        </>
      )}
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
  const sender =
    own[0] && change?.word.endsWith("{") ? senderIn(rules, own[0], change.word) : undefined;
  const rule =
    bug === null
      ? (own.find(({ name }) => name === change?.word) ?? sender ?? own[0])
      : (ruleOfBugIn(rules, lab, bug) ?? (await ruleOfBug(lab, bug)));
  return rule
    ? quoteOf(rule, rule.page === rules[0]?.page ? rules : [], bug && `#${lab}-${bug})`)
    : null;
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
