import type { Case } from "../../exam.ts";
import { type NamedCase, nameMatcher, shortName } from "../../plan/case_names.ts";
import { findCrossStandings, isCrashField, type Standing, standingOf } from "../standing.ts";
import { quoteName } from "./entry_line.ts";
import {
  chooseField,
  coversField,
  formatGlobEntry,
  indexEntries,
  type KnownEntry,
  type KnownLine,
  parseKnownLines,
  UNKNOWN_FIELD,
} from "./known_entries.ts";
import { applyRuling, KNOWN, type ResultRow, type Ruling } from "./ruling.ts";

/** Each program's standing in one case. */
interface CaseStandings {
  readonly name: string;
  readonly standings: readonly Standing[];
}

export interface ListReview {
  /** The entries that match no case. */
  readonly stale: readonly KnownEntry[];
  /** The whole list, updated by the results; null if it isn't out of date. */
  readonly correction: string | null;
}

/** If the programs of a cross exam get different rulings, the case takes the first of these. */
const CROSS_OUTCOMES = ["trouble", "failed", "unexpectedly-passed", "known-failing"] as const;

/**
 * Rules on an exam's results by a list of known failures. A row has a result for each program, or
 * with --cross, one for all.
 */
export class KnownFailing {
  readonly text: string;
  readonly entries: readonly KnownEntry[];
  readonly suite: readonly NamedCase[];
  readonly programs: readonly string[];
  private readonly lines: readonly KnownLine[];
  private readonly entriesForCase: (name: string) => readonly KnownEntry[];
  private readonly isCustomLab: boolean;
  private readonly mayBeHidden: (entry: KnownEntry) => boolean;
  private fullNames: ReadonlySet<string> | undefined;
  /** Reads another version of the same list. */
  readonly withText: (text: string) => KnownFailing;

  /**
   * Takes the arguments of {@link parseKnownLines}. A custom lab's id depends on its folder, so new
   * entries omit it. An entry that `mayBeHidden` may be for a case that `suite` lacks, so it is
   * never stale.
   */
  constructor(
    text: string,
    file: string,
    suite: readonly NamedCase[] = [],
    programs: readonly string[] = [],
    formerNames: readonly string[] = [],
    isCustomLab = false,
    mayBeHidden = (_: KnownEntry) => false,
  ) {
    this.text = text;
    this.lines = parseKnownLines(text, file, suite, programs, formerNames);
    this.entries = this.lines.flatMap(({ entry }) => entry ?? []);
    this.entriesForCase = indexEntries(this.entries, suite);
    this.suite = suite;
    this.programs = programs;
    this.isCustomLab = isCustomLab;
    this.mayBeHidden = mayBeHidden;
    this.withText = (other) =>
      new KnownFailing(other, file, suite, programs, formerNames, isCustomLab, mayBeHidden);
  }

  /**
   * Checks the list against all results. It is out of date if a listed case passes or fails in a
   * different field, or if an entry matches neither a case nor one of `others`, the cases that
   * weren't examined.
   */
  review(rows: readonly ResultRow[], others: readonly string[] = []): ListReview {
    if (this.entries.length === 0) return { stale: [], correction: null };
    const used = new Set([...rows.map(nameOf), ...others].flatMap(this.entriesForCase));
    const stale = this.entries.filter(
      (entry) =>
        !used.has(entry) && !this.mayBeHidden(entry) && this.programIndexes().some(entry.appliesTo),
    );
    const isContradicted = (row: ResultRow): boolean =>
      this.rulePrograms(row).some((ruling) => ruling?.contradiction !== undefined);
    const isOutdated = stale.length > 0 || rows.some(isContradicted);
    return {
      stale,
      correction: isOutdated ? this.correct(rows, others) : null,
    };
  }

  /**
   * Rules on each result of one case. A listed failure is `known-failing`, a listed pass
   * `unexpectedly-passed`. A failure in a different field than listed stays a failure.
   */
  rule(row: ResultRow): (Ruling | undefined)[] {
    if (!this.hasEntry(nameOf(row))) return [];
    const rulings = this.rulePrograms(row);
    return row.map(
      (result, program) =>
        (result?.cross ? this.mergeRulings(result, rulings) : rulings[program]) ?? undefined,
    );
  }

  /** Returns one case's results as a report shows them. */
  check(row: ResultRow): ResultRow {
    const rulings = this.rule(row);
    if (rulings.length === 0) return row;
    return row.map((result, i) => result && applyRuling({ result, ruling: rulings[i] }));
  }

  hasEntry(name: string): boolean {
    return this.entriesForCase(name).length > 0;
  }

  /** Selects the cases that are listed as a crash or a timeout of one program. */
  selectCrashes<TCase extends NamedCase>(cases: readonly TCase[], program: number): TCase[] {
    const isCrash = ({ field }: KnownEntry) => isCrashField(field ?? "");
    if (!this.entries.some(isCrash)) return [];
    return cases.filter(({ name }) => this.entriesOf(name, program).some(isCrash));
  }

  /** Rules on each program in a case; null for one that neither fails nor contradicts the list. */
  private rulePrograms(row: ResultRow): (Ruling | null)[] {
    const { name, standings } = this.standingsOf(row);
    const hasAllPassed = standings.every(({ kind }) => kind === "passed");
    return standings.map((standing, program) => {
      const { kind, lacksDump, crash } = standing;
      if (kind === "unknown" || kind === "stand-in") return null;
      const entries = this.entriesOf(name, program);
      if (kind === "passed") {
        // An entry without a program prefix is refuted only if every program passes.
        const isRefuted = entries.some(({ prefix }) => prefix !== null || hasAllPassed);
        const contradiction = `${KNOWN}, but passes`;
        return isRefuted ? { outcome: "unexpectedly-passed", contradiction } : null;
      }
      if (entries.length === 0) return { outcome: crash ? "trouble" : "failed" };
      const covering = entries.filter((entry) => coversField(entry, standing));
      if (covering.length > 0) {
        const reasons = covering.map(({ comment }) => comment.replace(/^#+/, "").trim());
        return { outcome: "known-failing", known_reason: reasons.find(Boolean) };
      }
      if (crash)
        return {
          outcome: "trouble",
          contradiction: `${KNOWN}, but only an entry with ${crash} covers this crash`,
        };
      const pins = entries.map(({ field }) => field).join(", ");
      const why = lacksDump ? "an entry with a field needs --dump" : "fails elsewhere";
      return { outcome: "failed", contradiction: `${KNOWN} in ${pins}, but ${why}` };
    });
  }

  private mergeRulings(result: Case, rulings: readonly (Ruling | null)[]): Ruling | null {
    const outcome = CROSS_OUTCOMES.find((wanted) =>
      rulings.some((ruling) => ruling?.outcome === wanted),
    );
    if (outcome === undefined) return null;
    const contradictions = rulings.flatMap((ruling, program) => {
      const { contradiction } = ruling ?? {};
      if (contradiction === undefined) return [];
      // If all programs agree, every entry for the case is refuted.
      const isOfCase = result.outcome === "passed";
      return isOfCase ? contradiction : `${this.programs[program]} is ${contradiction}`;
    });
    const contradiction = [...new Set(contradictions)].join("; ");
    const known_reason = rulings.find((ruling) => ruling?.known_reason)?.known_reason;
    return { outcome, known_reason, ...(contradiction !== "" && { contradiction }) };
  }

  private standingsOf(row: ResultRow, mayGrow = false): CaseStandings {
    const name = nameOf(row);
    const [result] = row;
    if (!result?.cross) return { name, standings: row.map(standingOf) };
    const entriesOf = (program: string) => this.entriesOf(name, this.programs.indexOf(program));
    const standings = findCrossStandings({ ...result, cross: result.cross }, this.programs, {
      mayGrow,
      hasPlainEntry: this.entriesForCase(name).some(({ prefix }) => prefix === null),
      isListed: (program) => entriesOf(program).length > 0,
      allows: (program, standing) =>
        entriesOf(program).some((entry) => coversField(entry, standing)),
    });
    return { name, standings };
  }

  private entriesOf(name: string, program: number): KnownEntry[] {
    return this.entriesForCase(name).filter(({ appliesTo }) => appliesTo(program));
  }

  /** Returns a function that lists the cases that an entry matches, in their order. */
  private groupByEntry<TCase extends { readonly name: string }>(cases: readonly TCase[]) {
    const pairs = cases.flatMap((testCase) =>
      this.entriesForCase(testCase.name).map((entry) => ({ entry, testCase })),
    );
    const groups = Map.groupBy(pairs, ({ entry }) => entry);
    return (entry: KnownEntry) => groups.get(entry)?.map(({ testCase }) => testCase) ?? [];
  }

  private programIndexes(): number[] {
    return this.programs.length === 0 ? [0] : [...this.programs.keys()];
  }

  /**
   * Removes passed and stale entries, and updates fields. Cases that didn't run or have no verdict
   * keep their entries. With --cross, a correction can change which programs stand in, so it is
   * repeated until the list settles.
   */
  correct(rows: readonly ResultRow[], others: readonly string[] = []): string {
    let text = this.correctOnce(rows, others);
    for (const _ of this.programs) {
      const next = this.withText(text).correctOnce(rows, others);
      if (next === text) break;
      text = next;
    }
    return text;
  }

  /**
   * Returns the list corrected by the results, with an entry for every new failure. With --cross,
   * new entries can change which programs stand in, so it is repeated until none is missing.
   */
  update(rows: readonly ResultRow[], others: readonly string[] = []): KnownFailing {
    let list: KnownFailing = this;
    for (let round = 0; round <= this.programs.length; round++) {
      const added = rows.flatMap((row) => list.formatMissingEntries(row));
      if (added.length === 0 && round > 0) break;
      if (added.length > 0)
        list = list.withText(`${[list.text.trimEnd(), ...added].filter(Boolean).join("\n")}\n`);
      const { correction } = list.review(rows, others);
      if (correction !== null) list = list.withText(correction);
    }
    return list;
  }

  /** Returns a list of only the lines that {@link update} would add. */
  findAdditions(rows: readonly ResultRow[], others: readonly string[]): KnownFailing {
    const old = new Set(this.lines.map(({ text }) => text));
    const lines = this.update(rows, others).lines.map(({ text }) => text);
    return this.withText(lines.filter((text) => !old.has(text)).join("\n"));
  }

  private formatMissingEntries(row: ResultRow): string[] {
    const { name, standings } = this.standingsOf(row, true);
    return standings.flatMap((standing, program) => {
      if (standing.kind !== "failed" || this.entriesOf(name, program).length > 0) return [];
      return this.formatEntry(this.programs[program] ?? null, name, chooseField(standing), "");
    });
  }

  private formatEntry(
    program: string | null,
    name: string,
    field: string | null,
    comment: string,
  ): string {
    // Without its lab, `tests/tests/a` would also name the case `tests/a`.
    const short = shortName({ name });
    this.fullNames ??= new Set(this.suite.map((testCase) => testCase.name));
    const isShort = this.isCustomLab && !this.fullNames.has(short);
    return formatGlobEntry(program, quoteName(isShort ? short : name), field, comment);
  }

  private correctOnce(rows: readonly ResultRow[], others: readonly string[]): string {
    const examined = this.groupByEntry(rows.map((row) => this.standingsOf(row)));
    const unexamined = this.groupByEntry(others.map((name) => ({ name })));
    const seen = new Set<string>();
    const lines = this.lines.flatMap(({ text, entry }) => {
      if (entry === null) return [text];
      const corrected = this.correctEntry(text, entry, examined(entry), unexamined(entry));
      // Drop duplicate lines from overlapping entries.
      const fresh = corrected.filter((line) => !seen.has(line));
      for (const line of fresh) seen.add(line);
      return fresh;
    });
    const whole = lines.join("\n").trimEnd();
    return whole === "" ? "" : `${whole}\n`;
  }

  /** Keeps an entry's line if it is right about its cases, else writes a line for each that fails. */
  private correctEntry(
    text: string,
    entry: KnownEntry,
    cases: readonly CaseStandings[],
    unexamined: readonly { readonly name: string }[],
  ): string[] {
    const { prefix, appliesTo, field, comment } = entry;
    const indexes = this.programIndexes().filter(appliesTo);
    if (indexes.length === 0 || (cases.length === 0 && this.mayBeHidden(entry))) return [text];
    // The entry claims one failure per case, or with a program prefix, one per case and program.
    const claims = (prefix === null ? [indexes] : indexes.map((index) => [index])).flatMap(
      (programs) =>
        cases.flatMap(({ name, standings }) => {
          const standingOfProgram = (index: number) => standings[index] as Standing;
          const own = programs.filter(
            (index) => !this.isPinnedElsewhere(entry, name, index, standingOfProgram(index)),
          );
          const failures = own
            .filter((index) => mayFail(entry, standingOfProgram(index)))
            .map((index) => ({
              program: this.programs[index] ?? null,
              field: correctField(entry, standingOfProgram(index)),
              isStreamOnly: standingOfProgram(index).isStreamOnly,
            }));
          return failures.length === 0 && own.length < programs.length ? [] : { name, failures };
        }),
    );
    const failing = claims.filter(({ failures }) => failures.length > 0);
    if (failing.length + unexamined.length === 0) return [];
    const isRight = claims.every(
      ({ failures }) => failures.length > 0 && failures.every((failure) => failure.field === field),
    );
    if (isRight) return [text];
    return [
      ...failing.flatMap(({ name, failures: all }) => {
        // A failure that depends on earlier cases may keep its entry, but gets no new one.
        const failures = all.filter(({ isStreamOnly }) => !isStreamOnly);
        if (failures.length === 0) return [];
        const [shared = null, ...more] = new Set(failures.map((failure) => failure.field));
        if (prefix === null && more.length === 0)
          return this.formatEntry(null, name, shared, comment);
        return failures.map((failure) =>
          this.formatEntry(failure.program, name, failure.field, comment),
        );
      }),
      ...this.formatUnexamined(entry, unexamined),
    ];
  }

  /**
   * Keeps an entry for the cases that didn't run. A built-in lab's other suites have hundreds, so a
   * whole series such as S001 to S200 stays one wildcard.
   */
  private formatUnexamined({ prefix, field, comment }: KnownEntry, cases: readonly NamedCase[]) {
    const series = Map.groupBy(cases, ({ name }) =>
      this.isCustomLab || !/^\w+\/[A-Z]\d+$/.test(name) ? name : name.replace(/\d(?=\d*$)/g, "?"),
    );
    return [...series].flatMap(([glob, members]) => {
      const matches = nameMatcher(glob);
      const isWhole =
        members.length > 1 &&
        this.suite.filter(({ name }) => matches(name)).length === members.length;
      return isWhole
        ? formatGlobEntry(prefix, glob, field, comment)
        : members.map(({ name }) => this.formatEntry(prefix, name, field, comment));
    });
  }

  /** Whether a crash has its own entry, so that a wildcard which also matches the case may stay. */
  private isPinnedElsewhere(
    entry: KnownEntry,
    name: string,
    program: number,
    { crash }: Standing,
  ): boolean {
    if (crash === undefined || entry.field === crash) return false;
    return this.entriesOf(name, program).some(({ field }) => field === crash);
  }
}

/** Whether an entry may be about this program. A stand-in counts only if the entry names it. */
function mayFail({ prefix }: KnownEntry, { kind }: Standing): boolean {
  return kind === "stand-in" ? prefix !== null : kind !== "passed";
}

/** Keeps the entry's field unless the standing contradicts it. */
function correctField(entry: KnownEntry, standing: Standing): string | null {
  if (standing.kind === "unknown" || coversField(entry, standing)) return entry.field;
  return chooseField(standing) ?? UNKNOWN_FIELD;
}

function nameOf(row: ResultRow): string {
  return row.find((result) => result !== null)?.name ?? "";
}
