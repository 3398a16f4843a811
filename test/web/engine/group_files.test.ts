import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { groupFiles } from "../../../src/web/engine/group_files.ts";

test("several files are grouped with the options of the comparison", async () => {
  const files = [2, 1, 1].map((x) => ({ name: "out.json", bytes: utf8Bytes(`{"x":${x},"y":0}`) }));
  expect((await groupFiles({ files, layouts: [] })).pairs).toMatchObject([{ indexes: [1, 0] }]);
  expect((await groupFiles({ files, layouts: [], ignore: ["x"] })).whole.verdict).toBe("match");
});
