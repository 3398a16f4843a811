import { expect, test } from "vitest";
import {
  differencesOf,
  expectEveryByteToCount,
  reportOn,
  verdictOn,
} from "../../../support/binary.ts";
import { fromHex } from "../../../support/hex.ts";

function block(digits, { label = "PUBLIC KEY", width = 64 } = {}) {
  const lines = btoa(String.fromCharCode(...fromHex(digits))).match(
    new RegExp(`.{1,${width}}`, "g"),
  );
  return `-----BEGIN ${label}-----\n${lines.join("\n")}\n-----END ${label}-----\n`;
}

const files = (...texts) => texts.map((text) => new TextEncoder().encode(text));
/** A PEM key that ends with the byte `number`, which lands in the second line of base64. */
const key = (number, options) => block(`3037 0432 ${"ff".repeat(50)} 0201 ${number}`, options);

test("the difference is reported in DER, and the first divergence stays a line", async () => {
  const report = await reportOn(...files(key("01"), key("02")));
  expect(report.files).toMatchObject({
    finding: "[1] is 2, expected 1",
    format: "pem",
    read_as: "text",
  });
  expect(report.first_divergence.field).toBe("line 3");
});

test.each([{}, { as: "pem" }, { as: "der" }])(
  "paths lead into the DER with %o",
  async (options) => {
    const both = files(key("01"), key("02"));
    expect(await verdictOn(...both, { ...options, ignore: ["[1]"] })).toBe("match");
    expect(await verdictOn(...both, { ...options, only: ["[1]"] })).toBe("mismatch");
  },
);

test("line numbers and line ends can still be ignored in a PEM file", async () => {
  const both = files(key("01"), key("02"));
  expect(await verdictOn(...both, { ignore: ["line[3]"] })).toBe("match");
  expect((await reportOn(...both, { ignore: ["line[2]"] })).files.format).toBe("text");
  const crlf = key("01").replaceAll("\n", "\r\n");
  expect(await verdictOn(...files(key("01"), crlf), { ignore: ["line ends"] })).toBe("match");
});

test.each([
  ["lines of 76 characters", key("01", { width: 76 }), "one line"],
  ["lines of 60 characters", key("01", { width: 60 }), "lines of 60 characters"],
  ["CRLF", key("01").replaceAll("\n", "\r\n"), "CRLF"],
  ["a last line without an end", key("01").trimEnd(), "no final line end"],
])("%s is only a spelling difference", async (_, other, style) => {
  const both = files(key("01"), other);
  expect(await differencesOf(...both)).toEqual([
    ["respelled", "", expect.any(String), expect.stringContaining(style), "value spelling"],
  ]);
  expect(await verdictOn(...both, { ignore: ["value spelling"] })).toBe("match");
});

test.each([
  [key("01") + key("01"), key("01") + key("02"), ["changed", "[1].content[1]", "1", "2"]],
  [key("01"), key("01", { label: "KEY" }), ["changed", "label", '"PUBLIC KEY"', '"KEY"']],
  [key("01"), `é\n${key("01")}`, ["added", "text_before", null, '"é\\n"']],
  [`${key("01")}a`, `${key("01")}b`, ["changed", "text_after", '"a"', '"b"']],
  [block("6f70 00"), block("6f70 01"), ["changed", "", "0x00", "0x01"]],
])(
  "differences in blocks, labels and surrounding text are reported: %#",
  async (fileA, fileB, difference) => {
    expect(await differencesOf(...files(fileA, fileB))).toEqual([difference]);
  },
);

test("changing any byte gives a difference or a parse error", { tags: "integration" }, async () => {
  const encrypted = block("3000ff", { label: "A" }).replace("\n", "\nProc-Type: 4,ENCRYPTED\n\n");
  const [file] = files(`a\r\n${block("3002 0500", { label: "B" })}b\n${encrypted}c`);
  await expectEveryByteToCount(file, { as: "pem" });
});

test.each([
  [key("01").slice(0, 60), 26, "missing -----END PUBLIC KEY-----"],
  [key("01").replace("/", "_"), 33, "invalid base64 character"],
])("a malformed block is reported with its offset: %#", async (other, offset, message) => {
  const { faults } = (await reportOn(...files(key("01"), other))).files;
  expect(faults).toMatchObject([{ file: "actual", offset, message }]);
});

test.each([
  (number) => key(number, { label: "PGP MESSAGE" }),
  (number) => JSON.stringify({ key: key(number) }),
])("other files with a PEM-like line aren't recognised as PEM: %#", async (write) => {
  expect((await reportOn(...files(write("01"), write("02")))).files.recognised_by).toBeUndefined();
});

test.each([undefined, "pem"])(
  "a byte order mark is named, and can be ignored (--as %s)",
  async (as) => {
    const block = "-----BEGIN THING-----\nMAMCAQE=\n-----END THING-----\n";
    const files = [block, `\ufeff${block}`].map((text) => Buffer.from(text));
    expect((await reportOn(...files, { as })).files.finding).toContain("byte order mark");
    expect(await verdictOn(...files, { as, ignore: ["value spelling"] })).toBe("mismatch");
    expect(await verdictOn(...files, { as, ignore: ["text encoding"] })).toBe("match");
  },
);

test("a .pem file is PEM after a long description, but not without a block", async () => {
  const described = `${"Subject: example\n".repeat(100)}${key("01")}`;
  const options = { ending: ".pem", ignore: ["text_before"] };
  expect(await verdictOn(...files(key("01"), described), options)).toBe("match");
  const plain = await reportOn(...files("one\n", "two\n"), { ending: ".pem" });
  expect(plain.first_divergence.field).toBe("line 1");
});

test.each(["..content", "..label"])("%s doesn't match the parts of a block", async (path) => {
  const other = path === "..label" ? key("01", { label: "KEY" }) : key("02");
  expect(await verdictOn(...files(key("01"), other), { ignore: [path] })).toBe("mismatch");
});
