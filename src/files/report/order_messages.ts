import type { Report } from "../../report/schema.ts";
import { IN_ANOTHER_ORDER } from "../../report/text_parts/phrases.ts";
import type { FilesFindings } from "../diff/files_findings.ts";
import type { FilesCause } from "../diff/layout/causes/files_cause.ts";
import { describeLayoutDifference } from "./cause_messages.ts";
import { describeOrder, HASH_MAP_ADVICE, SORT_RULE_ADVICE } from "./difference_messages.ts";
import { formatOrder } from "./format_messages.ts";

type OrderDocument = NonNullable<NonNullable<Report["files"]>["order"]>;

/** A list this short may be a tuple, such as the sides of a box, so it gets no advice to sort. */
const MAX_TUPLE_LENGTH = 3;

/** Describes the first difference if it is a reordering; otherwise null. */
export function orderDocument(
  { moved, text, layout }: FilesFindings,
  { givesAdvice = true } = {},
): OrderDocument | null {
  if (text !== null) return formatOrder(text);
  const { cause = null, keyed } = layout ?? {};
  switch (moved?.of) {
    case undefined: {
      // No moved list was recorded (it may be too long), so rely on the cause.
      if (cause?.kind !== "element-order") return null;
      const { key, expected } = cause;
      const [list = ""] = cause.fields;
      const isSorted = expected === "numbers" || expected === "UTF-8";
      const advice = givesAdvice ? adviceOf(key, isSorted, cause) : "";
      const description = `${list} has the same elements ${IN_ANOTHER_ORDER}${advice}`;
      return { of: list, count: null, description };
    }
    case "bytes": {
      const { from, until } = moved;
      const description = `bytes ${from} to ${until} are all there, ${IN_ANOTHER_ORDER}${HASH_MAP_ADVICE}`;
      return { of: "bytes", count: until - from + 1, description };
    }
    case "elements": {
      const { path, key, count, isSame, isSorted, sortedBy } = moved;
      const wrong = keyed?.differences.find((difference) =>
        difference.path.endsWith(`].${sortedBy}`),
      );
      if (wrong !== undefined) {
        const description = `${describeLayoutDifference(wrong)}, which changes the order of ${path}`;
        return { of: path, count, wrong: wrong.path, description };
      }
      const mayBeTuple = key === null && count <= MAX_TUPLE_LENGTH;
      const what = describeOrder(path, "elements", isSame ? count : null);
      return {
        of: path,
        count,
        description: what + (mayBeTuple || !givesAdvice ? "" : adviceOf(key, isSorted, cause)),
      };
    }
  }
}

function adviceOf(key: string | null, isSorted: boolean, cause: FilesCause | null): string {
  const by = key === null ? "" : ` by ${key}`;
  if (isSorted) return `; sort them${by} before writing them`;
  return cause?.kind === "element-order" && cause.expected && cause.actual
    ? SORT_RULE_ADVICE
    : HASH_MAP_ADVICE;
}
