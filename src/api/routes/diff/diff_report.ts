import { areEqual } from "../../../base/bytes.ts";
import { Problem } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import { shellWord } from "../../../base/text/shell_word.ts";
import { compare } from "../../../files/compare/compare.ts";
import { givenValues } from "../../../files/diff/compare_options.ts";
import type { Registry } from "../../../labs/lab_entry.ts";
import type { Report } from "../../../report/schema.ts";
import { type DiffForm, fileOf, readDiffForm } from "../../bodies/diff_form.ts";
import type { RequestRunContext } from "../../capacity/request_run_context.ts";
import type { AppContext } from "../../http/app_env.ts";
import { requestedLabId } from "../../http/custom_labs.ts";
import { diffRequestCommand } from "../../http/diff_request.ts";
import { replacingLabs } from "../../labs/replaced_lab.ts";

/**
 * The estimated memory of a comparison, in bytes per byte of input. The worst case is 16. The
 * margin keeps a comparison that runs beside the largest transfer within the isolate's memory.
 */
const MEMORY_PER_INPUT_BYTE = 20;

/** Compares the two uploaded dumps. Throws a Problem if a form part is invalid. */
export async function compareUploads(
  c: AppContext,
  registry: Registry,
  origin: string,
  runContext: RequestRunContext,
): Promise<{ readonly report: Report; readonly files: string[]; readonly isDetailed: boolean }> {
  const form = await readDiffForm(c.req.raw, runContext);
  const options = { ...form.options };
  if (options.lab) options.lab = await requestedLabId(c, registry, options.lab);
  const [a, b] = [form.expected.bytes, form.actual.bytes];
  // Equal dumps need no extra memory and little time, so they don't count as heavy.
  if (!areEqual(a, b)) runContext.declareCost(MEMORY_PER_INPUT_BYTE * (a.length + b.length));
  await runContext.begin();
  const { layout = [], proto = [] } = options;
  await runContext.beforeParsing([...layout, ...proto].map(({ text }) => text).join(""));
  const [nameOfA, nameOfB] = namesOf(form);
  const [expected, actual] = [
    { name: nameOfA, bytes: a, hasNoPath: nameOfA !== fileOf(form.expected) },
    { name: nameOfB, bytes: b, hasNoPath: nameOfB !== fileOf(form.actual) },
  ];
  const served = await replacingLabs(c, registry);
  const context = { registry, served, runContext, layoutSteps: LIMITS.served_layout_steps };
  const report = await compare(expected, actual, options, context).catch((error) => {
    // Report a bad option as `invalid-body`, since this route takes its options as form parts.
    const isOptionError = error instanceof Problem && error.code === "invalid-parameters";
    throw isOptionError ? new Problem("invalid-body", error.items) : error;
  });
  const reproduce = { ...report.reproduce, curl: curlOf({ ...form, options }, origin) };
  const files = [nameOfA, nameOfB];
  return { report: { ...report, reproduce }, files, isDetailed: options.details === true };
}

/** Names the dumps for the report. Uploads omit folders, so equal file names get a prefix. */
function namesOf({ expected, actual }: DiffForm): [string, string] {
  const names = [fileOf(expected) ?? "expected", fileOf(actual) ?? "actual"] as const;
  return names[0] === names[1] ? [`expected/${names[0]}`, `actual/${names[1]}`] : [...names];
}

/** Builds a curl command that repeats the request. */
function curlOf({ expected, actual, options }: DiffForm, origin: string): string {
  const parts = [
    filePart("expected", fileOf(expected) ?? "A"),
    filePart("actual", fileOf(actual) ?? "B"),
    ...givenValues(options).map(([{ name, kind }, value]) => {
      if (kind === "file") return filePart(name, value);
      // Only plain values can use -F, which reads a file for @ and <, and stops at a semicolon.
      const isPlain = kind !== "list" && /^[\w.-]+$/.test(value);
      return `${isPlain ? "-F" : "--form-string"} ${shellWord(`${name}=${value}`)}`;
    }),
  ];
  return diffRequestCommand(parts.join(" "), origin);
}

function filePart(name: string, file: string): string {
  // Quote the file name if it has characters that are special to curl's -F.
  return `-F ${shellWord(`${name}=@${/[",;\\]/.test(file) ? JSON.stringify(file) : file}`)}`;
}
