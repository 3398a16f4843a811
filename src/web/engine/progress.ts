import type { RunContext } from "../../base/run_context.ts";
import { YieldCounter } from "../../base/work.ts";
import { DumpParseError } from "../../files/formats/kaitai/expressions/dump_expressions.ts";
import type { LayoutFile } from "../../files/formats/kaitai/layout/read_layout.ts";
import { DumpWalk } from "../../files/formats/kaitai/walk/walk_dump.ts";

/** How many time slices are run in advance, to estimate the bytes parsed per slice. */
const SAMPLE_SLICES = 8;

/**
 * Creates a run context that reports roughly what percentage of both files has been parsed. It
 * assumes that the rest parses as fast as the start. At 100%, the fields still have to be compared.
 */
export function progressRunContext(
  layout: LayoutFile,
  [a, b]: readonly [Uint8Array, Uint8Array],
  onProgress: (percent: number) => void,
): RunContext {
  const share = estimateBytesPerSlice(layout, a) / (a.length + b.length);
  let [slices, reported] = [0, 0];
  return {
    counter: new YieldCounter(),
    async pause() {
      const percent = Math.min(100, Math.floor(100 * share * ++slices));
      if (percent > reported) onProgress(percent);
      reported = percent;
    },
  };
}

/** Parses the start of a dump to measure its speed. Returns 0 if parsing ends or fails early. */
function estimateBytesPerSlice(layout: LayoutFile, dump: Uint8Array): number {
  const walk = new DumpWalk(layout, dump).withValues();
  let end = 0;
  try {
    for (let slices = 0; slices < SAMPLE_SLICES;) {
      const reached = walk.step();
      if (reached === "end") return 0;
      if (reached === "pause") slices++;
      else end = Math.max(end, walk.parsedField.end);
    }
  } catch (error) {
    if (error instanceof DumpParseError) return 0;
    throw error;
  }
  return end / SAMPLE_SLICES;
}
