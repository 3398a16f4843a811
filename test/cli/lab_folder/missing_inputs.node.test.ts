import { rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openLabFolder, serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { ROOT, run, runCli, write } from "../support.ts";
import { type Files, writeLab } from "./input_lab.ts";

const PAIRS = "input: t/**/*.in\nexpected: t/**/*.out";
const PAIR = { "t/a.in": "a", "t/a.out": "a" };
const LOST = { ...PAIR, "t/b.out": "b" };
const REMEDY = "restore what is missing, or add the path to skip in lab.yaml";

test.each<[string, Files, string | null, number]>([
  [PAIRS, LOST, null, 1],
  [`${PAIRS}\nskip: t/b.out`, LOST, null, 0],
  [`${PAIRS}\nlist: v1`, { ...LOST, v1: "t/a.in" }, null, 0],
  [`${PAIRS}\nlist: v1`, { ...PAIR, v1: "t/a.in\nt/b" }, null, 1],
  [`${PAIRS}\nlist: v1`, { ...PAIR, v1: "t/a.in\nt" }, null, 1],
  [`${PAIRS}\nlist: v1\nskip: t/b`, { ...PAIR, v1: "t/a.in\nt/b" }, null, 0],
  [`${PAIRS}\nlist: t/v1`, { ...PAIR, "t/b.md": "", "t/v1": "a.in\nb.md\nt/b.md" }, null, 0],
  [PAIRS, PAIR, "t/more", 1],
  [PAIRS, PAIR, "build", 0],
  [`${PAIRS}\nskip: t/more`, PAIR, "t/more", 0],
  [`${PAIRS}\nskip: t/more/**`, PAIR, "t/more", 0],
  [`${PAIRS}\nskip: t/more/slow/**`, PAIR, "t/more", 1],
  ["rejected: t/*.in", PAIR, null, 1],
  [`${PAIRS}\nrejected: no\nskip: t/a`, { ...PAIR, no: "" }, null, 1],
  [
    "input: t/*\nexpected: golden/*",
    { "t/a": "", "golden/a": "", "golden/offsets.tsv": "" },
    null,
    0,
  ],
])(
  "%j with %j and the broken link %s lacks inputs %i times",
  async (config, files, link, count) => {
    const lab = writeLab(config, files);
    if (link !== null) symlinkSync("gone", join(lab, link));
    expect((await openLabFolder(lab)).missingInputs).toHaveLength(count);
  },
);

test.each([
  ...["text", "json", "markdown", "junit", "sarif", "github", "tap", "html"].map((format) => [
    ["--program=cat", `--format=${format}`],
  ]),
  [["--program=echo wrong"]],
  [["--program=cat", "--program=cat -"]],
  [["--program=cat", "--program=cat -", "--cross"]],
])("an exam with %j exits with 2 and names the remedy if an input is missing", async (words) => {
  const { code, stdout } = await runCli(["exam", "--lab", writeLab(PAIRS, LOST), ...words]);
  expect([code, stdout]).toEqual([2, expect.stringContaining(REMEDY)]);
});

test("recording keeps the cases behind a broken link", async () => {
  const lab = writeLab("input: t/**/*.in", { "t/a.in": "a", "vendor/b.in": "b" });
  symlinkSync("../vendor", join(lab, "t/more"));
  await runCli(["record", "--lab", lab, "--program=cat"]);
  rmSync(join(lab, "vendor"), { recursive: true });
  const { code, stdout } = await runCli(["record", "--lab", lab, "--program=cat"]);
  expect([code, stdout]).toEqual([2, expect.stringContaining(REMEDY)]);
  expect([...(await openLabFolder(lab)).manifest.cases.keys()]).toEqual(["t/a", "t/more/b"]);
});

test("a served lab passes no client while an input is missing", {
  tags: "integration",
}, async () => {
  const lab = writeLab(PAIRS, LOST);
  const oracle = await startOracle({ labs: await serveLabFolders([lab], { isQuiet: true }) });
  onTestFinished(() => oracle.stop());
  const env = { ORACLE: oracle.url, LAB: "suite", PROGRAM: "cat" };
  const job = (path: string) => run("bash", [join(ROOT, path)], { env });
  const examine = async () => [
    await job("conformance/examples/post_dumps.sh"),
    await runCli(["exam", "--endpoint", oracle.url, "--lab=suite", "--program=cat"]),
  ];
  const stdout = expect.stringMatching(
    `${REMEDY}[^]*1 passed, 0 failed, 0 in trouble, inputs missing`,
  );
  expect(await examine()).toMatchObject([
    { code: 1, stdout },
    { code: 2, stdout },
  ]);

  write(lab, "t/b.in", "b");
  expect(await examine()).toMatchObject([{ code: 0 }, { code: 0 }]);
});
