import { closeSync, mkdirSync, openSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { coalesceChunks } from "../../base/text/coalesce_chunks.ts";
import { joinList } from "../../base/text/lists.ts";
import { MEDIA_TYPES } from "../../exam/formats/media_types.ts";
import { type Paint, UNPAINTED } from "../../report/text_parts/labelled.ts";
import type { CommandLine } from "../arguments/options.ts";
import { BrokenPipeError, type Invocation, UsageError } from "../arguments/usage.ts";
import { isFile } from "../system/files.ts";
import { checkOutputFiles, unwritable } from "./files/check_files.ts";
import { findStream } from "./files/streams.ts";
import { layOutLines } from "./terminal/layout.ts";
import { screenOf } from "./terminal/screen.ts";
import { endStatus, eraseStatus } from "./terminal/status_line.ts";

const EXAM_MEDIA_TYPES = { ...MEDIA_TYPES, html: "text/html" };

type Format = keyof typeof EXAM_MEDIA_TYPES;

export const FORMAT_LIST = joinList(Object.keys(EXAM_MEDIA_TYPES), "or");

type Output = CommandLine["outputs"][number];

/** Whether to colour stdout: as --color says, or by default on a terminal without NO_COLOR. */
function hasColor(commandLine: CommandLine): boolean {
  const choice = commandLine.text("color") ?? "auto";
  if (choice === "always") return true;
  if (choice === "never") return false;
  if (choice !== "auto") {
    throw new UsageError(`--color is ${JSON.stringify(choice)}; expected auto, always or never`);
  }
  const { NO_COLOR, TERM } = process.env;
  return process.stdout.isTTY === true && !NO_COLOR && TERM !== "dumb";
}

/** Renders text for stdout, without the lines of a `beginning` that is already printed. */
export function renderForStdout(
  commandLine: CommandLine,
  render: TextRenderer,
  beginning = "",
): string {
  const isColored = hasColor(commandLine);
  if (!isColored && !process.stdout.isTTY) return render(UNPAINTED).slice(beginning.length);
  const lines = layOutLines(render, { screen: screenOf(process.stdout), isColored });
  return lines.slice(beginning.split("\n").length - 1).join("\n");
}

/** Whether the user can't add --details, as in the GitHub action. */
export function isDetailsFlagUnavailable(): boolean {
  return process.env["ASSAY_NO_DETAILS_HINTS"] === "1";
}

/** Renders human-readable text; `paint` says what each part is. */
export type TextRenderer = (paint: Paint, isDetailed?: boolean) => string;

/**
 * Checks `--format`, `--output` and `--color` before anything is run. `inputs` are the positional
 * arguments that name files.
 */
export async function checkOutputs(
  call: Invocation,
  commandLine: CommandLine,
  formats: object = EXAM_MEDIA_TYPES,
  inputs = commandLine.positionals,
): Promise<void> {
  for (const { format } of commandLine.outputs) {
    if (!Object.hasOwn(formats, format)) {
      const known = Object.keys(formats).join(", ");
      throw new UsageError(`--format is ${JSON.stringify(format)}; expected one of ${known}`);
    }
  }
  if (commandLine.outputs.filter(({ file }) => file === null).length > 1) {
    throw new UsageError("only one format can go to stdout; add --output FILE after the others");
  }
  hasColor(commandLine);
  await checkOutputFiles(call.args, commandLine, inputs);
}

/**
 * Renders the start of the text report, and prints it now if it goes to stdout. Files are written
 * at the end.
 */
export function printBeginning(commandLine: CommandLine, beginning: TextRenderer): string {
  const isPrinted = commandLine.outputs.some(
    ({ format, file }) => format === "text" && file === null,
  );
  if (isPrinted) print(renderForStdout(commandLine, beginning));
  return beginning(UNPAINTED);
}

/**
 * Writes `text`, and the result of `render` for each other format. Ignores a closed pipe, so the
 * exit code is still the verdict.
 */
export function writeRendered(
  commandLine: CommandLine,
  render: (format: Format) => string,
  text: TextRenderer,
  beginning = "",
): void {
  writeEach(commandLine, ({ format, file }) => {
    if (format !== "text") return render(format as Format);
    const isDetailed = commandLine.has("details");
    if (file !== null) return text(UNPAINTED, isDetailed);
    return renderForStdout(commandLine, (paint) => text(paint, isDetailed), beginning);
  });
}

/**
 * Renders every output in its format. Renders all before it writes any, because a renderer may
 * reject an option.
 */
export function writeFormats<Given extends readonly unknown[]>(
  commandLine: CommandLine,
  renderers: Renderers<Given>,
  ...args: Given
): void {
  const contents = commandLine.outputs.map(({ format, file }) => {
    const render = (paint: Paint) => renderers[format]?.(...args, paint) ?? "";
    const isLaidOut = format === "text" && file === null;
    return isLaidOut ? renderForStdout(commandLine, render) : render(UNPAINTED);
  });
  writeEach(commandLine, (output) => contents[commandLine.outputs.indexOf(output)] as string);
}

export type Renderers<Given extends readonly unknown[]> = Readonly<
  Record<string, (...args: [...Given, Paint]) => string>
>;

/** An output's content: whole, or in chunks that needn't all fit in memory. */
type Content = string | Uint8Array | Iterable<string>;

/** Writes every output. Throws BrokenPipeError if standard output was closed before the end. */
export function writeAll(commandLine: CommandLine, contentOf: (output: Output) => Content): void {
  if (!writeEach(commandLine, contentOf)) throw new BrokenPipeError();
}

/** The next part of each format's content. */
export type OutputPart = Readonly<Record<string, string>>;

/**
 * Prints each part as soon as it arrives. Files are written at the end, even if `parts` throws
 * after its first one. Stops early if stdout is closed and there is no file to write.
 */
export async function writeParts(
  commandLine: CommandLine,
  parts: AsyncIterable<OutputPart>,
): Promise<void> {
  const printed = commandLine.outputs.find(({ file }) => file === null);
  const files = commandLine.outputs.filter((output) => output !== printed);
  const kept: OutputPart[] = [];
  try {
    for await (const part of parts) {
      // A pipe's reader may print to the same terminal at any time, right after the status line.
      if (printed !== undefined && !process.stdout.isTTY) await endStatus();
      eraseStatus();
      if (printed !== undefined) print(part[printed.format] ?? "");
      if (files.length > 0) kept.push(part);
      else if (process.stdout.errored) return;
    }
  } finally {
    const contentOf = ({ format }: Output) => kept.map((part) => part[format] ?? "");
    if (kept.length > 0) writeEach({ ...commandLine, outputs: files }, contentOf);
  }
}

/**
 * Writes every output, then throws a UsageError if any failed. Returns false if stdout was closed
 * early.
 */
function writeEach(commandLine: CommandLine, contentOf: (output: Output) => Content): boolean {
  const errors: string[] = [];
  let isRead = true;
  for (const output of commandLine.outputs) {
    const { file } = output;
    const content = contentOf(output);
    eraseStatus();
    if (file === null) isRead = print(content);
    else {
      try {
        writeFile(file, content);
      } catch (error) {
        errors.push(unwritable(file, error).message);
      }
    }
  }
  if (errors.length > 0) throw new UsageError(errors.join("; "));
  return isRead;
}

/**
 * Prints to a standard stream. If the pipe is closed, stops generating chunks and returns false.
 */
function print(content: Content, stream: NodeJS.WriteStream = process.stdout): boolean {
  for (const chunk of chunksOf(content)) {
    if (stream.errored) return false;
    stream.write(chunk);
  }
  return true;
}

function writeFile(file: string, content: Content): void {
  const stream = findStream(file);
  const descriptor = stream?.descriptor ?? null;
  if (descriptor === 1) print(content);
  else if (descriptor === 2) print(content, process.stderr);
  // Reuse the descriptor. A reopened log has its own offset, so the caller's next line would
  // overwrite the report.
  else if (descriptor !== null && isFile(file)) writeChunks(descriptor, content);
  else openAndWrite(file, stream === null ? "w" : "a", content);
}

function openAndWrite(file: string, mode: "w" | "a", content: Content): void {
  mkdirSync(dirname(file), { recursive: true });
  const descriptor = openSync(file, mode);
  try {
    writeChunks(descriptor, content);
  } finally {
    closeSync(descriptor);
  }
}

function writeChunks(descriptor: number, content: Content): void {
  // Unlike writeSync, writeFileSync always writes the whole chunk.
  for (const chunk of chunksOf(content)) writeFileSync(descriptor, chunk);
}

function chunksOf(content: Content): Iterable<string | Uint8Array> {
  return typeof content === "string" || content instanceof Uint8Array
    ? [content]
    : coalesceChunks(content);
}
