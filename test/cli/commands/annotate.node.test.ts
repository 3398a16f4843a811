import { join } from "node:path";
import { expect, test } from "vitest";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { LABS } from "../../../src/labs/index.ts";
import { published, runCli, temporaryFolder, write } from "../support.ts";

const folder = temporaryFolder();
const LAYOUT = `
meta: {id: game, endian: le, encoding: UTF-8, imports: [unit]}
seq:
  - {id: magic, contents: GAME}
  - {id: n, type: u1}
  - {id: units, type: unit, repeat: expr, repeat-expr: n}
`;
const UNIT = `
meta: {id: unit, endian: le}
seq: [{id: kind, type: u1, enum: kind}, {id: hp, type: s8}]
enums: {kind: {1: archer}}
`;
write(folder, "unit.ksy", UNIT);
const layout = write(folder, "game.ksy", LAYOUT);
const DUMP = Buffer.from("47414d450101ffffffffffffff7f", "hex");

const annotate = (dump: Uint8Array, ...options: readonly string[]) =>
  runCli(["annotate", write(folder, "dump.bin", dump), "--layout", layout, ...options]);

test("every field of a dump is listed, with the layout's imports", async () => {
  const { code, stdout, stderr } = await annotate(DUMP);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(stdout).toBe(
    `0x00  47 41 4d 45              magic = "GAME"
0x04  01                       n = 1
0x05  01                       units[0].kind = archer (1)
0x06  ff ff ff ff ff ff ff 7f  units[0].hp = 9223372036854775807
`,
  );
  const json = (await annotate(DUMP, "--format", "json")).stdout;
  expect(json).toContain(
    '{"offset":6,"size_bytes":8,"field":"units[0].hp","type":"s8le","value":9223372036854775807}',
  );
  expect(JSON.parse(json)).toMatchObject({ fields: { length: 4 }, fault: null, breaches: [] });
});

test("--lab gives a built-in lab's layout to a dump that isn't recognised, unless --layout is given", async () => {
  const file = write(folder, "damaged.bin", simulate(published("A")).with(0, 0));
  expect(await runCli(["annotate", file])).toMatchObject({ code: 2 });
  expect((await runCli(["annotate", file, "--lab", "zab"])).stdout).toContain("nodes[0].");
  expect(await annotate(DUMP, "--lab", "zab")).toEqual(await annotate(DUMP));
  expect(await annotate(DUMP, "--lab", "zap")).toMatchObject({ code: 2 });
});

test("an unparsable dump has field names up to the parse error", async () => {
  const { code, stdout, stderr } = await annotate(DUMP.subarray(0, 8));
  expect(code).toBe(1);
  expect(stdout).toContain("units[0].kind = archer (1)\n0x06  ff ff                    @0x06\n");
  expect(stderr).toContain("units[0].hp at byte 6 needs 8 bytes, but 2 are left in the dump");
  expect(stderr).toContain(`${join(folder, "unit.ksy")}:3`);
});

test("a wrong constant and unnamed bytes are reported", async () => {
  const { code, stderr } = await annotate(Buffer.from("47414d460000", "hex"));
  expect(code).toBe(1);
  expect(stderr).toBe(
    "assay annotate: 1 unparsed byte after the last field\n" +
      `assay annotate: magic at byte 0 is "GAMF", expected "GAME" (${layout}:4)\n`,
  );
});

test("an invalid layout is a usage error", async () => {
  const wrong = write(folder, "wrong.ksy", "seq:\n  - {id: a, type: u2}\n");
  const { code, stderr } = await runCli(["annotate", layout, "--layout", wrong]);
  expect(code).toBe(2);
  expect(stderr).toBe(
    `assay annotate: ${wrong}:2: u2 has no byte order; write u2le, or add endian: le to meta\n`,
  );
  expect(await runCli(["annotate", layout])).toMatchObject({
    code: 2,
    stderr: `assay annotate: can't recognise a binary format in ${layout}; pass --layout FILE.ksy or --as FORMAT\n`,
  });
});

test.each(LABS)("a dump of $id needs no layout, and has the fields of its reports", async (lab) => {
  const dump = simulate(published("A", lab.id));
  const whole = await runCli(["annotate", write(folder, "lab.bin", dump), "--format", "json"]);
  expect(whole).toMatchObject({ code: 0, stderr: "" });
  expect(JSON.parse(whole.stdout).fields).toMatchObject(
    fieldsOf(lab.field_map, dump).map(({ path, offset }) => ({ field: path, offset })),
  );
  const cut = await runCli(["annotate", write(folder, "cut.bin", dump.subarray(0, -1))]);
  expect(cut).toMatchObject({ code: 1, stdout: expect.stringContaining("magic") });
});
