import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { run } from "../../src/cli/commands/diff/diff.ts";
import { FULL_EFFORT } from "../../src/cli/program/effort.ts";
import { type FalseStatement, StatementChecker } from "./assay_output.ts";
import type { Choices } from "./choices.ts";

/** The dump of each step in two folders; null where a folder has none. */
export type FolderPair = readonly {
  readonly name: string;
  readonly files: readonly [expected: string | null, actual: string | null];
}[];

/** Generates two folders of numbered steps, in numeric order: 9 before 10. */
export function makeFolders(choices: Choices): FolderPair {
  choices.part();
  const digits = choices.pick([1, 4]);
  const prefix = choices.pick(["", "run 2/", "dumps/step_"]);
  const first = choices.pick([0, 8, 9]);
  const steps = choices.list(14, (i) => {
    const name = `${prefix}${String(first + i).padStart(digits, "0")}.bin`;
    const dump = `state ${choices.below(3)}`;
    const other = choices.rarely(3) ? `${dump}!` : dump;
    choices.changes += Number(other !== dump);
    const [isLost, isNew] = [choices.rarely(16), choices.rarely(16)];
    return { name, files: [isNew ? null : dump, isLost && !isNew ? null : other] } as const;
  });
  const step = { name: `${prefix}${String(99)}.bin`, files: ["end", "end"] } as const;
  return [...steps, step];
}

/** Compares two folders with the command line, and checks its exit code and what it names. */
export async function checkFolders(steps: FolderPair): Promise<FalseStatement[]> {
  const folder = mkdtempSync(join(tmpdir(), "assay-judge-"));
  const [a, b, output] = ["a", "b", "report.txt"].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ];
  for (const { name, files } of steps) {
    for (const [i, text] of files.entries()) {
      const file = join(i === 0 ? a : b, name);
      mkdirSync(dirname(file), { recursive: true });
      if (text !== null) writeFileSync(file, text);
    }
  }
  const code = await run({
    assay: "assay",
    args: [a, b, "--format", "text", "--output", output],
    effort: FULL_EFFORT,
  });
  const text = readFileSync(output, "utf8");
  rmSync(folder, { recursive: true });

  const both = steps.filter(({ files }) => !files.includes(null));
  const only = steps.filter(({ files }) => files.includes(null));
  const first = both.findIndex(({ files }) => files[0] !== files[1]);
  const wrong = both[first]?.name ?? null;
  const agreeing = both.filter(({ files }) => files[0] === files[1]).length;
  const correctAnswer = [
    `${agreeing} files agree`,
    ...(wrong === null ? [] : [`${wrong} differs first`]),
    ...only.map(({ name }) => `${name} is only in one`),
  ].join("; ");
  const checker = new StatementChecker(text, correctAnswer);
  checker.check("exit code", code === (wrong === null && only.length === 0 ? 0 : 1), code);
  const [line = ""] = text.split("\n");
  const isNamed = wrong === null || line.includes(join(b, wrong));
  checker.check("first file that differs", isNamed, line);
  const isCounted = new RegExp(`\\b${agreeing} files? agrees?\\b`).test(text);
  checker.check("files that agree", isCounted);
  const isReported = only.length === 0 || only.some(({ name }) => isListed(text, name));
  checker.check("missing files", isReported);
  return checker.wrong;
}

function isListed(text: string, name: string): boolean {
  return text.split("\n").some((line) => line.includes(name) && line.includes("is only in"));
}
