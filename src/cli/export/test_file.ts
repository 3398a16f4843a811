import { readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { isFile, isFolder } from "../files.ts";
import {
  findProjectFiles,
  foldersUpFrom,
  newProjectFolder,
  pathLiteral,
  readProjectFile,
} from "./project_files.ts";
import { BODY_MARK, type TestLanguage, type TestSetup } from "./test_language.ts";

export interface TestFile {
  readonly path: string;
  /** Null if the lab has this test already, which is then kept. */
  readonly source: string | null;
  readonly setup: TestSetup;
  /** The function that the user has yet to fill in, if any. */
  readonly stub: string | null;
  /** The lab's path in a kept test, if it is wrong for the folder in which the test runs. Both are string literals. */
  readonly wrongLab: { readonly actual: string; readonly expected: string } | null;
}

/** A test in `folder` of the lab in `labFolder`. If another lab's test has the usual name, this one is named after its lab. */
export function testFile(language: TestLanguage, folder: string, labFolder: string): TestFile {
  const [nearest = readProjectFile(newProjectFolder(folder), language.projectFile), ...outer] =
    findProjectFiles(folder, language.projectFile);
  for (let n = 0; ; n++) {
    const name = n === 0 ? "" : identifierOf(labFolder) + (n > 1 ? n : "");
    const path = join(folder, name ? `${name}_${language.file}` : language.file);
    const setup = language.setup(resolve(path), nearest, outer);
    const expected = pathLiteral(setup.workingFolder, labFolder);
    const qualify = (text: string) => language.qualify?.(text, name) ?? text;
    const stub = qualify(language.stub);
    if (!isFile(path)) {
      const head = language.head(folder, expected).split(expected).map(qualify).join(expected);
      return { path, source: head + qualify(language.body), setup, stub, wrongLab: null };
    }
    const [head = ""] = readFileSync(path, "utf8").split(BODY_MARK);
    const literals = [expected, ...misplacedLiterals(folder, labFolder, setup.workingFolder)];
    const actual = literals.find((literal) => head.includes(literal));
    if (actual === undefined) continue;
    return {
      path,
      source: null,
      setup,
      stub: head.includes(`"fill in ${stub}`) ? stub : null,
      wrongLab: actual === expected ? null : { actual, expected },
    };
  }
}

/** The lab's path in a test that was exported before its project had today's files. One that leads to another lab doesn't count. */
function misplacedLiterals(folder: string, labFolder: string, workingFolder: string): string[] {
  return [".", ...foldersUpFrom(folder)]
    .map((from) => pathLiteral(from, labFolder))
    .filter((literal) => !isFolder(resolve(workingFolder, JSON.parse(literal), "golden")));
}

/** Begins with a letter, because Go skips a file that begins with `_`. */
function identifierOf(folder: string): string {
  const name = basename(resolve(folder)).toLowerCase().replaceAll(/\W+/g, "_");
  return /^[a-z]/.test(name) ? name : `lab${name}`;
}
