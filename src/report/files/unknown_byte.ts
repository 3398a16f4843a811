import type { SuggestedStep } from "../report_summary.ts";
import type { Report } from "../schema.ts";
import { textStep } from "../suggested_steps.ts";

/** Suggests how to locate the wrong byte when a custom lab has only the expected hash. */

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
