import { exec } from "node:child_process";
import { globSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { DeepRun } from "./deep_part.ts";
import { formatScore, printRow } from "./table.ts";
import { withServer } from "./with_server.ts";

/** The oracle's URL in the documents. */
const DOCUMENTED_ORIGIN = "http://127.0.0.1:8787";
/** An example may run a program dozens of times, with compilers running at the same time. */
const TIMEOUT_MILLISECONDS = 180_000;

interface Example {
  readonly command: string;
  readonly output: string;
}

/** Files that the examples need. The first line is a comment with the file's name. */
const FILES = /^```(?:yaml|bash)\n(# ([\w.]+)\n.*?)^```$/gms;
/** A document with this block gets its oracle from that command, as its reader does. */
const OWN_ORACLE = /^```sh\n(npm start)\n```$/m;
const BLOCKS = /^```console\n(.*?)^```$/gms;

/** The documents that may have examples, relative to the repository's root. */
export function documentPaths(): string[] {
  const docs = globSync("docs/**/*.md", { cwd: ROOT });
  return ["README.md", "CONTRIBUTING.md", "conformance/README.md", ...docs.toSorted()];
}

/** The files that a document prints, by name. */
function filesOf(document: string): Map<string, string> {
  return new Map([...document.matchAll(FILES)].map(([, text = "", name = ""]) => [name, text]));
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

/** Runs a command in a shell that finds `assay`. Returns the output, with the documented URL in place of the real one. */
function runExample(command: string, origin: string, folder: string): Promise<string> {
  const localCommand = command.replaceAll(DOCUMENTED_ORIGIN, origin);
  const path = [join(ROOT, "bin"), dirname(process.execPath), process.env["PATH"]].join(delimiter);
  const options = {
    cwd: folder,
    shell: "bash",
    timeout: TIMEOUT_MILLISECONDS,
    env: { ...process.env, PATH: path },
  };
  return new Promise((resolve) => {
    const child = exec(`exec 2>&1; ${localCommand}`, options, (_, printed) => {
      resolve(sameOnEveryMachine(printed).replaceAll(origin, DOCUMENTED_ORIGIN).trimEnd());
    });
    child.stdin?.end();
  });
}

/** Replaces the platform in the output, and drops the progress and curl's status line, whose places depend on the machine. */
function sameOnEveryMachine(printed: string): string {
  return printed
    .replace(/^(machine +).*$/m, "$1linux x64")
    .replace(/^curl: \(22\) .*\n?/m, "")
    .replace(/^\S+: (for \d+ s in )?run \d+ of .*\n/gm, "")
    .replace(/^# assay \w+: (first failure, in .*|.* after \d+ s)\n/gm, "");
}

/** The examples of a document share a folder, which has the document's files and links to these parts of the repository. */
const LINKED_FOLDERS = ["bin", "conformance"];

async function inTemporaryFolder<T>(
  document: string,
  work: (folder: string) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "assay-examples-"));
  for (const name of LINKED_FOLDERS) symlinkSync(join(ROOT, name), join(folder, name));
  for (const [name, text] of filesOf(document)) writeFileSync(join(folder, name), text);
  try {
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs every example in the documents, in order, and compares its output. */
export async function examineExamples({ tally, origin }: DeepRun): Promise<void> {
  let all = 0;
  for (const path of documentPaths()) {
    const document = readFileSync(join(ROOT, path), "utf8");
    const examples = [...document.matchAll(BLOCKS)].flatMap(([, block]) => examplesOf(block ?? ""));
    if (examples.length === 0) continue;
    all += examples.length;
    const countPasses = (url: string) =>
      inTemporaryFolder(document, async (folder) => {
        let count = 0;
        for (const { command, output } of examples) {
          const printed = await runExample(command, url, folder);
          const what = `${path} (npm run docs writes it anew): ${command}\n  printed:\n${printed}`;
          if (tally.check(printed === output, what)) count++;
        }
        return count;
      });
    const [, serve] = OWN_ORACLE.exec(document) ?? [];
    const passed = await (serve === undefined
      ? countPasses(origin)
      : withServer(`exec ${serve} -- --port 0`, ROOT, countPasses));
    printRow(path, [formatScore(passed, examples.length)]);
  }
  tally.check(all > 5, `only ${all} examples were found in the documents`);
}

/** The document with the current output of every example. */
export function withExamples(document: string, origin: string): Promise<string> {
  return inTemporaryFolder(document, async (folder) => {
    let written = "";
    let end = 0;
    for (const match of document.matchAll(BLOCKS)) {
      const examples: string[] = [];
      for (const { command } of examplesOf(match[1] ?? "")) {
        const printed = await runExample(command, origin, folder);
        examples.push(`$ ${command}\n${printed}${printed === "" ? "" : "\n"}`);
      }
      written += `${document.slice(end, match.index)}\`\`\`console\n${examples.join("")}\`\`\``;
      end = match.index + match[0].length;
    }
    return written + document.slice(end);
  });
}
