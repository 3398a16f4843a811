import { encode as msgpack } from "@msgpack/msgpack";
import { encode as cbor } from "cbor2";
import { expect, test } from "vitest";
import { reportOn, verdictOn } from "../../../support/binary.ts";

const unitsBy = (encode) => [85, 1].map((hp) => encode({ name: "archer", hp, at: [3, 4] }));

test.each([
  ["cbor", "parsing", unitsBy(cbor), ""],
  ["msgpack", "parsing", unitsBy(msgpack), ""],
  ["cbor", "magic", ["d9d9f7 01", "d9d9f7 02"], ""],
  ["cbor", "name", ["81 01", "81 02"], ".cbor"],
  // The next three pairs have no control bytes, so they look like text.
  ["cbor", "magic", ["d9d9f7 6161", "d9d9f7 6162"], ".msgpack"],
  ["msgpack", "name", [42, 43].map((age) => msgpack({ name: "Ann", age })), ".msgpack"],
  ["protobuf", "name", ["2841", "2842"], ".pb"],
  [undefined, undefined, ["81 01", "81 02"], ".bin"],
])("the format is recognised as %s by %s", async (format, sign, files, ending) => {
  const report = await reportOn(...files, { ending });
  expect([report.files.format, report.files.recognised_by]).toEqual([format, sign]);
});

test("recognition leaves the verdict and the first divergence as they are", async () => {
  const files = unitsBy(cbor);
  const [read, plain] = [await reportOn(...files), await reportOn(...files, { as: "bytes" })];
  expect(read).toMatchObject({
    verdict: plain.verdict,
    first_divergence: plain.first_divergence,
    files: { read_as: "bytes" },
  });
});

test("a format that may match by chance is only suggested, and gives no field names", async () => {
  const files = [1, 2].map((hp) => cbor({ name: hp }));
  const report = await reportOn(...files);
  expect(report.files.format).toBeUndefined();
  expect(report.files.notes).toEqual([
    "both files also parse as cbor, possibly by chance; to compare values, pass --as cbor",
  ]);
  await expect(reportOn(...files, { ignore: ["name"] })).rejects.toThrow(
    "has an unknown binary format",
  );
});

test("an ignored range refers to byte offsets in the file", async () => {
  expect(await verdictOn("82 01 02", "82 01 03", { as: "cbor", ignore: ["2..2"] })).toBe("match");
  expect(await verdictOn("82 01 02", "82 00 03", { as: "cbor", ignore: ["2..2"] })).toBe(
    "mismatch",
  );
});

test("a mistyped name in --only is rejected, even next to a valid one", async () => {
  const only = ["name", "ph"];
  await expect(reportOn(...unitsBy(cbor), { only })).rejects.toThrow("isn't in any of the files");
});

test("further differences are reported with their offsets", async () => {
  const { files } = await reportOn("a2 616101 616202", "a2 616102 616203", { as: "cbor" });
  expect([files.finding, ...files.besides]).toEqual([
    "a is 2, expected 1",
    "byte 6: b is 3, expected 2",
  ]);
});

const hexText = (bytes) => Buffer.from(Buffer.from(bytes).toString("hex"));
const base64Text = (bytes) => Buffer.from(Buffer.from(bytes).toString("base64"));

test.each([
  ["hex", ".cbor", unitsBy(cbor).map(hexText), "text"],
  ["hex", ".msgpack", unitsBy(msgpack).map(hexText), "text"],
  ["hex", ".msgpack", [hexText(msgpack({ hp: 85 })), msgpack({ hp: 1 })], "bytes"],
  ["base64", ".msgpack", unitsBy(msgpack).map(base64Text), "bytes"],
])("%s in a %s file gets a hint with the decoded difference", async (as, ending, pair, read_as) => {
  const { files } = await reportOn(...pair, { ending });
  expect(files).toMatchObject({ read_as, suggested_as: as });
  expect(files.hint).toContain("hp is 1, expected 85");
});

test("a CBOR string that looks like hex stays a string", async () => {
  const { files } = await reportOn(cbor("abc"), cbor("abd"), { ending: ".cbor" });
  expect([files.finding, files.hint ?? null]).toEqual(['the file is "abd", expected "abc"', null]);
});

test("ignoring line ends doesn't hide a difference in a binary file that looks like text", async () => {
  const options = { ending: ".msgpack", ignore: ["line ends"] };
  expect(await verdictOn("41 0a", "41 0d 0a", options).catch(() => "refused")).not.toBe("match");
});
