import { Problem, type ProblemItem } from "../errors.ts";
import { LIMITS } from "../limits.ts";
import { MULTIPART_TYPE, rightCommand } from "./diff_url.ts";
import { type FormPart, readParts } from "./multipart.ts";
import { originOf } from "./origin.ts";
import type { RequestPace } from "./request_pace.ts";
import { readWhole } from "./whole_body.ts";

/** The form's parts: how many of each are allowed, and their maximum size. */
const PARTS = {
  expected: { most: 1, bytes: LIMITS.diffed_dump_bytes },
  actual: { most: 1, bytes: LIMITS.diffed_dump_bytes },
  layout: { most: LIMITS.layout_files, bytes: LIMITS.layout_characters },
  ignore: { most: LIMITS.diff_parts, bytes: 1024 },
  only: { most: LIMITS.diff_parts, bytes: 1024 },
  lab: { most: 1, bytes: 80 },
} as const;

/** Query parameters that people send as parts by mistake. */
const OF_THE_URL = ["format", "fail"];

type PartName = keyof typeof PARTS;

export interface DiffForm {
  readonly expected: FormPart;
  readonly actual: FormPart;
  readonly layout: readonly FormPart[];
  readonly ignore: readonly FormPart[];
  readonly only: readonly FormPart[];
  readonly lab: FormPart | null;
}

/** What a part that isn't a file must have. */
const WORDS: Readonly<Record<string, string>> = {
  ignore: "a field, or bytes as FROM..TO",
  only: "a member of JSON",
  lab: "the id of a lab",
};

/** Reads the form. Throws a Problem that names every wrong or missing part. */
export async function readDiffForm(request: Request, pace: RequestPace): Promise<DiffForm> {
  const type = request.headers.get("Content-Type");
  if (type === null) {
    const detail = `there is no Content-Type; expected ${MULTIPART_TYPE} (${rightCommand(originOf(request.url))})`;
    throw new Problem("unsupported-media-type", [{ header: "Content-Type", detail }]);
  }
  const remedy = `expected dumps of at most ${LIMITS.diffed_dump_bytes} each. ${LARGER}`;
  const body = await readWhole(request, LIMITS.diff_body_bytes, pace, remedy);
  const parts = readParts(type, body, LIMITS.diff_parts);
  const given = Map.groupBy(parts, ({ name }) => name);
  const problems = [...given].flatMap(([name, all]) => faultsOf(name, all));
  const {
    expected = [],
    actual = [],
    layout = [],
    ignore = [],
    only = [],
    lab = [],
  } = Object.fromEntries(given);
  const [right] = expected;
  const [other] = actual;
  if (right === undefined) problems.push(fault("expected", missing("expected")));
  if (other === undefined) problems.push(fault("actual", missing("actual")));
  const layoutBytes = layout.reduce((sum, { bytes }) => sum + bytes.length, 0);
  if (problems.length === 0 && layoutBytes > PARTS.layout.bytes) {
    const most = `expected at most ${PARTS.layout.bytes} (layout_characters)`;
    problems.push(fault("layout", `has ${layoutBytes} bytes in all its files; ${most}. ${LARGER}`));
  }
  if (problems.length > 0 || right === undefined || other === undefined) {
    throw new Problem("invalid-body", problems);
  }
  return { expected: right, actual: other, layout, ignore, only, lab: lab[0] ?? null };
}

const LARGER = "assay diff takes larger files";

function missing(name: string): string {
  return `is missing; expected -F ${name}=@FILE`;
}

function fault(name: string, what: string): ProblemItem {
  return { parameter: name.slice(0, 80), detail: `${name.slice(0, 80)} ${what}` };
}

/** What is wrong with the parts of one name. */
function faultsOf(name: string, parts: readonly FormPart[]): ProblemItem[] {
  if (OF_THE_URL.includes(name)) {
    return [fault(name, `is a part; expected it in the URL: /v1/diff?${name}=…`)];
  }
  if (!Object.hasOwn(PARTS, name)) {
    return [fault(name, `is not known; expected one of ${Object.keys(PARTS).join(", ")}`)];
  }
  const { most, bytes } = PARTS[name as PartName];
  if (parts.length > most) {
    const times = most === 1 ? "once" : `at most ${most} times`;
    return [fault(name, `is given ${parts.length} times; expected it ${times}`)];
  }
  return parts.flatMap((part) => {
    const { length } = part.bytes;
    if (length > bytes) {
      const more = most === 1 ? `. ${LARGER}` : "";
      return [fault(name, `has ${length} bytes; expected at most ${bytes}${more}`)];
    }
    const word = WORDS[name];
    if (word !== undefined) {
      return length > 0 ? [] : [fault(name, `is empty; expected ${word}`)];
    }
    if (part.filename === "" && length === 0) {
      return [fault(name, missing(name))];
    }
    const sent = part.filename === null ? wordIn(part.bytes) : null;
    const remedy = `expected a file, with its name: -F ${name}=@${sent}`;
    return sent === null ? [] : [fault(name, `is the text ${JSON.stringify(sent)}; ${remedy}`)];
  });
}

/** The content if it looks like a file name that was sent instead of the file; otherwise null. */
function wordIn(bytes: Uint8Array): string | null {
  const text = bytes.length > 255 ? "" : new TextDecoder().decode(bytes);
  return /^[^\p{C}\ufffd]+$/u.test(text) ? text : null;
}
