import { compare } from "../../src/files/compare/compare.ts";
import { OptionError } from "../../src/files/compare/option_error.ts";
import type { CompareOptions } from "../../src/files/diff/compare_options.ts";
import { FORMS } from "../../src/files/diff/format_diff.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import type { Report } from "../../src/report/schema.ts";
import { CONTAINERS, type Entry } from "./containers.ts";
import { LAW_FORMATS, type LawFormat, PACKERS } from "./formats.ts";
import {
  areAllIgnored,
  type Column,
  drawRule,
  drawTables,
  type ModelOptions,
  type ModelRule,
  mayMatch,
  mustMatch,
  selectsAnything,
  TOLERANCE,
  type TwoTables,
} from "./model.ts";

export type Outcome = "match" | "mismatch" | "refused";

/** Values of `--ignore` that aren't paths. They are rejected when a layout is used. */
const ALL_FORMS = [...FORMS, "timestamps", "pid="];

/**
 * Generates the pair of files with this number, and checks every law on it. Each violation lists
 * its law, the options and the tables.
 */
export async function checkLaws(
  formatName: string,
  seed: number,
  pair: number,
): Promise<{ outcome: Outcome; violations: string[] }> {
  const format = LAW_FORMATS[formatName] as LawFormat;
  const { fileName, form = "", keepsRows = false } = format;
  const draws = new Draws({ hi: seed, lo: pair });
  const model = drawOptions(draws, format);
  const isOtherForm = model.forms.includes(form);
  const [rows, otherRows] = drawTables(draws, model);
  const reread = isOtherForm && draws.below(2) === 0 ? format.reread : undefined;
  const tables: TwoTables = [rows, reread ? otherRows.map(reread) : otherRows];
  const expected = format.write(tables[0], false);
  const actual = format.write(tables[1], isOtherForm);
  const options = optionsOf(model, format);
  const { outcome, report } = await run(expected, actual, fileName, options);
  const violations: string[] = [];
  const law = (name: string, holds: boolean) => {
    if (holds) return;
    const { ignore, only, tolerance } = options;
    const rows = tables.map((table) => table.map(Object.values).join(" "));
    const input = JSON.stringify({ ignore, only, tolerance, rows });
    violations.push(`${name}: ${formatName}, pair ${pair}, ${outcome}, ${input}`);
  };

  if (outcome === "match") law("no other change matches", mayMatch(tables, model));
  else if (outcome === "refused") law("options work", !selectsAnything(tables, model));
  // Skip this law if `--only` selects nothing, because all lines of a log are then compared.
  else if (selectsAnything(tables, model))
    law("ignored parts don't count", !mustMatch(tables, model, keepsRows));
  law("the report is true", report === null || isReportTrue(report, tables));
  law("swapping", (await run(actual, expected, fileName, options)).outcome === outcome);
  law(
    "identical files",
    (await run(actual, actual, fileName, options)).outcome === "match" ||
      !selectsAnything(tables, model),
  );

  if (outcome === "match" && report?.expected.sha256 !== report?.actual.sha256) {
    const isSaid = report?.files?.caveat === "all-ignored";
    const isTrue = areAllIgnored(tables, model);
    law("an empty match says so", isSaid === isTrue || (isTrue && format.hasOtherValues === true));
  }

  if (outcome === "match") {
    const from = draws.below(expected.length);
    const path = format.path(drawRuleFor(draws, format)) as string;
    const more = draws.pick([path, path, draws.pick(ALL_FORMS), `${from}..${from + 3}`]);
    const ignore = [...options.ignore, more];
    const again = await run(expected, actual, fileName, { ...options, ignore });
    law(`ignoring more (${more})`, again.outcome !== "mismatch");
  }

  if (draws.below(3) === 0) {
    const among = await runAmongFiles(draws, [expected, actual], model, format);
    // An `--only` that selects nothing may be rejected here: it is only tolerated for identical
    // files, and the logs differ.
    const mayRefuse = among.outcome === "refused" && !selectsAnything(tables, model);
    law(`among other files (${among.how})`, among.outcome === outcome || mayRefuse);
    return { outcome, violations };
  }
  const [packing, { pack, isArchive }] = draws.pick(Object.entries(PACKERS));
  // A layout applies to the outer file, not to its unpacked content. So does a .proto schema,
  // except for gzip.
  if (options.layout === undefined && (options.proto === undefined || packing === "gzip")) {
    const files = [await pack(expected, fileName), await pack(actual, fileName)] as const;
    const inside = optionsOf(model, format, isArchive ? "content" : "");
    const packed = await run(...files, `${fileName}.${packing}`, inside);
    law(`packing (${packing})`, packed.outcome === outcome);
  }
  return { outcome, violations };
}

/**
 * Compares the files inside a folder or archive. Each container also holds an older entry with the
 * same name, and may hold a log that the options exclude.
 */
async function runAmongFiles(
  draws: Draws,
  [expected, actual]: readonly [Uint8Array, Uint8Array],
  model: ModelOptions,
  format: LawFormat,
): Promise<{ outcome: Outcome; how: string }> {
  const { fileName } = format;
  // Layouts and schemas don't apply to the entries of an archive.
  const container = format.options ? "folder" : draws.pick(["folder", "archive"] as const);
  const options = optionsOf(model, format, `[name="${fileName}"].content`);
  const [log, rule] = draws.pick<[string, string]>([
    ["run.log", "run.log"],
    ["logs/a", "logs/"],
    ["content/a", "content"],
    ["mode", "mode"],
  ]);
  if (draws.below(2) === 0) options.ignore.push(rule);
  else if (options.only.length === 0) options.only.push(fileName);
  const entriesOf = (bytes: Uint8Array, logs: readonly string[]): Entry[] => [
    ...[expected, bytes].map((content) => ({ name: fileName, bytes: new Uint8Array(content) })),
    ...logs.map((text) => ({ name: log, bytes: Buffer.from(text) })),
  ];
  const how = `${container} with ${log}`;
  try {
    const isMatch = await CONTAINERS[container](
      entriesOf(expected, ["one"]),
      entriesOf(actual, draws.pick([["two"], []])),
      options,
    );
    return { outcome: isMatch ? "match" : "mismatch", how };
  } catch (error) {
    if (!(error instanceof OptionError)) throw error;
    return { outcome: "refused", how };
  }
}

function drawRuleFor(draws: Draws, format: LawFormat): ModelRule {
  for (;;) {
    const rule = drawRule(draws);
    if (format.path(rule) !== null) return rule;
  }
}

function drawOptions(draws: Draws, format: LawFormat): ModelOptions {
  const rules = (length: number) => Array.from({ length }, () => drawRuleFor(draws, format));
  const forms = format.options?.layout ? [] : [format.form ?? [], draws.pick(ALL_FORMS)].flat();
  return {
    ignore: rules(draws.below(4)),
    only: rules(!format.lacksOnly && draws.below(4) === 0 ? 1 : 0),
    forms: forms.filter(() => draws.below(3) === 0),
    hasTolerance: !format.lacksFloats && draws.below(3) === 0,
  };
}

function optionsOf(model: ModelOptions, format: LawFormat, prefix = "") {
  const pathOf = (rule: ModelRule) => {
    const path = format.path(rule) as string;
    if (prefix === "" || path.endsWith("=")) return path;
    return path.startsWith("[") ? prefix + path : `${prefix}.${path}`;
  };
  return {
    ...format.options,
    ignore: [...model.ignore.map(pathOf), ...model.forms],
    only: model.only.map(pathOf),
    tolerance: model.hasTolerance ? [`abs=${TOLERANCE}`] : [],
  };
}

async function run(
  expected: Uint8Array,
  actual: Uint8Array,
  name: string,
  options: CompareOptions,
): Promise<{ outcome: Outcome; report: Report | null }> {
  const fileOf = (bytes: Uint8Array) => ({ name, bytes: new Uint8Array(bytes) });
  try {
    const report = await compare(fileOf(expected), fileOf(actual), options, { registry: REGISTRY });
    return { outcome: report.verdict === "match" ? "match" : "mismatch", report };
  } catch (error) {
    if (!(error instanceof OptionError)) throw error;
    return { outcome: "refused", report: null };
  }
}

/**
 * Whether changed values differ, and a row that is missing or added by its key is absent from the
 * other table.
 */
function isReportTrue({ files }: Report, tables: TwoTables): boolean {
  return (files?.differences ?? []).every(({ what, path, expected, actual }) => {
    if (what === "changed") return expected !== actual;
    const [, column, value] = /\[([a-z]+)=([\d.]+)\]$/.exec(path) ?? [];
    if (column === undefined || (what !== "missing" && what !== "added")) return true;
    return !tables[what === "missing" ? 1 : 0].some(
      (row) => row[column as Column] === Number(value),
    );
  });
}
