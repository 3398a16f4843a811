import { areEqual } from "../dump/bytes.ts";
import { readingFault } from "../dump/fields.ts";
import { Problem } from "../errors.ts";
import type { TwoFiles } from "../files/files_findings.ts";
import { NothingCompared } from "../files/text_differences.ts";
import { type DiffForm, readDiffForm } from "../http/diff_form.ts";
import { diffUrl } from "../http/diff_url.ts";
import type { FormPart } from "../http/multipart.ts";
import type { RequestPace } from "../http/request_pace.ts";
import { type Chosen, ignoringOf, OnlyNames } from "../judge/chosen_names.ts";
import { labOfDumps } from "../judge/judge_dumps.ts";
import type { Work } from "../kernel/work.ts";
import type { Lab } from "../labs/lab.ts";
import { findLabIn, type Registry } from "../labs/lab_entry.ts";
import { LayoutError } from "../layout_language/layout/layout_error.ts";
import type { LayoutText } from "../layout_language/layout/main_layout.ts";
import type { LayoutFile } from "../layout_language/layout/read_layout.ts";
import { LIMITS } from "../limits.ts";
import { paced } from "../oracle/pace.ts";
import { LabFileError } from "../recorded/lab_files.ts";
import { layoutAmong } from "../recorded/load_layout.ts";
import { diffInLab, diffOfFiles } from "../report/files/diff_of_two.ts";
import type { Report } from "../report/schema.ts";
import { shellWord } from "../report/words/shell_word.ts";
import { GivenText } from "../text/given_text.ts";

/** How much memory a comparison takes for a byte of a dump, at most. */
const HELD_BY_A_BYTE = 16;

/** Compares the two dumps of a request as `assay diff` does. Throws a Problem that names the part that can't be used. */
export async function reportOnTwo(
  request: Request,
  registry: Registry,
  origin: string,
  pace: RequestPace,
): Promise<Report> {
  const form = await readDiffForm(request, pace);
  const { expected, actual } = form;
  const dumps = [expected.bytes, actual.bytes] as const;
  // Comparing equal dumps takes no memory, and so little time that nobody should wait for a turn.
  if (!areEqual(...dumps)) pace.weigh(HELD_BY_A_BYTE * (dumps[0].length + dumps[1].length));
  await pace.begin();
  const names = namesOf(expected, actual);
  const texts = form.layout.map((part) => ({
    file: fileOf(part) ?? "layout.ksy",
    text: textOf(part),
  }));
  const chosen = { ignore: form.ignore.map(textOf), only: form.only.map(textOf) };
  await pace.beginReading(texts.map(({ text }) => text).join(""));
  const layout = await paced(layoutOf(texts), pace);
  const ignoring = ignoringOf(chosen, layout, refuseName, dumps);
  const isOwn = layout !== null || chosen.ignore.length + chosen.only.length > 0;
  const lab = await labOf(registry, form.lab && textOf(form.lab), isOwn, dumps);
  const files = { names, dumps, pace };
  const refuseNothing = ({ message }: NothingCompared): never =>
    refuse("only", `only compares nothing: ${message}; expected a member of ${names[0]}`);
  const { report } = await (lab === null
    ? diffOfFiles(files, layout, chosen, ignoring)
    : diffInLab(files, lab, true)
  ).catch((error) => {
    if (!(error instanceof NothingCompared)) throw error;
    return refuseNothing(error);
  });
  const only = new OnlyNames(chosen, layout !== null);
  await only.take(report, [{ bytes: expected.bytes }], pace);
  if (only.mistyped !== null) refuseNothing(new NothingCompared([only.mistyped]));
  return {
    ...report,
    reproduce: { ...report.reproduce, curl: curlOf(form, texts, chosen, origin) },
  };
}

function textOf({ bytes }: FormPart): string {
  return new GivenText(bytes).text;
}

/** The name of a part's file, safe as an argument on a command line; null if it has none. */
function fileOf({ filename }: FormPart): string | null {
  return filename?.startsWith("-") ? `./${filename}` : filename || null;
}

/** Names the dumps in the report. Their file names are often equal, since folders aren't sent. */
function namesOf(expected: FormPart, actual: FormPart): [string, string] {
  const names = [fileOf(expected) ?? "expected", fileOf(actual) ?? "actual"] as const;
  return names[0] === names[1] ? [`expected/${names[0]}`, `actual/${names[1]}`] : [...names];
}

/** Throws the Problem that a part of the form can't be used. */
function refuse(parameter: string, detail: string): never {
  throw new Problem("invalid-body", [{ parameter, detail }]);
}

function refuseName(parameter: string, text: string, fault: string | null): never {
  const bytes = parameter === "ignore" ? ", or bytes such as 16..23" : "";
  const unnamed = `but there is no layout; expected a layout${bytes}`;
  const what = fault === null ? unnamed : `which ${fault}`;
  refuse(parameter, `${parameter} is ${JSON.stringify(text.slice(0, 80))}, ${what}`);
}

/** The lab of the dumps: the given one, or else the one whose dumps begin like the expected dump. Null for other programs. */
async function labOf(
  registry: Registry,
  given: string | null,
  isOwn: boolean,
  [expected]: TwoFiles,
): Promise<Lab | null> {
  // The actual dump may be broken.
  if (given === null) return isOwn ? null : labOfDumps(registry, [expected]);
  if (isOwn) refuse("lab", "lab is given beside layout, ignore or only; expected one or the other");
  const lab = await findLabIn(registry, given).load();
  const fault = readingFault(lab.field_map, expected);
  return fault === null ? lab : refuse("expected", `expected is no dump of ${lab.id}: ${fault}`);
}

/** Reads the main layout with its imports, which are parts too. */
function* layoutOf(texts: readonly LayoutText[]): Work<LayoutFile | null> {
  try {
    const layout = yield* layoutAmong(texts);
    return layout && { ...layout, most_steps: LIMITS.served_layout_steps };
  } catch (error) {
    if (error instanceof LayoutError || error instanceof LabFileError) {
      refuse("layout", error.message);
    }
    throw error;
  }
}

/** The same request as a command line. */
function curlOf(
  { expected, actual, lab }: DiffForm,
  layouts: readonly LayoutText[],
  { ignore, only }: Chosen,
  origin: string,
): string {
  // These characters have a meaning in curl's -F name=@FILE.
  const file = (name: string) => (/[",;\\]/.test(name) ? JSON.stringify(name) : name);
  const parts = [
    `expected=@${file(fileOf(expected) ?? "A")}`,
    `actual=@${file(fileOf(actual) ?? "B")}`,
    ...layouts.map((one) => `layout=@${file(one.file)}`),
  ];
  const options = [
    ...parts.map((part) => `-F ${shellWord(part)}`),
    ...(lab === null ? [] : [`-F lab=${shellWord(textOf(lab))}`]),
    ...ignore.map((text) => `--form-string ${shellWord(`ignore=${text}`)}`),
    ...only.map((text) => `--form-string ${shellWord(`only=${text}`)}`),
  ];
  return `curl ${options.join(" ")} ${diffUrl(origin)}`;
}
