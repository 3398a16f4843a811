import type { Token, Tokens } from "marked";
import { type RuleId, ruleOfSection } from "../labs/parts/rule_id.ts";
import { withoutBugMarkers } from "./bug_markers.ts";
import { escapeMarkup } from "./markup.ts";

/** A step of a rule, as written in the specification. */
export interface WrittenStep {
  readonly id: RuleId;
  /** Its Markdown, with its number and indentation. */
  readonly text: string;
  readonly parent: RuleId | undefined;
  isCode?: true;
  /** Inserts markup before the step's text by modifying the page's tokens. */
  readonly prepend: (markup: string) => void;
}

export interface WrittenRule {
  readonly id: RuleId;
  readonly heading: string;
  readonly isProcedure: boolean;
  readonly steps: WrittenStep[];
}

/** Explanatory sections that define no rules. Everything from "Invariants" on is skipped too. */
const NOTES = /^(In words|Example|Published scenarios)/;
const END = "Invariants";
/** Matches the end of a paragraph that introduces a list, table or code block. */
const INTRODUCES_BLOCK = /(:|with)$/;

/** Extracts a page's rules in order, and gives each rule and step its {@link RuleId}. */
export function writtenRules(page: string, tokens: readonly Token[]): WrittenRule[] {
  const rules: WrittenRule[] = [];
  let blocks: Token[] = [];
  const bodies: Token[][] = [];
  const begin = (id: RuleId, heading: string, isProcedure: boolean): void => {
    rules.push({ id, heading, isProcedure, steps: [] });
    bodies.push(blocks);
  };
  for (const token of tokens) {
    if (token.type === "heading") {
      if (token.text === END) break;
      blocks = [];
      if (token.depth === 1 || NOTES.test(token.text)) continue;
      begin(ruleOfSection(`${page}.md, "${token.text}"`) as RuleId, token.text, false);
      continue;
    }
    const procedure = /^\*\*`(\w+)[^`]*`\*\*/.exec(token.raw)?.[1];
    if (procedure !== undefined) {
      blocks = [];
      begin(`${page}#${procedure}`, rules.at(-1)?.heading ?? "", true);
    }
    blocks.push(token);
  }
  for (const [i, { id, steps }] of rules.entries()) addSteps(steps, id, bodies[i] ?? [], "");
  return rules;
}

/** Appends the steps in `blocks`, the body of the rule or list item whose id is `owner`. */
function addSteps(steps: WrittenStep[], owner: RuleId, blocks: Token[], indent: string): void {
  const names = new Set<string>();
  let letters = 0;
  const item = indent === "" ? undefined : owner;
  let parent = item;
  let previous = item;
  const add = (name: string | undefined, text: string, prepend: WrittenStep["prepend"]): RuleId => {
    const stepName =
      name === undefined || names.has(name) ? String.fromCharCode(97 + letters++) : name;
    names.add(stepName);
    const id: RuleId = `${owner}.${stepName}`;
    // Make the preceding `if` the parent of an `else` step, which needs it as context.
    const above = /^(\d+\. |- )?else\b/i.test(text) ? previous : parent;
    steps.push({ id, text: text.replace(/^/gm, indent), parent: above, prepend });
    previous = id;
    return id;
  };
  for (const block of blocks) {
    if (block.type === "paragraph" || block.type === "text") {
      parent = item;
      const id = add(labelOf(block.text), block.text, prependTo(block.tokens));
      if (INTRODUCES_BLOCK.test(withoutBugMarkers(block.text).trimEnd())) parent = id;
    } else if (block.type === "code") {
      let markup = `<pre><code>${escapeMarkup(block.text)}\n</code></pre>\n`;
      add(undefined, block.text.replace(/^(?=.)/gm, "    "), (text) => {
        markup = text + markup;
        Object.assign(block, { type: "html", text: markup });
      });
      (steps.at(-1) as WrittenStep).isCode = true;
    } else if (block.type === "table") {
      const { header, rows } = block as Tokens.Table;
      const named = header.findIndex(({ text }) => text === "field" || text === "name");
      for (const cells of rows) {
        const text = cells.map((cell) => cell.text).join("  ");
        add(
          /^\w+\b(?! [a-z])/.exec(cells[named]?.text ?? "")?.[0],
          text,
          prependTo(cells[0]?.tokens),
        );
      }
    } else if (block.type === "list") {
      const { items, ordered, start } = block as Tokens.List;
      for (const [i, { tokens }] of items.entries()) {
        const [first, ...rest] = tokens as [Tokens.Text, ...Token[]];
        const number = ordered ? String(Number(start) + i) : undefined;
        const marker = number === undefined ? "- " : `${number}. `;
        const inner = " ".repeat(marker.length);
        const text = marker + first.text.trimEnd().replaceAll("\n", `\n${inner}`);
        const id = add(labelOf(first.text) ?? number, text, prependTo(first.tokens));
        addSteps(steps, id, rest, indent + inner);
      }
    }
  }
}

/** Returns the first word of a step's leading bold label, if it has a short one. */
function labelOf(text: string): string | undefined {
  return /^\*\*([A-Z]\w+)(,? \w+){0,2}\.?\*\*/.exec(text)?.[1];
}

function prependTo(inline: Token[] | undefined): WrittenStep["prepend"] {
  return (text) => inline?.unshift({ type: "html", raw: "", text, block: false, pre: false });
}
