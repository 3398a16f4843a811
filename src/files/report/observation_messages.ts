import { plural } from "../../base/text/plural.ts";
import { unnamedPath } from "../../dumps/layout/unnamed_bytes.ts";
import type { FilesFindings } from "../diff/files_findings.ts";

type RunOutput = NonNullable<FilesFindings["observation"]>;

/** Reports a byte pattern as a hint, because the pattern is certain but its cause isn't. */
export function observationDocument({ observation, ignored }: FilesFindings) {
  if (observation == null) return {};
  const isPartial = ignored.length > 0 && observation.kind !== "digests";
  const except = isPartial ? "apart from ignored bytes, " : "";
  return { observation: observation.kind, hint: except + describeObservation(observation) };
}

function describeObservation(observation: RunOutput): string {
  switch (observation.kind) {
    case "byte-order": {
      const groups = observation.width === null ? "several sizes" : `${observation.width} bytes`;
      return `all differing bytes are reversed in groups of ${groups}: likely the same numbers in the opposite byte order`;
    }
    case "length-prefix": {
      const { isAdded, type, count, first } = observation;
      const what = isAdded ? "added" : "missing";
      const others = count === 1 ? "" : ` (the first of ${count})`;
      return `the ${what} ${type} at ${unnamedPath(first.offset)} is the length of the ${plural(first.length, "byte")} after it${others}, and nothing else differs: likely ${isAdded ? "an" : "a"} ${what} length prefix`;
    }
    case "zeros":
      return `only zero bytes were ${describeZeros(observation)}: likely a different number width, padding or string terminator`;
    case "digests":
      return `both look like ${observation.bits}-bit hashes, which don't show where their inputs differ; compare the inputs instead`;
  }
}

function describeZeros({ added, lost }: { readonly added: number; readonly lost: number }): string {
  if (added === lost) return "moved";
  if (added > 0 && lost > 0) return `added (${added}) and lost (${lost})`;
  return `${added > 0 ? "added" : "lost"} (${added + lost} in total)`;
}
