import { join } from "node:path";
import { expect, test } from "vitest";
import { simulate } from "../../src/labs/expected.ts";
import { BRIEF } from "./efforts.ts";
import { writeLab } from "./lab_folder/input_lab.ts";
import {
  HASH_OF_A,
  mutantProgram,
  published,
  runCli,
  script,
  spawnCli,
  temporaryFolder,
  write,
} from "./support.ts";

/** Tests each command's main path. verify.sh runs this file; integration.sh runs most CLI tests. */

const folder = temporaryFolder();
const dump = simulate(published("A"));
const WORDS = {
  RIGHT: mutantProgram("kv none"),
  WRONG: mutantProgram("zab counter-from-zero"),
  CRASHING: script(folder, "crashing.sh", "echo out of memory >&2; exit 3"),
  "right.bin": write(folder, "right.bin", dump),
  "wrong.bin": write(folder, "wrong.bin", dump.with(29, 4)),
  "overlong.bin": write(folder, "overlong.bin", Uint8Array.of(...dump, 0x0a)),
  "a.ksy": write(folder, "a.ksy", "meta: {id: a}\nseq: [{id: height, size-eos: true}]\n"),
  "types.txt": write(
    folder,
    "types.txt",
    "type = struct Tree {\n/* 0 | 4 */ int height;\n/* total size (bytes): 4 */\n}\n",
  ),
  LAB: writeLab("input: a.in", { "a.in": "a" }),
  NEW: join(folder, "mine"),
};

const PATHS = [
  ["exam --lab kv --program RIGHT", 0, "0 failed"],
  ["exam --lab zab --scenario D --program WRONG", 1, "counter-from-zero"],
  ["verify --lab zab --scenario A wrong.bin", 1, "nodes[0].last_zxid.counter"],
  ["expected --lab zab --scenario A", 0, HASH_OF_A],
  ["diff right.bin wrong.bin", 1, "byte 29"],
  ["random --lab kv --count 2 --program RIGHT", 0, "2 passed"],
  ["contract --lab kv --scenario A --program RIGHT", 0, "0 broken"],
  ["explain --lab kv --program RIGHT", 0, "MATCH"],
  ["bisect --lab zab --scenario A --program WRONG", 1, "166"],
  ["events --lab zab --scenario A --program WRONG", 1, "166"],
  ["trace --lab zab --scenario D --until 2", 0, "tick"],
  ["episodes --lab zab --scenario A", 0, "node 2"],
  ["labs", 0, HASH_OF_A],
  ["bugs --lab zab", 0, "counter-from-zero"],
  ["mutant zab none --seed 42 --nodes 3 --rounds 1000 --proposals 5", 0, HASH_OF_A],
  ["record --lab LAB --program cat", 0, "new"],
  ["export --lab kv --suite published NEW", 0, "mine"],
  ["layout types.txt Tree", 0, "height"],
  ["annotate right.bin --layout a.ksy", 0, "height"],
];

const parseLine = (line: string) => line.split(" ").map((word) => WORDS[word] ?? word);

test.each(PATHS)("assay %s exits with %i", async (line, code, printed) => {
  const result = await runCli(parseLine(line), { effort: BRIEF });
  expect(result, result.stderr).toMatchObject({ code, stdout: expect.stringContaining(printed) });
});

// `runCli` sees only what `main` returns, but a CI job sees the exit code of the process.
test.each([
  ["verify --lab zab --scenario A right.bin", 0, "366 bytes"],
  ["verify --lab zab --scenario A wrong.bin", 1, "byte 29"],
  ["verify --lab zab --scenario A overlong.bin", 1, "trailing-newline"],
  ["exam --lab zab --scenario A --program CRASHING", 2, "out of memory"],
])("the process of assay %s exits with %i", async (line, code, printed) => {
  const result = await spawnCli(parseLine(line));
  expect(result, result.stderr).toMatchObject({ code, stdout: expect.stringContaining(printed) });
});

test("--help lists every command once, and each has a main path", async () => {
  const listed = (await runCli(["--help"])).stdout.match(/(?<=^ {2}assay )\w+(?= {2})/gm);
  const known = (await runCli(["?"])).stderr.split("one of ")[1].match(/\w+/g);
  expect(listed.toSorted()).toEqual(known.toSorted());
  // `serve` is tested in serve.node.test.ts, which verify.sh also runs.
  expect(new Set([...PATHS.map(([line]) => line.split(" ")[0]), "serve"])).toEqual(new Set(known));
});

test("help COMMAND prints the same as COMMAND --help, even for an unknown command", async () => {
  for (const name of [...PATHS.map(([line]) => line.split(" ")[0]), "serve", "nonsense"]) {
    const help = await runCli([name, "--help"]);
    expect(await runCli(["help", name])).toEqual({ ...help, code: name === "nonsense" ? 2 : 0 });
  }
});
