import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { firstDifference } from "../../../base/bytes.ts";
import { hexOffset } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { InputFile } from "../../engine/protocol.ts";
import { sidesAround } from "../../engine/sides.ts";
import { DumpBrowser } from "../bytes/browser.tsx";

export function Working({
  percent,
  children,
}: {
  percent: number | null;
  children: ComponentChildren;
}) {
  return (
    <p class="comparing">
      <progress
        aria-label="Comparing"
        max={100}
        key={percent === null}
        {...(percent === null ? {} : { value: percent })}
      />{" "}
      <span role="status">{children}</span>
      {percent !== null && ` about ${percent} %`}
    </p>
  );
}

/** Shows a comparison's progress, and the first differing byte, which is quick to find. */
export function PairProgress({
  a,
  b,
  percent,
  isDecoded,
}: {
  a: InputFile;
  b: InputFile;
  percent: number | null;
  isDecoded: boolean;
}) {
  const at = useMemo(() => firstDifference(a.bytes, b.bytes), [a, b]);
  const isShown = percent === null && !isDecoded;
  const isLarge = Math.max(a.bytes.length, b.bytes.length) > LIMITS.shown_dump_bytes;
  const sides = useMemo(
    () => isLarge && isShown && sidesAround(at, a.bytes, b.bytes, null),
    [a, b, isShown],
  );
  const isParsing = percent !== null && percent < 100;
  return (
    <>
      <Working percent={isParsing && percent > 0 ? percent : null}>
        {isParsing ? "Parsing both files with the layout…" : "Comparing…"}
        {isShown && ` The first difference is at byte ${at} (${hexOffset(at)}).`}
      </Working>
      {sides && <DumpBrowser sides={sides} names={[a.name, b.name]} />}
    </>
  );
}
