import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeComparisonPage } from "../../../scripts/docs/comparison_page.ts";
import { filesDefinedIn } from "../../../scripts/examples/examples.ts";
import { examSchema } from "../../../src/exam/exam.ts";
import { ROOT, run, runCli, script, temporaryFolder } from "../support.ts";
import { splitLab } from "./suite_lab.ts";

/** Tests conformance/examples/integers, the suite in docs/json_suites.md. */

const EXAMPLES = join(ROOT, "conformance/examples");

test("the guide shows the example's files", () => {
  const files = filesDefinedIn(readFileSync(join(ROOT, "docs/json_suites.md"), "utf8"));
  expect(files.size).toBe(4);
  for (const [path, text] of files) expect(text).toBe(readFileSync(join(EXAMPLES, path), "utf8"));
});

test("the guide's example with sections has the cases that the guide lists", async () => {
  const guide = readFileSync(join(ROOT, "docs/json_suites.md"), "utf8");
  const text = guide.slice(guide.indexOf("## Suites with several kinds of case"));
  const [suite = "", config = ""] = Array.from(text.matchAll(/```yaml\n(.*?)```/gs), (m) => m[1]);
  const cases = Object.values(
    await splitLab(config.replace("assay: 1", ""), { "cases.yml": suite }),
  );
  expect(cases).toHaveLength(text.match(/^\| `\{/gm)?.length ?? 0);
  for (const [input] of cases) expect(text).toContain(`| \`${input?.trim()}\` |`);
});

test("the guide's comparison gives the scores that it shows", { tags: "integration" }, () => {
  const page = readFileSync(writeComparisonPage(temporaryFolder()), "utf8");
  expect(page.match(/(?<=<b>)[\d.]+%/g)).toEqual(["62.5%", "87.5%"]);
});

test.for([
  ["Python", "true", "python3 adapter.py", ["too-large", "plus-sign", "underscore"]],
  ["Go", "go build -o adapter adapter.go", "./adapter", ["plus-sign"]],
] as const)(
  "the %s adapter gives the same results in a stream and alone",
  { tags: "integration" },
  async ([, build, adapter, accepted]) => {
    const lab = join(temporaryFolder(), "integers");
    cpSync(join(EXAMPLES, "integers"), lab, { recursive: true });
    expect(await run("sh", ["-c", build], { cwd: lab })).toMatchObject({ code: 0 });
    const program = script(lab, "logged.sh", `cd '${lab}'; echo "$*" >>log; exec ${adapter} "$@"`);
    for (const command of [`${program} {stream}`, program]) {
      const args = ["--lab", lab, "--program", command, "--jobs=1", "--format=json"];
      const { cases } = examSchema.parse(JSON.parse((await runCli(["exam", ...args])).stdout));
      expect(cases).toHaveLength(8);
      expect(cases.filter(({ outcome }) => outcome !== "passed")).toMatchObject(
        accepted.map((name) => ({
          name: expect.stringContaining(name),
          trouble: { kind: "accepted" },
        })),
      );
    }
    expect(readFileSync(join(lab, "log"), "utf8").match(/--stream/g)).toHaveLength(1);
  },
);
