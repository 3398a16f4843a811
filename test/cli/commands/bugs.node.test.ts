import { describe, expect, test } from "vitest";
import { TRANSPORT_BUGS } from "../../../src/diagnose/transport/transports.ts";
import { LABS } from "../../../src/labs/index.ts";
import { runCli } from "../support.ts";

const bugs = (...words: string[]) => runCli(["bugs", ...words]);

describe("assay bugs", () => {
  test("prints a line for each known bug, including transport bugs", async () => {
    const { code, stdout } = await bugs();
    expect(code).toBe(0);
    const lines = stdout.split("\n").filter((line) => line.startsWith("  "));
    const ids = [...LABS.flatMap((lab) => lab.bugs), ...TRANSPORT_BUGS].map(({ id }) => id);
    expect(lines.map((line) => line.trim().split(" ")[0]).sort()).toEqual(ids.sort());
  });

  test("names the first suite that shows a bug, and its scenarios", async () => {
    const { stdout } = await bugs("--lab", "zab");
    expect(stdout).toMatch(/^zab: known bugs$/m);
    expect(stdout).toMatch(/^zab: 11 differences from Assay's specification/m);
    expect(stdout).toMatch(/^ {2}propose-no-try-commit {2,}\S.* {2,}published D$/m);
    expect(stdout).toMatch(
      /^ {2}quorum-minus-one {2,}\S.* published A C E \(F in some variants\)$/m,
    );
    expect(stdout).not.toMatch(/^kv/m);
  });

  test("describes a bug for each lab that has it", async () => {
    const { stdout } = await bugs("quorum-minus-one");
    expect(stdout.match(/^quorum-minus-one \(\w+\)/gm)).toEqual([
      "quorum-minus-one (zab)",
      "quorum-minus-one (raft)",
      "quorum-minus-one (paxos)",
    ]);
    expect(stdout).toContain("  fix       quorum = nodes/2 + 1, by integer division.\n");
    expect((await bugs("quorum-minus-one", "--lab", "raft")).stdout).not.toContain("(zab)");
  });

  test("prints JSON", async () => {
    const { stdout } = await bugs("magic-nul", "--lab", "kv", "--format", "json");
    expect(JSON.parse(stdout)).toMatchObject({
      bugs: [
        {
          lab: "kv",
          id: "magic-nul",
          kind: "encoding",
          fails: [{ suite: "published" }, {}, { suite: "basic" }, {}],
        },
      ],
    });
  });

  test.each([
    ["qourum-minus-one", 'unknown bug "qourum-minus-one"; did you mean quorum-minus-one?'],
    ["no-such-thing-at-all", "; run assay bugs for a list"],
    ["", "; run assay bugs for a list"],
    ["commit-late --lab zab", 'unknown bug "commit-late" in this lab; try --lab kv'],
    ["--format xml", '--format is "xml"; expected one of text, json'],
  ])("refuses %j and says what to do", async (line, words) => {
    const { code, stdout, stderr } = await bugs(...line.split(" "));
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toContain(words);
  });
});
