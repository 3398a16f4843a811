import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { splitWords } from "../../../src/base/text/split_words.ts";
import { examSchema, programsExamSchema } from "../../../src/exam/exam.ts";
import { BRIEF } from "../efforts.ts";
import { readFolder, run, runCli, temporaryFolder } from "../support.ts";
import { SITUATIONS, type Situation, writeFiles } from "./situations.ts";

/**
 * Checks that every report format says what the detailed text says, and that its commands work and
 * leave the user's files alone.
 */

const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'", "#10": "\n" };
const withoutEntities = (text: string) =>
  text.replace(/&(#?\w+);/g, (entity, name) => ENTITIES[name] ?? entity);

/** Undoes each format's escaping. */
const READERS = {
  markdown: (text: string) => withoutEntities(text),
  html: (text: string) =>
    withoutEntities(text.replace(/<style>.*<\/style>/s, "").replace(/<\/?\w[^>]*>/g, "\n")),
  junit: (text: string) => withoutEntities(text.replace(/<\/(failure|error|system-out)>/g, "\n")),
  github: (text: string) => text.replace(/%[0-9A-F]{2}/g, decodeURIComponent),
  tap: (text: string) =>
    text
      .replace(/^# ?/gm, "")
      .replace(/^ +(?:- |(\w+: ))(".*")$/gm, (_, key = "", quoted) => key + readYaml(quoted)),
  sarif: (text: string) => {
    const strings = [];
    JSON.parse(text, (key, value) => {
      if (key === "text") strings.push(value.replace(/([{}])\1/g, "$1"));
      if (key === "command") strings.push(`command: ${value}`);
      return value;
    });
    return strings.join("\n");
  },
};

const readYaml = (quoted: string) => JSON.parse(quoted.replace("\\x3a", ":"));

async function report({ files, command, isRecorded }: Situation) {
  const cwd = temporaryFolder();
  writeFiles(cwd, files);
  const assay = (words: string[]) => runCli(words, { cwd, effort: BRIEF });
  if (isRecorded) await assay(["record", "--lab", "./lab", "--program", "sh old.sh"]);
  const before = readFolder(cwd);
  const names = ["text", "json", ...Object.keys(READERS)];
  const [name, ...words] = splitWords(command);
  const outputs = names.flatMap((format) => ["--format", format, "--output", `out/${format}`]);
  const { code } = await assay([name, "--details", ...outputs, ...words]);
  const read = (format: string) => readFileSync(join(cwd, "out", format), "utf8");
  const json = JSON.parse(read("json"));
  const exams = json.programs
    ? programsExamSchema.parse(json).programs.map(({ exam }) => exam)
    : [examSchema.parse(json)];
  const plain = Object.entries(READERS).map(([format, reader]) => [format, reader(read(format))]);
  return { cwd, before, assay, code, exams, text: read("text"), raw: read, plain };
}

type Reported = Awaited<ReturnType<typeof report>>;

const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, it]) => it);

function expectNoContradiction({ text, raw, plain, exams }: Reported, { cells }: Situation) {
  for (const [format, output] of plain) {
    for (const finding of matches(output, /^MISMATCH {2}.*?byte \d+\)?[:,] (.*)$/gm))
      expect(text, format).toContain(finding);
    for (const step of matches(output, /^ *next {2,}(.*)$/gm)) expect(text, format).toContain(step);
    for (const name of matches(output, /\b(assay (?:explain|bisect|random)) --/g))
      expect(text, format).toContain(name);
    if (exams[0].files === undefined) continue;
    expect(output, format).not.toMatch(
      /the case|\d cases? |lab `?files|suite `|the program|rerun:? *$/m,
    );
  }
  const rows = matches(raw("markdown"), /^\|.*?\| failed \| 0x.*?\| (.*) \|.*\|$/gm).map((row) =>
    row.split(/ ?\| ?/).map((cell) => cell.slice(1, -1)),
  );
  for (const [, expected, actual] of rows) expect(actual).not.toBe(expected);
  if (cells === undefined) return;
  expect(rows[0]).toEqual(cells);
  const inTap = (key: string) => matches(raw("tap"), new RegExp(`^  ${key}: (.*)$`, "gm"))[0];
  expect(["field", "expected", "actual"].map((key) => JSON.parse(inTap(key)))).toEqual(cells);
  if (exams[0].random === undefined) expect(text).toContain(`byte ${inTap("offset")}`);
}

function expectEssentials({ text, raw, plain }: Reported, { essentials }: Situation) {
  // SARIF has only failures, and JUnit has the totals as attributes.
  const isCount = (essential: string) => /^\d+ passed/.test(essential);
  for (const [format, output] of plain) {
    const hasCounts = format !== "sarif" && format !== "junit";
    for (const essential of essentials.filter((it) => hasCounts || !isCount(it)))
      expect(output, format).toContain(essential);
  }
  for (const seed of essentials.filter((it) => it.includes("4242"))) expect(text).toContain(seed);
  expect(raw("tap")).toMatch(/\n# \d+ passed, \d+ failed, \d+ in trouble\n$/);
  expect(raw("github")).toMatch(/::\d+ passed, \d+ failed, \d+ in trouble\n$/);
}

/** Lists each distinct rerun as its lines: the program, and any command that checks its dump. */
function rerunsIn({ text, plain }: Reported): string[][] {
  const reruns = [text, ...plain.map(([, output]) => output)].flatMap((output) =>
    matches(output, /^ *(?:rerun:?|command:|shown by) +(\S.*(?:\n+ {10,}assay .*)?)/gm),
  );
  const lines = reruns.map((rerun) => rerun.replace(/\n\s+/, "\n"));
  return [...new Set(lines)].map((it) => it.split("\n"));
}

const hasPlaceholder = (lines: string[]) => lines.join().includes("PROGRAM");

async function expectRerunsToWork(reported: Reported, { code, crash }: Situation) {
  const { cwd, assay, exams } = reported;
  const json = JSON.stringify(exams);
  const reruns = rerunsIn(reported).filter((lines) => !hasPlaceholder(lines));
  if (crash) expect(reruns).not.toEqual([]);
  for (const lines of reruns) {
    const isRepeated = lines[0].startsWith("rm ");
    for (const line of isRepeated ? [...lines, ...lines] : lines) {
      expect(line).not.toMatch(/ --dump(-after \d+)?$/);
      if (line.startsWith("assay ")) {
        const again = await assay(splitWords(line).slice(1));
        if (crash) expect(again.stdout, line).toContain(crash);
        else expect(again.code, line).toBe(code);
        continue;
      }
      const { stdout, stderr } = await run("sh", ["-c", line], { cwd });
      if (crash) expect(stderr, line).toContain(crash);
      else expect(stderr, line).toBe("");
      // The report has the hash of what the command wrote, or the hash that it printed.
      if (crash || isRepeated) continue;
      const saved = join(cwd, / > (\S+)$/.exec(line)?.[1] ?? "none");
      const hash = existsSync(saved) && createHash("sha256").update(readFileSync(saved));
      if (hash || /^\w{64}/.test(stdout))
        expect(json, line).toContain(hash ? hash.digest("hex") : stdout.slice(0, 64));
    }
  }
}

/** Also runs the commands that {@link expectRerunsToWork} leaves out. */
async function expectFilesUnchanged(reported: Reported) {
  const { cwd, before, assay, text } = reported;
  for (const [line] of rerunsIn(reported).filter(hasPlaceholder))
    await run("sh", ["-c", line], { cwd });
  for (const args of matches(text, /^ +assay (expected .*)/gm)) await assay(splitWords(args));
  expect(readFolder(cwd)).toMatchObject(before);
}

for (const situation of SITUATIONS) {
  const tags = situation.isSlow ? ["integration"] : [];
  test(`every format agrees with the text on ${situation.name}`, { tags }, async () => {
    const reported = await report(situation);
    expect(reported.code).toBe(situation.code);
    expectNoContradiction(reported, situation);
    expectEssentials(reported, situation);
    await expectRerunsToWork(reported, situation);
    await expectFilesUnchanged(reported);
  });
}
