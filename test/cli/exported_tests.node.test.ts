import { mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run, runCli, temporaryFolder, write } from "./support.ts";

/** Each language's stub is filled in to return the .actual file next to the input, or to fail if that is missing. */
const LANGUAGES = [
  {
    name: "go",
    file: "assay_test.go",
    stub: /panic\("fill.*/,
    filled: 'return os.ReadFile(flags[0] + ".actual")',
    build: "go test -c -o test assay_test.go",
  },
  {
    name: "rust",
    file: "assay_test.rs",
    stub: /todo!.*/,
    filled: 'std::fs::read(flags[0].clone() + ".actual").map_err(|error| error.to_string())',
    build: "rustc --edition 2021 -D warnings --test -o test assay_test.rs",
  },
  {
    name: "cpp",
    file: "assay_test.cpp",
    stub: /std::cerr << "fill.*\n.*/,
    filled: `std::ifstream file(std::filesystem::canonical(flags[0] + ".actual"));
      return {std::istreambuf_iterator<char>(file), {}};`,
    build: "g++ -std=c++17 -DNDEBUG -Wall -Wextra -Werror -o test assay_test.cpp",
  },
];

const LAYOUT = `meta: {id: lab}
seq:
  - {id: name, type: str, size: 2, encoding: ASCII}
  - {id: level, type: s2be, -assay-culprit: "100% of\\n{levels}"}
  - {id: count, type: u2le}
`;
const EXPECTED = "ab\xff\xfe\x01\x80";
const WRONG = {
  "a\x01\xff\xfe\x01\x80": '0x1, name is "a\\x01", expected "ab"',
  "ab\xff\xfd\x01\x80":
    "0x3, level is -3, expected -2 size 6 bytes, expected 6 hint 100% of {levels}",
  "ab\xff\xfe\x02\x80": "0x4, count is 32770, expected 32769",
  "ab\xff\xfe\x01": "0x5, count is [01], expected 32769 size 5 bytes, expected 6",
  "": '0x0, name is "", expected "ab"',
  [`${EXPECTED}\n`]: "0x6, end_of_dump is [0a], expected []",
};

test.for(LANGUAGES)(
  "the exported test in $name passes only equal bytes, and says what is wrong",
  { tags: "deep", timeout: 300_000 },
  async ({ name, file, stub, filled, build }) => {
    const cwd = temporaryFolder();
    const lab = join(cwd, "lab");
    mkdirSync(lab);
    const put = (path: string, bytes: string) => write(lab, path, Buffer.from(bytes, "latin1"));
    put("lab.yaml", 'assay: 1\ninput: "*.in"\nexpected: "*.out"\nrejected: "*.bad"\n');
    put("layout.ksy", LAYOUT);
    for (const path of ["a.in", "a.out", "a.in.actual", "b.bad"]) put(path, EXPECTED);
    expect((await runCli(["export", "--lab=lab", "--test", name, "."], { cwd })).code).toBe(0);
    write(cwd, file, readFileSync(join(cwd, file), "utf8").replace(stub, filled));
    expect(await run("sh", ["-c", build], { cwd })).toMatchObject({ code: 0, stderr: "" });
    const failure = async () => {
      const { code, stdout } = await run("./test", [], { cwd, env: { TMPDIR: cwd } });
      return code === 0 ? "" : `failed: ${stdout.replaceAll(/\s+/g, " ")}`;
    };

    put("layout.ksy", LAYOUT.replaceAll("\n", "\r\n"));
    expect(await failure()).toBe("");
    for (const [bytes, words] of Object.entries(WRONG)) {
      put("a.in.actual", bytes);
      const log = await failure();
      expect(log).toContain(`: first divergence at ${words}`);
      const [, saved = ""] =
        /curl -sS --data-binary '@(.+?)' \S+\/labs\/lab\/verify/.exec(log) ?? [];
      expect(readFileSync(saved, "latin1")).toBe(bytes);
    }
    rmSync(join(lab, "a.in.actual"));
    expect(await failure()).toMatch(/no such file/i);
    put("a.in.actual", EXPECTED);
    put("b.bad.actual", "");
    expect(await failure()).toContain("accepted, but it must be rejected");
    put("a.out", "other");
    expect(await failure()).toContain("lab/a.out has changed");
    rmSync(join(lab, "a.out"));
    expect(await failure()).toContain("can't read lab/a.out");
    put("golden/offsets.tsv", "");
    expect(await failure()).toContain("has no cases");
    rmSync(join(lab, "golden/offsets.tsv"));
    expect(await failure()).toContain("can't read lab/golden/offsets.tsv");
  },
);
