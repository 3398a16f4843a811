import { describe, expect, test } from "vitest";
import type { Report } from "../../src/report/schema.ts";
import { call, dumpOf, type ProblemBody } from "./client.ts";

const LAYOUT = `meta: {id: orchard, endian: le, encoding: UTF-8}
seq:
  - {id: saved_at, type: u1, -assay-ignore: the host's clock}
  - {id: num_trees, type: u1}
  - {id: heights, type: u2, repeat: expr, repeat-expr: num_trees}
`;
const RUST = new Uint8Array([9, 2, 40, 0, 7, 0]);
const GO = new Uint8Array([1, 2, 40, 0, 8, 0]);

type Part = readonly [name: string, value: Uint8Array<ArrayBuffer> | string, filename?: string];

const BOTH: readonly Part[] = [
  ["expected", RUST, "rust.bin"],
  ["actual", GO, "go.bin"],
];
const layout = (text: string, name = "layout.ksy"): Part => ["layout", text, name];

function send(parts: readonly Part[], query = ""): Promise<Response> {
  const form = new FormData();
  for (const [name, value, filename] of parts) {
    if (filename === undefined) form.append(name, value as string);
    else form.append(name, new Blob([value]), filename);
  }
  return call(`/v1/diff${query}`, { method: "POST", body: form });
}

async function problemOf(response: Response): Promise<string> {
  const { status, detail } = await response.json<ProblemBody>();
  return `${status} ${detail}`;
}

test("the layout size limit applies to the total of all its files", async () => {
  const long = `${LAYOUT}# ${"x".repeat(300_000)}`;
  expect(await problemOf(await send([...BOTH, layout(long, "a.ksy"), layout(long, "b.ksy")]))).toBe(
    `400 layout has ${2 * long.length} bytes in total; expected at most 524288 (layout_characters). Use assay diff for larger files`,
  );
});

test.each([
  ["go.bin", /--scenario A go\.bin$/],
  ["rust.bin", /--scenario A --sha256 \w{64}$/],
])(
  "the file beside a published dump is checked by name only if that is unique: %s",
  async (name, command) => {
    const dump = await (await call("/v1/labs/zab/expected?scenario=A&format=dump")).bytes();
    const response = await send([
      ["expected", dump.with(29, 4), name],
      ["actual", dump, "rust.bin"],
    ]);
    expect((await response.json<Report>()).published_dumps?.[0]?.command).toMatch(command);
  },
);

describe("two dumps", () => {
  test("are compared as bytes, and a mismatch gets 422", async () => {
    const response = await send(BOTH, "?format=text");
    expect([response.status, response.headers.get("Assay-Verdict")]).toEqual([422, "mismatch"]);
    const lines = (await response.text()).split("\n");
    expect([lines[0], ...lines.slice(-3, -1)]).toEqual([
      "MISMATCH  go.bin, byte 0: @0x00 is 01, expected 09",
      "  rerun     assay diff rust.bin go.bin",
      "            curl -sS --fail-with-body -L --max-redirs 0 -F expected=@rust.bin -F actual=@go.bin 'https://oracle.test/v1/diff?format=text'",
    ]);
    const same = await send(
      [
        ["expected", RUST, "a"],
        ["actual", RUST, "b"],
      ],
      "?fail=1",
    );
    expect([same.status, (await same.json<Report>()).verdict]).toEqual([200, "match"]);
  });

  test("are compared by a .proto file with its imports", async () => {
    const main = 'syntax = "proto3"; import "farm/tree.proto"; message Orchard { Tree tree = 1; }';
    const parts: Part[] = [
      ["expected", Uint8Array.of(0x0a, 2, 8, 3), "a.bin"],
      ["actual", Uint8Array.of(0x0a, 2, 8, 5), "b.bin"],
      ["proto", main, "orchard.proto"],
      ["proto", 'syntax = "proto3"; message Tree { sint64 growth = 1; }', "tree.proto"],
    ];
    const { files, reproduce } = await (await send(parts)).json<Report>();
    expect(files?.differences).toMatchObject([{ path: "tree.growth", actual: "-3" }]);
    expect(reproduce.curl).toContain("-F proto=@orchard.proto -F proto=@tree.proto");
    expect(await problemOf(await send([...parts, ["message", "Bush"]]))).toMatch(/^400 message is/);
  });

  test("are compared by field with a layout in any encoding", async () => {
    const wide = new Uint8Array([0xff, 0xfe, ...[...LAYOUT].flatMap((c) => [c.charCodeAt(0), 0])]);
    for (const text of [LAYOUT, wide]) {
      const response = await send([...BOTH, ["layout", text, "layout.ksy"]]);
      const report = await response.json<Report>();
      expect(report.first_divergence).toMatchObject({ field: "heights[1]", offset: 4 });
      expect(report.files?.ignored).toEqual([{ field: "saved_at", reason: "the host's clock" }]);
    }
    const settings = await send([
      ...BOTH,
      layout(LAYOUT),
      ["ignore", "heights"],
      ["ignore", "0..1"],
    ]);
    expect((await settings.json<Report>()).verdict).toBe("match");
  });

  test("may have a layout with imports, in any order", async () => {
    const tree = "meta: {id: tree, endian: le}\nseq: [{id: height, type: u2}]";
    const main =
      "meta: {id: x, imports: [parts/tree]}\nseq: [{id: head, size: 2}, {id: t, type: tree, repeat: eos}]";
    for (const files of [
      [layout(tree, "tree.ksy"), layout(main)],
      [layout(main), layout(tree, "tree.ksy")],
    ]) {
      const report = await (await send([...BOTH, ...files, ["ignore", "0..0"]])).json<Report>();
      expect(report.first_divergence?.field).toBe("t[1].height");
    }
  });

  test("of a built-in lab are reported with that lab's field names", async () => {
    const right = await dumpOf("zab", "scenario=D");
    const wrong = right.slice();
    wrong[16] = 3;
    const report = await (
      await send([
        ["expected", right, "x/state.bin"],
        ["actual", wrong, "y/state.bin"],
      ])
    ).json<Report>();
    expect([report.lab, report.first_divergence?.field]).toEqual(["zab", "nodes[0].role"]);
    expect(report.reproduce.program).toBe(
      "assay diff expected/state.bin actual/state.bin --lab zab",
    );
  });

  test("are reported in every format", async () => {
    for (const [format, start] of [
      ["junit", "<?xml"],
      ["markdown", "#"],
      ["tap", "TAP version"],
      ["github", "::error"],
    ]) {
      expect((await (await send(BOTH, `?format=${format}`)).text()).slice(0, start?.length)).toBe(
        start,
      );
    }
  });
});

test.each<[string, readonly Part[], string]>([
  ["a dump is missing", BOTH.slice(0, 1), "400 actual is missing; pass -F actual=@FILE"],
  [
    "a dump is given twice",
    [...BOTH, ["actual", GO, "go.bin"]],
    "400 actual appears 2 times; send it once",
  ],
  [
    "the name of a file is sent",
    [
      ["expected", "rust.bin"],
      ["actual", GO, "go.bin"],
    ],
    '400 expected is the string "rust.bin"; to upload the file, pass -F expected=@rust.bin',
  ],
  [
    "a part is unknown",
    [...BOTH, ["labs", "zab"]],
    "400 labs is unknown; expected one of expected, actual, layout, as, proto, message, ignore, only, tolerance, lab, details",
  ],
  [
    "a parameter is a part",
    [...BOTH, ["format", "text"]],
    "400 format was sent as a form field; put it in the URL: /v1/diff?format=…",
  ],
  [
    "a dump is too large",
    [BOTH[0] as Part, ["actual", new Uint8Array(2 ** 21 + 1), "b"]],
    "400 actual has 2097153 bytes; expected at most 2097152. Use assay diff for larger files",
  ],
  [
    "a layout is empty",
    [...BOTH, layout("")],
    "400 layout.ksy:1: this isn't a layout; expected meta: and seq:",
  ],
  [
    "an import is missing",
    [...BOTH, layout("meta: {id: a, imports: [b]}\nseq: []")],
    "400 layout.ksy:1: import b not found; looked for b.ksy",
  ],
  [
    "a field has no layout",
    [...BOTH, ["ignore", "saved_at"]],
    '400 ignore is "saved_at", which needs field names, but a file has an unknown binary format; pass a layout or --as FORMAT, or a byte range such as 16..23',
  ],
  [
    "nothing has a name",
    [
      ["expected", "{}", "a.json"],
      ["actual", "[]", "b.json"],
      ["only", "hp"],
    ],
    "400 only selects nothing: neither file has hp",
  ],
  [
    "an ignored field isn't there",
    [...BOTH, layout(LAYOUT), ["ignore", "height"]],
    '400 ignore is "height", which is not a field of the layout; did you mean heights[]?',
  ],
])("the error names the part if %s", async (_, parts, expected) => {
  expect(await problemOf(await send(parts))).toBe(expected);
});

test("ignore and only select which JSON fields are compared", async () => {
  const files: readonly Part[] = [
    ["expected", '[{"id": 1, "hp": 5}]', "a.json"],
    ["actual", '[{"id": 2, "hp": 5}]', "b.json"],
  ];
  const reportWith = async (...parts: readonly Part[]) =>
    (await send([...files, ...parts])).json<Report>();
  expect((await reportWith()).first_divergence?.field).toBe("[0].id");
  expect((await reportWith(["ignore", "[].id"])).verdict).toBe("match");
  expect((await reportWith(["only", "[].hp"])).verdict).toBe("match");
  const mistyped = await send([...files, ["only", "[].hp"], ["only", "[].di"]]);
  expect(mistyped.status).toBe(400);
  expect(await mistyped.text()).toContain("isn't in any of the files");
  const { verdict, reproduce } = await reportWith(["only", "[].id"]);
  expect(verdict).toBe("mismatch");
  expect(reproduce.program).toBe("assay diff a.json b.json --only '[].id'");
  expect(reproduce.curl).toContain("--form-string 'only=[].id'");
});

test("the lab part selects a built-in lab's layout, even for a corrupt dump", async () => {
  const dump = await dumpOf("zab", "scenario=D");
  const wrong = dump.slice();
  wrong[0] = 0;
  const parts = (expected: typeof dump, actual: typeof dump): readonly Part[] => [
    ["expected", expected, "a"],
    ["actual", actual, "b"],
    ["lab", "zab"],
  ];
  const report = await (await send(parts(dump, wrong))).json<Report>();
  expect([report.lab, report.first_divergence?.field]).toEqual(["zab", "magic"]);
  expect(report.reproduce.curl).toContain("-F lab=zab ");
  const swapped = await (await send(parts(dump.slice(0, 20), dump))).json<Report>();
  expect([swapped.verdict, swapped.notes?.length]).toEqual(["truncated", 1]);
  const cut = dump.slice(0, 20);
  expect(await problemOf(await send(parts(cut, cut)))).toMatch(
    /^400 neither file is a valid zab dump/,
  );
});

test("a body that isn't a form gets an example of the correct command", async () => {
  const curl =
    "curl -sS --fail-with-body -L --max-redirs 0 -F expected=@A -F actual=@B 'https://oracle.test/v1/diff?format=text'";
  for (const type of ["application/octet-stream", "application/x-www-form-urlencoded", null]) {
    const init = {
      method: "POST",
      body: RUST,
      headers: type === null ? {} : { "Content-Type": type },
    };
    const problem = await problemOf(await call("/v1/diff", init));
    expect(problem).toMatch(/^415 /);
    expect(problem).toContain(curl);
  }
});

test("an incomplete form is rejected", async () => {
  const post = (body: string, type = "multipart/form-data; boundary=x") =>
    call("/v1/diff", { method: "POST", body, headers: { "Content-Type": type } }).then(problemOf);
  const head = '--x\r\nContent-Disposition: form-data; name="expected"; filename="a"\r\n\r\n';
  expect(await post(`${head}abc`)).toBe("400 the form is truncated: its last boundary is missing");
  expect(await post("abc")).toBe("400 the form's boundary isn't in the body");
  expect(await post(head, "multipart/form-data")).toContain("Content-Type has no boundary");
  expect(await post("--x\r\n\r\nabc\r\n--x--")).toBe(
    "400 a part has no name in Content-Disposition",
  );
});

test("a layout that never ends still gives a report, with a note", { tags: "deep" }, async () => {
  const endless = "meta: {id: a}\nseq: [{id: b, size: 0, repeat: eos}]";
  const report = await (await send([...BOTH, layout(endless)])).json<Report>();
  expect([report.verdict, report.first_divergence?.field]).toEqual(["mismatch", "@0x00"]);
  expect(report.files?.notes[0]).toContain("rust.bin: can't be fully parsed");
});

test("a named value in a log, such as pid=, can be ignored", async () => {
  const { verdict, files } = await (
    await send([
      ["expected", "pid=1 up\n", "a.log"],
      ["actual", "pid=22 up\n", "b.log"],
      ["ignore", "pid="],
    ])
  ).json<Report>();
  expect([verdict, files?.ignored[0]?.field]).toEqual(["match", "the value after pid="]);
});

describe("gzipped files", () => {
  const packed = async (content: string | Uint8Array<ArrayBuffer>) => {
    const stream = new Blob([content]).stream().pipeThrough(new CompressionStream("gzip"));
    return new Uint8Array(await new Response(stream).arrayBuffer());
  };
  const filesWith = async (actual: Uint8Array<ArrayBuffer>) => {
    const response = await send([
      ["expected", await packed("[1]"), "a.gz"],
      ["actual", actual, "b.gz"],
    ]);
    return (await response.json<Report>()).files;
  };

  test("are compared by their contents", async () => {
    const files = await filesWith(await packed("[2]"));
    expect(files?.differences).toMatchObject([{ path: "[0]", expected: "1", actual: "2" }]);
  });

  test("have a parse error if they are truncated", async () => {
    const files = await filesWith((await packed("[2]")).slice(0, -3));
    expect(files?.faults).toMatchObject([{ file: "actual", is_limit: false }]);
  });

  test("are unpacked up to a limit", async () => {
    const files = await filesWith(await packed(new Uint8Array(5_000_000)));
    expect(files?.faults).toMatchObject([{ file: "actual", is_limit: true }]);
  });
});
