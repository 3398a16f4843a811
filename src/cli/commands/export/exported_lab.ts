import { readFileSync } from "node:fs";
import { join } from "node:path";
import { LIMITS } from "../../../base/limits.ts";
import {
  CASES_FILE,
  type CustomLab,
  digestsSha256,
  goldenFile,
  openCustomLab,
} from "../../../custom_labs/custom_lab.ts";
import { digestText } from "../../../custom_labs/golden/digest_list.ts";
import { MANIFEST, type ManifestCase, manifestText } from "../../../custom_labs/golden/manifest.ts";
import { exportedBy } from "../../../custom_labs/golden/manifest_program.ts";
import { CONFIG_FILE, LAYOUT_FILE } from "../../../custom_labs/lab_files.ts";
import { kaitaiText } from "../../../dumps/layout/kaitai_text.ts";
import { simulatedLab } from "../../../engine/local_checker.ts";
import type { Lab } from "../../../labs/lab.ts";
import { idInLab } from "../../../labs/parts/suite.ts";
import type { SuiteCase } from "../../examiner/cases.ts";
import { ATTRIBUTES, ATTRIBUTES_TEXT } from "../../lab_folder/golden_folder.ts";
import { renderDumpForReview } from "../../lab_folder/review_text.ts";
import { isFile } from "../../system/files.ts";
import type { NewFiles } from "./new_files.ts";
import { runbookHints } from "./runbook_hints.ts";

export interface ExportedLab {
  /** Keyed by path, relative to the lab's folder. */
  readonly files: NewFiles;
  readonly customLab: CustomLab;
}

/** Makes an exported lab accept the same programs as the built-in one. */
const CONFIG_TEXT = "assay: 1\noutput: either # the dump's SHA-256, or the dump with --dump\n";

/**
 * Whether to export `lab.yaml`. Adding a test mustn't change how an existing lab runs its programs.
 */
export function takesConfig(folder: string): boolean {
  const file = join(folder, CONFIG_FILE);
  return isFile(file)
    ? readFileSync(file, "utf8") === CONFIG_TEXT
    : !isFile(join(folder, CASES_FILE));
}

/**
 * Builds in memory the files that `assay record` would write for a built-in suite, in a folder
 * called `id`.
 */
export async function exportLab(
  lab: Lab,
  suite: readonly SuiteCase[],
  id: string,
  { hasConfig = false } = {},
): Promise<ExportedLab> {
  const scenarios = suite.map(({ name, scenario }) => [idInLab(lab, name), scenario] as const);
  const files: NewFiles = new Map([
    [CASES_FILE, scenarios.map(([name, { flags }]) => `${flags}\t${name}\n`).join("")],
    [LAYOUT_FILE, kaitaiText(lab.id, lab.layout, runbookHints(lab))],
    [ATTRIBUTES, ATTRIBUTES_TEXT],
  ]);
  if (hasConfig) files.set(CONFIG_FILE, CONFIG_TEXT);
  const read = async (path: string) => {
    const content = files.get(path) ?? null;
    return typeof content === "string" ? Buffer.from(content) : content;
  };
  const { layout, layout_sha256 } = await openCustomLab(id, { read });
  const simulated = simulatedLab(lab);
  const cases = new Map<string, ManifestCase>();
  for (const [name, scenario] of scenarios) {
    const { dump, sha256 } = await simulated.dumpOf(scenario);
    files.set(goldenFile(name), dump);
    const fields =
      dump.length > LIMITS.reviewed_dump_bytes ? null : renderDumpForReview(layout, dump);
    if (fields !== null) files.set(goldenFile(name, "txt"), fields);
    const hasDigests = scenario.steps > 0 && scenario.steps <= LIMITS.digest_lines;
    const digests = hasDigests ? await simulated.digestsOf(scenario) : null;
    const text = digests && digestText(digests);
    if (text !== null) files.set(goldenFile(name, "digests"), text);
    const digests_sha256 = await digestsSha256(text);
    cases.set(name, { flags: scenario.flags, size_bytes: dump.length, sha256, digests_sha256 });
  }
  const program = exportedBy(lab.id);
  files.set(MANIFEST, manifestText({ program, layout_sha256, cases }));
  // Write cases.tsv last, so that a half-written folder isn't a lab.
  const ordered = [...files].sort(
    ([a], [b]) => Number(a === CASES_FILE) - Number(b === CASES_FILE),
  );
  return { files: new Map(ordered), customLab: await openCustomLab(id, { read }) };
}
