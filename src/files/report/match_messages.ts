import type { Report } from "../../report/schema.ts";
import { pathText } from "../../trees/path.ts";
import type { ProtobufGuess } from "../diff/binary/binary_diff.ts";

const NAMED_GUESSES = 3;

/** Builds the caveat for a match that ignored everything or relied on protobuf guesses. */
export function caveatDocument(
  isAllIgnored: boolean,
  guesses: readonly ProtobufGuess[] = [],
): Pick<NonNullable<Report["files"]>, "finding" | "caveat"> {
  if (isAllIgnored)
    return { caveat: "all-ignored", finding: "nothing was compared: every value is ignored" };
  if (guesses.length === 0) return {};
  const named = guesses.slice(0, NAMED_GUESSES).map(describeGuess).join(" and ");
  const more = guesses.length > NAMED_GUESSES ? ", among other guesses" : "";
  return {
    caveat: "guess",
    finding: `the match holds only if ${named}${more}; check with --proto`,
  };
}

function describeGuess({ is, path }: ProtobufGuess): string {
  const name = pathText(path);
  if (is === "protobuf") return `${name || "the format"} is protobuf`;
  return is === "default"
    ? `field ${name} defaults to zero or empty when absent`
    : `field ${name} is a ${is}`;
}
