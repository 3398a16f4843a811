import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { mayBePasted } from "../../base/pasted/quick_check.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { detectDumpLab, differingLabs, isDumpOf } from "../../diagnose/check/check_dumps.ts";
import type { Lab } from "../../labs/lab.ts";
import { findLabByMagic, findLabIn, type Registry } from "../../labs/lab_entry.ts";
import { describeDecoding } from "../../report/files/files_summary.ts";
import type { Report } from "../../report/schema.ts";
import {
  type CompareOptions,
  listItems,
  type OptionFile,
  optionsFrom,
} from "../diff/compare_options.ts";
import type { CompareSettings } from "../diff/files_findings.ts";
import { NothingCompared, withHint } from "../diff/format_diff.ts";
import type { BinaryFormat } from "../formats/binary/binary_format.ts";
import type { LayoutFile } from "../formats/kaitai/layout/read_layout.ts";
import { compareInMemory } from "./compare_bytes.ts";
import type { LongText } from "./compare_long.ts";
import type { ComparedPair } from "./compared_pair.ts";
import { type DecodedFile, decodeFiles, isDecoding, type NamedFile } from "./decoded_files.ts";
import { diffCommand } from "./diff_command.ts";
import {
  formatIn,
  haveFormat,
  needsFormat,
  OnlyNameChecker,
  parseCompareSettings,
} from "./field_selection.ts";
import { fitToLayout, isFieldOfLayout, layoutInFolder } from "./folder_layout.ts";
import { OptionError } from "./option_error.ts";
import type { ReplacingLab } from "./served_layout.ts";
import { withProto } from "./with_proto.ts";

export type { NamedFile };

/** Settings that the front end supplies. The user's settings are in CompareOptions. */
export interface CompareContext {
  /** The labs whose dumps are recognised. */
  readonly registry: Registry;
  /**
   * The custom labs that the oracle serves. One that replaces a built-in lab may supply a layout.
   */
  readonly served?: readonly ReplacingLab[];
  /** How the rerun command invokes Assay. */
  readonly assay?: string;
  readonly runContext?: RunContext | undefined;
  /**
   * Step limit for parsing a file with a layout. Servers set it because other requests are waiting.
   */
  readonly layoutSteps?: number;
  /** How many differences to list without `details`. */
  readonly listed?: number;
  /**
   * The user didn't say which file is expected. If either is a lab's known correct dump, it becomes
   * the expected side.
   */
  readonly isUnordered?: boolean;
  /**
   * Implies `isUnordered`. If neither file fits its lab's layout, they are compared without the
   * layout.
   */
  readonly arePeers?: boolean;
  /**
   * Drop invalid `ignore` names instead of throwing. The front end shows which names were dropped.
   */
  readonly isLenient?: boolean;
  /** The files are in two folders, whose other files share the options and the layout. */
  readonly isInFolder?: boolean | undefined;
  /** The `ignore` names that also select a file, and so needn't be usable as fields. */
  readonly fileNames?: readonly string[];
}

/** Compares two files. Differences go in the report; an unusable option throws a Problem. */
export async function compare(
  expected: NamedFile,
  actual: NamedFile,
  options: CompareOptions,
  context: CompareContext,
): Promise<Report> {
  const comparer = await Comparer.forFiles([expected, actual], options, context);
  const { report } = await comparer.compare(expected, actual);
  comparer.confirmMatch();
  return report;
}

/**
 * Compares pairs of files with the same options. Field names come from a layout, a built-in lab or
 * the files' format.
 */
export class Comparer {
  readonly layout: LayoutFile | null;
  private readonly lab: Lab | null;
  private readonly reader: BinaryFormat | null;
  private readonly options: CompareOptions;
  private readonly format: string | undefined;
  private readonly context: CompareContext;
  private readonly only: OnlyNameChecker;
  private checkedSettings: CompareSettings | null = null;

  /** Parses the options. Throws a Problem for an option that is invalid regardless of the files. */
  static async of(rawOptions: CompareOptions, context: CompareContext): Promise<Comparer> {
    const { registry, runContext, layoutSteps } = context;
    const options = optionsFrom(({ name, kind }) =>
      kind === "list"
        ? (rawOptions[name] as string[] | undefined)?.flatMap(listItems)
        : rawOptions[name],
    );
    if (options.lab !== undefined && options.layout?.length) {
      throw new OptionError("lab", null, "can't be combined with a layout");
    }
    const { options: implied, reader } = await withProto(options, runContext);
    const lab = options.lab === undefined ? null : await findLabIn(registry, options.lab).load();
    const parsedLayout = await loadLayout(options.layout ?? [], runContext);
    const layout =
      parsedLayout && layoutSteps !== undefined
        ? { ...parsedLayout, max_steps: layoutSteps }
        : parsedLayout;
    // The rerun command needs only the main layout file, because it resolves the imports itself.
    const main = options.layout?.filter(({ name }) => name === layout?.main.file);
    return new Comparer({ ...implied, layout: main }, context, layout, lab, reader);
  }

  /** Like {@link of}, followed by {@link withServedLayout}. */
  static async forFiles(
    files: readonly NamedFile[],
    rawOptions: CompareOptions,
    context: CompareContext,
  ): Promise<Comparer> {
    return (await Comparer.of(rawOptions, context)).withServedLayout(files);
  }

  private constructor(
    options: CompareOptions,
    context: CompareContext,
    layout: LayoutFile | null,
    lab: Lab | null,
    reader: BinaryFormat | null,
  ) {
    this.options = options;
    this.format = formatIn(options.as);
    this.context = context;
    this.layout = layout;
    this.lab = lab;
    this.reader = reader;
    this.only = new OnlyNameChecker(options.only ?? [], (name) => isFieldOfLayout(layout, name));
  }

  /** Uses a served lab's layout, if one fits the files and no option says how to parse them. */
  async withServedLayout(files: readonly NamedFile[]): Promise<Comparer> {
    const { layout, lab, format, options, context } = this;
    if (!context.served?.length || layout || lab || format !== undefined) return this;
    const { findServedLayout } = await import("./served_layout.ts");
    // Ignore decoding errors here, because the comparison reports them later.
    const decoded = await decodeFiles(files, options.as, context.runContext).catch(() => []);
    const dumps = decoded.map(({ bytes }) => bytes);
    const servedLayout = await findServedLayout(context.served, dumps, context.runContext);
    if (servedLayout === null) return this;
    const named = [{ name: servedLayout.path, text: servedLayout.layout.text }];
    return new Comparer({ ...options, layout: named }, context, servedLayout.layout, null, null);
  }

  /** The layout for a pair with this expected file. */
  layoutFor(expected: Uint8Array): LayoutFile | null {
    return this.context.isInFolder ? layoutInFolder(this.layout, expected) : this.layout;
  }

  /**
   * Finds the lab whose layout describes these files. Returns null if the user supplied a layout,
   * or if the files aren't a lab's dumps.
   */
  async detectLab(dumps: readonly Uint8Array[]): Promise<Lab | null> {
    if (this.layout !== null) return null;
    const { lab } = this;
    if (lab && this.context.arePeers && !dumps.some((dump) => isDumpOf(lab, dump))) return null;
    if (this.lab !== null || this.format !== undefined) return this.lab;
    const detectedLab = await detectDumpLab(this.context.registry, dumps);
    // A served lab without a layout may have changed the built-in format. Don't let a second dump
    // in the old format become the expected side just because it is the only one that parses.
    const mayBeOutdated = detectedLab !== null && this.replacementOf(detectedLab)?.layout === null;
    return mayBeOutdated && !isDumpOf(detectedLab, dumps[0] as Uint8Array) ? null : detectedLab;
  }

  /**
   * Finds the custom lab that replaces a built-in one. If there is one, the built-in hashes can't
   * say which file is correct.
   */
  replacementOf({ id }: Lab): ReplacingLab | null {
    return this.context.served?.find(({ source }) => source?.lab.id === id) ?? null;
  }

  /** With `isBrief`, a mismatch's report may lack its hints and byte edits. */
  async compare(
    a: NamedFile,
    b: NamedFile,
    runContext = this.context.runContext,
    isBrief = false,
  ): Promise<ComparedPair> {
    const files = await decodeFiles([a, b], this.options.as, runContext);
    const compared = await this.compareDecoded(...files, runContext, isBrief);
    const { report } = compared;
    if (files.some(({ form }) => form !== null)) {
      const isSwapped = compared.lab !== null && compared.findings.swapped !== null;
      noteDecoding(report, isSwapped ? files.toReversed() : files);
    } else if (this.options.as === undefined) await this.hintAtBytes(compared, [a, b], runContext);
    // Peers are checked as a group, and a user's layout implies rules other than the built-in ones.
    if (report.verdict !== "match" && !this.context.arePeers && this.layout === null) {
      const published = [
        ...(await this.recognise(files[0], files[1])),
        ...(await this.recognise(files[1], files[0])),
      ];
      if (published.length > 0) report.published_dumps = published;
    }
    return compared;
  }

  /** Looks `file` up among the published dumps of the lab whose magic it has. */
  private async recognise(file: DecodedFile, other: DecodedFile) {
    const lab = await findLabByMagic(this.context.registry, file.bytes)?.load();
    if (lab === undefined || this.replacementOf(lab) !== null) return [];
    const { findPublishedDumps } = await import("./published_dumps.ts");
    return findPublishedDumps(lab, file, other, this.context.assay);
  }

  /**
   * Adds a hint to the report if differing files look like encoded bytes, such as hex or base64.
   */
  private async hintAtBytes(
    compared: ComparedPair,
    inputFiles: readonly NamedFile[],
    runContext?: RunContext,
  ) {
    const { verdict, files } = compared.report;
    if (compared.lab !== null || compared.damage !== null || this.layout !== null) return;
    if (verdict === "match" || files === undefined) return;
    // A file's name doesn't tell whether it holds the bytes themselves or their encoding.
    if (files.recognised_by !== undefined && files.recognised_by !== "name") return;
    const dumps = inputFiles.map(({ bytes }) => bytes);
    if (!mayBePasted(dumps, files.read_as === "text")) return;
    const { pastedHint } = await import("./pasted_hint.ts");
    const plain = new Comparer({}, this.context, null, null, null);
    Object.assign(
      files,
      await pastedHint(inputFiles, (a, b) => plain.compareDecoded(a, b, runContext)),
    );
  }

  private async compareDecoded(
    a: FileToCompare,
    b: FileToCompare,
    runContext?: RunContext,
    isBrief = false,
  ): Promise<ComparedPair> {
    const { context } = this;
    const layout = this.layoutFor(a.bytes);
    const argumentOf = (file: FileToCompare) => file.argument ?? file.name;
    const names = [a.name, b.name] as const;
    const dumps = [a.bytes, b.bytes] as const;
    const lab = await this.detectLab(dumps);
    // Skip format detection for identical files, which match anyway.
    const mustDetectFormat =
      lab === null && layout === null && needsFormat(this.options) && !areEqual(...dumps);
    const hasFormat =
      !mustDetectFormat ||
      (await haveFormat(dumps, { as: this.format, fileNames: names }, runContext));
    const inFile = this.optionsFor(layout);
    const mayDrop = (name: string) => context.isLenient || context.fileNames?.includes(name);
    const ignore = inFile.ignore?.filter(
      (name) => !mayDrop(name) || this.canIgnore(name, lab ?? layout, hasFormat),
    );
    const options = { ...inFile, ignore };
    if (lab === null) {
      const command = diffCommand(
        [a, b].map(argumentOf),
        { ...options, lab: undefined },
        context.assay,
      );
      const files = {
        names,
        dumps,
        layout,
        settings: { ...this.settings(options, layout, hasFormat), isBrief },
        command,
      };
      const byteComparison = await compareInMemory(files, runContext).catch((error) =>
        this.rethrowAsOptionError(error, names),
      );
      await this.only.take(
        byteComparison.report,
        [a],
        runContext,
        byteComparison.findings.binary?.notes,
      );
      // Note that the lab's layout doesn't fit, unless an explicit format bypassed it.
      const misfitLab =
        context.arePeers &&
        layout === null &&
        this.format === undefined &&
        (this.lab ?? findLabByMagic(context.registry, a.bytes));
      if (misfitLab) {
        byteComparison.report.files?.notes.push(
          `neither dump fits the built-in layout of ${misfitLab.id}; to name the fields, edit the layout that assay export writes`,
        );
      }
      return { ...byteComparison, lab, ignored: ignore ?? [] };
    }
    const { spans } = parseCompareSettings(options, lab);
    const commandFor = (isSwapped: boolean) =>
      diffCommand(
        (isSwapped ? [b, a] : [a, b]).map(argumentOf),
        { ...options, lab: lab.id },
        context.assay,
      );
    const isOrdered =
      (!context.isUnordered && !context.arePeers) || this.replacementOf(lab) !== null;
    const areKnownCorrect = [a.isKnownCorrect, b.isKnownCorrect];
    const { compareInLab } = await import("./compare_in_lab.ts");
    const labComparison = await compareInLab(
      lab,
      { names, dumps, spans, isOrdered, areKnownCorrect, commandFor },
      runContext,
    );
    const apart = this.lab === null ? differingLabs(context.registry, dumps) : null;
    if (apart !== null) {
      const note = `the files are from different labs: ${a.name} from ${apart[0].id}, ${b.name} from ${apart[1].id}`;
      labComparison.report.notes = [note, ...(labComparison.report.notes ?? [])];
    }
    return { ...labComparison, lab, apart, ignored: ignore ?? [] };
  }

  /** Whether `name` can be ignored in these files. `namedBy` is their lab or layout. */
  canIgnore(name: string, namedBy: Lab | LayoutFile | null, hasFormat: boolean): boolean {
    try {
      parseCompareSettings({ ignore: [name], as: this.options.as }, namedBy, hasFormat);
      return true;
    } catch (error) {
      if (error instanceof OptionError) return false;
      throw error;
    }
  }

  /**
   * Whether two equal files that begin with `head` are sure to match, so that a caller who needs no
   * report can skip {@link compare}. Throws like it if an option is invalid for any files.
   */
  matchesIfEqual(head: Uint8Array): boolean {
    const { lab, options, context } = this;
    const isLabDump = lab !== null || findLabByMagic(context.registry, head) !== null;
    if (isLabDump || isDecoding(options.as) || this.only.isSearching) return false;
    this.checkedSettings ??= this.settings(options, context.isInFolder ? null : this.layout, true);
    return true;
  }

  /** Whether the options allow a streaming comparison with {@link compareLong}. */
  get takesLongTexts(): boolean {
    return this.layout === null && this.lab === null && !isDecoding(this.options.as);
  }

  async compareLong(a: LongText, b: LongText): Promise<Report> {
    const { compareLong, readBlocks } = await import("./compare_long.ts");
    const command = diffCommand([a.name, b.name], this.options, this.context.assay);
    const report = await compareLong(
      [a, b],
      this.settings(this.options, null, true),
      command,
    ).catch((error) => this.rethrowAsOptionError(error, [a.name, b.name]));
    await this.only.take(report, readBlocks(a));
    return report;
  }

  /**
   * Call before reporting that all pairs match. Throws if a mistyped `only` name may have hidden a
   * difference. `others` compared the other files of a folder.
   */
  confirmMatch(others: readonly Comparer[] = []): void {
    const mistyped = this.only.findMistyped(others.map(({ only }) => only));
    if (mistyped === null) return;
    throw new OptionError(
      "only",
      mistyped.name,
      withHint("isn't in any of the files", mistyped.hint),
    );
  }

  private rethrowAsOptionError(error: unknown, [a, b]: readonly string[]): never {
    if (!(error instanceof NothingCompared)) throw error;
    // Among more than two files, name the pair: another file may have the field.
    const isNamed = (this.context.arePeers || this.context.isInFolder) && error.absent !== null;
    const why = isNamed ? `neither ${a} nor ${b} has ${error.absent}` : error.message;
    throw new OptionError("only", null, `selects nothing: ${why}`);
  }

  /** In a folder, each file takes only the options that suit it. */
  private optionsFor(layout: LayoutFile | null): CompareOptions {
    const { options, context } = this;
    if (!context.isInFolder) return options;
    return { ...options, ...(layout ? fitToLayout(options, layout) : { layout: undefined }) };
  }

  private settings(
    options: CompareOptions,
    layout: LayoutFile | null,
    hasFormat: boolean,
  ): CompareSettings {
    const listed = options.details ? LIMITS.listed_details : this.context.listed;
    const { reader } = this;
    const settings = {
      ...parseCompareSettings(options, layout, hasFormat),
      isInFolder: this.context.isInFolder,
      ...(reader && { reader }),
    };
    return listed === undefined ? settings : { ...settings, listed };
  }
}

type FileToCompare = Omit<DecodedFile, "form">;

/**
 * Records in the report how each file was decoded. Uses `notes` if the report has no `files`, as
 * for a lab's dumps.
 */
function noteDecoding(report: Report, files: readonly DecodedFile[]): void {
  const [expected = null, actual = null] = files.map(({ form }) => form);
  if (report.files !== undefined) report.files.decoded_from = { expected, actual };
  else {
    const how = describeDecoding(
      files.map(({ name }) => name),
      { expected, actual },
    );
    report.notes = [...(report.notes ?? []), `decoded ${how}`];
  }
}

/**
 * Parses the layout, if any. The parser is imported on demand, because it is half of all comparison
 * code.
 */
async function loadLayout(
  files: readonly OptionFile[],
  runContext?: RunContext,
): Promise<LayoutFile | null> {
  if (files.length === 0) return null;
  const { parseLayoutOption } = await import("./layout_option.ts");
  return runInSlices(parseLayoutOption(files), runContext);
}
