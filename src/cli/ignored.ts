import type { Ignoring } from "../files/files_findings.ts";
import { type Chosen, ignoringOf, type OnlyNames } from "../judge/chosen_names.ts";
import type { LayoutFile } from "../layout_language/layout/read_layout.ts";
import type { CommandLine } from "./options.ts";
import { UsageError } from "./usage.ts";

const NO_NAMES =
  "needs --layout: a file is binary or not UTF-8, so its parts have no names; add --layout LAYOUT.ksy";
const UNNAMED = { ignore: `${NO_NAMES}, or give bytes such as 16..23`, only: NO_NAMES };

export function chosenIn(line: CommandLine): Chosen {
  return { ignore: line.texts("ignore"), only: line.texts("only") };
}

/** Reads --ignore and --only, as {@link ignoringOf} does. */
export function ignoredOf(
  line: CommandLine,
  layout: LayoutFile | null,
  dumps?: readonly Uint8Array[],
): Ignoring {
  const refuse = (option: keyof Chosen, text: string, fault: string | null): never => {
    throw new UsageError(`--${option} ${text} ${fault ?? UNNAMED[option]}`);
  };
  return ignoringOf(chosenIn(line), layout, refuse, dumps);
}

/** Call it before a match is reported. Throws a UsageError if the files may only match because of a wrong name. */
export function checkOnly({ mistyped }: OnlyNames): void {
  if (mistyped !== null)
    throw new UsageError(`--only ${mistyped} compares nothing: no file has it`);
}
