/** One step from a node to a part of it. */
export type PathStep = NameStep | { readonly index: number } | KeyStep | typeof ANY;

export interface NameStep {
  readonly name: string;
  /** Counts the earlier members with the same name. */
  readonly repeat?: number;
  readonly isFieldNumber?: true;
  /** Set for `..name`, which matches the member at any depth. Only ignored paths may have it. */
  readonly isDeep?: true;
}

export function isDeepStep(step: PathStep | undefined): boolean {
  return step !== undefined && "isDeep" in step;
}

/** The elements whose member `key` is shown as `value`. */
export interface KeyStep {
  readonly key: string;
  readonly value: string;
  /** The element is an entry of an archive. */
  readonly isEntry?: true;
  /** `value` only has to be a prefix of the key, as a folder is of its entries' names. */
  readonly isPrefix?: true;
}

/**
 * Converts a plain name to steps that match the archive or folder entry of that name, and all
 * entries below it. `lib/` matches only the latter.
 */
export function entrySteps(text: string): KeyStep[] {
  const folder = JSON.stringify(text.replace(/\/?$/, "/")).slice(0, -1);
  const inFolder = { key: "name", value: folder, isPrefix: true } as const;
  return text.endsWith("/") ? [inFolder] : [inFolder, { key: "name", value: JSON.stringify(text) }];
}

/**
 * The step to a file's list of lines. Compare it by identity, because a member may be named `line`
 * too.
 */
export const ALL_LINES: PathStep = { name: "line" };

/** Replaces a path's first step with {@link ALL_LINES}. */
export function asLinePath(path: Path): Path {
  return path.length === 0 ? path : [ALL_LINES, ...path.slice(1)];
}

export const ANY = { any: true } as const;

export type Path = readonly PathStep[];

/**
 * Formats a path: `units[2].hp`, `units[id=7]`, `units[]`, `["the wind"]`, `hp (2nd)`, or "" for
 * the root. The inverse of {@link readPath}.
 */
export function pathText(path: Path): string {
  return path.map((step, i) => stepText(step, i === 0)).join("");
}

/** Replaces each index or key in the path with the wildcard `[]`. */
export function wildcardPath(path: Path): Path {
  return path.map((step) => ("name" in step ? step : ANY));
}

/** Whether a step names one element, by its index or its key. */
export function isSpecificElement(step: PathStep): boolean {
  return "index" in step || "key" in step;
}

export function isSameStep(a: PathStep, b: PathStep): boolean {
  return stepText(a, true) === stepText(b, true);
}

const PLAIN_NAME = /^[\w$-]+$/;
const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`;
/** A key value that needs no escaping in a path. Other values are written as `[key=="..."]`. */
const PLAIN_VALUE = String.raw`${QUOTED}|[^\]"=][^\]"]*`;
const IS_PLAIN_VALUE = new RegExp(`^(?:${PLAIN_VALUE})$`);

function stepText(step: PathStep, isFirst: boolean): string {
  if ("any" in step) return "[]";
  if ("index" in step) return `[${step.index}]`;
  if ("key" in step) {
    const key = PLAIN_NAME.test(step.key) ? step.key : JSON.stringify(step.key);
    const value = IS_PLAIN_VALUE.test(step.value) ? step.value : `=${JSON.stringify(step.value)}`;
    return `[${key}=${value}]`;
  }
  const { name, repeat = 0, isDeep } = step;
  const isPlain = PLAIN_NAME.test(name) && !(isDeep && /^\d/.test(name));
  const dots = isDeep ? ".." : isPlain && !isFirst ? "." : "";
  const text = dots + (isPlain ? name : `[${JSON.stringify(name)}]`);
  return repeat === 0 ? text : `${text} (${ordinal(repeat + 1)})`;
}

export function ordinal(number: number): string {
  return ["2nd", "3rd"][number - 2] ?? `${number}th`;
}

const REPEAT = String.raw` \((?<repeat>\d+)(?:nd|rd|th)\)`;
const STEP = new RegExp(
  [
    // `..16` isn't a path, but a byte range without its start.
    String.raw`(?<deep>\.\.(?![\d.]))?(?:\.?(?<name>[^.[\]"]+?)|\[(?<quoted>${QUOTED})\])(?:${REPEAT})?(?=[.[]|$)`,
    String.raw`\[(?<index>\d*)\]`,
    String.raw`\[(?<key>[\w$-]+|${QUOTED})=(?:=(?<odd>${QUOTED})|(?<value>${PLAIN_VALUE}))\]`,
  ].join("|"),
  "y",
);

/** Parses a path. Returns null if the text is empty or invalid. */
export function readPath(text: string): Path | null {
  const steps: PathStep[] = [];
  for (STEP.lastIndex = 0; STEP.lastIndex < text.length;) {
    const groups = STEP.exec(text)?.groups;
    if (groups === undefined) return null;
    const { deep, name, quoted = "", repeat, index, key, odd = "", value } = groups;
    if (index !== undefined) steps.push(index === "" ? ANY : { index: Number(index) });
    else if (key !== undefined)
      steps.push({ key: decodeString(key), value: value ?? decodeString(odd) });
    else {
      steps.push({
        name: name ?? decodeString(quoted),
        ...(repeat !== undefined && { repeat: Number(repeat) - 1 }),
        ...(deep !== undefined && { isDeep: true }),
      });
    }
  }
  return steps.length === 0 ? null : steps;
}

/** Decodes a JSON string. If it has an invalid escape, only strips the quotes. */
export function decodeString(text: string): string {
  if (!text.startsWith('"')) return text;
  if (!text.includes("\\")) return text.slice(1, -1);
  try {
    return JSON.parse(text);
  } catch {
    return text.slice(1, -1);
  }
}
