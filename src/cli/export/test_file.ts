import { readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { isFile } from "../files.ts";
import { BODY_MARK, pathLiteral, type TestLanguage } from "./test_language.ts";

interface TestFile {
  readonly path: string;
  readonly source: string;
  readonly nextStep: string;
}

/** A test in `folder` of the lab in `labFolder`. If another lab's test has the usual name, this one is named after its lab. */
export function testFile(language: TestLanguage, folder: string, labFolder: string): TestFile {
  const lab = pathLiteral(language.workingFolder(folder), labFolder);
  const pathOf = (name: string) => join(folder, name ? `${name}_${language.file}` : language.file);
  let name = "";
  for (let n = 1; testsOtherLab(pathOf(name), lab); n++) {
    name = identifierOf(labFolder) + (n > 1 ? n : "");
  }
  const path = pathOf(name);
  const qualify = (text: string) => language.qualify?.(text, name) ?? text;
  const head = language.head(folder, lab).split(lab).map(qualify).join(lab);
  return {
    path,
    source: head + qualify(language.body),
    nextStep: qualify(language.nextStep(path)),
  };
}

function testsOtherLab(path: string, lab: string): boolean {
  return isFile(path) && !readFileSync(path, "utf8").split(BODY_MARK)[0]?.includes(lab);
}

/** Begins with a letter, because Go skips a file that begins with `_`. */
function identifierOf(folder: string): string {
  const name = basename(resolve(folder)).toLowerCase().replaceAll(/\W+/g, "_");
  return /^[a-z]/.test(name) ? name : `lab${name}`;
}
