/**
 * Compares two files of a binary format, including the files packed inside them.
 *
 * Both are parsed into trees for the differ. When the differ reaches two packed files, it pauses
 * while they are unpacked and compared recursively in their own format, with the rest of each
 * `--ignore` and `--only` path. Their differences, parse errors and notes are merged into the outer
 * result.
 */

import { areEqual, firstDifference } from "../../../base/bytes.ts";
import { LIMITS } from "../../../base/limits.ts";
import { type RunContext, runInSlices } from "../../../base/run_context.ts";
import { type Work, YieldCounter } from "../../../base/work.ts";
import { diffTrees } from "../../../trees/differ.ts";
import {
  type Diff,
  type DiffEvent,
  type Difference,
  mapPaths,
  NO_DIFF,
  type PackedPair,
} from "../../../trees/difference.ts";
import { type Path, pathText } from "../../../trees/path.ts";
import {
  memberOf,
  type PackedFileMatcher,
  type Selection,
  type SelectionRule,
  type SelectionScope,
  THE_REST,
} from "../../../trees/selection.ts";
import { NO_NODE } from "../../../trees/tree.ts";
import { areAllIgnored } from "../../../trees/walk/all_ignored.ts";
import {
  type BinaryTree,
  hexText,
  toParseError,
  treesOf,
} from "../../formats/binary/binary_tree.ts";
import { DecodeError, DecodeLimitError } from "../../formats/binary/decode_error.ts";
import { inflaterFor } from "../../formats/binary/inflate.ts";
import { CONTENT, type Inflate, type PackedFile } from "../../formats/binary/node_type.ts";
import { type FormatCandidate, TEXT_ROW } from "../../formats/index.ts";
import { compareFormats, noteMissingPaths } from "../compare_formats.ts";
import type { TwoFiles } from "../files_findings.ts";
import {
  FORMS,
  type FormatNote,
  type FormatSettings,
  LimitReached,
  mustCompareAsText,
  NothingCompared,
  selectionOf,
} from "../format_diff.ts";
import { recogniseFiles } from "../recognise_files.ts";
import type { BinaryDiff, BinaryFindings, FileParseError } from "./binary_diff.ts";
import { withFieldNumbers } from "./field_numbers.ts";
import {
  ignoredEntryMembers,
  innerNames,
  innerParseOptions,
  resolveSelection,
  withoutContentStep,
  wrappedContentKind,
} from "./inner_names.ts";
import { findOmittedFields } from "./omitted_fields.ts";
import { tooDeepError } from "./opened_file.ts";
import { ProtobufGuesses } from "./protobuf_guesses.ts";
import { type RecognisedFormat, recogniseBinaryFormat } from "./recognise.ts";

/** State that a comparison passes down to the comparisons of its packed files. */
interface NestingContext {
  readonly runContext: RunContext | undefined;
  readonly inflate: Inflate;
  readonly depth: number;
  /** Entry members, such as `time`, that an enclosing archive ignores. */
  readonly ignoredEntryMembers: readonly string[];
  /** Set when a file is compared with itself, just to find out which names it has. */
  readonly isLookup?: true;
}

/** The fixed work units for recognising and comparing a packed file, however small. */
const UNITS_PER_FILE = 500;
const EXCLUDED_BY_ONLY: Diff = {
  ...NO_DIFF,
  ignored: [{ name: THE_REST.text, reason: "--only", count: 1 }],
};
const SIDES = ["expected", "actual"] as const;

/**
 * Compares two different files in a binary format, if they have one. Throws NothingCompared and
 * LimitReached.
 */
export async function compareBinary(
  files: TwoFiles,
  candidates: readonly FormatCandidate[],
  settings: FormatSettings,
  runContext: RunContext | undefined,
  shared: NestingContext = {
    runContext,
    inflate: inflaterFor(runContext),
    depth: 0,
    ignoredEntryMembers: [],
  },
): Promise<BinaryFindings> {
  const { read, possible, failed } = await recogniseBinaryFormat(
    files,
    candidates,
    settings.reader,
    runContext,
  );
  const binary = read && (await new BinaryComparison(read, settings, shared).run());
  // Throw only at the top level, because an outer file may differ outside the packed file that hit
  // the limit.
  if (binary !== null && shared.depth === 0 && !selectionOf(settings).isEmpty)
    throwIfLimitReached(binary);
  // If neither file's content unpacks, reject the format: the magic number may have matched by
  // chance.
  const wrapped = binary?.parseErrors.filter(
    ({ path, format, isLimit }) => path?.length === 0 && format === binary.format && !isLimit,
  );
  const isUnread = wrapped?.length === SIDES.length && binary?.sign !== "option";
  if (binary !== null && !isUnread) return { binary, doubts: [] };
  const [name, parseError] = [
    binary?.format ?? failed?.name,
    wrapped?.[0] ?? failed?.files[0]?.parseError,
  ];
  const doubts: FormatNote[] = [
    ...(name && parseError ? [{ why: "unread", name, parseError } as const] : []),
    ...(possible.length > 0 ? [{ why: "possible", names: possible } as const] : []),
  ];
  return { binary: null, doubts };
}

function throwIfLimitReached({ diff: { total }, parseErrors }: BinaryDiff): void {
  const [first] = parseErrors;
  if (first === undefined || total > 0 || !parseErrors.every(({ isLimit }) => isLimit)) return;
  const part = first.path === null ? "" : `${pathText(first.path) || "the content"} of `;
  throw new LimitReached(`${first.message} (${part}the ${first.file} file)`);
}

/** Compares two unpacked files in their own format. */
async function compareContents(files: TwoFiles, settings: FormatSettings, shared: NestingContext) {
  const { runContext, depth } = shared;
  const kind = await recogniseFiles(files, settings, runContext);
  const text = await compareFormats(files, kind, settings, runContext);
  const { binary, doubts } =
    mustCompareAsText(text, settings) && !shared.isLookup
      ? { binary: null, doubts: [] }
      : await compareBinary(files, kind.binary, settings, runContext, {
          ...shared,
          depth: depth + 1,
        });
  return { comparison: binary ?? text, text, binary, doubts };
}

/**
 * Builds notes saying that paths don't apply to bytes without a format. Forms such as "value
 * spelling" get none, since they may apply to the wrapper.
 */
function unappliedNotes({ ignoredPaths, only = [] }: FormatSettings): FormatNote[] {
  const names = [...ignoredPaths, ...only].filter((name) => !FORMS.includes(name));
  return names.map((name) => ({ why: "no-names", name }));
}

function hasNotFoundNote(notes: readonly FormatNote[], name: string): boolean {
  return notes.some((note) => note.why === "not-found" && note.name === name);
}

class BinaryComparison {
  private readonly read: RecognisedFormat;
  private readonly trees: readonly [BinaryTree, BinaryTree];
  private readonly settings: FormatSettings;
  private readonly shared: NestingContext;
  private readonly wrapped: ReturnType<typeof wrappedContentKind>;
  private readonly selection: Selection;
  private readonly parseErrors: FileParseError[];
  private readonly notes = new Map<string, FormatNote>();
  private readonly inner = new Set<string>();
  /** The names of `--only` that a packed file has. */
  private readonly comparedInside = new Set<string>();
  private readonly guesses = new ProtobufGuesses();
  private isContentIgnored = false;
  private sameContent: number | null = null;
  private hasOtherContent = false;
  private hasSameEntries: boolean;

  constructor(read: RecognisedFormat, settings: FormatSettings, shared: NestingContext) {
    this.read = read;
    this.trees = treesOf(read.files) as [BinaryTree, BinaryTree];
    this.settings = settings;
    this.wrapped = wrappedContentKind(this.trees);
    const isArchive = this.wrapped === "entries";
    const ignoredPaths = [
      ...new Set([...settings.ignoredPaths, ...(isArchive ? shared.ignoredEntryMembers : [])]),
    ];
    this.selection = resolveSelection(
      this.trees,
      { ...settings, ignoredPaths },
      shared.ignoredEntryMembers,
    );
    this.shared = isArchive
      ? { ...shared, ignoredEntryMembers: ignoredEntryMembers(this.selection) }
      : shared;
    this.hasSameEntries = isArchive;
    this.parseErrors = SIDES.flatMap((file, i) => {
      const parseError = this.trees[i]?.parseError;
      return parseError ? [{ ...parseError, file, format: read.name, path: null }] : [];
    });
  }

  async run(): Promise<BinaryDiff> {
    const { trees, settings, parseErrors, read, selection } = this;
    const { runContext } = this.shared;
    const counter = runContext?.counter ?? new YieldCounter();
    // The differ can't wait for a promise, so it pauses until the packed files have been compared.
    let waiting: Promise<void> | null = null;
    const compare = (pair: PackedPair) => this.comparePacked(pair);
    function* packed(pair: PackedPair): Work<Diff | null> {
      let packedDiff: Diff | null = null;
      waiting = compare(pair).then((result) => {
        packedDiff = result;
      });
      yield;
      return packedDiff;
    }
    const isGuessed =
      read.name === "protobuf" && settings.reader === undefined && !selection.isEmpty;
    if (isGuessed && read.sign === "parsing") this.guesses.add({ is: "protobuf", path: [] });
    const each = (event: DiffEvent) => {
      const { form, expected, actual } = event;
      if (isGuessed) this.guesses.take(event, trees[0]);
      // Any difference outside formatting and metadata counts here, even an ignored one.
      const about = expected === NO_NODE ? trees[1].about(actual) : trees[0].about(expected);
      if (form === null && !about.isMetadata) this.hasSameEntries = false;
    };
    const options = {
      listed: settings.listed,
      counter,
      packed,
      ...((this.hasSameEntries || isGuessed) && { each }),
    };
    const work = diffTrees(...trees, selection, options);
    let step = work.next();
    for (; !step.done; step = work.next()) {
      await (waiting ?? runContext?.pause());
      waiting = null;
    }
    if (settings.parsesEqualFiles && this.wrapped === "file") await this.compareContent();
    const named = read.name === "protobuf" ? withFieldNumbers(step.value) : step.value;
    const mappedDiff = mapPaths(named, (path) => this.shown(path));
    // Don't report missing names after a parse error, since they may be in the unread rest.
    const uncompared =
      parseErrors.length > 0 ? [] : await this.findUncompared(mappedDiff.isSame, counter);
    const notFound =
      parseErrors.length > 0
        ? []
        : await runInSlices(
            noteMissingPaths(trees, selection, uncompared, this.wrapped !== null, counter),
            runContext,
          );
    // Omit the "not found" note if a nested archive has the name, or the content has its own note,
    // which may suggest a better name.
    const isSettledInside = (name: string) =>
      mappedDiff.ignored.some((difference) => difference.name === name) ||
      hasNotFoundNote([...this.notes.values()], name);
    // If no `--only` field is written, noteMissingPaths has thrown: even an empty file would match.
    const schema = read.name === "protobuf" ? settings.reader : undefined;
    const omitted = await runInSlices(
      findOmittedFields(trees, selection, uncompared, schema, counter),
      runContext,
    );
    const needsNote = (name: string) => !isSettledInside(name) && !omitted.includes(name);
    const isSame = mappedDiff.isSame && parseErrors.length === 0 && !selection.isEmpty;
    return {
      format: read.name,
      sign: read.sign,
      inner: [...this.inner],
      diff: mappedDiff,
      parseErrors,
      isSame,
      isAllIgnored: isSame && (await runInSlices(this.isAllIgnored(counter), runContext)),
      guesses: this.guesses.list,
      sameContent: this.wrapped === "file" ? this.sameContent : null,
      hasSameEntries: this.hasSameEntries,
      notes: [
        ...notFound.filter((note) => !("name" in note) || needsNote(note.name)),
        ...this.notes.values(),
        ...(mappedDiff.isGivenUp ? [{ why: "given-up" } as const] : []),
      ],
    };
  }

  /** Opens a wrapper's content, which the differ skips if the files are equal. */
  private async compareContent(): Promise<void> {
    const node = memberOf(this.trees[0], this.trees[0].root, CONTENT);
    const scope = this.selection.root.member(this.trees[0], node);
    await this.comparePacked({ nodes: [node, node], scope, path: [] });
  }

  /**
   * Whether every value is ignored. A wrapper's own members, such as its header, count only with
   * `--only`.
   */
  private *isAllIgnored(counter: YieldCounter): Work<boolean> {
    const {
      trees,
      selection: { root },
    } = this;
    if (this.wrapped === null || root.isOnly) return yield* areAllIgnored(trees, root, counter);
    if (this.wrapped === "file") return this.isContentIgnored;
    return yield* areAllIgnored(trees, root.named(CONTENT, 0, true), counter, (tree) =>
      memberOf(tree, tree.root, CONTENT),
    );
  }

  /**
   * The `--only` rules that select nothing. Before a match is reported, this also opens the packed
   * files that the differ skipped.
   */
  private async findUncompared(isSame: boolean, counter: YieldCounter): Promise<SelectionRule[]> {
    const { trees, selection, comparedInside, shared } = this;
    const isAllEqual = this.wrapped === "file" && !this.hasOtherContent && !shared.isLookup;
    const places: { rule: SelectionRule; file: PackedFile; scope: SelectionScope }[] = [];
    const isInPacked: PackedFileMatcher = (rule, tree, node, scope) => {
      if (!isSame || isAllEqual || !scope.isOnly || comparedInside.has(rule.text)) return true;
      places.push({ rule, file: (tree as BinaryTree).packed(node) as PackedFile, scope });
      return false;
    };
    const absent = await runInSlices(
      selection.uncompared(trees, counter, isInPacked),
      shared.runContext,
    );
    for (const { rule, file, scope } of places) {
      if (absent.includes(rule) && !comparedInside.has(rule.text)) await this.lookUp(file, scope);
    }
    return absent.filter(({ text }) => !comparedInside.has(text));
  }

  /** Records which `--only` names a packed file has, by comparing it with itself. */
  private async lookUp(file: PackedFile, scope: SelectionScope): Promise<void> {
    const { givenAs, ...settings } = this.innerSettings([file, file], scope);
    try {
      const bytes = await this.unpack(file);
      const { comparison } = await compareContents([bytes, bytes], settings, {
        ...this.shared,
        isLookup: true,
      });
      if (comparison === null || comparison.format === TEXT_ROW.name) return;
      this.noteCompared(
        settings.only.filter((name) => !hasNotFoundNote(comparison.notes, name)).map(givenAs),
      );
    } catch (error) {
      if (error instanceof DecodeLimitError) throw new LimitReached(error.message);
      if (!(error instanceof DecodeError || error instanceof NothingCompared)) throw error;
    }
  }

  private noteCompared(names: readonly string[]): void {
    for (const name of names) this.comparedInside.add(name);
  }

  private innerSettings(packed: readonly PackedFile[], scope: SelectionScope) {
    const { settings, read } = this;
    return {
      ...settings,
      ...innerNames(scope, settings),
      ...innerParseOptions(packed, read.name, settings),
      isBrief: true,
    };
  }

  private async unpack(file: PackedFile): Promise<Uint8Array> {
    const { runContext, depth, inflate } = this.shared;
    if (runContext?.counter.shouldYieldAfter(UNITS_PER_FILE)) await runContext.pause();
    if (depth === LIMITS.nested_files) throw tooDeepError();
    return file.unpack(inflate);
  }

  private shown(path: Path): Path {
    return this.wrapped === null ? path : withoutContentStep(path);
  }

  /** Unpacks and compares two packed files. Returns null if their contents are equal. */
  private async comparePacked({ nodes, scope, path }: PackedPair): Promise<Diff | null> {
    const { trees } = this;
    const packed = trees.map((tree, i) => tree.packed(nodes[i] as number) as PackedFile);
    const starts = trees.map((tree, i) => tree.start(nodes[i] as number));
    const addParseError = (parseError: Omit<FileParseError, "offset">) => {
      const offset = starts[SIDES.indexOf(parseError.file)] as number;
      const whole = [...this.shown(path), ...(parseError.path ?? [])];
      // Report each limit once, although every later file hits it too.
      const isRepeat =
        parseError.isLimit &&
        this.parseErrors.some(({ message }) => message === parseError.message);
      if (!isRepeat && this.parseErrors.length < LIMITS.listed_elements)
        this.parseErrors.push({ ...parseError, offset, path: whole });
    };
    const files: Uint8Array[] = [];
    for (const [i, file] of SIDES.entries()) {
      try {
        files.push(await this.unpack(packed[i] as PackedFile));
      } catch (error) {
        if (!(error instanceof DecodeError)) throw error;
        addParseError({ ...toParseError(error, 0), file, format: this.read.name, path: null });
        if (error instanceof DecodeLimitError) break;
      }
    }
    const [expected, actual] = files;
    if (expected === undefined || actual === undefined) return NO_DIFF;
    if (areEqual(expected, actual) && !this.settings.parsesEqualFiles) {
      this.sameContent = actual.length;
      return null;
    }
    this.hasOtherContent = true;
    this.hasSameEntries = false;
    const { givenAs, ...inside } = this.innerSettings(packed, scope);
    try {
      const unpackedDiff = await this.compareUnpacked(
        [expected, actual],
        this.shown(path),
        inside,
        givenAs,
        addParseError,
      );
      return {
        ...unpackedDiff,
        ignored: unpackedDiff.ignored.map((difference) => ({
          ...difference,
          name: givenAs(difference.name),
        })),
      };
    } catch (error) {
      // Neither error is fatal: another packed file may have the `--only` names, or a difference.
      if (error instanceof NothingCompared) return EXCLUDED_BY_ONLY;
      if (!(error instanceof LimitReached)) throw error;
      addParseError({
        message: error.limit,
        isLimit: true,
        file: "actual",
        format: this.read.name,
        path: null,
      });
      return NO_DIFF;
    }
  }

  /** Compares the differing contents of two packed files like top-level files. */
  private async compareUnpacked(
    files: TwoFiles,
    path: Path,
    settings: FormatSettings,
    givenAs: (name: string) => string,
    addParseError: (parseError: FileParseError) => void,
  ): Promise<Diff> {
    const { comparison, text, binary, doubts } = await compareContents(
      files,
      settings,
      this.shared,
    );
    // Drop the notes of archive entries: a name that one entry lacks may exist in another.
    const notes =
      this.wrapped === "file"
        ? [...doubts, ...(comparison?.notes ?? unappliedNotes(settings))]
        : [];
    for (const note of notes) this.notes.set(JSON.stringify(note), note);
    this.hasSameEntries = this.wrapped === "file" && binary?.hasSameEntries === true;
    if (comparison === null) return withByteDifference(files, NO_DIFF);
    this.noteCompared(
      (settings.only ?? []).filter((name) => !hasNotFoundNote(comparison.notes, name)).map(givenAs),
    );
    this.isContentIgnored = comparison.isAllIgnored;
    for (const guess of binary?.guesses ?? [])
      this.guesses.add({ ...guess, path: [...path, ...guess.path] });
    for (const name of [comparison.format, ...(binary?.inner ?? [])]) this.inner.add(name);
    for (const parseError of binary?.parseErrors ?? []) addParseError(parseError);
    const ignored = text !== null && binary === null ? text.ignored : comparison.diff.ignored;
    const reported = {
      ...comparison.diff,
      ignored: ignored.map((difference) => ({ count: 1, ...difference })),
    };
    return comparison.isSame || reported.total > 0 || binary?.parseErrors.length
      ? reported
      : withByteDifference(files, reported);
  }
}

const SHOWN_BYTES = 12;

/** Adds the first differing byte to a diff that found no difference. */
function withByteDifference([expected, actual]: TwoFiles, unpackedDiff: Diff): Diff {
  const at = firstDifference(expected, actual);
  const sideOf = (bytes: Uint8Array) => {
    const text = hexText(bytes.subarray(at), 0, SHOWN_BYTES);
    return { node: 0, start: at, end: bytes.length, text };
  };
  const difference: Difference = {
    what: "changed",
    path: [],
    expected: sideOf(expected),
    actual: sideOf(actual),
    offsets: [at, at],
    holder: null,
    form: null,
    count: 1,
    isUniform: true,
    others: [],
    listSize: null,
    order: null,
    region: "bytes",
  };
  return { ...unpackedDiff, isSame: false, differences: [difference], total: 1, wrong: 1 };
}
