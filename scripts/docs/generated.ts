import { LABS } from "../../src/labs/index.ts";
import { checkBugMarkers, knownBugsSection } from "./bug_links.ts";
import { shortReply } from "./client_example.ts";
import { buildCommandReference } from "./command_reference.ts";
import { eventTables } from "./event_reference.ts";
import { limitTables } from "./limit_tables.ts";
import { errorsPage, invariantTable, runbooksPage } from "./reference.ts";
import { routeReference } from "./route_reference.ts";
import { suiteTable } from "./suite_table.ts";

/** Documents that are completely generated, by path. */
export function generatedDocuments(): Readonly<Record<string, string>> {
  return { "docs/reference/errors.md": errorsPage(), "docs/reference/runbooks.md": runbooksPage() };
}

/** The parts between `<!-- generated: name -->` and `<!-- end -->`. */
function generatedParts(): ReadonlyMap<string, string> {
  return new Map([
    ["commands", buildCommandReference()],
    ["suites", suiteTable()],
    ["reply", shortReply()],
    ["limits", limitTables()],
    ["routes", routeReference()],
    ...LABS.map((lab) => [`events ${lab.id}`, eventTables(lab)] as const),
    ...LABS.map((lab) => [`invariants ${lab.id}`, invariantTable(lab)] as const),
    ...LABS.map((lab) => [`pins ${lab.id}`, knownBugsSection(lab)] as const),
  ]);
}

const PART = /<!-- generated: ([\w -]+?) -->\n[\s\S]*?<!-- end -->/g;

/** Updates a document's generated parts. Throws if it marks a bug that doesn't exist. */
export function withGenerated(document: string): string {
  checkBugMarkers(document);
  const parts = generatedParts();
  return document.replace(PART, (_, name: string) => {
    const content = parts.get(name);
    if (content === undefined) throw new Error(`no generator for the document part "${name}"`);
    return `<!-- generated: ${name} -->\n\n${content}\n\n<!-- end -->`;
  });
}
