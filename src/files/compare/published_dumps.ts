import { sha256Hex } from "../../base/sha256.ts";
import { fileWord } from "../../base/text/shell_word.ts";
import { instantiateScenario } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Report } from "../../report/schema.ts";
import { localVerifyCommand } from "../../report/text_parts/dump_commands.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { NamedFile } from "./decoded_files.ts";

/**
 * Finds the published scenarios whose expected dump is `file`, each with a command that checks
 * `other`. This doesn't make `file` correct: an unfinished program can write one scenario's dump in
 * another scenario.
 */
export async function findPublishedDumps(
  lab: Lab,
  file: NamedFile,
  other: NamedFile,
  assay = "assay",
): Promise<NonNullable<Report["published_dumps"]>> {
  if (!lab.scenarios.some(({ size_bytes }) => size_bytes === file.bytes.length)) return [];
  const sha256 = await sha256Hex(file.bytes);
  const argument = await formatVerifyArgument(other);
  return lab.scenarios
    .filter((scenario) => scenario.sha256 === sha256)
    .map((scenario) => ({
      file: file.name,
      lab: lab.id,
      scenario: scenario.id,
      flags: instantiateScenario(lab, scenario).flags,
      command: localVerifyCommand(assay, lab.id, { scenario: scenario.id }, argument),
    }));
}

/** Passes the dump by path, or by hash if it has no path that a report can print unescaped. */
async function formatVerifyArgument({ name, bytes, hasNoPath }: NamedFile): Promise<string> {
  return hasNoPath || visible(name) !== name
    ? `--sha256 ${await sha256Hex(bytes)}`
    : fileWord(name);
}
