import { type CustomLab, goldenFile } from "../../custom_labs/custom_lab.ts";
import { digestText, readDigests } from "../../custom_labs/golden/digest_list.ts";
import { LabFileError, readLabText } from "../../custom_labs/lab_files.ts";
import type { CaseChange } from "./case_change.ts";
import { renderDumpForReview } from "./review_text.ts";

/**
 * Keeps a recording from replacing or deleting the user's own files in `golden/`. They can only be
 * mistaken for those of a case that the manifest doesn't list.
 */

const SHOWN_FILES = 6;

/** Throws a LabFileError if one of the `planned` paths may be a file of the user's. */
export async function protectForeignFiles(
  lab: CustomLab,
  changed: readonly CaseChange[],
  planned: ReadonlySet<string>,
): Promise<void> {
  const lost: string[] = [];
  for (const change of changed.filter(({ name }) => !lab.manifest?.cases.has(name))) {
    lost.push(...(await findForeignFiles(lab, change)).filter((path) => planned.has(path)));
  }
  if (lost.length === 0) return;
  const more = lost.length > SHOWN_FILES ? ` and ${lost.length - SHOWN_FILES} more` : "";
  const them = lost.length === 1 ? "it" : "them";
  throw new LabFileError(
    `${lost.slice(0, SHOWN_FILES).join(", ")}${more}: not listed in the manifest, and recording would replace or delete ${them}. Nothing was written; move ${them} out of golden/, and record again`,
  );
}

/**
 * Lists a case's files, except those that Assay evidently wrote. A program could also have written
 * the dump and the digests, so they give way only to --update.
 */
async function findForeignFiles(
  { files, layout }: CustomLab,
  { name, dump: newDump, isRequested }: CaseChange,
): Promise<string[]> {
  const dump = await files.read(goldenFile(name));
  const text = await readLabText(files, goldenFile(name, "txt"));
  const digests = await readLabText(files, goldenFile(name, "digests"));
  // The layout may be newer than the text.
  const isRendering = (rendered: string) =>
    dump !== null && [layout, null].some((used) => renderDumpForReview(used, dump) === rendered);
  return [
    dump !== null && !(isRequested && newDump) && goldenFile(name),
    text !== null && !isRendering(text) && goldenFile(name, "txt"),
    digests !== null && !(isRequested && isDigestText(digests)) && goldenFile(name, "digests"),
  ].flatMap((path) => path || []);
}

function isDigestText(text: string): boolean {
  const digests = readDigests(text);
  return !("parseError" in digests) && digestText(digests) === text;
}
