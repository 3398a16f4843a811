import { exec } from "node:child_process";
import {
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { formatScore, printRow } from "../exam/table.ts";
import { installFromClone, PATH_WITH_NODE } from "./installation.ts";
import { withServer } from "./with_server.ts";

/** The oracle's URL in the documents. */
const DOCUMENTED_ORIGIN = "http://127.0.0.1:8787";
/** An example may start Node hundreds of times, while other checks keep every core busy. */
const TIMEOUT_MILLISECONDS = 600_000;

interface Example {
  readonly command: string;
  readonly output: string;
}

interface Shell {
  readonly folder: string;
  readonly searchPath: string;
}

/**
 * Matches code blocks that define files for the examples. The first line is a comment with the file
 * name.
 */
const FILES = /^```(?:yaml|bash)\n(?<text># (?<name>[\w.]+)\n.*?)^```$/gms;
/** Also matches a block that follows its file's path, since JSON has no comments. */
const INTRODUCED_FILES = /`(?<name>\w+\/[\w.]+)`:\n\n```(?:json|yaml|python)\n(?<text>.*?)^```$/gms;
/**
 * If a document has this block, its examples run as in a clone where Assay isn't on the PATH,
 * against the oracle that this command starts.
 */
const OWN_ORACLE = /^```sh\n(npm start)\n```$/m;
const BLOCKS = /^```console\n(.*?)^```$/gms;

/** The documents that may have examples, relative to the repository's root. */
export function documentPaths(): string[] {
  const docs = globSync("docs/**/*.md", { cwd: PROJECT_ROOT });
  return ["README.md", "CONTRIBUTING.md", "conformance/README.md", ...docs.toSorted()];
}

/** The contents of the files that a document defines, by name. */
export function filesDefinedIn(document: string): Map<string, string> {
  const blocks = [...document.matchAll(FILES), ...document.matchAll(INTRODUCED_FILES)];
  return new Map(blocks.map(({ groups: { name = "", text = "" } = {} }) => [name, text]));
}

/** The commands of a `console` block, with the output below each. */
function examplesOf(block: string): Example[] {
  return block
    .split(/^\$ /m)
    .filter((part) => part !== "")
    .map((part) => {
      const [command, ...output] = part.split("\n");
      return { command: command as string, output: output.join("\n").trimEnd() };
    });
}

/** Runs a command against `origin`. In its output, replaces that URL with the one in the manual. */
function runExample(command: string, origin: string, shell: Shell): Promise<string> {
  const localCommand = command.replaceAll(DOCUMENTED_ORIGIN, origin);
  const options = {
    cwd: shell.folder,
    shell: "bash",
    timeout: TIMEOUT_MILLISECONDS,
    env: { ...process.env, PATH: shell.searchPath },
  };
  return new Promise((resolve, reject) => {
    const child = exec(`exec 2>&1; ${localCommand}`, options, (error, printed) => {
      // Many examples exit with an error on purpose, but a killed one has incomplete output.
      if (error?.killed) reject(new Error(`this example didn't finish in time: ${command}`));
      else resolve(sameOnEveryMachine(printed).replaceAll(origin, DOCUMENTED_ORIGIN).trimEnd());
    });
    child.stdin?.end();
  });
}

/**
 * Makes output the same on every machine: replaces the platform, and drops progress lines and
 * curl's error line, which depend on timing.
 */
function sameOnEveryMachine(printed: string): string {
  return printed
    .replace(/^(machine +).*$/m, "$1linux x64")
    .replace(/^curl: \(22\) .*\n?/m, "")
    .replace(/^\S+: (\d+ s into )?run \d+ of .*\n/gm, "")
    .replace(/^# assay \w+: (first failure: .*|.* after \d+ s)\n/gm, "");
}

/**
 * Runs `work` in a folder that contains only the files that the document defines. An example that
 * relies on the clone's files then fails, as it would for a reader who installed the package.
 */
async function inTemporaryFolder<T>(
  document: string,
  installedPath: string,
  work: (shell: Shell) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "assay-examples-"));
  const isInClone = OWN_ORACLE.test(document);
  if (isInClone) symlinkSync(join(PROJECT_ROOT, "bin"), join(folder, "bin"));
  for (const [name, text] of filesDefinedIn(document)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  try {
    return await work({ folder, searchPath: isInClone ? PATH_WITH_NODE : installedPath });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs every example in the documents, in order, and compares its output. */
export async function examineExamples({ tally, origin }: DeepRun): Promise<void> {
  const installedPath = installFromClone();
  let all = 0;
  for (const path of documentPaths()) {
    const document = readFileSync(join(PROJECT_ROOT, path), "utf8");
    const examples = [...document.matchAll(BLOCKS)].flatMap(([, block]) => examplesOf(block ?? ""));
    if (examples.length === 0) continue;
    all += examples.length;
    const countPasses = (url: string) =>
      inTemporaryFolder(document, installedPath, async (shell) => {
        let count = 0;
        for (const { command, output } of examples) {
          const printed = await runExample(command, url, shell);
          const what = `${path} (npm run docs regenerates it): ${command}\n  printed:\n${printed}`;
          if (tally.check(printed === output, what)) count++;
        }
        return count;
      });
    const [, serve] = OWN_ORACLE.exec(document) ?? [];
    const passed = await (serve === undefined
      ? countPasses(origin)
      : withServer(`exec ${serve} -- --port 0`, PROJECT_ROOT, countPasses));
    printRow(path, [formatScore(passed, examples.length)]);
  }
  tally.check(all > 5, `only ${all} examples were found in the documents`);
}

/**
 * The document with the current output of every example. `installedPath` is the PATH after the
 * installation step.
 */
export function withExamples(
  document: string,
  origin: string,
  installedPath = installFromClone(),
): Promise<string> {
  return inTemporaryFolder(document, installedPath, async (shell) => {
    let written = "";
    let end = 0;
    for (const match of document.matchAll(BLOCKS)) {
      const examples: string[] = [];
      for (const { command } of examplesOf(match[1] ?? "")) {
        const printed = await runExample(command, origin, shell);
        examples.push(`$ ${command}\n${printed}${printed === "" ? "" : "\n"}`);
      }
      written += `${document.slice(end, match.index)}\`\`\`console\n${examples.join("")}\`\`\``;
      end = match.index + match[0].length;
    }
    return written + document.slice(end);
  });
}
