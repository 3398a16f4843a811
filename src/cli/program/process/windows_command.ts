import { lstatSync } from "node:fs";
import { win32 } from "node:path";
import { OpenQuoteError, splitWords } from "../../../base/text/split_words.ts";
import type { PlaceholderPaths } from "../../../custom_labs/inputs/input_command.ts";
import type { RunFailure } from "../../../exam/exam.ts";
import type { Launch } from "./launcher_process.ts";

/**
 * Decides how to start a program on Windows. Assay quotes flags as for a POSIX shell, which cmd.exe
 * doesn't understand, so they are split into words here. Only scripts, built-in commands and
 * commands with cmd.exe's own syntax go through cmd.exe.
 */

export const IS_WINDOWS = process.platform === "win32";

/** Where Windows looks for programs. */
export interface ProgramSearch {
  readonly env: NodeJS.ProcessEnv;
  isFile(path: string): boolean;
}

const THIS_MACHINE: ProgramSearch = {
  env: process.env,
  isFile(path) {
    try {
      // Don't follow links: the Microsoft Store's programs, such as python.exe, can't be followed.
      return !lstatSync(path).isDirectory();
    } catch {
      return false;
    }
  },
};

/** A quoted string, in which a backslash is literal. `'\''` is how quotedWord writes a `'`. */
const QUOTED = /"([^"]*)"|'((?:'\\''|[^'])*)'/g;
/** One of cmd.exe's operators, a word, or any other character. */
const TOKEN = new RegExp(
  `(?<operator>[&|<>]+|\\^.|^ *\\()|(?<word>(?:${QUOTED.source}|[^\\s"&|<>^])+)|.`,
  "gs",
);

/** The common commands that are built into cmd.exe. */
const BUILT_IN =
  /^@?(call|cd|chdir|copy|del|dir|echo|erase|exit|for|if|md|mkdir|move|pushd|rd|ren|rmdir|set|start|type)$/i;

/** Fewer than in PATHEXT, with which `node` would start a node.js in the working directory. */
const EXTENSIONS = [".com", ".exe", ".bat", ".cmd"];

/** The files that Windows starts without cmd.exe. */
const EXECUTABLE = /\.(exe|com)$/i;

/**
 * The scripts that cmd.exe would open by file association, by default in Notepad, in a new window
 * and in Windows Script Host. Python's own association runs a `.py` file properly.
 */
const INTERPRETERS: Readonly<Record<string, string>> = {
  ".ps1": "powershell -File",
  ".sh": "bash",
  ".js": "node",
};

/** Throws an Error that says why, if the program can't start or can't get its arguments safely. */
export function planWindowsLaunch(
  command: string,
  args: string,
  paths: PlaceholderPaths = {},
  search = THIS_MACHINE,
): Launch {
  const tokens = [...command.trim().matchAll(TOKEN)];
  if (tokens.some(([text]) => text === '"')) throw new OpenQuoteError('"');
  const flags = splitWords(args);
  const words = tokens.flatMap(({ groups }) => groups?.["word"] ?? []);
  const [name = "", ...others] = words.map((word) => unquote(word, paths));
  if (callsCmd([name, ...others, ...flags])) {
    const placeholders = Object.keys(paths).filter((placeholder) => command.includes(placeholder));
    requireInert([...flags, ...placeholders.map((placeholder) => paths[placeholder])]);
  }
  const isBuiltIn = BUILT_IN.test(name);
  if (isBuiltIn || tokens.some(({ groups }) => groups?.["operator"] !== undefined)) {
    // cmd.exe exits with 1 for a missing program, which would count as a rejection. A variable is
    // left for cmd.exe to expand.
    const startsWithName = tokens[0]?.[0] === words[0] && !name.includes("%");
    if (startsWithName && !isBuiltIn) requireProgram(name, search);
    return { words: null, line: [scriptOf(tokens, paths), ...flags.map(cmdWord)].join(" ") };
  }
  const file = requireProgram(name, search);
  const call = [file, ...others, ...flags];
  // An executable gets no fallback to cmd.exe, which would turn a failed start into an exit code.
  return EXECUTABLE.test(file)
    ? { words: call, line: null }
    : { words: null, line: call.map(cmdWord).join(" ") };
}

/** Removes a word's quotes, and fills in its placeholders. */
function unquote(word: string, paths: PlaceholderPaths): string {
  return word
    .replace(QUOTED, (_, double, single) => double ?? single.replaceAll("'\\''", "'"))
    .replace(/\{\w+\}/g, (placeholder) => paths[placeholder] ?? placeholder);
}

/** Rewrites a command for cmd.exe. Keeps the user's own syntax, such as pipes and variables. */
function scriptOf(tokens: readonly RegExpExecArray[], paths: PlaceholderPaths): string {
  let isName = true;
  let script = "";
  for (const { 0: text, groups } of tokens) {
    if (groups?.["word"] === undefined) {
      isName ||= /^[&|(]/.test(text);
      script += text;
      continue;
    }
    const value = unquote(text, paths);
    const word = value === text.replaceAll('"', "") ? text : cmdWord(value);
    // cmd.exe would read ./sim as a command with the option /sim.
    script += isName ? word.replaceAll("/", "\\") : word;
    isName = false;
  }
  return script;
}

/** Quotes text as one argument for cmd.exe. Throws if cmd.exe would interpret it even in quotes. */
function cmdWord(text: string): string {
  const [unsafe] = /["%!\r\n]/.exec(text) ?? [];
  if (unsafe !== undefined) {
    throw new Error(
      `cmd.exe would interpret the ${JSON.stringify(unsafe)} in ${JSON.stringify(text)}; start an .exe directly, without a wrapper or shell syntax`,
    );
  }
  // Programs read a backslash before the closing quote as an escape, unless it is doubled.
  return /^[\w@+:./\\-]+$/.test(text) ? text : `"${text.replace(/\\+$/, "$&$&")}"`;
}

/** Whether the words contain the user's own `cmd /c …`, which may follow an operator. */
function callsCmd(words: readonly string[]): boolean {
  return words.some(
    (word, i) => /^@?cmd(\.exe)?$/i.test(win32.basename(word)) && words[i + 1]?.startsWith("/"),
  );
}

/** In the user's own `cmd /c …`, quotes can't protect text, because cmd.exe may remove them. */
function requireInert(texts: readonly (string | undefined)[]): void {
  const unsafe = texts.find((text = "") => /["%!\r\n&|<>^]/.test(text));
  if (unsafe === undefined) return;
  throw new Error(
    `cmd.exe would interpret ${JSON.stringify(unsafe)}; remove cmd /c from the command`,
  );
}

function requireProgram(name: string, search: ProgramSearch): string {
  const file = findWindowsProgram(name, search);
  if (file === null) throw new Error(describeMissingProgram(name, search));
  const interpreter = INTERPRETERS[win32.extname(file).toLowerCase()];
  if (interpreter === undefined) return file;
  throw new Error(`${name} needs its interpreter on Windows; put "${interpreter}" before it`);
}

function describeMissingProgram(name: string, { env, isFile }: ProgramSearch): string {
  return searchedPaths(name, env).some(isFile)
    ? `${name} has no extension, so Windows can't start it; build it as ${name}.exe or, if it is a script, put its interpreter before it`
    : `${name} wasn't found`;
}

/** Finds a program in the working directory or on the PATH. Its name may lack the extension. */
export function findWindowsProgram(name: string, { env, isFile } = THIS_MACHINE): string | null {
  const extensions = win32.extname(name) === "" ? EXTENSIONS : ["", ...EXTENSIONS];
  const stems = searchedPaths(name, env);
  const files = stems.flatMap((stem) => extensions.map((extension) => stem + extension));
  return files.find(isFile) ?? null;
}

/** The paths that a program's name may refer to, before an extension is added. */
function searchedPaths(name: string, env: NodeJS.ProcessEnv): string[] {
  if (/[\\/:]/.test(name)) return [name.replaceAll("/", "\\")];
  const folders = (env["PATH"] ?? "").replaceAll('"', "").split(";").filter(Boolean);
  return [`.\\${name}`, ...folders.map((folder) => win32.join(folder, name))];
}

/**
 * Recognises a missing program after `|` or `&&`, for which cmd.exe has no exit code of its own.
 * This works only if Windows is in English.
 */
export function withCmdAdvice(failure: RunFailure): RunFailure {
  if (!failure.stderr.includes("is not recognized as an internal or external command"))
    return failure;
  return { ...failure, kind: "not-started", message: "cmd.exe didn't find the program" };
}
