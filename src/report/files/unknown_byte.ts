import type { SuggestedStep } from "../report_summary.ts";
import type { Report } from "../schema.ts";
import { textStep } from "../suggested_steps.ts";

/** Suggests how to locate the wrong byte when a custom lab has only compared hashes. */

export function lacksExpectedDump({ provenance, expected }: Report): boolean {
  return (provenance === "recorded" || provenance === "reference") && expected.size_bytes === null;
}

export function suggestExpectedDump({ provenance }: Report): SuggestedStep {
  const source =
    provenance === "reference"
      ? "pass a --reference that writes its dump"
      : "run assay record with a correct program that writes its dump";
  return textStep(`To locate the byte, ${source}. Then check this program's dump.`);
}

/** An oracle's report has no command that checks the dump if it is too large to post. */
export function suggestComparingDump({ reproduce }: Report): SuggestedStep {
  const { curl, assay, expected_dump: command } = reproduce;
  if (curl || assay || !command)
    return textStep("Submit the dump itself to see the first wrong field.");
  const text =
    "The dump is too large to post. Download the expected one, and compare the two with cmp or assay diff:";
  return { ...textStep(text), command };
}
