import { realpathSync, statSync, truncateSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { isFile } from "./files.ts";
import { endOfOptions, optionIn } from "./lab_folder/lab_option.ts";

/** A CI system with a reused workspace would take the report of an earlier run for that of a run that ended without one. */

/** A standard stream may be redirected to a file, such as the log of the whole job. */
const STREAM = /^\/dev\/(std|fd\/)|^\/proc\//;
/** The files of a lab's folder that have fixed names. */
const LAB_FILE = /^(cases\.tsv|lab\.yaml|random\.txt|layout\.\w+|golden\/.*)$/;

/** Empties the files of `--output`, except those that the command may also read. It takes the bare words, because parsing them can fail. */
export async function emptyOldReports(words: readonly string[]): Promise<void> {
  const { outputs, others } = splitOutputs(words);
  const old = outputs.filter((file) => !STREAM.test(resolve(file)) && identityOf(file) !== null);
  if (old.length === 0) return;
  // A command names its files among other words.
  const named = others.flatMap((word) => [
    word,
    word.replace(/^--[\w-]+=/, ""),
    ...Array.from(word.matchAll(/"([^"]*)"|'([^']*)'|[^\s"'=<>;|&()]+/g), (one) =>
      String(one[1] ?? one[2] ?? one[0]),
    ),
  ]);
  const read = new Set(named.map(identityOf));
  const lab = optionIn(words, "lab")?.value;
  for (const file of old) {
    if (read.has(identityOf(file)) || (lab !== undefined && (await isOfLab(file, lab)))) continue;
    try {
      truncateSync(file);
    } catch {
      // checkOutputs says why it can't be written.
    }
  }
}

function splitOutputs(words: readonly string[]): Record<"outputs" | "others", string[]> {
  const [outputs, others]: [string[], string[]] = [[], []];
  const end = endOfOptions(words);
  for (const [i, word] of words.entries()) {
    if (i < end && word.startsWith("--output=")) outputs.push(word.slice("--output=".length));
    else if (i < end && words[i - 1] === "--output") outputs.push(word);
    // The name of a format is no file, even if a report is called so.
    else if (!word.startsWith("--format=") && words[i - 1] !== "--format") others.push(word);
  }
  return { outputs: outputs.filter((file) => file !== "-"), others };
}

/** The same for all paths of a regular file; null for anything else. */
function identityOf(path: string): string | null {
  try {
    const found = statSync(path, { bigint: true });
    return found.isFile() ? `${found.dev} ${found.ino}` : null;
  } catch {
    return null;
  }
}

/** Whether a lab in this folder reads the file. */
async function isOfLab(file: string, folder: string): Promise<boolean> {
  try {
    const path = relative(realpathSync(folder), realpathSync(file)).replaceAll(sep, "/");
    if (path.startsWith("../")) return false;
    if (LAB_FILE.test(path)) return true;
    if (!isFile(join(folder, "lab.yaml"))) return false;
    const { openLabFolder } = await import("./lab_folder/open_folder.ts");
    const { cases } = await openLabFolder(folder);
    return cases.some(({ input, expected }) => input?.path === path || expected?.path === path);
  } catch {
    // A built-in lab has no folder, and a broken one reads no input.
    return false;
  }
}
