import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { packTar } from "modern-tar";
import { describe, expect, test } from "vitest";
import { parseBinary } from "../../../../src/files/formats/binary/binary_tree.ts";
import { TAR } from "../../../../src/files/formats/binary/tar.ts";
import {
  differencesOf,
  readAs,
  reportOn,
  sentencesOn,
  verdictOn,
} from "../../../support/binary.ts";

/** The POSIX position of each header field, and a typical value. */
const FIELDS = {
  name: [0, "a"],
  mode: [100, "0000644"],
  uid: [108, "0000000"],
  gid: [116, "0000000"],
  size: [124, "00000000000"],
  time: [136, "13602760400"],
  type: [156, "0"],
  link: [157, ""],
  magic: [257, "ustar\x0000"],
  uname: [265, ""],
  major: [329, "0000000"],
  minor: [337, "0000000"],
  prefix: [345, ""],
};
const GNU = "ustar  ";

function sealed(header) {
  const sum = header.fill(" ", 148, 156).reduce((sum, byte) => sum + byte, 0);
  header.write(`${sum.toString(8).padStart(6, "0")}\0`, 148);
  return header;
}

function entry(given = {}, content = "") {
  const fields = { size: content.length.toString(8).padStart(11, "0"), ...given };
  const header = Buffer.alloc(512);
  for (const [name, [at, usual]] of Object.entries(FIELDS))
    header.write(fields[name] ?? usual, at, "latin1");
  return Buffer.concat([sealed(header), Buffer.from(content), Buffer.alloc(-content.length & 511)]);
}

function pax(records, given) {
  const lines = records.map((record) => {
    const size = record.length + 2;
    return `${size + `${size + `${size}`.length}`.length} ${record}\n`;
  });
  return entry({ name: "PaxHeaders/a", type: "x", ...given }, lines.join(""));
}

const tar = (...entries) => Buffer.concat([...entries, Buffer.alloc(1024)]);

function entriesOf(file) {
  const { values, parseError } = readAs(TAR, file);
  expect(parseError).toBeNull();
  return values[0].get("content").map((member) => ({
    ...Object.fromEntries(member),
    content: Buffer.from(member.get("content").unpack()),
  }));
}

test("reads what modern-tar writes", async () => {
  const anyEntry = fc.record({
    name: fc.stringMatching(/^([a-zé]{1,70}\/){0,3}[a-z]{1,120}$/, { size: "large" }),
    mode: fc.nat(0o7777),
    uid: fc.nat(2 ** 23),
    seconds: fc.nat(),
    body: fc.uint8Array({ maxLength: 1100, size: "max" }),
  });
  const anyEntries = fc.uniqueArray(anyEntry, { selector: ({ name }) => name, maxLength: 4 });
  const property = fc.property(anyEntries, async (entries) => {
    const file = await packTar(
      entries.map(({ body, seconds, ...header }) => ({
        header: {
          ...header,
          gid: 7,
          uname: "u",
          gname: "g",
          size: body.length,
          mtime: new Date(1000 * seconds),
        },
        body,
      })),
    );
    const read = entriesOf(file).map(({ name, mode, owner, time, content }) => ({
      name,
      mode: Number.parseInt(mode, 8),
      uid: Number(/^(\d+):7 \(u:g\)$/.exec(owner)[1]),
      seconds: Date.parse(time) / 1000,
      body: new Uint8Array(content),
    }));
    expect(read).toEqual(entries);
  });
  await fc.assert(property, { numRuns: 40 });
});

const LONG = `${"d".repeat(80)}/${"f".repeat(80)}`;
const LONG_NAMES = [
  entry({ prefix: LONG.slice(0, 80), name: LONG.slice(81) }),
  Buffer.concat([pax([`path=${LONG}`]), entry({ name: LONG.slice(0, 100) })]),
  Buffer.concat([
    entry({ name: "././@LongLink", type: "L", magic: GNU }, `${LONG}\0`),
    entry({ name: LONG.slice(0, 100), magic: GNU }),
  ]),
];

test("ustar, PAX and GNU spell the same long name", async () => {
  const files = LONG_NAMES.map((bytes) => tar(bytes));
  expect(files.map((file) => entriesOf(file)[0].name)).toEqual([LONG, LONG, LONG]);
  for (const other of files.slice(1)) {
    expect(await verdictOn(files[0], other, { ignore: ["value spelling"] })).toBe("match");
  }
});

test.each([
  [{ size: "00000000007" }, [`size=${"0".repeat(24)}`], { content: Buffer.alloc(0) }],
  [{ type: "2", link: "b" }, [], { type: "symlink", link: '"b"' }],
  [
    { type: "3", major: "0000001", minor: "0000003" },
    [],
    { type: "character device", device: "1:3" },
  ],
  [{ uid: "\x80\0\0\x01\0\0\0\0" }, [], { owner: "4294967296:0" }],
  [{ time: "\xff".repeat(12) }, [], { time: "1969-12-31 23:59:59 UTC" }],
  [
    {},
    ["mtime=1.50", "atime=2"],
    { time: "1970-01-01 00:00:01.5 UTC, accessed 1970-01-01 00:00:02 UTC" },
  ],
  [
    {},
    ["uname=x", "uname=y", "SCHILY.xattr.a=b"],
    { owner: "0:0 (y:)", "pax_SCHILY.xattr.a": "b" },
  ],
])("reads %o after the records %o", (fields, records, expected) => {
  expect(entriesOf(tar(pax(records), entry(fields)))).toMatchObject([expected]);
});

const [A, B] = [entry({}, "1\n"), entry({ name: "b" }, "2\n")];
const LATER = "13602760401";

describe.each([
  ["mode", tar(A), tar(entry({ mode: "0000664" }, "1\n"))],
  ["mode", ...["0000644", "0000664"].map((mode) => tar(pax(["a=b"], { mode }), entry({ mode })))],
  ["time", tar(A), tar(entry({ time: LATER }, "1\n"))],
  ["time", tar(A), tar(pax(["mtime=5.5", "ctime=7"]), A)],
  ["time", tar(pax(["path=a", "atime=1"]), A), tar(pax(["path=a"], { time: LATER }), A)],
  ["owner", tar(A), tar(entry({ uid: "0001750", uname: "u" }, "1\n"))],
  ["member order", tar(A, B), tar(B, A)],
  ["value spelling", tar(A), tar(entry({ magic: GNU, mode: "   644 " }, "1\n"))],
  ["value spelling", tar(A), tar(A, Buffer.alloc(8192))],
  ["global_comment", ...["1", "2"].map((id) => tar(pax([`comment=${id}`], { type: "g" }), A))],
])("%s", (name, fileA, fileB) => {
  test("is one difference, which only ignoring this name hides", async () => {
    expect(await differencesOf(fileA, fileB)).toHaveLength(1);
    expect(await verdictOn(fileA, fileB, { ignore: [name] })).toBe("match");
    const ignore = ["mode", "owner", "member order"].filter((option) => option !== name);
    expect(await verdictOn(fileA, fileB, { ignore })).not.toBe("match");
  });
});

describe.each([
  ["tar", tar],
  ["tar.gz", (...entries) => gzipSync(tar(...entries))],
])("in a %s", (_, pack) => {
  test.each([
    ["content", {}, '{"content":1,"n":2}'],
    ["mode", { mode: "0000755" }, '{"mode":1,"n":1}'],
    ["time", { time: LATER }, '{"time":1,"n":1}'],
    ["name", { name: "b" }, '{"name":1,"n":1}'],
  ])("..%s ignores a field in an entry, but not the entry's own", async (name, header, content) => {
    const expected = pack(entry({}, `{"${name}":1,"n":1}`));
    const verdictWith = (...given) =>
      verdictOn(expected, pack(entry(...given)), { ignore: [`..${name}`, "value spelling"] });
    expect(await verdictWith({}, `{"${name}":2,"n":1}`)).toBe("match");
    expect(await verdictWith(header, content)).toBe("mismatch");
  });
});

test("the padding of the last record isn't a separate difference", async () => {
  const filled = (...entries) => Buffer.concat(entries, 10240);
  expect(await differencesOf(filled(A, B), filled(A))).toHaveLength(1);
});

test("a hard link has the content of its target", async () => {
  const linked = (link, a = A) => tar(a, B, entry({ name: "c", type: "1", link }));
  const changed = [["changed", '[name="c"].content.line[1]', '"1"', '"2"']];
  const likeB = entry({}, "2\n");
  const only = ["content"];
  expect(await verdictOn(linked("x"), linked("y"), { only })).toBe("mismatch");
  expect(await differencesOf(linked("a"), linked("b"), { only })).toEqual(changed);
  expect(await differencesOf(linked("a"), linked("a", likeB), { only: ["c"] })).toEqual(changed);
  expect(await verdictOn(linked("a", likeB), linked("b", likeB), { only })).toBe("match");
});

test("a global PAX header applies to every entry", async () => {
  const [headerA, headerB] = ["1", "2"].map((id) => pax([`comment=${id}`], { type: "g" }));
  expect(await verdictOn(tar(headerA, B), tar(headerA, A, B), { ignore: ["a"] })).toBe("match");
  expect(await verdictOn(tar(headerA, A, B), tar(headerB, A, B), { ignore: ["a"] })).toBe(
    "mismatch",
  );
});

test("a tar.gz file is compared by its entries", async () => {
  const files = [A, entry({ mode: "0000600" }, "1\n")].map((first) => gzipSync(tar(first, B)));
  expect(await sentencesOn(...files)).toEqual([
    "the contents are the same; a has mode 0600, expected 0644",
  ]);
  expect(await verdictOn(...files, { ignore: ["mode"] })).toBe("match");
});

test("an empty archive is recognised by its file name", async () => {
  expect(await sentencesOn(tar(A), tar(), { ending: ".tar" })).toEqual(['[name="a"] is missing']);
});

test.each([
  [1100, 1024, "expected 512 bytes"],
  [1537, 1536, "expected 2 bytes"],
])("an archive that is cut at byte %i is read up to there", async (size, offset, message) => {
  const { files } = await reportOn(tar(A, B), tar(entry({}, "3\n"), B).subarray(0, size));
  expect(files.faults).toMatchObject([{ offset, message: expect.stringContaining(message) }]);
  expect(files.differences).toMatchObject([{ path: '[name="a"].content.line[1]' }]);
});

test.each([
  ["the header's checksum is wrong", A.with(0, 0x62)],
  ["the header's mode is not a number", entry({ mode: "rw" })],
  ["expected a PAX record", Buffer.concat([entry({ type: "x" }, "9 a=b\n"), A])],
])("a parse error: %s", (message, broken) => {
  expect(readAs(TAR, tar(broken)).parseError.message).toBe(message);
});

// Recompute the checksums after each flip, or a changed header would just fail its checksum.
test.each([
  ["PAX", [pax(["path=a", "mtime=1.0", "uid=0", "k=v"]), A]],
  ["GNU", [entry({ type: "K", magic: GNU }, "b\0"), entry({ type: "2", magic: GNU })]],
])("changing any byte of a %s archive is reported", { tags: ["deep"] }, async (_, entries) => {
  const file = tar(...entries);
  const lost = [];
  for (let at = 0; at < file.length - 1000; at++) {
    const changed = Buffer.from(file);
    changed[at] ^= 1;
    const isChecksum = at % 512 >= 148 && at % 512 < 156;
    for (const start of isChecksum ? [] : [0, 1024]) sealed(changed.subarray(start, start + 512));
    const { files } = await reportOn(file, changed, { as: "tar" });
    if (files.differences.length === 0 && files.faults === undefined) lost.push(at);
  }
  expect(lost).toEqual([]);
});

test("reading many entries pauses", () => {
  const pausesIn = (count) => {
    const file = tar(...Array.from({ length: count }, (_, i) => entry({ name: `${i}` })));
    return [...parseBinary(TAR, file, false, 100_000)].length;
  };
  expect([pausesIn(10), pausesIn(1000)]).toEqual([0, 4]);
});
