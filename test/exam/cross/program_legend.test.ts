import { expect, test } from "vitest";
import { legendBlock } from "../../../src/exam/cross/program_legend.ts";

const legendOf = (commands: Record<string, string>) =>
  legendBlock(Object.entries(commands).map(([name, command]) => ({ name, command }))).lines;

test("names that are only folders, or numbers, are explained", () => {
  expect(legendOf({ p: "p/05-dump", tmp: "/tmp/x/raftctl" })).toEqual([
    "p is p/05-dump",
    "tmp is /tmp/x/raftctl",
  ]);
  expect(legendOf({ "program-1": "./sim é", "program-2": "./sim è" })).toHaveLength(2);
});

test.each([
  { a: "./a", b: "./b" },
  { rust: "rust/target/release/zabctl", go: "go/zabctl" },
  { rust: "rust/zab-rust", go: "go/zab_go" },
  { sim: "python3 sim.py", port: "node js/port.js" },
  { old: "p/05-dump", new: "/tmp/x/raftctl" },
])("names that are plain, or that the user chose, aren't: %j", (commands) => {
  expect(legendOf(commands)).toEqual([]);
});
