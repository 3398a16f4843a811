import { areEqual } from "../../base/bytes.ts";
import { encodingOf, InputText } from "../../base/text/input_text.ts";
import {
  areComparable,
  compareDigests,
  describeStepMismatch,
  readDigests,
} from "../../diagnose/recorded/digest_list.ts";
import type { RecordedCase } from "../../diagnose/recorded/read_cases.ts";
import { isText } from "../../formats/contents.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { RunFailure } from "../../report/exam/exam.ts";
import type { ComparedDigests } from "../exam/examine.ts";
import { badOutput } from "../program/program_feed.ts";
import type { UserProgram } from "../program/user_program.ts";

/** Runs a program with --digests. The flag is optional, and isn't tried again once the program is known to lack it. */
export class ProgramDigests {
  /** Whether the program has no digests: it refused --digests or printed something else. null while that isn't known. */
  private isLacking: boolean | null = null;
  /** Whether the program printed nothing for some case. That is inconclusive, because a run without steps has no digests. */
  private isSilent = false;
  /** Whether the program printed digests for any case. */
  hasPrintedDigests = false;
  /** Why the program printed no digests, by case. */
  private readonly failures = new Map<RecordedCase, RunFailure>();
  private readonly program: UserProgram;

  constructor(program: UserProgram) {
    this.program = program;
  }

  /** The optional flags that the program is known to lack. */
  get lacks(): string[] {
    return (this.isLacking ?? this.isSilent) ? ["--digests"] : [];
  }

  /** Why the program gave no digests for a case; null if it did, or wasn't asked. */
  failureOf(one: RecordedCase): RunFailure | null {
    const failure = this.failures.get(one);
    return failure ? { ...failure, message: `with --digests, ${failure.message}` } : null;
  }

  /** Compares a case's digests with the expected ones. `dump` is the program's dump for that case. */
  async compare(
    one: RecordedCase,
    expected: DigestList | null,
    dump: Uint8Array,
  ): Promise<ComparedDigests> {
    const actual = expected && (await this.of(one, dump, expected.words.length));
    if (expected === null || actual === null) return { check: null, note: null };
    if (!("words" in actual)) {
      const { kind, message } = actual;
      return kind === "bad-output"
        ? { check: null, note: message, defect: message }
        : skippedComparison(`with --digests, ${message}`);
    }
    const check = await compareDigests(expected, actual);
    if (areComparable(expected, actual, check)) return { check, note: null };
    const defect = describeStepMismatch(expected, actual);
    return defect === null
      ? skippedComparison(
          "no digest is like the reference's, so the program may compute them differently",
        )
      : { check: null, note: defect, defect };
  }

  /**
   * The digests of a case; null if the program has none. A line that doesn't parse gives a `bad-output` failure. `dump` is the
   * case's dump, which a program prints again if it ignores --digests. `steps` is the number of steps, if known.
   */
  async of(
    one: RecordedCase,
    dump: Uint8Array | null = null,
    steps: number | null = null,
  ): Promise<DigestList | RunFailure | null> {
    // A program that reads inputs gets no flags from us.
    if (this.isLacking === true || one.input !== undefined) return null;
    const printed = await this.program.digests(one);
    if (!Buffer.isBuffer(printed)) {
      this.failures.set(one, printed);
      this.isLacking ??= printed.kind === "refused";
      return printed.kind === "refused" ? null : printed;
    }
    if (printed.length === 0 && this.isLacking === null) {
      this.failures.set(one, badOutput("the program printed nothing"));
      this.isSilent = true;
      return null;
    }
    const text = textOf(printed);
    const digests = readDigests(text, steps);
    if ("words" in digests) {
      this.isLacking = false;
      this.hasPrintedDigests = true;
      return digests;
    }
    const isDump = dump !== null && areEqual(printed, dump);
    const isOther = !digests.looksLikeDigests || isDump || !isText(Buffer.from(text));
    this.isLacking ??= isOther;
    const failure = badOutput(`--digests can't be read: ${digests.parseError}`);
    if (!this.isLacking) return failure;
    this.failures.set(one, badOutput(digests.parseError));
    return null;
  }
}

export function skippedComparison(why: string): ComparedDigests {
  return { check: null, note: `only the final dump was compared: ${why}` };
}

/** Reads UTF-8 as Latin-1, so that every byte of a digest is preserved. */
function textOf(printed: Buffer): string {
  return encodingOf(printed) === "utf-8"
    ? printed.toString("latin1").replace(/^\xef\xbb\xbf/, "")
    : new InputText(printed).text;
}

/** The digests that a program prints; null if it prints none, or none that can be read. */
export async function digestsOfProgram(
  program: UserProgram,
  one: RecordedCase,
): Promise<DigestList | null> {
  const digests = await new ProgramDigests(program).of(one);
  return digests !== null && "words" in digests ? digests : null;
}
