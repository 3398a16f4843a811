import { expect } from "vitest";
import { splitWords } from "../../../src/base/text/split_words.ts";
import { COMMANDS } from "../../../src/cli/main.ts";
import { renderSpans } from "../../../src/cli/output/terminal/spans.ts";
import { FULL_EFFORT } from "../../../src/cli/program/effort.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { HTML } from "../../../src/exam/formats/html.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import type { Paint } from "../../../src/report/text_parts/labelled.ts";

/** The law that the command line's parser accepts every `assay` command that a report prints. */

const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", "#39": "'" };

/** Undoes the escaping of each format, and puts each JSON string or HTML element on its own line. */
function toPlainText(output: string): string {
  if (output.startsWith("{")) {
    const strings = [];
    JSON.parse(output, (_, value) => typeof value === "string" && strings.push(value));
    return strings.join("\n");
  }
  return output
    .replace(/<\/?\w[^>]*>|%0A|`|\\n/g, "\n")
    .replace(/"$/gm, "")
    .replace(/&(#?\w+);/g, (entity, name) => ENTITIES[name] ?? entity);
}

/** A command ends with its line, or at a shell operator. A mere mention of one has no --lab. */
const COMMAND = /\bassay (\w+ (?:(?! [>|&]|; ).)*)/g;

/**
 * The parser checks for extra arguments last, so it complains about these only if it has accepted
 * the rest, and the command never runs. `diff` takes any number, and then fails to read its files.
 */
const EXTRA_ARGUMENTS = ["EXTRA", "EXTRA"];

const accepted = new Set<string>();

/** Checks the commands in these outputs, and returns them. */
export async function expectCommandsToParse(...outputs: string[]): Promise<string[]> {
  const lines = outputs.flatMap((output) =>
    [...toPlainText(output).matchAll(COMMAND)].map(([, line]) => line),
  );
  const commands = [...new Set(lines.filter((line) => line.includes("--lab ")))];
  for (const command of commands.filter((line) => !accepted.has(line))) {
    const [name, ...args] = splitWords(command);
    const { run } = await COMMANDS[name]();
    const call = { assay: "assay", args: [...args, ...EXTRA_ARGUMENTS], effort: FULL_EFFORT };
    await expect(run(call), command).rejects.toThrow(
      name === "diff" ? /no such file/ : /^unexpected arguments? "EXTRA"/,
    );
    accepted.add(command);
  }
  return commands;
}

/** Commands, quoted lines and table rows. */
const COPIED =
  /(?<!`)\bassay \w+ --|\bcurl -|(?<!the flags|you ran) --seed \d+ --|^\| |\S {2,}\S.* {2,}\S/;

/** The law that nothing to be copied or compared is painted as prose, which a terminal wraps. */
export function expectCommandsToStayWhole(render: (paint: Paint) => string): void {
  const wrappable = renderSpans(render)
    .flat()
    .filter(({ tones }) => tones.includes("prose"));
  expect(wrappable.map(({ text }) => text).filter((text) => COPIED.test(text))).toEqual([]);
}

/** Renders an exam in every format, and as text with --details. Checks its prose on the way. */
export function renderEveryFormat(exam): string[] {
  for (const isDetailed of [false, true])
    expectCommandsToStayWhole((paint) => renderExamText(exam, { paint, isDetailed }));
  const formats = [...Object.values(REPORT_FORMATS), HTML];
  return [...formats.map(({ render }) => render(exam)), renderExamText(exam, { isDetailed: true })];
}
