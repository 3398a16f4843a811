import { LIMITS } from "../../base/limits.ts";
import type { Work } from "../../base/work.ts";
import { type ComparedDumps, maxSearchedBytes } from "../../dumps/align/shift.ts";
import { readDumpObject } from "../../dumps/layout/read_dump.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Origin } from "../../labs/parts/origin.ts";

/**
 * Asks the lab where a wrong dump's values come from. Returns null if the lab can't tell, or if the
 * dump is too large or doesn't parse.
 */
export function* findValueOrigin(
  scenario: Scenario,
  dumps: ComparedDumps,
  work?: number,
): Work<Origin | null> {
  const maxBytes = Math.min(LIMITS.weighed_dump_bytes, maxSearchedBytes(work));
  const size = Math.max(dumps.expected.length, dumps.actual.length);
  if (scenario.findOrigin === undefined || size > maxBytes) return null;
  const actual = readDumpObject(scenario.lab.layout, dumps.actual);
  const expected = actual && readDumpObject(scenario.lab.layout, dumps.expected);
  return actual && expected && (yield* scenario.findOrigin({ expected, actual }));
}
