import { dirname, join, relative } from "node:path";
import { expect, test } from "vitest";
import { typedCommand } from "../../../src/cli/arguments/typed_command.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { flip, program, published, ROOT, run, runCli, temporaryFolder, write } from "../support.ts";

const BIN = "/project/node_modules/.bin";

test.each([
  [
    "the path by which bin/assay was called",
    { ASSAY_COMMAND: "../assay/bin/assay" },
    "",
    "../assay/bin/assay",
  ],
  ["quoted if a shell needs that", { ASSAY_COMMAND: "my tools/assay" }, "", "'my tools/assay'"],
  ["npx assay under npm", { npm_command: "exec", PATH: BIN }, `${BIN}/assay`, "npx assay"],
  ["assay if it is on the PATH", { PATH: `/bin:${BIN}` }, `${BIN}/assay`, "assay"],
  ["its path if it isn't", { PATH: "/bin" }, join(process.cwd(), "bin/assay"), "bin/assay"],
  ["assay if nothing is known", {}, undefined, "assay"],
])("the printed command is %s", (_, env, file, word) => {
  expect(typedCommand(env, file)).toBe(word);
});

test("the printed command names a package that npm installed for one run", () => {
  const folder = temporaryFolder();
  const file = join(folder, "node_modules/.bin/assay");
  const typed = (source: string, env = {}, name = "assay") => {
    write(folder, "package.json", JSON.stringify({ dependencies: { [name]: source } }));
    return typedCommand(env, file);
  };
  const tarball = `file:${relative(folder, join(process.cwd(), "ci/assay.tgz"))}`;
  expect(typed(tarball)).toBe("npx --package ./ci/assay.tgz assay");
  const npx = { npm_command: "exec", PATH: dirname(file) };
  expect(typed(tarball, npx)).toBe("npx --package ./ci/assay.tgz assay");
  const url = "https://example.org/assay.tgz";
  expect(typed(url, npx)).toBe(`npx --package ${url} assay`);
  expect(typed(url.replace("//", "//ci:sesame@"), npx)).toBe(`npx --package ${url} assay`);
  expect(typed("git+ssh://git@example.org/assay", npx)).toContain("git@example.org");
  expect(typed("^1.0.0", npx)).toBe("npx assay");
  const scoped = "npx --package @owner/assay@1.0.0 assay";
  expect(typed("1.0.0", npx, "@owner/assay")).toBe(scoped);
  expect(typed("npm:@owner/assay@1.0.0", npx)).toBe(scoped);
});

test("commands in reports begin with the path that the user typed", async () => {
  const folder = temporaryFolder();
  const dump = simulate(published("D"));
  const [a, b] = [write(folder, "a", dump), write(folder, "b", dump.subarray(1))];
  const { stdout } = await run("bin/assay", ["diff", a, b, "--lab", "zab"], { cwd: ROOT });
  expect(stdout).toContain(`\n  rerun     bin/assay diff ${a} ${b} --lab zab\n`);
});

test("each call prints its own command name, which doesn't leak into the next call", async () => {
  const folder = temporaryFolder();
  const scenario = published("D");
  const [a, b] = [write(folder, "a", "one\n"), write(folder, "b", "other\n")];
  const zab = ["--lab", "zab", "--scenario", "D"];
  const right = program(folder, "right", [scenario]);
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "--days 1\tone\n");
  const own = (file: string) => ["--lab", lab, "--program", `cat ${file}; :`];
  await runCli(["record", ...own(a)]);
  for (const [args, printed] of [
    [["diff", a, b], "diff"],
    [["verify", ...zab, write(folder, "c", flip(20)(simulate(scenario), scenario))], "exam"],
    [["bugs", "--lab", "zab", scenario.lab.bugs[0]?.id ?? ""], "mutant"],
    [["exam", ...zab, "--program", right, "--program", "false"], "exam"],
    [["exam", ...own(b)], "verify"],
    [["record", ...own(b)], "verify"],
  ] as const) {
    expect((await runCli(args, {}, "./mine")).stdout).toContain(`./mine ${printed} `);
  }
  expect((await runCli(["diff", a, b])).stdout).toContain(" assay diff ");
});
