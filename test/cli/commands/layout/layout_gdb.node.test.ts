import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync } from "node:fs";
import { delimiter, join } from "node:path";
import { load } from "js-yaml";
import { describe, expect, test } from "vitest";
import { randomStructs } from "../../../support/random_structs.ts";
import { runCli, temporaryFolder, write } from "../../support.ts";

const folder = temporaryFolder();
const has = (...tools: string[]) =>
  tools.every((tool) => spawnSync(tool, ["--version"]).status === 0);

function compiled(compiler: string, file: string, source: string): string {
  const program = join(folder, file.replace(/\..*/, ""));
  execFileSync(compiler, ["-g", "-o", program, write(folder, file, source)], { stdio: "pipe" });
  return program;
}

/** An environment whose gdb lacks Python, like a minimal build. */
function withoutPython(): Record<string, string> {
  const bin = temporaryFolder();
  const script = `#!/bin/sh
case "$*" in *"-ex python "*) echo "Python scripting is not supported in this copy of GDB." >&2; exit 1;; esac
PATH=\${PATH#*:} exec gdb "$@"
`;
  chmodSync(write(bin, "gdb", script), 0o755);
  return { PATH: `${bin}${delimiter}${process.env.PATH}` };
}

async function layoutOf(program: string, type: string, env = {}): Promise<string> {
  const { code, stdout, stderr } = await runCli(["layout", program, type], { env });
  expect(code, stderr).toBe(0);
  return stdout;
}

/** The fields of a layout by path, with their offsets and widths in bits. */
function fieldsIn(text: string) {
  const layout = load(text);
  const fields = new Map();
  let at = 0;
  const walk = (seq, prefix: string) => {
    for (const { id, type, size, repeat, ...keys } of seq) {
      for (let i = 0; i < (keys["repeat-expr"] ?? 1); i++) {
        const path = `${prefix}${id}${repeat ? `[${i}]` : ""}`;
        if (layout.types?.[type]) {
          walk(layout.types[type].seq, `${path}.`);
          continue;
        }
        const width = size ? 8 * size : Number(type.slice(1)) * (type[0] === "b" ? 1 : 8);
        fields.set(path, { offset: at, width, type, isIgnored: "-assay-ignore" in keys });
        at += width;
      }
    }
  };
  walk(layout.seq, "");
  return { fields, size: at / 8 };
}

const compared = (text: string) =>
  [...fieldsIn(text).fields].filter(([, field]) => !field.isIgnored);
const comparedPaths = (text: string) => compared(text).map(([path]) => path);
const bitsOf = ({ offset, width }) => Array.from({ length: width }, (_, i) => offset + i);

/**
 * Tagged deep, because verify.sh must run without compilers. The deep run fails if they are
 * skipped.
 */
const NEEDS_TOOLS = { tags: "deep" };

describe.skipIf(!has("gdb", "gcc", "g++"))("C and C++", NEEDS_TOOLS, () => {
  test.each([1, 2])("random structs agree with offsetof, seed %i", async (seed) => {
    const program = compiled("g++", `random${seed}.cpp`, await randomStructs(seed, 60));
    const [size, ...rows] = execFileSync(program, { encoding: "utf8" }).trim().split("\n");
    const data = rows
      .map((row) => row.split(" "))
      .filter(([kind]) => kind !== "pointer")
      .map(([, path, offset, width]) => [path, { offset: Number(offset), width: Number(width) }]);
    expect(data.length).toBeGreaterThan(200);

    // With gdb's Python API, the layout covers exactly the data bytes.
    const exact = await layoutOf(program, "All");
    const places = compared(exact).map(([path, { offset, width }]) => [path, { offset, width }]);
    expect(Object.fromEntries(places)).toEqual(Object.fromEntries(data));

    // A layout from gdb's text output may compare more bytes, but never fewer, and misplaces no
    // field.
    const cautious = await layoutOf(program, "All", withoutPython());
    const bits = new Set(compared(cautious).flatMap(([, field]) => bitsOf(field)));
    expect(data.filter(([, place]) => bitsOf(place).some((bit) => !bits.has(bit)))).toEqual([]);
    const { fields } = fieldsIn(cautious);
    const named = data.filter(([path]) => fields.has(path));
    expect(named.length).toBeGreaterThan(data.length / 4);
    for (const [path, place] of named) expect(fields.get(path), path).toMatchObject(place);

    const dump = write(folder, "all.bin", Buffer.alloc(Number(size)));
    for (const text of [exact, cautious]) {
      expect(fieldsIn(text).size).toBe(Number(size));
      const listed = await runCli(["annotate", dump, "--layout", write(folder, "all.ksy", text)]);
      expect(listed).toMatchObject({ code: 0, stderr: "" });
    }
  });

  test("data is compared where it may look like padding or a pointer", async () => {
    const program = compiled(
      "g++",
      "rare.cpp",
      `#include <array>
struct Base { int hp; };
struct Shared : virtual Base { int ammo; };
struct Elsewhere { virtual void f(); int secret; };
struct Heir : Elsewhere { int own; };
struct Empty {};
struct Open { Open() {} int a; char b; };
struct Tight { [[no_unique_address]] Open open; [[no_unique_address]] Empty none; char c; };
union Either { void *pointer; long number; };
struct Rare { Shared shared; Heir heir; Tight tight; Either either; std::array<short, 2> pair; char last; char rest[]; };
Rare *rare;
Shared shared;
int main() {}`,
    );
    expect(comparedPaths(await layoutOf(program, "Rare"))).toEqual([
      ...["shared.ammo", "shared.unexplained_12", "unexplained_16"],
      ...[
        "tight.open_a",
        "tight.open_b",
        "tight.c",
        "either",
        "pair[0]",
        "pair[1]",
        "last",
        "unexplained_53",
      ],
    ]);
  });

  test("a char array is compared past its NUL, but padding is ignored", async () => {
    const source = "typedef struct { char cells[3]; int n; } Board; Board b; int main(void) {}";
    const layout = write(
      folder,
      "board.ksy",
      await layoutOf(compiled("gcc", "board.c", source), "Board"),
    );
    const diff = async (...bytes: number[]) => {
      const files = [[0, 0, 0xfe, 0], bytes].map((start, i) =>
        write(folder, `board${i}`, Buffer.from([...start, 0, 0, 0, 0])),
      );
      return (await runCli(["diff", ...files, "--layout", layout])).code;
    };
    expect([await diff(0, 0, 0xff, 0), await diff(0, 0, 0xfe, 9)]).toEqual([1, 0]);
  });

  test("a struct is found by its name, and a wrong name gets a hint", async () => {
    const program = compiled("gcc", "game.c", "struct State { int n; } state; int main(void) {}");
    expect(comparedPaths(await layoutOf(program, "struct State"))).toEqual(["n"]);
    for (const [name, remedy] of [
      ["Sate", "did you mean State?"],
      ["Nothing", "expected one of its types, such as State"],
    ]) {
      const stderr = `assay layout: ${program} has no type ${name}; ${remedy}\n`;
      expect(await runCli(["layout", program, name])).toMatchObject({ code: 2, stderr });
    }
  });
});

test.skipIf(!has("gdb", "rustc"))(
  "Rust's enums keep their tags and their data",
  NEEDS_TOOLS,
  async () => {
    const program = compiled(
      "rustc",
      "ship.rs",
      `#[derive(Default)] #[repr(C)]
struct State { target: Option<u32>, home: Option<Box<u8>>, flag: Option<bool>, name: &'static str, large: Option<u128> }
fn main() { std::hint::black_box(&State::default()); }`,
    );
    const text = await layoutOf(program, "State");
    const paths = comparedPaths(text);
    expect(paths.slice(0, 4)).toEqual(["target.tag", "target.Some_0", "flag", "name.length"]);
    // Versions of gdb differ on a tag of 128 bits; all its bytes must be compared.
    const large = compared(text).filter(([path]) => path.startsWith("large"));
    expect(large.reduce((sum, [, { width }]) => sum + width, 0)).toBe(256);
  },
);
