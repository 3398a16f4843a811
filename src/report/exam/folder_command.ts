import { shellWord } from "../words/shell_word.ts";
import { visible } from "../words/visible.ts";
import type { Exam } from "./exam.ts";

/** `assay NAME` about one case of a lab in a folder. `reference` is the program that gives the right dump; null for the recorded one. */
export function folderCommand(
  name: string,
  { assay = "assay", program }: Pick<Exam, "assay" | "program">,
  { path, flags, ignored = [] }: NonNullable<Exam["folder"]>,
  scenario: string,
  { reference, steps = null }: { reference: string | null; steps?: string | null },
): string {
  const options = [
    ["lab", path],
    ...(flags === null ? [["scenario", scenario]] : []),
    ...(reference === null ? [] : [["reference", reference]]),
    ["program", program],
    ...(steps === null ? [] : [["steps", steps]]),
    ...ignored.map((one) => ["ignore", one]),
  ].map(([option, value = ""]) => `--${option} ${shellWord(visible(value))}`);
  const end = flags === null ? "" : ` -- ${visible(flags)}`.trimEnd();
  return `${assay} ${name} ${options.join(" ")}${end}`;
}
