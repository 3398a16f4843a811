import { readFileSync } from "node:fs";
import { join } from "node:path";
import { markedBugs } from "../../src/build/bug_markers.ts";

/** A rule of the specification: a section, or a procedure with its own paragraph in a section. */
interface Rule {
  readonly page: string;
  readonly section: string;
  /** The procedure's name, for example `try_elect`; null for the rest of a section. */
  readonly name: string | null;
  readonly text: string;
}

/** In these sections, each procedure has a paragraph that begins with its name. */
const PROCEDURE_SECTIONS = ["Node state", "Operations", "Ticks and messages"];

/**
 * The rules of a lab's page and of kernel.md. A rule uses another one if its text contains the
 * other's name.
 */
export class SpecificationRules {
  private readonly rules: readonly Rule[];
  private readonly lab: string;

  constructor(lab: string) {
    this.lab = lab;
    this.rules = ["kernel", lab].flatMap((name) => rulesOf(`${name}.md`));
  }

  /**
   * Whether a known bug breaks a rule that a section, such as `zab.md, "Vote{l}"`, contains or
   * uses.
   */
  isBrokenIn(bug: string, section: string): boolean {
    return this.usedBy(section).some(({ text }) => this.isMarked(text, bug));
  }

  /** The rules that are marked with a known bug. */
  brokenBy(bug: string): string[] {
    const marked = this.rules.filter(({ text }) => this.isMarked(text, bug));
    return marked.map(({ section, name }) => (name === null ? section : `${section}: ${name}`));
  }

  private isMarked(text: string, bug: string): boolean {
    return markedBugs(text).includes(`${this.lab}-${bug}`);
  }

  private usedBy(section: string): Rule[] {
    const used = new Set(
      this.rules.filter((rule) => `${rule.page}, "${rule.section}"` === section),
    );
    for (const rule of used) {
      for (const other of this.rules) if (mentions(rule, other)) used.add(other);
    }
    return [...used];
  }
}

/** Rules that other rules refer to without naming them. `words` matches such a reference. */
const IMPLICIT_REFERENCES: readonly (readonly [page: RegExp, section: string, words: RegExp])[] = [
  [/./, "splitmix64", /splitmix64/],
  [/./, "The stateful generator", /stateful splitmix64/],
  [/./, "The network", /splitmix64|broadcast|all peers/i],
  [/./, "Parameters", /quorum/],
  [/kernel/, "Ticks and messages", /kernel\.md/],
];
/** The heading of a message handler. The text above all handlers applies to each of them. */
const HANDLER = /\{.*\}$/;

function mentions({ text, section: user }: Rule, { name, section, page }: Rule): boolean {
  if (section === "Handlers") return HANDLER.test(user);
  if (name !== null && page === "kernel.md") return new RegExp(`\\b${name}\\b`, "i").test(text);
  if (name !== null) return new RegExp(`\`[^\`]*\\b${name}\\b`).test(text);
  return IMPLICIT_REFERENCES.some(
    ([of, used, words]) => used === section && of.test(page) && words.test(text),
  );
}

function rulesOf(page: string): Rule[] {
  const path = join(import.meta.dirname, "../../docs/specification", page);
  const rules: Rule[] = [];
  let [section, name] = ["", null as string | null];
  for (const paragraph of readFileSync(path, "utf8").split("\n\n")) {
    const heading = /^#+ (.*)/.exec(paragraph)?.[1];
    const procedure = PROCEDURE_SECTIONS.includes(section)
      ? /^\*\*`?([A-Za-z_]+)(?:\([^)]*\))?`?/.exec(paragraph)?.[1]
      : undefined;
    if (heading !== undefined) [section, name] = [heading, null];
    else if (procedure !== undefined) name = procedure;
    rules.push({ page, section, name, text: paragraph });
  }
  return rules;
}
