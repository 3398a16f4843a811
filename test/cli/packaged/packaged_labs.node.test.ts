import { existsSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describePackagedLabs } from "../../../scripts/package/packaged_labs.ts";
import { orchardFiles, writeOrchard } from "../../support/orchard.ts";
import { ROOT, run } from "../support.ts";
import { copyOfCheckout } from "./checkout_copy.ts";

test.each([
  ["none", ["dist/web/index.html", "dist/web/v1/labs/zab/openapi.json"]],
  ["a, b", ["dist/web/labs/b/cases.tsv", "dist/web/labs/index.json", "dist/web/labs/a/lab.yaml"]],
  ["a", ["package/dist/web/labs/a/cases.tsv", "package/dist/web/labs/a/golden/one.bin"]],
])("a package's custom labs are listed as %s", (list, paths) => {
  expect(describePackagedLabs(paths)).toBe(`Custom labs packaged from labs/: ${list}`);
});

test("the package omits a lab that was deleted after the last build", {
  tags: "deep",
}, async () => {
  const cwd = copyOfCheckout();
  symlinkSync(join(ROOT, "node_modules"), join(cwd, "node_modules"));
  rmSync(join(cwd, "labs"), { recursive: true, force: true });
  for (const id of ["deleted", "kept"]) writeOrchard(join(cwd, "labs", id));
  expect(await run(process.execPath, ["scripts/build.ts"], { cwd })).toMatchObject({ code: 0 });
  rmSync(join(cwd, "labs/deleted"), { recursive: true });
  expect(await run(process.execPath, ["scripts/package/main.ts"], { cwd })).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/: kept\n$/),
  });
  expect(readdirSync(join(cwd, "dist/web/labs")).sort()).toEqual(["index.json", "kept"]);
});

test("the build refuses a lab that ignores every value", { tags: "deep" }, async () => {
  const cwd = copyOfCheckout();
  symlinkSync(join(ROOT, "node_modules"), join(cwd, "node_modules"));
  const files = orchardFiles()
    .set("cases.tsv", "--days 90\tspring\n")
    .set("lab.yaml", "assay: 1\nignore: [magic, trees]\n");
  writeOrchard(join(cwd, "labs/blind"), files);
  expect(await run(process.execPath, ["scripts/build.ts"], { cwd })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("every value of every output is left out by"),
  });
  expect(existsSync(join(cwd, "build/web/labs/blind"))).toBe(false);
});
