import {
  type CustomLab,
  expectationOf,
  goldenFile,
  isLfsPointer,
  needsRecording,
  readGoldenDigests,
  readGoldenDump,
} from "../custom_lab.ts";
import { describeConvertedInput } from "../inputs/converted_input.ts";
import { LabFileError } from "../lab_files.ts";

/**
 * Throws an exam's LabFileError for the first dump or digests file that contradicts the manifest.
 * An oracle compares with the manifest's hashes, so it would pass a port that matches an outdated
 * manifest.
 */
export async function checkRecordings(lab: CustomLab): Promise<void> {
  for (const testCase of lab.cases.filter(needsRecording)) {
    const known = expectationOf(lab, testCase);
    if (known === undefined) continue;
    const check = (read: Promise<unknown>, kind: "bin" | "digests") =>
      read.catch(async (error) => {
        const path = goldenFile(testCase.name, kind);
        if (!(error instanceof LabFileError) || (await isOtherRecording(lab, path, known.sha256)))
          throw error;
      });
    if (known.size_bytes !== null) await check(readGoldenDump(lab, testCase), "bin");
    if (known.digests_sha256 !== undefined)
      await check(readGoldenDigests(lab, testCase), "digests");
  }
}

/**
 * Whether a file that an exam rejects holds a different recording. It doesn't if it is missing,
 * unreadable or a Git LFS pointer, or is the recorded dump with converted line ends.
 */
async function isOtherRecording(
  { files }: CustomLab,
  path: string,
  dumpSha256: string,
): Promise<boolean> {
  const bytes = await files.read(path).catch(() => null);
  if (bytes === null || isLfsPointer(bytes)) return false;
  return (await describeConvertedInput(path, bytes, dumpSha256)) === null;
}
