import { isJoinedFolder } from "../files/compare/folder_dump.ts";
import { type CustomLab, expectationOf, readGoldenDump } from "./custom_lab.ts";

/** Reads the named case's expected dump, or else the lab's first that isn't empty. */
export async function readSampleDump(
  lab: CustomLab,
  caseName: string | null,
): Promise<Uint8Array | null> {
  const cases = lab.cases.filter((testCase) => expectationOf(lab, testCase)?.size_bytes);
  const testCase = cases.find(({ name }) => name === caseName) ?? cases[0];
  return testCase === undefined ? null : (await readGoldenDump(lab, testCase)).dump;
}

/**
 * Whether a lab's program writes a folder. Pass the case's `expected` dump if it has been read. An
 * empty dump may be a file or a folder, so another case then decides.
 */
export async function expectsFolder(
  lab: CustomLab,
  caseName: string | null,
  expected?: Uint8Array,
): Promise<boolean> {
  // An unreadable recording is reported when its own case is checked.
  const sample = expected?.length
    ? expected
    : await readSampleDump(lab, caseName).catch(() => null);
  return sample !== null && isJoinedFolder(sample);
}
