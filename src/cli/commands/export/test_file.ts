import { readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { foldersUpFrom, isFile, isFolder } from "../../system/files.ts";
import {
  findProjectFiles,
  newProjectFolder,
  pathLiteral,
  readProjectFile,
} from "./project_files.ts";
import { BODY_MARK, type TestLanguage, type TestSetup } from "./test_language.ts";

export interface TestFile {
  readonly path: string;
  /** Null if the test already exists, in which case it is kept. */
  readonly source: string | null;
  readonly setup: TestSetup;
  /** The function that the user has yet to fill in, if any. */
  readonly stub: string | null;
  /**
   * Set if an existing test's path to the lab is wrong for its working folder. Both are string
   * literals.
   */
  readonly wrongLab: { readonly actual: string; readonly expected: string } | null;
}

/**
 * Plans the test in `folder` for the lab in `labFolder`. If another lab's test has the usual file
 * name, prefixes the lab's name.
 */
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

/**
 * Lists lab paths that a test may contain if it was exported under another project layout. Omits
 * those that lead to a lab from `workingFolder`.
 */
function misplacedLiterals(folder: string, labFolder: string, workingFolder: string): string[] {
  return [".", ...foldersUpFrom(folder)]
    .map((from) => pathLiteral(from, labFolder))
    .filter((literal) => !isFolder(resolve(workingFolder, JSON.parse(literal), "golden")));
}

/** Turns a folder's name into an identifier that starts with a letter: Go skips `_` files. */
function identifierOf(folder: string): string {
  const name = basename(resolve(folder)).toLowerCase().replaceAll(/\W+/g, "_");
  return /^[a-z]/.test(name) ? name : `lab${name}`;
}
