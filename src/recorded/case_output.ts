import { latin1Text } from "../base/text/byte_characters.ts";
import { shellWord } from "../base/text/shell_word.ts";
import { shellSyntaxIn, splitWords } from "../base/text/split_words.ts";
import { dumpToFileCommand } from "../labs/parts/dump_command.ts";

/** How a program is asked for its final state, and where it puts it. All runners follow these rules. */

/** At most one of the first three is set. With none, the program gets `--dump`. */
export interface OutputTraits {
  /** The program prints only the hash of its final dump. Those 64 digits then stand in for the dump. */
  readonly printsHash?: boolean;
  /** The program writes its dump without being asked. */
  readonly printsDump?: boolean;
  /** The program prints the hash, or takes `--dump`, or both. A table of hashes doesn't say which. */
  readonly mayPrintHash?: boolean;
  /** With `mayPrintHash`: a program that never prints a hash may crash without `--dump`. */
  readonly mayNeedDump?: boolean;
  /** The case has the rules of 0.8, so `{dump}` in its flags is plain text. See execution_rules.ts. */
  readonly hasFormerRules?: boolean | undefined;
  /** The lab's files don't say which rules the case has. */
  readonly mayHaveFormerRules?: boolean;
}

export interface CaseCall extends OutputTraits {
  readonly flags: string;
  readonly input?: unknown;
}

/** The placeholder, in a command or in a case's flags, for the file that the program writes its dump to. */
export const DUMP_PLACEHOLDER = "{dump}";
/** That file's name in printed commands. */
export const DUMP_FILE = "dump.bin";

export const OUTPUT_ADVICE =
  'if your programs don\'t support --dump, add two lines to lab.yaml: "assay: 1", then "output: stdout" if they print the dump anyway, or "output: hash" if they print only a hash';

/** Whether the flags have a `{dump}` that stands for a path. */
export function namesDumpPath({ flags, hasFormerRules }: CaseCall): boolean {
  return !hasFormerRules && flags.includes(DUMP_PLACEHOLDER);
}

/** Whether the final state is in the file at `{dump}`, not on standard output. */
export function writesFile(command: string, testCase: CaseCall): boolean {
  return command.includes(DUMP_PLACEHOLDER) || (!testCase.printsHash && namesDumpPath(testCase));
}

export function needsDumpFlag(command: string, testCase: CaseCall): boolean {
  return !(
    testCase.input ||
    testCase.printsHash ||
    testCase.printsDump ||
    writesFile(command, testCase)
  );
}

export function requiredOutput(command: string, testCase: CaseCall): "hash" | "dump" | "either" {
  if (testCase.printsHash) return "hash";
  return testCase.mayPrintHash && needsDumpFlag(command, testCase) ? "either" : "dump";
}

/** The case for a program that is asked for just this output. */
export function askingFor<Case extends OutputTraits>(
  output: "hash" | "dump",
  testCase: Case,
): Case {
  return { ...testCase, printsHash: output === "hash", mayPrintHash: false };
}

/** 64 digits and CR LF. */
export const HASH_LINE_BYTES = 66;

/** The hash that stands in for a dump; null if the output is the dump itself. */
export function printedHashOf(testCase: OutputTraits, output: Uint8Array): string | null {
  if (!(testCase.printsHash || testCase.mayPrintHash) || output.length > HASH_LINE_BYTES)
    return null;
  return /^([0-9a-f]{64})\s*$/.exec(latin1Text(output).toLowerCase())?.[1] ?? null;
}

export function withDumpPath(testCase: CaseCall, path = DUMP_FILE): string {
  const { flags } = testCase;
  if (!namesDumpPath(testCase)) return flags;
  const replace = (text: string) => text.replaceAll(DUMP_PLACEHOLDER, () => path);
  // Flags that an earlier version recorded may need their shell.
  if (shellSyntaxIn(flags) !== null) return replace(flags);
  return splitWords(flags).map(replace).map(shellWord).join(" ");
}

/** The command that leaves a case's final state in {@link DUMP_FILE}. `program` has no placeholder. */
export function saveStateCommand(program: string, testCase: CaseCall): string {
  const command = `${program} ${withDumpPath(testCase)}`.trimEnd();
  if (needsDumpFlag(program, testCase)) return dumpToFileCommand(command);
  return writesFile(program, testCase) ? command : `${command} > ${DUMP_FILE}`;
}
