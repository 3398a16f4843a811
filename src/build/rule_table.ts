import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Marked } from "marked";
import type { Rule, RuleStep, RuleSteps } from "../labs/parts/rule_steps.ts";
import { markedBugs, withoutBugMarkers } from "./bug_markers.ts";
import { type WrittenRule, type WrittenStep, writtenRules } from "./specification_steps.ts";

const FOLDER = join(import.meta.dirname, "../../docs/specification");

/** The sections whose steps run in order. */
const SEQUENCES = ["on_tick", "Cluster loop", "Workload"];

/** Generates the module with the specification's rules and each lab's references to their steps. */
export async function rulesModule(labs: readonly string[]): Promise<string> {
  const rules = readRules(labs);
  const byLab: Record<string, RuleSteps> = {};
  for (const lab of labs) {
    const { ruleSteps } = await import(`../labs/${lab}/rule_steps.ts`);
    checkIds(lab, ruleSteps, rules);
    byLab[lab] = ruleSteps;
  }
  return `export const RULES = ${JSON.stringify(rules)};\nexport const RULE_STEPS = ${JSON.stringify(byLab)};\n`;
}

/** Reads the rules on the kernel's page and on the labs' pages. */
export function readRules(labs: readonly string[]): Rule[] {
  return ["kernel", ...labs].flatMap((page) =>
    rulesOfPage(page, readFileSync(join(FOLDER, `${page}.md`), "utf8")),
  );
}

/** Throws if a lab refers to steps that aren't in the specification. */
export function checkIds(lab: string, declared: RuleSteps, rules: readonly Rule[]): void {
  const known = new Set<string>(rules.flatMap(({ steps }) => steps.map(({ id }) => id)));
  const idsIn = (value: unknown): string[] => {
    if (typeof value === "string") return value.includes("#") ? [value] : [];
    return Object.values(value as object).flatMap(idsIn);
  };
  const missing = new Set(idsIn(declared).filter((id) => !known.has(id)));
  if (missing.size === 0) return;
  const names = [...missing].join(", ");
  throw new Error(`src/labs/${lab}/rule_steps.ts: the specification has no step ${names}`);
}

/** Extracts the rules from the Markdown of a page such as `kernel`. */
export function rulesOfPage(page: string, markdown: string): Rule[] {
  const written = writtenRules(page, new Marked().lexer(markdown));
  const procedures = written.filter(({ isProcedure }) => isProcedure);
  const stepsUnder = (heading: string) =>
    written.find((candidate) => candidate.heading === heading)?.steps ?? [];
  // Each row in the "Node state" tables is a step whose id ends with a field's name.
  const fields = stepsUnder("Node state").flatMap(({ id }) => /\.(\w\w+)$/.exec(id)?.[1] ?? []);
  return written
    .filter(({ heading }) => heading !== "Names")
    .map((rule) => {
      const others = procedures.filter((procedure) => procedure !== rule);
      const kind = kindOf(rule);
      const name = `\`${rule.id.split("#")[1]}\``;
      const meaning = stepsUnder("Names").find(({ text }) => text.startsWith(name))?.text;
      return {
        id: rule.id,
        section: `${page}.md, "${rule.heading}"`,
        kind,
        ...(kind === "handler" && meaning !== undefined ? { lead: leadOf(meaning) } : {}),
        steps: rule.steps.map((step) => stepOf(step, others, fields)),
      };
    });
}

function kindOf({ heading, isProcedure }: WrittenRule): Rule["kind"] {
  if (isProcedure) return "procedure";
  if (heading.endsWith("}")) return "handler";
  return SEQUENCES.includes(heading) ? "sequence" : "section";
}

/** Turns a row of the "Names" table into sentences. */
function leadOf(row: string): string {
  const [name = "", meaning, contents = ""] = row.split("  ");
  return `${name.replaceAll("`", "")}: ${meaning}. ${contents}`.trimEnd();
}

function stepOf(
  { id, text: markdown, parent, isCode }: WrittenStep,
  procedures: readonly WrittenRule[],
  fields: readonly string[],
): RuleStep {
  const text = withoutBugMarkers(markdown)
    .replace(/\[([^\]]+)\]\([^)]*\)/g, "$1")
    .trimEnd();
  const words = new Set(text.match(/\w+/g));
  const code = new Set([...text.matchAll(/`(\w+)/g)].map(([, word]) => word));
  const lists = {
    calls: procedures
      .map((procedure) => procedure.id)
      .filter((procedure) => code.has(procedure.split("#")[1])),
    names: fields.filter((name) => words.has(name)),
    bugs: markedBugs(markdown),
  };
  const condition = /\band stop\b|^Ignored unless/.test(text) ? "stop" : "if";
  return {
    id,
    text,
    ...(isCode && { isCode }),
    ...(parent === undefined ? {} : { parent }),
    ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)),
    ...(/\b(if|when|unless)\b/i.test(text) ? { condition } : {}),
  };
}
