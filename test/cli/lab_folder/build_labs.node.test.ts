import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildLabs } from "../../../src/build/build_labs.ts";
import { folderFiles } from "../../../src/build/folder_files.ts";
import { walkFolder } from "../../../src/build/walk_folder.ts";
import { openCustomLab, readListedFile } from "../../../src/custom_labs/custom_lab.ts";
import { filesOfCases } from "../../../src/custom_labs/inputs/input_cases.ts";
import { LabFileError, labAsset } from "../../../src/custom_labs/lab_files.ts";
import { orchardFiles, writeOrchard } from "../../support/orchard.ts";
import { ROOT, run, temporaryFolder } from "../support.ts";
import { FILES, PATTERNS, writeLab } from "./input_lab.ts";

/** Tests how a fork's custom labs are deployed with the web UI. */

test("only files that the oracle reads are deployed, including shared layouts", async () => {
  const [labs, page] = [temporaryFolder(), temporaryFolder()];
  const layout = "meta: {id: orchard, imports: [../common/tree]}\nseq: [{id: a, type: tree}]";
  writeOrchard(
    join(labs, "orchard"),
    orchardFiles().set("layout.ksy", layout).set(".env", "secret"),
  );
  mkdirSync(join(labs, "common"));
  writeFileSync(join(labs, "common/tree.ksy"), "seq: [{id: kind, size: 1}]");
  await buildLabs(labs, page);
  const files = readdirSync(join(page, "labs"), { recursive: true, withFileTypes: true });
  expect(
    files
      .filter((entry) => entry.isFile())
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(["cases.tsv", "index.json", "layout.ksy", "manifest.json", "spring.bin", "tree.ksy"]);
  const { labs: served } = JSON.parse(readFileSync(join(page, "labs/index.json"), "utf8"));
  expect(served).toEqual([{ id: "orchard", version: expect.stringMatching(/^[0-9a-f]{64}$/) }]);
  // Rebuilding without labs removes the deployed ones.
  await buildLabs(temporaryFolder(), page);
  expect(readdirSync(page)).toEqual([]);
});

test.each([".", "team/orchard"])("a lab at labs/%s gets one warning", async (path) => {
  const labs = temporaryFolder();
  writeOrchard(join(labs, path), orchardFiles().set("lab.yaml", "assay: 1\n"));
  expect(await buildLabs(labs, temporaryFolder())).toEqual({
    ids: [],
    warnings: [expect.stringContaining(`${join(labs, path)}: this lab is misplaced`)],
  });
});

test("a symlinked lab gets a warning and isn't deployed; other symlinks get none", async () => {
  const [labs, page, lab] = [temporaryFolder(), temporaryFolder(), temporaryFolder()];
  writeOrchard(lab);
  symlinkSync(lab, join(labs, "orchard"));
  symlinkSync(temporaryFolder(), join(labs, "layouts"));
  symlinkSync(join(lab, "cases.tsv"), join(labs, "notes"));
  symlinkSync("missing", join(labs, "dangling"));
  expect(await buildLabs(labs, page)).toEqual({
    ids: [],
    warnings: [expect.stringContaining(`${join(labs, "orchard")}: symlinks aren't followed`)],
  });
  expect(readdirSync(page)).toEqual([]);
});

test("an archived lab doesn't stop the others from being deployed", async () => {
  const labs = temporaryFolder();
  for (const path of ["orchard", "archive/old"]) writeOrchard(join(labs, path));
  const { ids, warnings } = await buildLabs(labs, temporaryFolder());
  expect(ids).toEqual(["orchard"]);
  expect(warnings).toContainEqual(expect.stringContaining(join(labs, "archive/old")));
});

test("the build lists its labs, and warns about unrecorded cases and a nested copy", async () => {
  const labs = temporaryFolder();
  const recorded = orchardFiles().set("cases.tsv", "--days 90\tspring\n");
  for (const path of ["complete", "complete/old", "nested", "nested/nested"]) {
    writeOrchard(join(labs, path), recorded);
  }
  writeOrchard(join(labs, "partial"));
  expect(await buildLabs(labs, temporaryFolder())).toEqual({
    ids: ["complete", "nested", "partial"],
    warnings: [
      expect.stringContaining("nested: the copy in its subfolder nested is not deployed"),
      expect.stringMatching(/partial: .* 1 of 2 cases \(bare\)/),
    ],
  });
});

test("an error names a file that can't be served", async () => {
  const [labs, page] = [temporaryFolder(), temporaryFolder()];
  const pointer = "version https://git-lfs.github.com/spec/v1\n";
  writeOrchard(join(labs, "orchard"), orchardFiles().set("golden/spring.bin", pointer));
  await expect(buildLabs(labs, page)).rejects.toThrow(
    `${labs}/orchard: golden/spring.bin: a Git LFS pointer, not the dump; run git lfs pull`,
  );
  truncateSync(join(labs, "orchard/golden/spring.bin"), 25 * 1024 * 1024 + 1);
  await expect(buildLabs(labs, page)).rejects.toThrow(
    `${labs}/orchard: golden/spring.bin has 26214401 bytes; expected at most 26214400`,
  );
  writeOrchard(join(labs, "zab"));
  await expect(buildLabs(labs, page)).rejects.toThrow(LabFileError);
  expect(readdirSync(page)).toEqual([]);
});

test("a read-only build folder fails with the system's error code, which serve explains", async () => {
  const [labs, build] = [temporaryFolder(), temporaryFolder()];
  writeOrchard(join(labs, "orchard"));
  chmodSync(labs, 0o755);
  chmodSync(build, 0o555);
  // Root may write anywhere, so use a child process that can become another user.
  const script = `import { buildLabs } from "./src/build/build_labs.ts";
    if (process.geteuid() === 0) process.seteuid(65534);
    await buildLabs(...process.argv.slice(1)).catch(({ code }) => console.log(code));`;
  const args = ["--input-type=module", "-e", script, labs, join(build, "web")];
  expect(await run(process.execPath, args, { cwd: ROOT })).toMatchObject({ stdout: "EACCES\n" });
});

test("a lab with inputs opens from its deployed files, which are only those of its cases", async () => {
  const page = temporaryFolder();
  await buildLabs(join(writeLab(PATTERNS, { ...FILES, "ok/unpaired.out": "private" }), ".."), page);
  const read = async (path: string) => {
    const file = join(page, labAsset("suite", path));
    return existsSync(file) ? readFileSync(file) : null;
  };
  const { cases, files } = await openCustomLab("suite", { read });
  expect(
    await Promise.all(filesOfCases(cases).map((file) => readListedFile(files, file))),
  ).toHaveLength(5);
  expect(await read("ok/unpaired.out")).toBeNull();
});

const suiteOf = (...inputs: string[]) =>
  JSON.stringify({ tests: inputs.map((text) => ({ name: text, in: text, out: [text, "b"] })) });
const SPLIT = 'files: "*.json"\ncases: tests[]\nname: name\ninput: in\nexpected: out[]';

test.each([
  [
    "a skipped file",
    `${SPLIT}\nskip: t.json`,
    { "s.json": suiteOf("a"), "t.json": suiteOf("secret") },
  ],
  ["a skipped case", `${SPLIT}\nskip: s/sec*`, { "s.json": suiteOf("a", "secret") }],
  [
    "a listed file that is no case",
    'input: "*.in"\nexpected: "*.out"\nlist: v1',
    { "a.in": "a", "a.out": "a", v1: "a.in\nnotes.txt", "notes.txt": "secret" },
  ],
])("%s isn't deployed", async (_, config, files) => {
  const [folder, page] = [writeLab(config, files), temporaryFolder()];
  await buildLabs(join(folder, ".."), page);
  const built = join(page, "labs/suite");
  const texts = [...walkFolder(built)].flatMap(({ path, kind }) =>
    kind === "file" ? readFileSync(join(built, path), "utf8") : [],
  );
  expect(texts.join()).not.toContain("secret");
  const deployed = await openCustomLab("suite", { read: folderFiles(built).read });
  expect(deployed.sha256).toBe((await openCustomLab("suite", folderFiles(folder))).sha256);
});
