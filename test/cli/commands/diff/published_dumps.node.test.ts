import { expect, test } from "vitest";
import { scenarioById } from "../../../../src/labs/define.ts";
import { simulate } from "../../../../src/labs/expected.ts";
import { LABS } from "../../../../src/labs/index.ts";
import { zab } from "../../../../src/labs/zab/index.ts";
import { diff } from "../../../../src/library.ts";
import { reportSchema } from "../../../../src/report/schema.ts";
import { BIN_COMMAND, published, run, runCli, temporaryFolder, write } from "../../support.ts";

const cwd = temporaryFolder();
const A = simulate(published("A"));
const WRONG = A.with(29, 4);
write(cwd, "a.bin", A);
for (const name of ["wrong.bin", "-it's $x.bin", "tab\t.bin"]) write(cwd, name, WRONG);
write(cwd, "wrong.hex", Buffer.from(WRONG).toString("hex"));
write(cwd, "basic.bin", simulate(scenarioById(zab, "B02")));
write(cwd, "own.ksy", "meta: {id: own}\nseq: [{id: all, size-eos: true}]");

const runDiff = (line: string) => runCli(["diff", ...line.split(" ")], { cwd });

test.each(["text", "markdown", "junit", "sarif", "github", "tap", "html"])(
  "the %s report names the published dump, and keeps the order of the files",
  async (format) => {
    const { code, stdout } = await runDiff(`wrong.bin a.bin --format ${format}`);
    expect(code).toBe(1);
    expect(stdout).toContain("is 5, expected 4");
    expect(stdout).toContain(
      "a.bin is the expected dump of scenario A. If you ran --seed 42 --nodes 3 --rounds 1000 --proposals 5, check the other with: assay verify --lab zab --scenario A wrong.bin",
    );
  },
);

test.each(LABS)("two published $id dumps are both named", async ({ id }) => {
  const report = await diff(simulate(published("B", id)), {
    name: "a.bin",
    bytes: simulate(published("A", id)),
  });
  expect(reportSchema.parse(report).published_dumps).toMatchObject([
    { file: "expected", lab: id, scenario: "B", command: expect.stringMatching(/B a\.bin$/) },
    { file: "a.bin", lab: id, scenario: "A", command: expect.stringContaining("A --sha256") },
  ]);
});

test.each([
  "a.bin -- -it*",
  "tab* a.bin",
  "- a.bin < wrong.bin",
  "a.bin /dev/stdin < wrong.bin",
  "<(cat wrong.bin) a.bin",
  "a.bin wrong.hex --as hex",
])("the command works as printed after diff %s", async (line) => {
  const shell = (command: string) =>
    run("bash", ["-c", `assay() { ${BIN_COMMAND} "$@"; }; ${command}`], {
      cwd,
      env: { ASSAY_COMMAND: "assay" },
    });
  const [command] = /assay verify .*/.exec((await shell(`assay diff ${line}`)).stdout) ?? [];
  const { stdout } = await shell(`${command} --no-cause --format json`);
  expect(JSON.parse(stdout).cases[0].report).toMatchObject({
    scenario: "A",
    actual: { sha256: (await diff(A, WRONG)).actual.sha256 },
  });
});

test.each([
  ["equal files", "a.bin a.bin", 0],
  ["an ignored difference", "a.bin wrong.bin --ignore 29..29", 0],
  ["an unpublished scenario", "basic.bin wrong.bin", 1],
  ["a custom layout", "a.bin wrong.bin --layout own.ksy", 1],
  ["three files", "a.bin wrong.bin basic.bin", 1],
])("no published dump is named for %s", async (_, line, code) => {
  expect(await runDiff(`${line} --format json`)).toMatchObject({
    code,
    stdout: expect.not.stringContaining("published_dumps"),
  });
});
