import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

/** The folder of the planted bugs: `<lab>/<port>/<name>.patch`. */
export const PLANTED = join(PROJECT_ROOT, "conformance/planted");

/**
 * A model-written patch that imitates a programmer's mistake in a port, to measure how well Assay
 * explains it. The headers `Title`, `Rule`, `Is` and `Shown by` precede the diff, and become the
 * fields below.
 */
export interface PlantedBug {
  /** The patch's path without its extension: `zab/go/timer-modulo-151`. */
  readonly id: string;
  readonly lab: string;
  readonly port: string;
  /** One sentence that says what the changed program does. */
  readonly title: string;
  /**
   * What the patch gets wrong: a procedure, message or section in the specification, a dump field,
   * a parameter, or a function or constant in our simulation where a mutation has the same effect.
   */
  readonly rules: readonly string[];
  /** The ids of equivalent known bugs. Usually empty. */
  readonly is: readonly string[];
  /** The flags of a scenario that reveals the bug, if random scenarios rarely do. */
  readonly shown_by: string | null;
  /** The unified diff, with paths relative to the port's folder. */
  readonly diff: string;
}

const HEADERS = ["Title", "Rule", "Is", "Shown by"] as const;
type Header = (typeof HEADERS)[number];

/** Reads all planted bugs, sorted by path. Throws if a patch file is invalid. */
export function readPlantedBugs(folder: string = PLANTED): PlantedBug[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.endsWith(".patch"))
    .map((file) => file.replaceAll("\\", "/"))
    .sort()
    .map((file) => parsePlantedBug(file, readFileSync(join(folder, file), "utf8")));
}

/** Reads a planted bug. `path` is relative to {@link PLANTED}. */
export function parsePlantedBug(path: string, text: string): PlantedBug {
  const parseError = (what: string): Error => new Error(`${path}: ${what}`);
  const [, lab, port, name] = /^([a-z]+)\/([a-z]+)\/([a-z0-9-]+)\.patch$/.exec(path) ?? [];
  if (lab === undefined || port === undefined || name === undefined) {
    throw parseError("expected <lab>/<port>/<name>.patch");
  }
  const [head = "", diff = ""] = text.split(/\n\n(?=--- )/, 2);
  if (diff === "") throw parseError("expected headers, an empty line and a unified diff");
  const headers = headersOf(head, parseError);
  const title = headers.get("Title") ?? "";
  if (!/^[a-zA-Z].*\.$/.test(title)) throw parseError("expected Title: and a sentence");
  const rules = listOf(headers.get("Rule"));
  if (rules.length === 0) throw parseError("expected Rule: and the names of what it gets wrong");
  return {
    id: `${lab}/${port}/${name}`,
    lab,
    port,
    title,
    rules,
    is: listOf(headers.get("Is")),
    shown_by: headers.get("Shown by") ?? null,
    diff,
  };
}

function headersOf(head: string, parseError: (what: string) => Error): Map<Header, string> {
  const headers = new Map<Header, string>();
  for (const line of head.split("\n")) {
    const [, name, value = ""] = /^([A-Z][a-z ]*): (.+)$/.exec(line) ?? [];
    const header = HEADERS.find((known) => known === name);
    if (header === undefined) {
      throw parseError(`${JSON.stringify(line)} is none of the headers ${HEADERS.join(", ")}`);
    }
    if (headers.has(header)) throw parseError(`${header} appears twice`);
    headers.set(header, value);
  }
  return headers;
}

function listOf(value: string | undefined): string[] {
  return value === undefined ? [] : value.split(", ");
}

/** The files that a patch changes, relative to the port's folder. */
export function filesOf({ diff }: PlantedBug): string[] {
  return [...diff.matchAll(/^\+\+\+ b\/(.+)$/gm)].map(([, file]) => file as string);
}

/** Combines bugs into one. They must belong to the same lab and port. */
function combined(bugs: readonly PlantedBug[]): PlantedBug {
  const [first] = bugs as [PlantedBug];
  return {
    ...first,
    id: bugs.map(({ id }) => id).join(" + "),
    rules: bugs.flatMap(({ rules }) => rules),
    is: bugs.flatMap(({ is }) => is),
    diff: bugs.map(({ diff }) => diff).join(""),
  };
}

/**
 * Pairs each bug with the next one for the same lab and port whose patch doesn't overlap with it.
 */
export function pairsOf(bugs: readonly PlantedBug[]): PlantedBug[] {
  const linesOf = ({ diff }: PlantedBug): string[] => diff.match(/^[ -]\s*\w.{11,}$/gm) ?? [];
  const areApart = (a: PlantedBug, b: PlantedBug): boolean =>
    !linesOf(a).some((line) => b.diff.includes(line.slice(1)));
  const unpaired = new Set(bugs);
  const pairs: PlantedBug[] = [];
  for (const first of unpaired) {
    unpaired.delete(first);
    const second = [...unpaired].find(
      (bug) => bug.lab === first.lab && bug.port === first.port && areApart(first, bug),
    );
    if (second !== undefined && unpaired.delete(second)) pairs.push(combined([first, second]));
  }
  return pairs;
}

/**
 * The bug with the most expensive known curl job: only a mutation explains it, and its event logs
 * are 6 MB.
 */
export const COSTLIEST_BUG = "zab/go/highest-id-wins";
