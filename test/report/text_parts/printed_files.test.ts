import { expect, test } from "vitest";
import { chooseFileName, findNamedFiles } from "../../../src/report/text_parts/printed_files.ts";

test.each([
  ["./dump.bin", "assay-dump.bin"],
  ["vm --state=dump.bin", "assay-dump.bin"],
  ["vm -sdump.bin", "assay-dump.bin"],
  ["sh -c 'vm <\"dump.bin\"'", "assay-dump.bin"],
  ["vm /home/me/DUMP.BIN", "assay-dump.bin"],
  ["vm .\\dump.bin", "assay-dump.bin"],
  ["vm dump.bin/state", "assay-dump.bin"],
  ["vm dump.bin,assay-dump.bin", "assay-assay-dump.bin"],
  ["vm {dump} --dump", "dump.bin"],
  ["vm old-dump.bin mydump.bin a.dump.bin dump.bin.gz dump.binary", "dump.bin"],
])("with the command %s, the dump is saved as %s", (command, file) => {
  expect(chooseFileName("dump.bin", findNamedFiles([command]))).toBe(file);
});

test("every case of a lab names files", () => {
  const named = findNamedFiles(
    [],
    [
      { flags: "--map a.bin" },
      { flags: "", input: { path: "b.bin" }, expected: { path: "c.bin" } },
    ],
  );
  const files = ["A.bin", "b.bin", "c.bin", "d.bin"].map((name) => chooseFileName(name, named));
  expect(files).toEqual(["assay-A.bin", "assay-b.bin", "assay-c.bin", "d.bin"]);
});
