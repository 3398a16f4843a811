import { useState } from "preact/hooks";
import type { QuotableCause } from "../../../report/diagnosis/rule_quote.ts";
import { ruleAddress } from "../../../report/links/specification_address.ts";
import type { FindingDocument } from "../../../report/schema.ts";
import type { ShownRule } from "../../model/shown_rule.ts";
import { NewTabLink } from "./marked_text.tsx";
import { RuleText } from "./rule_text.tsx";

/** Quotes the specification rule that a cause violates. The rules load when it is expanded. */
export function ReadRule({
  lab,
  finding,
}: {
  lab: string;
  finding: QuotableCause & Pick<FindingDocument, "kind">;
}) {
  const [rule, setRule] = useState<ShownRule | null | undefined>(undefined);
  const { kind, bug, changes } = finding;
  if (bug !== null ? kind === "transport" : changes[0]?.section == null) return null;
  const read = () => ruleOfCause(lab, finding).then(setRule);
  return (
    <details
      class="read-rule"
      onToggle={({ currentTarget: { open } }) => open && rule === undefined && read()}
    >
      <summary>Read the rule</summary>
      {rule === undefined && <p class="hint">…</p>}
      {rule === null && <p class="hint">The specification couldn't be loaded.</p>}
      {rule && <RuleQuote rule={rule} />}
    </details>
  );
}

export function RuleQuote({ rule: { id, section, lead, paragraphs } }: { rule: ShownRule }) {
  return (
    <>
      {lead !== undefined && (
        <p>
          <RuleText>{lead}</RuleText>
        </p>
      )}
      <blockquote>
        {paragraphs.map(({ text, isBroken }) => (
          <p key={text} class={isBroken ? "broken" : undefined}>
            <RuleText>{text}</RuleText>
          </p>
        ))}
        <NewTabLink href={ruleAddress(id)}>{section}</NewTabLink>
      </blockquote>
    </>
  );
}

/** Loads the rule that a cause violates. Returns null if it has none, or if loading fails. */
export async function ruleOfCause(lab: string, cause: QuotableCause): Promise<ShownRule | null> {
  const rules = await import("../../model/shown_rule.ts").catch(() => null);
  return rules?.shownRuleOfCause(lab, cause) ?? null;
}
