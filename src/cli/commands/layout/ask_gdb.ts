import { spawnSync } from "node:child_process";
import { didYouMean } from "../../../base/text/near_names.ts";
import { shellWord } from "../../../base/text/shell_word.ts";
import { UsageError } from "../../arguments/usage.ts";
import { plainName, QUERY_MARK, VALUE_PREFIX } from "./type_text.ts";

/** Generous, because gdb may have a lot of debug information to load. */
const TIMEOUT_MS = 120_000;
const MAX_BYTES = 256 * 1024 * 1024;

/** Stop gdb from running scripts next to the program, and from downloading debug information. */
const SETTINGS = ["set auto-load off", "set debuginfod enabled off"].flatMap((setting) => [
  "-iex",
  setting,
]);

/** The gdb arguments that print the named types. */
export function typeArguments(program: string, names: readonly string[]): string[] {
  const questions = names.flatMap((name) => [
    `echo ${QUERY_MARK}${name}\\n`,
    name.startsWith(VALUE_PREFIX)
      ? `print/d ${name.slice(VALUE_PREFIX.length)}`
      : `ptype /o ${name}`,
  ]);
  return gdbArguments(program, ["show endian", ...questions]);
}

/** {@link typeArguments} as a command to paste. */
export function typeCommand(program: string, names: readonly string[]): string {
  return ["gdb", ...typeArguments(program, names)].map(shellWord).join(" ");
}

export function gdbArguments(program: string, commands: readonly string[]): string[] {
  const each = commands.flatMap((command) => ["-ex", command]);
  return ["-batch", "-nx", ...SETTINGS, ...each, "--", program];
}

/** Runs gdb and returns its output; null if gdb isn't installed. */
export function askGdb(args: readonly string[]): string | null {
  const { error, signal, stdout } = spawnSync("gdb", args, {
    encoding: "utf8",
    timeout: TIMEOUT_MS,
    maxBuffer: MAX_BYTES,
    stdio: ["ignore", "pipe", "pipe"],
  });
  if ((error as NodeJS.ErrnoException | undefined)?.code === "ENOENT") return null;
  if (error !== undefined) throw new UsageError(`gdb failed: ${error.message}`);
  if (signal !== null) throw new UsageError(`gdb crashed with ${signal}; try another version`);
  return stdout;
}

/** The full name of a type: `game::State` for `State`. */
export function findStruct(program: string, name: string): string {
  const ofName = typesLike(program, `${name.replace(/[^\w:]/g, ".")}$`).map((type) => type.name);
  const matches = [
    ...new Set(ofName.filter((type) => type === name || type.endsWith(`::${name}`))),
  ];
  const [only, ...others] = matches;
  if (only !== undefined && others.length === 0) return only;
  if (only !== undefined) {
    throw new UsageError(`${name} could be ${matches.join(" or ")}; pass the full name`);
  }
  const userTypes = typesLike(program, ".").flatMap((type) => (type.isOwn ? [type.name] : []));
  const [example] = userTypes;
  const remedy =
    example === undefined
      ? "build it with debug information (-g)"
      : didYouMean(name, userTypes, `expected one of its types, such as ${example}`);
  throw new UsageError(`${program} has no type ${name}; ${remedy}`);
}

/**
 * Lists the types that match a regex. gdb prints a line number only for the program's own types.
 */
function typesLike(program: string, pattern: string) {
  const answer = askGdb(gdbArguments(program, [`info types ${pattern}`])) ?? "";
  return [...answer.matchAll(/^(\d+:)?\s+(.*?);?$/gm)].map(([, line, type = ""]) => ({
    name: plainName(type.replace(/^typedef .* (\w+)$/, "$1")),
    isOwn: line !== undefined,
  }));
}
