import { plural } from "../../base/text/plural.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { Exam } from "../exam.ts";

/**
 * The totals of a custom lab's random runs. The exam's own totals count only its cases, one for
 * each kind of failure. `where` says where the report shows those cases.
 */
export function describeRandomRuns(random: NonNullable<Exam["random"]>, where = "below"): string {
  const { seed, runs, is_whole, agreed, both_failed, failure, differed, ways, found } = random;
  if (agreed + differed === 0) {
    const said = failure === null ? "" : ` (first: ${visible(failure)})`;
    return `Nothing was compared: both programs rejected the flags or crashed in all ${plural(runs, "run")}${said}`;
  }
  const shown = found.length > 0 && found.length < ways ? ` (${found.length} shown ${where})` : "";
  const parts = [
    `${agreed} of ${plural(runs, "random run")} agree`,
    ...(differed === 0
      ? []
      : [
          `${differed} ${differed === 1 ? "differs" : "differ"}, in ${plural(ways, "way")}${shown}`,
        ]),
    ...(both_failed === 0 ? [] : [`both programs failed in ${both_failed}`]),
    `seed ${seed}`,
  ];
  return `${parts.join("; ")}${is_whole ? ". Assay found no more flags to try." : ""}`;
}
