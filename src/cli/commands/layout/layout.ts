import { didYouMean } from "../../../base/text/near_names.ts";
import { fileWord } from "../../../base/text/shell_word.ts";
import { readCommandLine } from "../../arguments/options.ts";
import { EXIT, type Invocation, notice, UsageError } from "../../arguments/usage.ts";
import { checkOutputs, writeAll } from "../../output/output.ts";
import { isTextFile, readTextFile } from "../../system/files.ts";
import { askGdb, findStruct, typeArguments, typeCommand } from "./ask_gdb.ts";
import type { ProgramStruct } from "./data_type.ts";
import { structFromPython } from "./from_python.ts";
import { structFromText } from "./from_text.ts";
import { plainName, readTypes } from "./type_text.ts";
import { writeLayout } from "./write_layout.ts";

/** Each round asks gdb about the types that the previous round's output refers to. */
const MAX_ROUNDS = 32;

export async function run(call: Invocation): Promise<number> {
  const commandLine = readCommandLine(call, ["output"], { positionals: 2 });
  await checkOutputs(call, commandLine, { text: null }, commandLine.positionals.slice(0, 1));
  const [program, type] = commandLine.positionals;
  if (program === undefined || type === undefined) {
    throw new UsageError("expected a program and a type: assay layout ./game State");
  }
  const name = plainName(type);
  const struct = isText(program) ? fromSavedText(program, name) : fromProgram(program, name);
  if (struct === null) {
    throw new UsageError(`${program} has no struct ${name}; check the name, and build with -g`);
  }
  const layout = writeLayout(name, struct);
  writeAll(commandLine, () => layout.text);
  for (const note of layout.notes) notice(`assay layout: ${note}`);
  return EXIT.match;
}

function fromProgram(program: string, name: string): ProgramStruct | null {
  const ask = (fullName: string): ProgramStruct | null => {
    const struct = structFromPython(program, fullName);
    return struct === "no Python" ? fromGdbText(program, fullName) : struct;
  };
  return ask(name) ?? ask(findStruct(program, name));
}

function fromGdbText(program: string, name: string): ProgramStruct | null {
  let names: readonly string[] = [`struct ${name}`, name];
  let text = "";
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const answer = askGdb(typeArguments(program, names));
    if (answer === null) {
      const command = `${typeCommand(program, names)} > types.txt`;
      throw new UsageError(
        `gdb isn't installed. Run this on a machine that has it:\n\n  ${command}\n\nThen: assay layout types.txt ${fileWord(name)}`,
      );
    }
    if (answer === "")
      throw new UsageError(`gdb printed nothing for ${program}; check that gdb --version works`);
    text += answer;
    const { struct, missing } = structFromText(text, name);
    if (missing.length === 0) return struct;
    names = missing;
  }
  throw new UsageError(`${name} has types nested more than ${MAX_ROUNDS} levels deep`);
}

/** Parses gdb output that was saved on another machine. */
function fromSavedText(file: string, name: string): ProgramStruct | null {
  const text = readTextFile("the output of gdb", file, "expected a file");
  const types = readTypes(text);
  if (types.size === 0) {
    throw new UsageError(
      `${file} is a text file with no types; expected a program or gdb's output`,
    );
  }
  const near = types.has(name) ? "" : didYouMean(name, [...types.keys()], "");
  if (near !== "") throw new UsageError(`${file} has no type ${name}; ${near}`);
  const { struct, missing, needed } = structFromText(text, name);
  const command = `${typeCommand("PROGRAM", missing)} >> ${fileWord(file)}`;
  if (needed.length > 0) {
    throw new UsageError(
      `${file} doesn't define ${needed.map(memberName).join(", ")}. Run this and try again:\n\n  ${command}`,
    );
  }
  if (missing.length > 0)
    notice(`assay layout: to name more fields, run this and try again: ${command}`);
  return struct;
}

/**
 * Shortens a gdb expression such as `((struct State *)0)->units[0].pos[0]` to `State.units.pos`.
 */
function memberName(expression: string): string {
  return expression.replace(/^\(\((?:struct )?(.*?) \*\)0\)->/, "$1.").replaceAll("[0]", "");
}

/** Whether the file is text, in which case it is treated as saved gdb output. */
function isText(file: string): boolean {
  try {
    return isTextFile(file);
  } catch (error) {
    throw new UsageError(`${file} can't be read: ${(error as Error).message}`);
  }
}
