import { latin1Text } from "../../base/text/byte_characters.ts";
import { fillPlaceholder, shellWord } from "../../base/text/shell_word.ts";
import { shellSyntaxIn, splitWords } from "../../base/text/split_words.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";

/** Rules that all runners follow to get a program's final state. */

export interface OutputTraits {
  /**
   * What the program prints. If this is unset, the program is passed `--dump`.
   *
   * - `hash`: only the hash of its final dump. Those 64 digits then stand in for the dump.
   * - `dump`: its dump, without being asked.
   * - `either`: a hash, or its dump with `--dump`, or both. A table of hashes doesn't say which.
   */
  readonly prints?: "hash" | "dump" | "either" | undefined;
  /** With `either`: a program that never prints a hash may crash without `--dump`. */
  readonly mayNeedDump?: boolean;
  /**
   * The case uses the 0.8 rules, so `{dump}` in its flags is plain text. See execution_rules.ts.
   */
  readonly hasFormerRules?: boolean | undefined;
  /** The lab's files don't say whether the case uses the 0.8 or 0.9 rules. */
  readonly mayHaveFormerRules?: boolean;
}

export interface CaseCall extends OutputTraits {
  readonly flags: string;
  readonly input?: unknown;
}

/** Stands for the path that the program writes its dump to, in a command or a case's flags. */
export const DUMP_PLACEHOLDER = "{dump}";

export const OUTPUT_ADVICE =
  'if your programs don\'t support --dump, add two lines to lab.yaml: "assay: 1", then "output: stdout" if they print the dump anyway, or "output: hash" if they print only a hash';

/** Whether the flags have a `{dump}` that stands for a path. */
export function namesDumpPath({ flags, hasFormerRules }: CaseCall): boolean {
  return !hasFormerRules && flags.includes(DUMP_PLACEHOLDER);
}

/** Whether the program writes its final state to the `{dump}` file instead of stdout. */
export function writesFile(command: string, testCase: CaseCall): boolean {
  return (
    command.includes(DUMP_PLACEHOLDER) || (testCase.prints !== "hash" && namesDumpPath(testCase))
  );
}

export function needsDumpFlag(command: string, testCase: CaseCall): boolean {
  const { input, prints = "either" } = testCase;
  return prints === "either" && !input && !writesFile(command, testCase);
}

export function mayPrintHash({ prints }: OutputTraits): boolean {
  return prints === "hash" || prints === "either";
}

export function requiredOutput(command: string, testCase: CaseCall): "hash" | "dump" | "either" {
  if (testCase.prints === "hash") return "hash";
  return testCase.prints === "either" && needsDumpFlag(command, testCase) ? "either" : "dump";
}

/** Returns a copy of the case that asks the program for only this output. */
export function withOnlyOutput<Case extends OutputTraits>(
  output: "hash" | "dump",
  testCase: Case,
): Case {
  if (output === "hash") return { ...testCase, prints: "hash" };
  return mayPrintHash(testCase) ? { ...testCase, prints: undefined } : testCase;
}

/** 64 hex digits and CRLF. */
export const HASH_LINE_BYTES = 66;

/** Extracts the hash that a program printed instead of its dump; null if the output is a dump. */
export function printedHashOf(testCase: OutputTraits, output: Uint8Array): string | null {
  if (!mayPrintHash(testCase) || output.length > HASH_LINE_BYTES) return null;
  return /^([0-9a-f]{64})\s*$/.exec(latin1Text(output).toLowerCase())?.[1] ?? null;
}

export function withDumpPath(testCase: CaseCall, path: string): string {
  const { flags } = testCase;
  if (!namesDumpPath(testCase)) return flags;
  // Don't requote flags with shell syntax: an earlier version recorded them with expansion.
  if (shellSyntaxIn(flags) !== null) return fillPlaceholder(flags, DUMP_PLACEHOLDER, path);
  const replace = (text: string) => text.replaceAll(DUMP_PLACEHOLDER, () => path);
  return splitWords(flags).map(replace).map(shellWord).join(" ");
}

/**
 * Stands for an unknown program in printed commands. A folder can't go to stdout, so a program that
 * writes one gets its path, unless the case's flags have it.
 */
export function placeholderProgram(testCase: CaseCall, writesFolder: boolean): string {
  return writesFolder && !namesDumpPath(testCase) ? `PROGRAM ${DUMP_PLACEHOLDER}` : "PROGRAM";
}

/** Builds a command that saves a case's dump to `file`. `input` is the file for its stdin. */
export function saveStateCommand(
  program: string,
  testCase: CaseCall,
  file: string,
  input?: string,
): string {
  const args = input === undefined ? withDumpPath(testCase, file) : `< ${input}`;
  const command = `${program.replace(DUMP_PLACEHOLDER, file)} ${args}`.trimEnd();
  if (needsDumpFlag(program, testCase)) return dumpToFileCommand(command, null, file);
  return writesFile(program, testCase) ? command : `${command} > ${file}`;
}
