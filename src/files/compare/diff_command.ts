import { fileWord, shellWord } from "../../base/text/shell_word.ts";
import { type CompareOptions, givenValues } from "../diff/compare_options.ts";

export function diffCommand(
  names: readonly string[],
  options: CompareOptions,
  assay = "assay",
): string {
  const flags = givenValues(options).map(([{ name, kind }, value]) =>
    kind === "flag" ? `--${name}` : `--${name} ${shellWord(value)}`,
  );
  return [assay, "diff", ...names.map(fileWord), ...flags].join(" ");
}
