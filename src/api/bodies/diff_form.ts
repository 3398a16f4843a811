import { Problem, type ProblemItem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { InputText } from "../../base/text/input_text.ts";
import {
  COMPARE_OPTIONS,
  type CompareOption,
  type CompareOptions,
  type OptionValue,
  optionsFrom,
} from "../../files/diff/compare_options.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import { exampleDiffRequest } from "../http/diff_request.ts";
import { MULTIPART_TYPE } from "../http/media_type.ts";
import { originOf } from "../http/origin.ts";
import { asFileName, type FormPart, readParts } from "./multipart.ts";
import { readWholeBody } from "./whole_body.ts";

/** How many form parts may share a name, and their maximum size. */
interface PartLimits {
  readonly max: number;
  readonly bytes: number;
}

const DUMP: PartLimits = { max: 1, bytes: LIMITS.diffed_dump_bytes };

const LIMITS_BY_KIND: Readonly<Record<CompareOption["kind"], PartLimits>> = {
  flag: { max: 1, bytes: 80 },
  text: { max: 1, bytes: 1024 },
  list: { max: LIMITS.diff_parts, bytes: 1024 },
  file: { max: LIMITS.layout_files, bytes: LIMITS.layout_characters },
};

const PARTS = new Map<string, PartLimits & { readonly option?: CompareOption }>([
  ["expected", DUMP],
  ["actual", DUMP],
  ...COMPARE_OPTIONS.map(
    (option) => [option.name, { ...LIMITS_BY_KIND[option.kind], option }] as const,
  ),
]);

/** Query parameters that people send as parts by mistake. */
const QUERY_ONLY_NAMES = ["format", "fail"];

export interface DiffForm {
  readonly expected: FormPart;
  readonly actual: FormPart;
  readonly options: CompareOptions;
}

/** Parses a diff request's form. Throws a Problem that lists every invalid or missing part. */
export async function readDiffForm(
  request: Request,
  runContext: RequestRunContext,
): Promise<DiffForm> {
  const type = request.headers.get("Content-Type");
  if (type === null) {
    const detail = `missing Content-Type; expected ${MULTIPART_TYPE} (${exampleDiffRequest(originOf(request.url))})`;
    throw new Problem("unsupported-media-type", [{ header: "Content-Type", detail }]);
  }
  const remedy = `each dump is limited to ${LIMITS.diffed_dump_bytes} bytes. ${LARGER_FILES_HINT}`;
  const body = await readWholeBody(request, LIMITS.diff_body_bytes, runContext, remedy);
  const parts = readParts(type, body, LIMITS.diff_parts);
  const partsByName = Map.groupBy(parts, ({ name }) => name);
  const problems = [...partsByName].flatMap(([name, all]) => validateParts(name, all));
  const [expected] = partsByName.get("expected") ?? [];
  const [actual] = partsByName.get("actual") ?? [];
  if (expected === undefined) problems.push(partIssue("expected", missing("expected")));
  if (actual === undefined) problems.push(partIssue("actual", missing("actual")));
  if (problems.length > 0 || expected === undefined || actual === undefined) {
    throw new Problem("invalid-body", problems);
  }
  const options = optionsFrom((option) => valueIn(partsByName.get(option.name) ?? [], option));
  return { expected, actual, options };
}

function valueIn(parts: readonly FormPart[], option: CompareOption): OptionValue | undefined {
  const [first] = parts;
  if (first === undefined) return undefined;
  if (option.kind === "file") {
    return parts.map((part) => ({ name: fileOf(part) ?? option.fileName, text: textOf(part) }));
  }
  if (option.kind === "list") return parts.map(textOf);
  return option.kind === "flag" ? textOf(first) === "1" : textOf(first);
}

function textOf({ bytes }: FormPart): string {
  return new InputText(bytes).text;
}

/** Returns a part's file name, prefixed with `./` if it looks like a flag; null if it has none. */
export function fileOf({ filename }: FormPart): string | null {
  return filename?.startsWith("-") ? `./${filename}` : filename || null;
}

const LARGER_FILES_HINT = "Use assay diff for larger files";

function missing(name: string): string {
  return `is missing; pass -F ${name}=@FILE`;
}

function partIssue(name: string, what: string): ProblemItem {
  return { parameter: name.slice(0, 80), detail: `${name.slice(0, 80)} ${what}` };
}

function validateParts(name: string, parts: readonly FormPart[]): ProblemItem[] {
  if (QUERY_ONLY_NAMES.includes(name)) {
    return [partIssue(name, `was sent as a form field; put it in the URL: /v1/diff?${name}=…`)];
  }
  const limits = PARTS.get(name);
  if (limits === undefined) {
    return [partIssue(name, `is unknown; expected one of ${[...PARTS.keys()].join(", ")}`)];
  }
  const { max, bytes, option } = limits;
  if (parts.length > max) {
    const times = max === 1 ? "once" : `at most ${max} times`;
    return [partIssue(name, `appears ${parts.length} times; send it ${times}`)];
  }
  const total = parts.reduce((sum, part) => sum + part.bytes.length, 0);
  if (option?.kind === "file" && parts.length > 1 && total > bytes) {
    const expected = `expected at most ${bytes} (layout_characters)`;
    return [partIssue(name, `has ${total} bytes in total; ${expected}. ${LARGER_FILES_HINT}`)];
  }
  return parts.flatMap((part) => {
    const { length } = part.bytes;
    if (length > bytes) {
      const more = option === undefined ? `. ${LARGER_FILES_HINT}` : "";
      return [partIssue(name, `has ${length} bytes; expected at most ${bytes}${more}`)];
    }
    if (option !== undefined && option.kind !== "file") {
      const text = textOf(part);
      const isValid = option.kind === "flag" ? /^[01]$/.test(text) : length > 0;
      const what = length === 0 ? "empty" : JSON.stringify(text);
      return isValid ? [] : [partIssue(name, `is ${what}; expected ${option.expected}`)];
    }
    if (part.filename === "" && length === 0) {
      return [partIssue(name, missing(name))];
    }
    const sent = part.filename === null ? asFileName(part.bytes) : null;
    const remedy = `to upload the file, pass -F ${name}=@${sent}`;
    return sent === null
      ? []
      : [partIssue(name, `is the string ${JSON.stringify(sent)}; ${remedy}`)];
  });
}
