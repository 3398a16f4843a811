import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { joinedAnswersPath } from "../../custom_labs/json_suites/suite_pieces.ts";
import type { LabFiles, ListedFile } from "../../custom_labs/lab_files.ts";

type ReadSized = NonNullable<LabFiles["readSized"]>;

/**
 * Makes all right answers of a case cost one read, by cutting them from the piece that joins them.
 * The returned function keeps the last case's answers, so use it for a single request.
 */
export function withJoinedAnswers(read: ReadSized, cases: readonly CustomCase[]): ReadSized {
  let lastAnswers = new Map<string, Uint8Array>();
  return async (path, size) => {
    if (!lastAnswers.has(path)) {
      const owner = cases.find(
        (testCase) =>
          testCase.otherAnswers && joinedIn(testCase).some((file) => file.path === path),
      );
      if (owner === undefined) return read(path, size);
      lastAnswers = await readAnswers(read, owner);
    }
    // Return a copy, because the caller may free the buffer.
    return lastAnswers.get(path)?.slice() ?? null;
  };
}

function joinedIn({ expected, otherAnswers }: CustomCase): ListedFile[] {
  return expected && otherAnswers ? [expected, ...otherAnswers] : [];
}

/** Reads a case's answers, by path. The map is empty if their piece is missing. */
async function readAnswers(read: ReadSized, testCase: CustomCase) {
  const files = joinedIn(testCase);
  const size = files.reduce((sum, file) => sum + file.size_bytes, 0);
  const joined = await read(joinedAnswersPath(testCase.name), size);
  const answers = new Map<string, Uint8Array>();
  if (joined === null) return answers;
  let offset = 0;
  for (const { path, size_bytes } of files) {
    answers.set(path, joined.subarray(offset, offset + size_bytes));
    offset += size_bytes;
  }
  return answers;
}
