import { sha256Hex } from "../../base/sha256.ts";
import { errorSummary } from "../../base/text/error_output.ts";
import { adviceOnRules } from "../../custom_labs/cases/execution_rules.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import {
  type CustomLab,
  createAnnotator,
  expectedFrom,
  readGoldenDigests,
  readGoldenDump,
} from "../../custom_labs/custom_lab.ts";
import type { RunFailure } from "../../exam/exam.ts";
import type { AnyLab, DigestList, ReferenceDump } from "../../labs/any_lab.ts";
import { UsageError } from "../arguments/usage.ts";
import { collectDigests } from "../program/collect_case.ts";
import type { UserProgram } from "../program/user_program.ts";
import { isServedLab } from "./lab_option.ts";
import { withLabFileErrors } from "./open_folder.ts";

export interface ExpectedOutput {
  readonly dump: ReferenceDump;
  readonly digests: DigestList | null;
}

/** The reference program gave no usable output. `command` reruns it. */
export class ReferenceFailure extends UsageError {
  readonly command: string;

  constructor(failure: RunFailure, command: string) {
    super(describeReferenceFailure(failure));
    this.command = command;
  }
}

/** Provides a custom lab's expected dumps: from its files, or by running a reference program. */
export class ExpectedDumpSource implements AnyLab<CustomCase> {
  /** The --reference program; null if recorded dumps are used. */
  readonly reference: UserProgram | null;
  /** Null if there is no recording, or a reference program replaces it. */
  readonly manifest: CustomLab["manifest"];
  readonly annotate: AnyLab<CustomCase>["annotate"];
  readonly ignored: readonly string[];
  private readonly folder: string;
  private readonly lab: CustomLab;
  /** Whether the reference supports --digests; null until known. If false, it isn't tried again. */
  private hasDigests: boolean | null = null;
  private readonly digestsFailures = new WeakMap<CustomCase, RunFailure>();

  constructor(folder: string, lab: CustomLab, reference: UserProgram | null) {
    this.folder = folder;
    this.lab = lab;
    this.reference = reference;
    this.manifest = reference === null ? lab.manifest : null;
    this.annotate = createAnnotator(lab.layout);
    this.ignored = lab.ignored;
  }

  /** Notes on failures that may be due to the recording, not to the program. */
  adviceOn(
    results: readonly { testCase: { customCase: CustomCase }; result: { outcome: string } }[],
  ): string[] {
    const folder = isServedLab(this.folder) ? `./${this.lab.id}` : this.folder;
    return adviceOnRules(
      this.manifest,
      folder,
      results.map(({ testCase: { customCase }, result }) => ({ testCase: customCase, result })),
    );
  }

  async of(testCase: CustomCase): Promise<ExpectedOutput> {
    const expected = await this.dumpOf(testCase);
    return { dump: expected, digests: await this.digestsOf(testCase, expected.dump) };
  }

  /**
   * The expected digest of each step; null if there are none. Throws a UsageError if they can't be
   * read.
   */
  async digestsOf(
    testCase: CustomCase,
    dump: Uint8Array | null = null,
  ): Promise<DigestList | null> {
    if (testCase.input !== undefined) return null;
    if (this.reference === null)
      return withLabFileErrors(this.folder, readGoldenDigests(this.lab, testCase));
    const read =
      this.hasDigests === false ? null : await collectDigests(this.reference, testCase, dump);
    if (read === null) return null;
    if (read.output.kind === "given") {
      this.hasDigests = true;
      return read.list;
    }
    const { failure, isDeclined, isUnrelated } = read.output;
    this.hasDigests ??= !(isDeclined || isUnrelated) || failure.kind === "crashed";
    if (!this.hasDigests) return null;
    if (failure.kind === "bad-output")
      throw new ReferenceFailure(failure, this.reference.digestsCommand(testCase));
    this.digestsFailures.set(testCase, failure);
    return null;
  }

  /**
   * Why the reference failed to print a case's digests; null if it succeeded or doesn't support
   * them.
   */
  digestsFailure(testCase: CustomCase): string | null {
    const failure = this.digestsFailures.get(testCase) ?? null;
    return failure && describeReferenceFailure(failure);
  }

  /**
   * The expected dump of a case, after step `after` or at the end. Throws a UsageError if there is
   * none.
   */
  async dumpOf(testCase: CustomCase, after: number | null = null): Promise<ReferenceDump> {
    if (this.reference === null) {
      if (after !== null) {
        throw new UsageError("--after needs --reference CMD: only final dumps are recorded");
      }
      return withLabFileErrors(this.folder, readGoldenDump(this.lab, testCase));
    }
    const dump = await this.reference.dump(testCase, after);
    if (!Buffer.isBuffer(dump))
      throw new ReferenceFailure(dump, this.reference.saveCommand(testCase, after));
    if (after === null) return expectedFrom(testCase, dump, "reference");
    return { dump, sha256: await sha256Hex(dump), provenance: "reference", after };
  }
}

export function describeReferenceFailure({ message, stderr }: RunFailure): string {
  const words = errorSummary(stderr);
  return `--reference: ${message}${words === "" ? "" : ` (${words})`}`;
}
