import { expect, test } from "vitest";
import { pastedArguments } from "../../../../src/cli/commands/diff/pasted_arguments.ts";
import { BIN_COMMAND, run, runCli, temporaryFolder, write } from "../../support.ts";

// Null stands for a file that exists.
test.each([
  ["0a0408", "0a0409", undefined],
  ["deadbeef", "3q2+7w==", undefined],
  ["[10 4 8]", "CgQJ", undefined],
  ["0xcafe", "base64:out1", undefined],
  ["0a 04", "b'\\n'", undefined],
  ["0801", "0802", "cbor"],
  ["CgQI", "CgQJ", "base64"],
  [null, "0a0408", undefined],
  // Accepted here; the engine reports the parse error.
  ["0a0408", "0a040", "hex"],
])("%s and %s are read as pasted bytes with --as %s", (first, second, as) => {
  const texts = pastedArguments([first, second], as).map(
    (file) => file && `${Buffer.from(file.bytes)}`,
  );
  expect(texts).toEqual([first, second]);
});

test.each([
  ["cafe", "cafe", "hex", "cafe: no such file; for hex bytes, write 0xcafe"],
  ["out1", "out2", "base64", "out1: no such file"],
  ["outA", "outB", "protobuf", "outA: no such file; for base64 bytes, write base64:outA"],
  ["0a0408", "a.bin", undefined, "a.bin: no such file"],
  ["0a0408", "results/Run1/output2", "base64", "results/Run1/output2: no such file"],
  ["2026-01-30", "2026-01-31", undefined, "2026-01-30: no such file"],
  ["0001", "0002", undefined, "0001: no such file; for hex bytes, write 0x0001"],
  [null, "a1", "cbor", "a1: no such file; for hex bytes, write 0xa1"],
  [null, "dump (1)", "hex", "dump (1): no such file"],
  [null, "", "numbers", ": no such file"],
])(
  "%s and %s with --as %s are refused, because one looks like a file name",
  (first, second, as, message) => {
    expect(() => pastedArguments([first, second], as)).toThrow(
      expect.objectContaining({ message }),
    );
  },
);

test("the report abbreviates long arguments, and a mistyped name exits with 2", async () => {
  const long = "0a04".repeat(100);
  const { code, stdout } = await runCli(["diff", `${long}08`, `${long}09`]);
  expect([code, stdout.split(":")[0]]).toEqual([1, "MISMATCH  argument 2, byte 200"]);
  expect((await runCli(["diff", "cafe", "cafe"])).code).toBe(2);
});

test("an existing file takes precedence over hex, and the rerun command gives the same result", {
  tags: "deep",
}, async () => {
  const cwd = temporaryFolder();
  write(cwd, "0a0408", Uint8Array.of(10, 4, 7));
  const env = { ASSAY_COMMAND: "assay" };
  const shell = async (line: string) => (await run("sh", ["-c", line], { cwd, env })).stdout;
  const first = await shell(`${BIN_COMMAND} diff 0a0408 '00000000: 0a04  ..\n00000002: 08  .'`);
  expect(first).toContain("byte 2: @0x02 is 08, expected 07");
  expect(await shell(BIN_COMMAND + /rerun +assay(.*)/.exec(first)[1])).toContain(
    "byte 2: @0x02 is 08, expected 07",
  );
});
