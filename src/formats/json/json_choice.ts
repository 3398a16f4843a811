import { jsonNameKey, type PartChoice } from "./json_text.ts";

/** A step of a path: the name of a member, the index of an element, or any element. */
type Step = { readonly name: string } | { readonly index: number } | "any";

/** A path such as `line[].stack[0]`, and what was found of it in one file. */
export class JsonPath {
  readonly text: string;
  readonly steps: readonly Step[];
  isFound = false;
  /** The hash of all values that were left out for this path. */
  hash = 0;

  constructor(text: string, steps: readonly Step[]) {
    this.text = text;
    this.steps = steps;
  }
}

const STEP = /^(?:\.?([^.[\]"]+)|\[(\d*)\]|\["((?:[^"\\]|\\.)*)"\])/;

/** Reads a path as reports show it: `units[2].hp`, `units[].hp`, `["the wind"]`. null if it is none. */
export function readJsonPath(text: string): JsonPath | null {
  const steps: Step[] = [];
  for (let rest = text; rest !== ""; ) {
    const found = STEP.exec(rest);
    if (found === null) return null;
    const [whole, name, index, quoted] = found;
    if (index === undefined) steps.push({ name: name ?? quoted ?? "" });
    else steps.push(index === "" ? "any" : { index: Number(index) });
    rest = rest.slice(whole.length);
  }
  return steps.length === 0 ? null : new JsonPath(text, steps);
}

/** A path whose first steps led to a place in the file. */
interface Reached {
  readonly path: JsonPath;
  readonly step: number;
}

/** Which parts of a value are compared: all but those that are left out or, with `--only`, just those that are chosen. */
export class JsonChoice implements PartChoice {
  readonly isOnly: boolean;
  readonly isLeftOut: boolean;
  private readonly ignored: readonly Reached[];
  private readonly only: readonly Reached[];
  /** The path that leaves this value out. */
  private readonly by: JsonPath | null;
  /** Takes the hash of everything that isn't chosen. */
  private readonly rest: JsonPath;
  private readonly parts = new Map<string | number | undefined, JsonChoice | null>();
  /** Steps that name a member, by the hash of the name. */
  private readonly names = new Map<number, string>();
  private readonly indexes = new Set<number>();

  /** `only` is empty if everything is compared. */
  constructor(
    ignored: readonly Reached[],
    only: readonly Reached[],
    rest: JsonPath,
    by: JsonPath | null = null,
  ) {
    this.ignored = ignored;
    this.only = only;
    this.isOnly = only.length > 0;
    this.isLeftOut = by !== null;
    this.rest = rest;
    this.by = by;
    for (const { path, step } of [...ignored, ...only]) {
      const next = path.steps[step];
      if (next === undefined || next === "any") continue;
      if ("index" in next) this.indexes.add(next.index);
      else this.names.set(jsonNameKey(next.name), next.name);
    }
  }

  /** The choice within a member, by the hash of its name, or within an element, by its index. null if it is compared whole. */
  partOf(place: number, isMember: boolean): JsonChoice | null {
    const key = isMember ? this.names.get(place) : this.indexes.has(place) ? place : -1;
    const known = this.parts.get(key);
    if (known !== undefined) return known;
    const part = this.follow((step) =>
      typeof step === "object" && "name" in step
        ? isMember && step.name === key
        : !isMember && (step === "any" || step.index === place),
    );
    this.parts.set(key, part);
    return part;
  }

  /** Remembers a value that this choice leaves out. */
  leaveOut(hash: number): void {
    if (this.by !== null) this.by.hash = Math.imul(this.by.hash ^ hash, 0x01000193);
  }

  private follow(fits: (step: Step) => boolean): JsonChoice | null {
    const next = (reached: readonly Reached[]): Reached[] =>
      reached
        .filter(({ path, step }) => fits(path.steps[step] as Step))
        .map(({ path, step }) => ({ path, step: step + 1 }));
    const isEnd = ({ path, step }: Reached) => step === path.steps.length;
    const [ignored, only] = [next(this.ignored), next(this.only)];
    for (const one of [...ignored, ...only]) if (isEnd(one)) one.path.isFound = true;
    const by = ignored.find(isEnd);
    if (by !== undefined) return new JsonChoice([], [], this.rest, by.path);
    if (this.isOnly && only.length === 0) return new JsonChoice([], [], this.rest, this.rest);
    const rest = only.some(isEnd) ? [] : only;
    return ignored.length + rest.length === 0 ? null : new JsonChoice(ignored, rest, this.rest);
  }
}

/** What to compare of two JSON files. */
export interface JsonPaths {
  readonly ignored: readonly JsonPath[];
  /** If there are any, only these are compared. */
  readonly only: readonly JsonPath[];
  /** Stands for everything that isn't chosen. */
  readonly rest: JsonPath;
}

export function jsonPaths(
  ignored: readonly JsonPath[] = [],
  only: readonly JsonPath[] = [],
): JsonPaths {
  return { ignored, only, rest: new JsonPath(THE_REST, []) };
}

/** The choice for a whole file; null if all of it is compared. If it is a trace of one step, `line[].x` means its `x`. */
export function jsonChoice(
  { ignored, only, rest }: JsonPaths,
  isOneStep = false,
): JsonChoice | null {
  if (ignored.length + only.length === 0) return null;
  const reached = (paths: readonly JsonPath[]): Reached[] =>
    paths.map((path) => {
      const isOfLine = isOneStep && /^line\[1?\]./.test(path.text);
      return { path, step: isOfLine ? 2 : 0 };
    });
  return new JsonChoice(reached(ignored), reached(only), rest);
}

/** The name of all that `only` leaves out. No path has a space outside of quotes. */
export const THE_REST = "the rest";
