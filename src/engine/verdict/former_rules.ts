import { crashIn } from "../../base/text/error_output.ts";
import type { Manifest } from "../../recorded/manifest.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import { formerHashOf, UNDECIDED } from "../../recorded/start_rules.ts";
import { type CaseOutputs, givenOutput, type Start, uncheckedOutput } from "./outputs.ts";
import { readDumpOutput } from "./read_outputs.ts";

/** Verdicts on cases that 0.8.0 may have recorded. See src/recorded/start_rules.ts. */

/** Whether a program may have failed only because it needs --dump. A sanitizer's report is a bug anyway. */
export function mayBeMissingFlag(start: Start): boolean {
  if (start.kind !== "trouble") return false;
  const { kind, stderr } = start.trouble;
  return (kind === "crashed" || kind === "refused") && crashIn(stderr) !== "sanitizer";
}

/** Turns a mismatch into an error if the program gives what 0.8.0 would expect. It never makes a pass. */
export async function withDoubtOnRules(
  manifest: Manifest | null,
  testCase: RecordedCase,
  outputs: CaseOutputs,
  startWithDumpFlag: () => Promise<Start | undefined>,
): Promise<CaseOutputs> {
  const state = givenOutput(outputs, "dump") ?? givenOutput(outputs, "hash");
  const former = formerHashOf(manifest, testCase);
  if (former === null || state?.isExpected !== false) return outputs;
  const start = state.sha256 === former ? undefined : await startWithDumpFlag();
  const dumpOutput = start ? await readDumpOutput(start) : state;
  if (dumpOutput.kind !== "given" || dumpOutput.sha256 !== former) return outputs;
  return { required: "dump", dump: uncheckedOutput(UNDECIDED) };
}
