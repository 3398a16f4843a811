import { expect, test } from "vitest";
import { structFromText } from "../../../../src/cli/commands/layout/from_text.ts";
import { writeLayout } from "../../../../src/cli/commands/layout/write_layout.ts";
import { runCli, temporaryFolder, write } from "../../support.ts";

const folder = temporaryFolder();

/** The fields and enums of the layout generated from gdb's output. */
function lines(root: string, text: string): string[] {
  const { struct, needed } = structFromText(text, root);
  expect(needed).toEqual([]);
  return writeLayout(root, struct)
    .text.split("\n")
    .slice(3, -1)
    .map((line) => line.trim());
}

const SHIP = `## struct Ship
/* offset      |    size */  type = struct Ship {
/*      0      |       1 */    uint8_t id;
/* XXX  7-byte hole      */
/*      8      |       8 */    struct dock *home;
/*     16      |      12 */    short legs[2][3];
/*     28      |      12 */    char name[12];
/*     40: 0   |       4 */    unsigned int fast : 3;
/*     40: 3   |       4 */    unsigned int level : 7;
/* XXX  6-bit hole       */
/* XXX  2-byte hole      */
/*     44      |       4 */    enum flag flag;
/*     48      |       8 */    union {
/*                     8 */        long whole;
/*                     4 */        float part;

                                   /* total size (bytes):    8 */
                               } cargo;
/*     56      |       4 */    struct {
/*     56      |       2 */        short x;
/*     58      |       1 */        _Bool y;
/* XXX  1-byte padding   */

                                   /* total size (bytes):    4 */
                               };
/*     60      |       2 */    word crew[1];
/* XXX  2-byte padding   */

                               /* total size (bytes):   64 */
                             }
## enum flag
type = enum flag {RED, BLUE = 7, GREEN, NONE = -1}
## word
type = unsigned short
`;

test("a struct of C becomes a layout with its arrays, bits, enums and padding", () => {
  expect(lines("Ship", SHIP)).toEqual([
    "- {id: id, type: u1}",
    "- {id: padding_1, size: 7, -assay-ignore: padding}",
    '- {id: home, size: 8, -assay-ignore: "a pointer differs in each run"}',
    '- {id: legs, type: s2, repeat: expr, repeat-expr: 6, doc: "as [2][3]"}',
    "- {id: name, type: str, size: 12}",
    "- {id: fast, type: b3}",
    "- {id: level, type: b7}",
    "- {id: padding_41_bits, type: b6, -assay-ignore: padding}",
    "- {id: padding_42, size: 2, -assay-ignore: padding}",
    "- {id: flag, type: s4, enum: flag}",
    '- {id: cargo, size: 8, doc: "a union"}',
    "- {id: x, type: s2}",
    "- {id: y, type: u1}",
    "- {id: padding_59, size: 1, -assay-ignore: padding}",
    "- {id: crew, type: u2, repeat: expr, repeat-expr: 1}",
    "- {id: padding_62, size: 2, -assay-ignore: padding}",
    "enums:",
    ...["flag:", "0: RED", "7: BLUE", "8: GREEN", "-1: NONE"],
  ]);
});

test("C++ classes keep their base classes, and templates their types", () => {
  const text = `## game::Unit
/* offset      |    size */  type = class game::Unit : public game::Thing {
                             public:
/*      4      |       1 */    game::Kind kind;
/* XXX  1-byte hole      */
/*      6      |       6 */    struct std::array<short, 3> [with _Tp = short] {
/*      6      |       6 */        std::__array_traits<_Tp, 3>::_Type _M_elems;

                                   /* total size (bytes):    6 */
                               } hp;
                               static int count;
/*     12      |       8 */    struct game::Pair<float> [with T = float] {
/*     12      |       4 */        T a;
/*     16      |       4 */        T b;

                                   /* total size (bytes):    8 */
                               } at;
/*     20      |      24 */    std::vector<int> all;

                               /* total size (bytes):   44 */
                             }
## game::Kind
type = enum class game::Kind : unsigned char {game::Kind::Archer = 1, game::Kind::Worker}
## game::Thing
/* offset      |    size */  type = struct game::Thing {
/*      0      |       4 */    int id;

                               /* total size (bytes):    4 */
                             }
`;
  expect(lines("game::Unit", text)).toEqual([
    "- {id: id, type: s4}",
    "- {id: kind, type: u1, enum: Kind}",
    "- {id: padding_5, size: 1, -assay-ignore: padding}",
    "- {id: hp, type: s2, repeat: expr, repeat-expr: 3}",
    "- {id: at, type: Pair_float}",
    '- {id: all, size: 24, -assay-ignore: "a pointer differs in each run"}',
    "types:",
    "Pair_float:",
    "seq:",
    "- {id: a, type: f4}",
    "- {id: b, type: f4}",
    "enums:",
    ...["Kind:", "1: Archer", "2: Worker"],
  ]);
});

test("structs of Rust are read too", () => {
  const text = `## ship::Unit
/* offset      |    size */  type = struct ship::Unit {
/*      0      |       1 */    kind: ship::Kind,
/* XXX  1-byte hole      */
/*      2      |       6 */    hp: [i16; 3],
/*      8      |       8 */    home: *mut u32,
/*     16      |       4 */    letter: char,
/* XXX  4-byte padding   */

                               /* total size (bytes):   24 */
                             }
## ship::Kind
type = enum ship::Kind {
  Tug,
  Ferry,
}
## value of ship::Kind::Tug
$1 = 1
## value of ship::Kind::Ferry
$2 = 4
`;
  expect(lines("ship::Unit", text)).toEqual([
    "- {id: kind, type: u1, enum: Kind}",
    "- {id: padding_1, size: 1, -assay-ignore: padding}",
    "- {id: hp, type: s2, repeat: expr, repeat-expr: 3}",
    '- {id: home, size: 8, -assay-ignore: "a pointer differs in each run"}',
    "- {id: letter, type: u4}",
    "- {id: padding_20, size: 4, -assay-ignore: padding}",
    "enums:",
    ...["Kind:", "1: Tug", "4: Ferry"],
  ]);
});

test("if types are missing in the output of gdb, the command to get them is printed", async () => {
  const types = write(folder, "types.txt", SHIP.slice(0, SHIP.indexOf("## enum")));
  const { code, stdout, stderr } = await runCli(["layout", types, "Ship"]);
  expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
  expect(stderr).toContain("types.txt doesn't define enum flag, word. Run this and try again:");
  expect(stderr).toContain(`-ex 'ptype /o enum flag'`);
  write(folder, "types.txt", SHIP);
  const whole = await runCli(["layout", types, "Ship"]);
  expect(whole.code).toBe(0);
  expect(whole.stderr).toContain("Ship.home isn't compared: a pointer differs in each run");
  const layout = write(folder, "ship.ksy", whole.stdout);
  const listed = await runCli([
    "annotate",
    write(folder, "s.bin", Buffer.alloc(64)),
    "--layout",
    layout,
  ]);
  expect(listed).toMatchObject({ code: 0, stderr: "" });
});

const TOTAL = (size: number) => `/* total size (bytes): ${size} */\n}\n`;

test("a gap isn't treated as padding if a base class or a missing line may explain it", () => {
  const derived = `type = struct Two : public Entity, public Pos {
/*      8      |       4 */    int score;
${TOTAL(12)}`;
  expect(lines("Two", derived)).toEqual([
    '- {id: unexplained_0, size: 8, doc: "may belong to Entity or Pos"}',
    "- {id: score, type: s4}",
  ]);
  const [, gap] = lines("Ship", SHIP.replace(/.*struct dock.*\n/, ""));
  expect(gap).toMatch(/^- \{id: unexplained_1, size: 15, doc: /);
});

test("an enum on several lines keeps its names and its sign", () => {
  const text = `type = struct Move {
/*      0      |       1 */    Turn turn;
${TOTAL(1)}## Turn
type = enum class Turn : signed char {
    Turn::Left = -1,
    Turn::None
}
`;
  expect(lines("Move", text)).toEqual([
    "- {id: turn, type: s1, enum: Turn}",
    "enums:",
    "Turn:",
    "-1: Left",
    "0: None",
  ]);
});

test.each([
  [
    `/* 0 | 8 */ long a;\n/* 4 | 4 */ int b;\n${TOTAL(8)}`,
    "don't add up to its 8 bytes: b begins at byte 4, inside another member",
  ],
  [`/* 0 | 8 */ long a;\n${TOTAL(4)}`, "don't add up to its 4 bytes: a ends at byte 8"],
  ["/* 0 | 8 */ long a;\n", "gdb's output has no size for State"],
  ["  target: core::option::Option<u32>,\n}\n", "gdb's output has no size for State"],
  [TOTAL(0), "State is empty"],
])("a struct that doesn't add up is refused: %j", async (members, reason) => {
  const types = write(folder, "wrong.txt", `type = struct State {\n${members}`);
  expect(await runCli(["layout", types, "State"])).toEqual({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(reason),
  });
});

test("an array of unnamed structs keeps its first members, wherever gdb puts them", () => {
  const text = `## struct State
/* offset      |    size */  type = struct State {
/*      0      |       4 */    int id;
/* XXX  4-byte hole      */
/*      8      |      32 */    struct {
/*      4      |       1 */        char k;
/* XXX  7-byte hole      */
/*     12      |       8 */        long v;

                                   /* total size (bytes):   16 */
                               } in[2];

                               /* total size (bytes):   40 */
                             }
`;
  expect(lines("State", text)).toEqual([
    "- {id: id, type: s4}",
    "- {id: padding_4, size: 4, -assay-ignore: padding}",
    "- {id: in, type: in, repeat: expr, repeat-expr: 2}",
    "types:",
    "in:",
    "seq:",
    "- {id: k, type: s1}",
    "- {id: padding_1, size: 7, -assay-ignore: padding}",
    "- {id: v, type: s8}",
  ]);
});

test("a nested unnamed struct is requested by its access path", () => {
  const team = `## struct Team
/* offset      |    size */  type = struct Team {
/*      0      |      36 */    struct {
/*      0      |       2 */        short hp;
/* XXX  2-byte hole      */
/*      4      |       8 */        struct {...} pos[2];
                                   /* total size (bytes):   12 */
                               } units[3];
                               /* total size (bytes):   36 */
                             }
`;
  const way = "((struct Team *)0)->units[0].pos[0]";
  expect(structFromText(team, "Team").needed).toEqual([way]);
  const pos = `## ${way}
/* offset      |    size */  type = struct {
/*      0      |       4 */    int x;
                               /* total size (bytes):    4 */
                             }
`;
  expect(lines("Team", team + pos)).toEqual([
    "- {id: units, type: units, repeat: expr, repeat-expr: 3}",
    "types:",
    "pos:",
    "seq:",
    "- {id: x, type: s4}",
    "units:",
    "seq:",
    "- {id: hp, type: s2}",
    "- {id: padding_2, size: 2, -assay-ignore: padding}",
    "- {id: pos, type: pos, repeat: expr, repeat-expr: 2}",
  ]);
});
