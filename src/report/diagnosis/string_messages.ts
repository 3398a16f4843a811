import type { Report } from "../schema.ts";
import { MAX_SHOWN_LENGTH, partsThatDiffer } from "../text_parts/format_value.ts";
import { visible } from "../text_parts/visible.ts";

type PairFormat = (actual: string, expected: string) => string;

const asExpected: PairFormat = (actual, expected) => `${actual}, expected ${expected}`;

/**
 * Quotes both strings as a suffix, if the first wrong field is a string's length:
 * ` (value is "val-166", expected "val-0")`. Otherwise returns "".
 */
export function wrongStringSuffix(
  { first_divergence: first }: Pick<Report, "first_divergence">,
  formatPair = asExpected,
): string {
  if (first?.string === undefined) return "";
  const { field, actual_value, expected_value } = first.string;
  const [actual, expected] = partsThatDiffer(actual_value, expected_value, MAX_SHOWN_LENGTH);
  const name = field.slice(field.lastIndexOf(".") + 1);
  return ` (${name} is ${formatPair(`"${visible(actual)}"`, `"${visible(expected)}"`)})`;
}
