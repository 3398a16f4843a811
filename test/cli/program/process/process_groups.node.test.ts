import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { processGroups } from "../../../../src/cli/program/process/process_groups.ts";
import { MISSING_PATH, temporaryFolder, write } from "../../support.ts";

const { findDescendantGroups, listProcesses } = processGroups;

/** Each row has a process's pid, parent, group and session. The program is process 10. */
const TABLE = [
  [1, 0, 1, 1],
  [10, 1, 10, 10],
  // Two nested groups, listed before their parents.
  [11, 12, 11, 10],
  [12, 13, 12, 10],
  // An orphan in the program's group.
  [13, 1, 10, 10],
  // A new session, and a group within it.
  [20, 10, 20, 20],
  [21, 20, 21, 20],
  // An orphan in its own group.
  [30, 1, 30, 10],
] as const;

/** Leaves nothing on the PATH, except a `ps` that prints `output`. */
function stubPs(output: string | null): void {
  const folder = temporaryFolder();
  if (output !== null)
    writeFileSync(join(folder, "ps"), `#!/bin/sh\necho '${output}'\n`, { mode: 0o755 });
  vi.stubEnv("PATH", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
}

test("descendants are found in /proc without ps, despite odd names and unreadable entries", () => {
  stubPs(null);
  const proc = temporaryFolder();
  for (const [pid, ...fields] of TABLE) {
    mkdirSync(join(proc, `${pid}`));
    write(proc, `${pid}/stat`, `${pid} (a) S 10 9\n) S ${fields.join(" ")} 0 -1\n`);
  }
  mkdirSync(join(proc, "40"));
  expect(findDescendantGroups([10], listProcesses(proc))).toEqual(new Set([10, 11, 12]));
});

test("descendants are found with ps where /proc is missing", () => {
  const rows = TABLE.map(
    ([pid, parent, group, session]) =>
      `  ${pid}  ${parent} ${group} ${pid === session ? "Ss" : "S+"}`,
  );
  stubPs(rows.join("\n"));
  expect(findDescendantGroups([10], listProcesses(MISSING_PATH))).toEqual(new Set([10, 11, 12]));
});

test("without /proc and ps, only the program's own group is found", () => {
  stubPs(null);
  expect(findDescendantGroups([10], listProcesses(MISSING_PATH))).toEqual(new Set([10]));
});
