import { basename, join, resolve } from "node:path";
import { fileWord } from "../../base/text/shell_word.ts";
import { isFile } from "../files.ts";
import { type ProjectFile, pathLiteral, shownPath } from "./project_files.ts";
import { type TestSetup, unusedName } from "./test_language.ts";

const NEW_PROJECT = ["cmake_minimum_required(VERSION 3.20)", "project(conformance CXX)"];

/** All lines go into the top file: enable_testing() only works there, and a build may leave a subfolder out. */
export function cmakeSetup(
  path: string,
  nearest: ProjectFile,
  outer: readonly ProjectFile[],
): TestSetup {
  const files = filesUpToTop(nearest, outer);
  const top = files.at(-1) ?? nearest;
  const owner = files.find(
    (file) => calls(file, "add_test") && namesPath(file, "add_executable", path),
  );
  const name = unusedName(basename(path, "_test.cpp"), (one) =>
    files.some(({ text }) => new RegExp(`(\\(|NAME)\\s*${one}(_test)?[\\s)]`).test(text)),
  );
  const source = pathLiteral(top.folder, path).replaceAll("$", "\\$&");
  const testLines = [
    `add_executable(${name}_test ${source})`,
    `target_compile_features(${name}_test PRIVATE cxx_std_17)`,
    `add_test(NAME ${name} COMMAND ${name}_test WORKING_DIRECTORY \${CMAKE_CURRENT_SOURCE_DIR})`,
  ];
  const isEnabled = calls(top, "enable_testing") || /^\s*include\s*\(\s*CTest\b/im.test(top.text);
  const lines = [
    ...(isFile(top.path) ? [] : NEW_PROJECT),
    // An existing call may be under a condition, so new lines bring their own.
    ...(owner !== undefined && isEnabled ? [] : ["enable_testing()"]),
    ...(owner === undefined ? testLines : []),
  ];
  const [root, build] = [top.folder, join(top.folder, "build")].map((folder) =>
    fileWord(shownPath(folder)),
  );
  return {
    project: top,
    workingFolder: (owner ?? top).folder,
    notes:
      top === nearest
        ? []
        : [`It is the top one: enable_testing() isn't enough in ${shownPath(nearest.path)}.`],
    steps: lines.length === 0 ? [] : [{ file: top.path, lines }],
    command: `cmake -S ${root} -B ${build} && cmake --build ${build} && ctest --test-dir ${build} --output-on-failure --no-tests=error`,
    link: owner === undefined ? `link your code to ${name}_test` : "link your code",
  };
}

/** The top file is the first project that no file above it adds as a subdirectory. */
function filesUpToTop(file: ProjectFile, outer: readonly ProjectFile[]): ProjectFile[] {
  const [next, ...rest] = outer;
  const isAdded = outer.some((above) => namesPath(above, "add_subdirectory", file.folder));
  if (next === undefined || (calls(file, "project") && !isAdded)) return [file];
  return [file, ...filesUpToTop(next, rest)];
}

function calls({ text }: ProjectFile, command: string): boolean {
  return new RegExp(`^\\s*${command}\\s*\\(`, "im").test(text);
}

/** Whether a call of `command` has `path` among its arguments. */
function namesPath({ folder, text }: ProjectFile, command: string, path: string): boolean {
  return [...text.matchAll(new RegExp(`^\\s*${command}\\s*\\(((?:"[^"]*"|[^")])*)`, "gim"))]
    .flatMap(([, words = ""]) => words.match(/"[^"]*"|\S+/g) ?? [])
    .map((word) => word.replaceAll(/^"|"$|\\(?=\W)/g, "").replace(/^\$\{\w+_DIR\}/, "."))
    .some((word) => resolve(folder, word) === path);
}
