import { areEqual } from "../../base/bytes.ts";
import { hasUtf8Mark } from "../../base/text/given_text.ts";
import { jsonChoice, jsonPaths, readJsonPath } from "../../formats/json/json_choice.ts";
import { JsonText, jsonNameKey, type PartChoice } from "../../formats/json/json_text.ts";
import { LineMask } from "../../formats/lines/line_mask.ts";
import type { NamedParts } from "./text_differences.ts";
import { NothingCompared } from "./text_differences.ts";

/** Compares single lines by those members of JSON that names leave. */
export class LineChoice {
  /** The names of the ignored parts of lines that differed, such as `timestamps`. */
  readonly masked = new Set<string>();
  private readonly mask: LineMask | null;
  private readonly only: readonly string[];
  private readonly paths: ReturnType<typeof jsonPaths>;
  private readonly choice: PartChoice | null;

  constructor({ fields, only = [] }: NamedParts) {
    const [ignored, chosen] = [fields, only].map((names) =>
      names.map(readJsonPath).filter((path) => path !== null),
    );
    this.only = only;
    this.mask = LineMask.of(fields);
    this.paths = jsonPaths(ignored, chosen);
    this.choice = jsonChoice(this.paths)?.partOf(jsonNameKey("line"), true) ?? null;
  }

  areEqual(one: Uint8Array, other: Uint8Array, number: number): boolean {
    if (this.mask !== null && differsInMasked(this.mask, one, other)) {
      for (const name of this.mask.differing(one, other).keys()) this.masked.add(name);
      return true;
    }
    if (this.choice === null || this.choice.isLeftOut) return areEqual(one, other);
    const part = this.choice.partOf(number, false);
    if (part?.isLeftOut) return true;
    if (hasUtf8Mark(one) !== hasUtf8Mark(other)) return false;
    const [ours, theirs] = [one, other].map((line) => hashOf(line, part));
    return ours === null ? areEqual(one, other) : ours === theirs;
  }

  /** Throws {@link NothingCompared} if no line had any of the chosen members. */
  check(): void {
    const { only } = this.paths;
    if (only.length > 0 && !only.some((path) => path.isFound)) throw new NothingCompared(this.only);
  }
}

/** Whether two lines of text differ only in masked parts. In JSON, names stand for members. */
function differsInMasked(mask: LineMask, one: Uint8Array, other: Uint8Array): boolean {
  const isAlike = one.at(-1) === other.at(-1) && areEqual(mask.over(one), mask.over(other));
  return isAlike && !areEqual(one, other) && hashOf(one, null) === null;
}

/** null if a line isn't one text of JSON. */
function hashOf(line: Uint8Array, choice: PartChoice | null): string | null {
  const text = new JsonText(line);
  const start = text.next(0);
  const end = text.isContainer(start) ? text.read(start, choice) : -1;
  return end < 0 || text.next(end) < line.length ? null : `${text.high} ${text.low} ${text.exact}`;
}
