import { areEqual } from "../dump/bytes.ts";
import { readingFault } from "../dump/fields.ts";
import { textSha256 } from "../dump/sha256.ts";
import { Problem } from "../errors.ts";
import { readSpan } from "../files/byte_span.ts";
import { isText } from "../files/compare_raw.ts";
import type { ByteSpan, Ignoring, TwoFiles } from "../files/files_findings.ts";
import { judgeFiles } from "../files/judge_files.ts";
import { NothingCompared } from "../files/nothing_compared.ts";
import { type DiffForm, readDiffForm } from "../http/diff_form.ts";
import { diffUrl } from "../http/diff_url.ts";
import type { FormPart } from "../http/multipart.ts";
import type { RequestPace } from "../http/turns.ts";
import { judgeDumps } from "../judge/judge_dumps.ts";
import { labOfDumps } from "../judge/lab_of_dumps.ts";
import type { Work } from "../kernel/work.ts";
import type { Lab } from "../labs/lab.ts";
import { findLabIn, type Registry } from "../labs/lab_entry.ts";
import { LayoutError } from "../layout_language/layout/layout_error.ts";
import type { LayoutText } from "../layout_language/layout/main_layout.ts";
import type { LayoutFile } from "../layout_language/layout/read_layout.ts";
import { unfitForOnly, unknownField } from "../layout_language/naming/named_field.ts";
import { LIMITS } from "../limits.ts";
import { paced } from "../oracle/pace.ts";
import { LabFileError } from "../recorded/lab_files.ts";
import { layoutAmong } from "../recorded/load_layout.ts";
import { reportOfGiven } from "../report/build.ts";
import { diffCommand, reportOfFiles } from "../report/files/files_report.ts";
import type { Report } from "../report/schema.ts";
import { shellWord } from "../report/words/shell_word.ts";
import { GivenText } from "../text/given_text.ts";
import { readJsonPath } from "../text/json_choice.ts";
import { versionsOf } from "../version.ts";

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
  const texts = form.layouts.map((part) => ({
    file: fileOf(part) ?? "layout.ksy",
    text: textOf(part),
  }));
  const chosen = { ignored: form.ignored.map(textOf), only: form.only.map(textOf) };
  await pace.beginReading(texts.map(({ text }) => text).join(""));
  const layout = await paced(layoutOf(texts), pace);
  const choice = choiceOf(chosen, layout?.read ?? null, dumps);
  const program = diffCommand(names, layout?.file ?? null, chosen.ignored, chosen.only);
  const reproduce = {
    program,
    curl: curlOf(form, texts, chosen, origin),
    expected_dump: null,
    page: null,
  };
  const isOwn = layout !== null || chosen.ignored.length + chosen.only.length > 0;
  const lab = await labOf(registry, form.lab && textOf(form.lab), isOwn, dumps);
  if (lab !== null) {
    const findings = await judgeDumps(lab, dumps, { pace, isOrdered: true });
    const report = reportOfGiven(findings, await versionsOf(lab), "");
    return { ...report, reproduce: { ...reproduce, program: `${program} --lab ${lab.id}` } };
  }
  const findings = await judgeFiles(dumps, layout?.read ?? null, choice, pace).catch((error) => {
    if (!(error instanceof NothingCompared)) throw error;
    return refuse(
      "only",
      `only compares nothing: ${error.message}; expected a member of ${names[0]}`,
    );
  });
  const known = layout && {
    name: layout.read.main.name,
    sha256: await textSha256(layout.read.text),
  };
  const files = { expected: names[0], actual: names[1], layout: known };
  return { ...reportOfFiles(findings, files, program), reproduce };
}

/** The names in the form of what may differ, and of what alone is compared. */
interface Chosen {
  readonly ignored: readonly string[];
  readonly only: readonly string[];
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

function refuseName(parameter: string, text: string, what: string): never {
  refuse(parameter, `${parameter} is ${JSON.stringify(text.slice(0, 80))}, ${what}`);
}

/** What to compare. Names are fields of the layout or, without one, members of JSON. */
function choiceOf({ ignored, only }: Chosen, layout: LayoutFile | null, dumps: TwoFiles): Ignoring {
  const fields: string[] = [];
  const spans: ByteSpan[] = [];
  for (const text of ignored) {
    const span = readSpan(text);
    if (span !== null && span.from > span.until) {
      refuseName("ignore", text, "which ends before it begins; expected FROM..TO");
    }
    if (span === null) fields.push(text);
    else spans.push(span);
  }
  const named = [
    ...fields.map((text) => ["ignore", text] as const),
    ...only.map((text) => ["only", text] as const),
  ];
  for (const [parameter, text] of named) {
    const fault = layout && (parameter === "only" ? unfitForOnly : unknownField)(layout, text);
    if (fault !== null) refuseName(parameter, text, `which ${fault}`);
    if (layout !== null) continue;
    if (!dumps.every((dump) => isText(dump))) {
      const remedy = "expected a layout, or bytes such as 16..23";
      refuseName(parameter, text, `but there is no layout; ${remedy}`);
    }
    if (readJsonPath(text) === null) {
      refuseName(parameter, text, "which is no name of a member; expected one such as line[].gas");
    }
  }
  return { fields, only, spans };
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
function* layoutOf(texts: readonly LayoutText[]): Work<{ file: string; read: LayoutFile } | null> {
  try {
    const found = yield* layoutAmong(texts);
    if (found === null) return null;
    return { ...found, read: { ...found.read, most_steps: LIMITS.served_layout_steps } };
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
  { ignored, only }: Chosen,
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
    ...ignored.map((text) => `--form-string ${shellWord(`ignore=${text}`)}`),
    ...only.map((text) => `--form-string ${shellWord(`only=${text}`)}`),
  ];
  return `curl ${options.join(" ")} ${diffUrl(origin)}`;
}
