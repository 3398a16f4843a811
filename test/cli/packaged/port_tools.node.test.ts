import { chmodSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { missingTool, PORTS } from "../../../scripts/exam/ports.ts";
import { temporaryFolder, write } from "../support.ts";

const gcc = (version: string) =>
  `case $1 in -dumpfullversion) echo ${version} ;; *) echo ${version.split(".")[0]} ;; esac`;
const ADVICE = "get 12.0 or later from your system's packages";

test.each([
  ["GCC 12", gcc("12.2.0"), null],
  ["Clang 19", '[ "$1" = -dumpversion ] && echo 19.1.7', null],
  ["GCC 11", gcc("11.4.0"), `g++ 11.4 is too old; ${ADVICE}`],
  ["missing", null, `g++ is missing; ${ADVICE}`],
])("the C++ port's tools are checked if g++ is %s", (_, compiler, problem) => {
  const bin = temporaryFolder();
  for (const [name, body] of Object.entries({ cmake: "echo 3.25.1", "g++": compiler })) {
    if (body !== null) chmodSync(write(bin, name, `#!/bin/sh\n${body}\n`), 0o755);
  }
  vi.stubEnv("PATH", bin);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(missingTool(PORTS.find(({ name }) => name === "cpp"))).toBe(problem);
});
