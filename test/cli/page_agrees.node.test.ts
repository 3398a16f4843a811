import { hash } from "node:crypto";
import { mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { walkFolder } from "../../src/build/walk_folder.ts";
import { isFile } from "../../src/cli/system/files.ts";
import { examSchema } from "../../src/exam/exam.ts";
import { defaultSubject } from "../../src/report/links/page_url.ts";
import type { Report } from "../../src/report/schema.ts";
import { compareDroppedFiles } from "../../src/web/engine/compare_files.ts";
import { compareDroppedFolders } from "../../src/web/engine/dropped_folders.ts";
import { readDroppedFolder, verifyServedRun } from "../../src/web/engine/served_labs.ts";
import { readComparedDrop } from "../../src/web/model/compare/compare_drop.ts";
import { looseRoot, type Root } from "../../src/web/model/roots.ts";
import { writeLab } from "./lab_folder/input_lab.ts";
import { runCli, script, temporaryFolder, write } from "./support.ts";

/** The web UI gives the command line's verdict and first difference for the same inputs. */

/** Contents by path. A path that ends with a slash is an empty folder. */
type Files = Readonly<Record<string, string>>;

/** None of these files is a built-in lab's dump, so the site needs no labs. */
const SITE = { labs: [], served: [] };

function writeFiles(files: Files): string {
  const folder = temporaryFolder();
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(join(folder, dirname(`${path}.`)), { recursive: true });
    if (!path.endsWith("/")) write(folder, path, content);
  }
  return folder;
}

function dropped(folder: string, name: string): Root {
  const read = (path: string) => new File([readFileSync(join(folder, name, path))], path || name);
  if (statSync(join(folder, name)).isFile()) return looseRoot(read(""));
  const entries = [...walkFolder(join(folder, name))].filter(({ kind }) => kind === "file");
  const files = entries.map(({ path }) => ({ path, file: read(path) })).reverse();
  return { name, isFolder: true, files, emptyFolders: [] };
}

const NO_VERDICT = "no verdict";
const summarize = ({ verdict, first_divergence: first }: Report) =>
  first === null ? verdict : `${first.field}: ${first.actual_value}`;

async function onCommandLine(words: readonly string[], cwd: string): Promise<string> {
  const { code, stdout } = await runCli([...words, "--format=json"], { cwd });
  if (code === 2) return NO_VERDICT;
  const { cases } = examSchema.parse(JSON.parse(stdout));
  const wrong = cases.find(({ outcome }) => outcome !== "passed");
  expect(code).toBe(wrong === undefined ? 0 : 1);
  return wrong?.report ? summarize(wrong.report) : (wrong?.name ?? "match");
}

const LAYOUT = "meta: {id: tree}\nseq: [{id: age, type: u1}, {id: height, type: u1}]\n";
const json = (clock: number, hp: number) => JSON.stringify({ clock, hp });
const named = (a: string, b: string, last = "x") => ({
  ...{ [`a/1_${a}`]: "x", [`a/2_${a}`]: "x" },
  ...{ [`b/1_${b}`]: "x", [`b/2_${b}`]: last },
});
const SAVES = {
  "a/9.json": json(1, 5),
  "b/9.json": json(2, 5),
  "a/10.json": json(1, 5),
  "b/10.json": json(2, 6),
};

test.each<[string, Files, Record<string, string[]>, string]>([
  ["two files", { a: json(1, 5), b: json(1, 6) }, {}, "hp: 6"],
  ["files in natural order", SAVES, {}, "clock: 2"],
  ["an ignored field", SAVES, { ignore: ["clock"] }, "hp: 6"],
  ["an ignored file", SAVES, { ignore: ["clock", "10.json"] }, "match"],
  ["a field of one file", SAVES, { only: ['[name="10.json"].content.hp'] }, "hp: 6"],
  ["a tolerance", { "a/1": "[0.5]", "b/1": "[0.6]" }, { tolerance: ["abs=0.2"] }, "match"],
  ["every file ignored", SAVES, { ignore: ["9.json,10.json"] }, NO_VERDICT],
  ["a mistyped field", SAVES, { only: ["hq"] }, NO_VERDICT],
  ["a layout", { "a/t": "\x01\x02", "b/t": "\x01\x03", "t.ksy": LAYOUT }, {}, "height: 3"],
  [
    "a layout and a text",
    { "a/t": "ab", "b/t": "ac", "t.ksy": LAYOUT },
    { ignore: ["height"] },
    "line 1: ac",
  ],
  ["a pattern", SAVES, { ignore: ["clock", "1*.json"] }, "match"],
  ["a layout inside", { ...SAVES, "a/t.ksy": LAYOUT, "b/t.ksy": LAYOUT }, {}, "clock: 2"],
  ["an empty folder", { "a/1": "x", "a/2": "x", "b/": "" }, {}, NO_VERDICT],
  ["no names in common", { "a/1": "x", "b/2": "x" }, {}, NO_VERDICT],
  ["similar names", named("passed", "failed"), {}, NO_VERDICT],
  ["similar names with a difference", named("passed", "failed", "y"), {}, "line 1: y"],
  ["files named after their folders", named("a", "b"), {}, "match"],
  ["a file without a partner", { "a/1": "x", "b/1": "x", "b/sub/2": "x" }, {}, "sub/2"],
  ["desktop metadata", { "a/1": "x", "b/1": "x", "b/sub/.DS_Store": "x" }, {}, "match"],
])("assay diff and Compare agree on %s", async (_, files, options, expected) => {
  const cwd = writeFiles(files);
  const layouts = "t.ksy" in files ? ["t.ksy"] : [];
  const flags = Object.entries({ ...options, layout: layouts }).flatMap(([name, values]) =>
    values.map((value) => `--${name}=${value}`),
  );
  const onPage = async () => {
    const roots = ["a", "b", ...layouts].map((name) => dropped(cwd, name));
    const { folders, ...drop } = await readComparedDrop(roots, null, [], SITE);
    const settings = { layouts: drop.layouts, ...options };
    const compare = async ([a, b]: typeof drop.files, selection = {}) => {
      const { report } = await compareDroppedFiles({ ...settings, ...selection, files: [a, b] });
      return summarize(report as Report);
    };
    if (folders === null) return compare(drop.files);
    const { whole, rows } = await compareDroppedFolders({ ...settings, folders });
    const [{ path, pair }] = rows;
    if (whole.verdict !== "mismatch") return whole.verdict;
    if (pair === null) return path;
    const bytesOf = (name: string) => ({ name, bytes: readFileSync(join(cwd, name)) });
    return compare([`a/${pair.paths[0]}`, `b/${pair.paths[1]}`].map(bytesOf), {
      ...pair.selection,
      isInFolder: true,
    });
  };
  expect([
    await onCommandLine(["diff", "a", "b", ...flags], cwd),
    await onPage().catch(() => NO_VERDICT),
  ]).toEqual([expected, expected]);
});

test("loose files that Compare pairs by a word get no verdict", async () => {
  const names = ["1.bin", "2.bin", "1-rust.bin", "2-rust.bin"];
  const roots = names.map((name) => looseRoot(new File(["x"], name)));
  const { folders } = await readComparedDrop(roots, null, [], SITE);
  const { whole, rows } = await compareDroppedFolders({ layouts: [], folders });
  expect([whole.verdict, rows[0].finding]).toEqual([
    NO_VERDICT,
    "has no partner of the same name, and pairing it with 1.bin is a guess",
  ]);
});

const sha256 = (text: string) => hash("sha256", text);
const EVENT = '{"kind": "oak", "height": 47}\n';
const SUM = `${sha256("oak")}\n`;

/** Each lab's configuration and program, and then some outputs with their results. */
test.each<[string, string, [Files, string][]]>([
  [
    "output: stdout",
    `printf '${EVENT}'`,
    [
      [{ out: EVENT }, "match"],
      [{ out: EVENT.replace("47", "48") }, "height: 48"],
      [{ out: `${sha256(EVENT)}  -\n` }, "match"],
      [{ out: SUM }, "mismatch"],
    ],
  ],
  [
    "output: stdout",
    `printf '${SUM}'`,
    [
      [{ out: SUM }, "match"],
      [{ out: sha256(SUM) }, `line 1: ${sha256(SUM)}`],
    ],
  ],
  [
    "output: stdout\nignore: [height]",
    `printf '${EVENT}'`,
    [
      [{ out: EVENT.replace("47", "48") }, "match"],
      [{ out: SUM }, NO_VERDICT],
    ],
  ],
  [
    "output: hash",
    `printf ${sha256("oak")}`,
    [
      [{ out: SUM }, "match"],
      [{ out: "oak" }, "match"],
      [{ out: sha256("elm") }, "mismatch"],
    ],
  ],
  ...["either", "dump"].map((mode): [string, string, [Files, string][]] => [
    `output: ${mode}`,
    `case $2 in --dump) echo oak;; '') printf ${sha256("oak\n")};; *) exit 2;; esac`,
    [
      [{ out: "oak\n" }, "match"],
      [{ out: sha256("oak\n") }, "match"],
      [{ out: "elm\n" }, "line 1: elm"],
    ],
  ]),
  [
    "",
    'mkdir -p "$1/a"; echo oak >"$1/a/b"; echo elm >"$1/a.b"; echo ash >"$1/B"',
    [
      [{ "out/a/b": "oak\n", "out/a.b": "elm\n", "out/B": "ash\n" }, "match"],
      [
        { "out/a/b": "fir\n", "out/a.b": "elm\n", "out/B": "ash\n" },
        '[name="a/b"].content.line[1]: fir',
      ],
      [{ "out/": "" }, '[name="B"]: absent'],
    ],
  ],
])("assay verify and the web UI agree in a lab with %j: %s", async (config, body, outputs) => {
  const lab = writeLab(config, { "cases.tsv": `${config === "" ? "{dump}" : "1"}\tone` });
  const program = script(temporaryFolder(), "program.sh", body);
  expect(await runCli(["record", "--lab", lab, "--program", program])).toMatchObject({ code: 0 });
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal("location", { origin: "http://127.0.0.1" });
  vi.stubGlobal("fetch", async (url: string) => {
    const file = join(lab, new URLSearchParams(url.split("?")[1]).get("path") ?? "");
    return isFile(file) ? new Response(readFileSync(file)) : Response.json({}, { status: 404 });
  });
  for (const [files, expected] of outputs) {
    const cwd = writeFiles(files);
    const onPage = async () => {
      const root = dropped(cwd, "out");
      const submission = root.isFolder
        ? await readDroppedFolder(root)
        : readFileSync(join(cwd, "out"));
      const subject = { ...defaultSubject("suite"), scenario: "one" };
      return summarize(await verifyServedRun({ subject, submission }));
    };
    expect([
      await onCommandLine(["verify", "--lab", lab, "--scenario=one", "out"], cwd),
      await onPage().catch(() => NO_VERDICT),
    ]).toEqual([expected, expected]);
  }
});
