import { basename, join, resolve } from "node:path";
import { fileWord } from "../../../base/text/shell_word.ts";
import { isFile } from "../../system/files.ts";
import {
  formatRelativePath,
  type ProjectFile,
  pathLiteral,
  relativePath,
} from "./project_files.ts";
import { type TestSetup, unusedName } from "./test_language.ts";

/** The macro that enables the C++ test. */
export const MAIN_MACRO = "ASSAY_MAIN";

const NEW_PROJECT = ["cmake_minimum_required(VERSION 3.20)", "project(conformance CXX)"];

/**
 * Works out the CMake setup. A new target goes in the top-level file, because enable_testing() only
 * works there, and a build may skip a subfolder.
 */
export function cmakeSetup(
  path: string,
  nearest: ProjectFile,
  outer: readonly ProjectFile[],
): TestSetup {
  const files = filesUpToTop(nearest, outer);
  const top = files.at(-1) ?? nearest;
  const owner = ownerOf(path, files);
  const name = unusedName(basename(path, "_test.cpp"), (candidate) =>
    files.some(({ text }) => new RegExp(`(\\(|NAME)\\s*${candidate}(_test)?[\\s)]`).test(text)),
  );
  const source = pathLiteral(top.folder, path).replaceAll("$", "\\$&");
  const testLines = [
    `add_executable(${name}_test ${source})`,
    `target_compile_features(${name}_test PRIVATE cxx_std_17)`,
    macroLine(`${name}_test`),
    `add_test(NAME ${name} COMMAND ${name}_test WORKING_DIRECTORY \${CMAKE_CURRENT_SOURCE_DIR})`,
  ];
  const isEnabled = calls(top, "enable_testing") || /^\s*include\s*\(\s*CTest\b/im.test(top.text);
  const lines = [
    ...(isFile(top.path) ? [] : NEW_PROJECT),
    // Repeat enable_testing() for a new target, since an existing call may be conditional.
    ...(owner !== undefined && isEnabled ? [] : ["enable_testing()"]),
    ...(owner === undefined ? testLines : []),
  ];
  const [root, build] = [top.folder, join(top.folder, "build")].map((folder) =>
    fileWord(formatRelativePath(folder)),
  );
  return {
    project: top,
    workingFolder: (owner?.file ?? top).folder,
    notes:
      top === nearest
        ? []
        : [
            `Use this top-level file, because enable_testing() isn't enough in ${formatRelativePath(nearest.path)}.`,
          ],
    steps: [
      ...(owner?.lacksMacro ? [{ file: owner.file.path, lines: [macroLine(owner.target)] }] : []),
      ...(lines.length === 0 ? [] : [{ file: top.path, lines }]),
    ],
    command: `cmake -S ${root} -B ${build} && cmake --build ${build} && ctest --test-dir ${build} --output-on-failure --no-tests=error`,
    link: owner === undefined ? `link your code to ${name}_test` : "link your code",
    ...(!isFile(top.path) && {
      alternative: `Without CMake, add your sources to this command: ${compilerCommand(path, top.folder)}`,
    }),
  };
}

/** Finds the target that already builds the test, if any. */
function ownerOf(path: string, files: readonly ProjectFile[]) {
  const hasMacro = (target: string) =>
    files
      .flatMap((file) => argumentsOf(file, "target_compile_definitions"))
      .some(
        ([first, ...rest]) =>
          first === target && rest.some((definition) => definition.includes(MAIN_MACRO)),
      );
  // Only suggest the macro for targets that `export` named: others may have their own main.
  const isExported = (target: string) =>
    new RegExp(`^${basename(path, "_test.cpp")}\\d*_test$`).test(target);
  return files
    .filter((file) => calls(file, "add_test"))
    .flatMap((file) =>
      argumentsOf(file, "add_executable")
        .filter((words) => hasPath(file, words, path))
        .map(([target = ""]) => ({ file, target, lacksMacro: !hasMacro(target) })),
    )
    .find(({ target, lacksMacro }) => !lacksMacro || isExported(target));
}

function macroLine(target: string): string {
  return `target_compile_definitions(${target} PRIVATE ${MAIN_MACRO})`;
}

/** Returns a command that builds the test and runs it in `folder`, as ctest would. */
function compilerCommand(path: string, folder: string): string {
  const program = basename(path, ".cpp");
  const command = `c++ -std=c++17 -D${MAIN_MACRO} -o ${program} ${fileWord(relativePath(folder, path))} && ./${program}`;
  return folder === resolve()
    ? command
    : `(cd ${fileWord(formatRelativePath(folder))} && ${command})`;
}

/**
 * Lists CMake files up to the top level: the first project() that isn't added as a subdirectory.
 */
function filesUpToTop(file: ProjectFile, outer: readonly ProjectFile[]): ProjectFile[] {
  const [next, ...rest] = outer;
  const isAdded = outer.some((above) =>
    hasPath(above, argumentsOf(above, "add_subdirectory").flat(), file.folder),
  );
  if (next === undefined || (calls(file, "project") && !isAdded)) return [file];
  return [file, ...filesUpToTop(next, rest)];
}

function calls({ text }: ProjectFile, command: string): boolean {
  return new RegExp(`^\\s*${command}\\s*\\(`, "im").test(text);
}

/** The arguments of each call of `command`, without their quotes. */
function argumentsOf({ text }: ProjectFile, command: string): string[][] {
  const pattern = new RegExp(`^\\s*${command}\\s*\\(((?:"[^"]*"|[^")])*)`, "gim");
  return [...text.matchAll(pattern)].map(([, words = ""]) =>
    (words.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll(/^"|"$|\\(?=\W)/g, "")),
  );
}

function hasPath({ folder }: ProjectFile, words: readonly string[], path: string): boolean {
  return words.some((word) => resolve(folder, word.replace(/^\$\{\w+_DIR\}/, ".")) === path);
}
