import { expect, test } from "vitest";
import { runCli, script, temporaryFolder, write } from "../support.ts";

const LAYOUT = "meta: {id: pair}\nseq: [{id: a, size: 8}, {id: b, size: 8}]\n";

test.each([
  ["padding", "AAAAAAAA%08dBBBBBBBB", "the dump"],
  ["a field", "AAAAAAAA%08d", "b"],
])("if %s varies between runs, an exam blames no other field", async (_, format, changed) => {
  const [lab, folder] = [temporaryFolder(), temporaryFolder()];
  write(lab, "cases.tsv", "--n 1\tone\n");
  write(lab, "layout.ksy", LAYOUT);
  const good = script(folder, "good.sh", "printf AAAAAAAABBBBBBBB");
  const bad = script(folder, "bad.sh", `printf ${format} $$`);
  await runCli(["record", `--lab=${lab}`, `--program=${good}`]);
  const { stdout } = await runCli(["exam", `--lab=${lab}`, `--program=${bad}`]);
  expect(stdout).toContain(`nondeterministic: ${changed} changed`);
});
