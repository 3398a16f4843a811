import { fromBase64Url, toBase64Url } from "../../base/base64.ts";
import type { Scenario } from "../../labs/lab.ts";
import { idInLab } from "../../labs/parts/suite.ts";

/**
 * The web UI keeps its whole state in the URL fragment (`#verify?lab=…&scenario=…`), so a link
 * reproduces the view. Browsers never send the fragment to a server.
 */

export const TABS = ["verify", "explore", "compare", "suites", "api"] as const;
export type Tab = (typeof TABS)[number];

/** URL parameters reserved by the web UI. All other names are the lab's parameters. */
export const PAGE_PARAMETERS = [
  "lab",
  "scenario",
  "guess",
  "after",
  "sha256",
  "dump_bytes",
  "dump",
  "dump_b",
  "files",
  "beside",
  "finding",
  "at",
  "tick",
  "from",
  "until",
  "bug",
  "unplugged",
  // Ignored, but reserved: links from older versions have them, and they aren't lab parameters.
  "play",
  "open",
  "follow",
  // The API's output options, which a link may have copied from a query. They are ignored too.
  "format",
  "fail",
  "details",
  "diagnosis",
] as const;

/** Identifies a scenario in a URL by its id, its parameters or both, as in an API query. */
export interface Subject {
  readonly lab: string;
  readonly scenario: string | null;
  readonly parameters: Readonly<Record<string, string>>;
  /** Selects the state after this step; null for the final state. */
  readonly after: string | null;
}

/** Creates a subject without parameters. Without a scenario, it selects the lab's first one. */
export function defaultSubject(lab: string, scenario: string | null = null): Subject {
  return { lab, scenario, parameters: {}, after: null };
}

export function namesRun({ scenario, parameters }: Subject): boolean {
  return scenario !== null || Object.keys(parameters).length > 0;
}

/** Converts a scenario to its URL form, using its id if a suite has it. */
export function scenarioToSubject({ lab, listed, query, after }: Scenario): Subject {
  return {
    lab: lab.id,
    scenario: listed?.id ?? null,
    parameters: listed === null ? Object.fromEntries(query) : {},
    after: after === null ? null : String(after),
  };
}

/**
 * A report's first difference, for a link that can't hold the dump. Values are formatted for
 * display.
 */
export interface LinkedFinding {
  /** A byte offset into the submission. */
  readonly offset: number;
  readonly field: string;
  readonly expected: string;
  readonly actual: string;
}

/** A scenario that Assay inferred, and the ids of other scenarios that also fit. */
export interface GuessedScenario {
  readonly id: string;
  readonly others: readonly string[];
}

export interface PageState {
  readonly tab: Tab;
  /** Null if the URL specifies no lab. */
  readonly subject: Subject | null;
  /** Set if the subject's scenario is a guess: `guess=K02,T17`. */
  readonly guess: GuessedScenario | null;
  /** The submission's hash. A small dump is linked as `dump` instead. */
  readonly sha256: string | null;
  readonly dump: Uint8Array | null;
  /** The second dump of a comparison. */
  readonly dump_b: Uint8Array | null;
  /** The compared files, packed by the web UI. */
  readonly files: string | null;
  /**
   * The same program's results in other scenarios, comma-separated: `A` for a pass, `K03:SHA256`
   * for a failure.
   */
  readonly beside: string | null;
  /** The first difference, if the link lacks the dump. Unverified, since anyone can edit a link. */
  readonly finding: LinkedFinding | null;
  /**
   * The selection: `29` for a byte of the expected dump, `+29` for one that only the other dump
   * has.
   */
  readonly at: string | null;
  /** The timeline's selected tick and visible range. */
  readonly tick: number | null;
  readonly from: number | null;
  readonly until: number | null;
  /** The index of the selected event among those shown for the tick; null for the first. */
  readonly event: number | null;
  /**
   * The bug whose run is shown beside the correct run: `ID`, `ID:VARIANT`, or the id of a mutation.
   */
  readonly bug: string | null;
  /** The unplugged nodes as `TICK,NODE,…`, if the scenario's parameters don't identify them. */
  readonly unplugged: string | null;
  /** A message for each invalid part of the URL. */
  readonly parseErrors: readonly string[];
}

export const EMPTY_STATE: PageState = {
  tab: "verify",
  subject: null,
  guess: null,
  sha256: null,
  dump: null,
  dump_b: null,
  files: null,
  beside: null,
  finding: null,
  at: null,
  tick: null,
  from: null,
  until: null,
  event: null,
  bug: null,
  unplugged: null,
  parseErrors: [],
};

/** Serializes a state as a URL fragment, with its `#`. Null values are omitted. */
export function fragmentOf(given: Partial<PageState> = {}): string {
  const state = { ...EMPTY_STATE, ...given };
  const { tab, subject, sha256, dump, dump_b, files, beside, finding, at } = state;
  const { tick, event, from, until, bug, unplugged } = state;
  const pairs: [string, string | null][] = [];
  if (subject !== null) {
    pairs.push(["lab", subject.lab], ["scenario", subject.scenario]);
    pairs.push(...Object.entries(subject.parameters));
    const guess = guessIn(state);
    pairs.push(["guess", guess && [guess.id, ...guess.others].join(",")], ["after", subject.after]);
  }
  pairs.push(
    ["sha256", dump === null ? sha256 : null],
    ["beside", beside],
    // The size precedes the dump, so that a truncated link can still be detected.
    ["dump_bytes", dump === null ? null : String(dump.length)],
    ["dump", dump === null ? null : toBase64Url(dump)],
    ["dump_b", dump_b === null ? null : toBase64Url(dump_b)],
    ["files", files],
    ["finding", finding === null ? null : findingText(finding)],
    ["at", at],
    ["tick", tick === null ? null : `${tick}${event === null ? "" : `.${event}`}`],
    ["from", from === null ? null : String(from)],
    ["until", until === null ? null : String(until)],
    ["bug", bug],
    ["unplugged", unplugged],
  );
  const query = pairs
    .flatMap(([name, text]) => (text === null ? [] : [`${escaped(name)}=${escaped(text)}`]))
    .join("&");
  return `#${tab}${query === "" ? "" : `?${query}`}`;
}

/** Returns the guess, unless the user has since selected another scenario. */
function guessIn({ subject, guess }: PageState): GuessedScenario | null {
  return guess?.id === subject?.scenario ? guess : null;
}

/**
 * Parses a URL fragment, with or without its `#`. Invalid values become null and are listed in
 * `parseErrors`.
 */
export function parseFragment(fragment: string): PageState {
  const [name = "", query = ""] = split(fragment.replace(/^#/, ""), "?");
  const queryValues = new Map<string, string>();
  for (const pair of query.split("&")) {
    const [key, value] = split(pair, "=");
    if (key !== "") queryValues.set(unescaped(key), unescaped(value));
  }
  const parseErrors: string[] = [];
  const tab = TABS.find((known) => known === name);
  if (tab === undefined && name !== "") {
    parseErrors.push(`unknown page ${quoted(name)}; expected one of ${TABS.join(", ")}`);
  }
  const read = <T>(key: string, reader: (text: string) => T | null, expected: string): T | null => {
    const text = queryValues.get(key);
    const value = text === undefined ? null : reader(text);
    if (text !== undefined && value === null) {
      parseErrors.push(`${key} is ${quoted(text)}; expected ${expected}`);
    }
    return value;
  };
  const cut = describeTruncatedLink(queryValues.get("dump_bytes"), queryValues.get("dump"));
  if (cut !== null) parseErrors.push(cut);
  const lab = queryValues.get("lab");
  const named = queryValues.get("scenario") ?? null;
  const scenario = named !== null && lab !== undefined ? idInLab({ id: lab }, named) : named;
  const parameters = Object.fromEntries(
    [...queryValues].filter(([key]) => !PAGE_PARAMETERS.some((reserved) => reserved === key)),
  );
  const [guessed, ...others] = queryValues.get("guess")?.split(",") ?? [];
  return {
    tab: tab ?? "verify",
    subject:
      lab === undefined
        ? null
        : {
            lab,
            scenario,
            parameters,
            after: queryValues.get("after") ?? null,
          },
    guess: lab !== undefined && guessed === scenario ? { id: guessed, others } : null,
    sha256: read("sha256", parseHash, "64 hex digits"),
    dump: cut === null ? read("dump", fromBase64Url, "bytes in base64url") : null,
    dump_b: read("dump_b", fromBase64Url, "bytes in base64url"),
    files: read("files", (text) => (/^[\w-]+$/.test(text) ? text : null), "packed files"),
    beside: read(
      "beside",
      (text) => (BESIDE.test(text) ? text : null),
      "scenarios, such as A,K03:SHA256",
    ),
    finding: read("finding", parseFinding, "OFFSET:FIELD:EXPECTED:ACTUAL"),
    at: read("at", (text) => (/^\+?[0-9]{1,10}$/.test(text) ? text : null), "a byte, such as 29"),
    ...(read("tick", parseTickAndEvent, "a whole number") ?? { tick: null, event: null }),
    from: read("from", wholeNumber, "a whole number"),
    until: read("until", wholeNumber, "a whole number"),
    bug: queryValues.get("bug") ?? null,
    unplugged: queryValues.get("unplugged") ?? null,
    parseErrors,
  };
}

const BESIDE = /^\w+(:[0-9a-f]{64})?(,\w+(:[0-9a-f]{64})?)*$/;

/** Serializes dumps for {@link PageState.beside}. Skips scenarios that are in no suite. */
export function formatOtherDumps(
  dumps: readonly {
    readonly scenario: string | null;
    readonly sha256: string;
    readonly isCorrect: boolean;
  }[],
): string | null {
  const listed = dumps.filter(({ scenario }) => scenario !== null);
  return (
    listed
      .map((dump) => (dump.isCorrect ? dump.scenario : `${dump.scenario}:${dump.sha256}`))
      .join() || null
  );
}

export function isSameRun(a: Subject | null, b: Subject | null): boolean {
  const textOf = (subject: Subject | null) => fragmentOf({ subject });
  return textOf(a) === textOf(b);
}

/** Returns an error message if the link's dump doesn't have its declared size; otherwise null. */
function describeTruncatedLink(size: string | undefined, dump: string | undefined): string | null {
  if (size === undefined) return null;
  const again = "Copy the whole link again, or drop the dump here";
  if (dump === undefined) return `it was truncated before the dump. ${again}`;
  const [held, whole] = [Math.floor((dump.length * 3) / 4), wholeNumber(size)];
  if (whole === null) return `dump_bytes is ${quoted(size)}; expected a whole number`;
  if (held === whole) return null;
  return held < whole
    ? `it was truncated, and contains only ${held} of the dump's ${whole} bytes. ${again}`
    : `it was altered: its dump has ${held} bytes, expected ${whole}. ${again}`;
}

function findingText({ offset, field, expected, actual }: LinkedFinding): string {
  const texts = [field, expected, actual].map((text) => text.replace(/[%:]/g, encodeURIComponent));
  return [offset, ...texts].join(":");
}

function parseFinding(text: string): LinkedFinding | null {
  const parts = text.split(":");
  const offset = wholeNumber(parts[0] as string);
  const [field = "", expected = "", actual = ""] = parts.slice(1).map(unescaped);
  return offset === null || parts.length !== 4 ? null : { offset, field, expected, actual };
}

function quoted(text: string): string {
  return JSON.stringify(text.length > 80 ? `${text.slice(0, 80)}…` : text);
}

function parseHash(text: string): string | null {
  return /^[0-9a-f]{64}$/i.test(text) ? text.toLowerCase() : null;
}

/** Parses a tick with an optional event index: `691.1`. */
function parseTickAndEvent(text: string): { tick: number; event: number | null } | null {
  const [tick, event] = text.split(".", 2).map(wholeNumber);
  const isWhole = typeof tick === "number" && event !== null && text.split(".").length <= 2;
  return isWhole ? { tick, event: event ?? null } : null;
}

function wholeNumber(text: string): number | null {
  return /^[0-9]{1,10}$/.test(text) ? Number(text) : null;
}

/**
 * Percent-encodes a value. Commas, plus signs and colons stay, since fragments allow them and lists
 * remain readable.
 */
function escaped(text: string): string {
  return encodeURIComponent(text.toWellFormed())
    .replaceAll("%2C", ",")
    .replaceAll("%2B", "+")
    .replaceAll("%3A", ":");
}

function unescaped(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function split(text: string, separator: string): [string, string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at + 1)];
}
