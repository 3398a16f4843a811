import { expect, test } from "vitest";
import { pathText, readPath } from "../../../src/trees/path.ts";
import { reportOn } from "../../support/differences.ts";

const TREE = '{"span":1,"body":[{"span":2,"v":{"span":{"a":3,"b":4},"text":"x"}}]}';

test.each([
  ["..span", TREE.replace(/\d/g, "9"), "match"],
  ["..span", TREE.replace('"span":2,', ""), "match"],
  ["..span", TREE.replace('"x"', '"y"'), "mismatch"],
  ["body..span", TREE.replace(/[234]/g, "9"), "match"],
  ["body..span", TREE.replace("1", "9"), "mismatch"],
  ["..span.a", TREE.replace("3", "9"), "match"],
  ["..span.a", TREE.replace("4", "9"), "mismatch"],
  ["..body..b", TREE.replace("4", "9"), "match"],
])("--ignore %s with %s gives a %s", async (path, actual, verdict) => {
  const report = await reportOn(TREE, actual, { ignore: [path] });
  expect(report).toMatchObject({ verdict, files: { notes: [] } });
});

test.each([
  ["JSON Lines", '{"a":{"t":1}}\n{"t":1}\n'],
  ["a table", "name,t\na,1\n"],
])("..NAME works in %s", async (_, text) => {
  const { verdict } = await reportOn(text, text.replaceAll("1", "2"), { ignore: ["..t"] });
  expect(verdict).toBe("match");
});

test.each([
  ["..line", '{"at":{"line":1},"n":3}\n{"line":1}\n'],
  ["..line[]", '{"line":[1],"n":3}\n{"n":3}\n'],
  ["..line", "line,n\n1,3\n"],
  ["..column1", "column1,n\n1,3\n"],
])("%s in %j ignores only the data's own field", async (path, text) => {
  const verdictWith = async (digit: string) =>
    (await reportOn(text, text.replaceAll(new RegExp(`\\b${digit}`, "g"), "7"), { ignore: [path] }))
      .verdict;
  expect([await verdictWith("1"), await verdictWith("3")]).toEqual(["match", "mismatch"]);
});

test.each([
  ["line[]", '{"n":3}\n{"n":3}\n', ""],
  ["line[2]", "name,n\na,3\n", ".csv"],
  ["column2", "name,n\na,3\n", ".csv"],
  ["column2", "1,3\n2,3\n", ".csv"],
])("the made-up name %s matches in %j, but not after ..", async (path, text, ending) => {
  const ignoring = (name: string) =>
    reportOn(text, text.replaceAll("3", "7"), { ignore: [name] }, ending);
  expect((await ignoring(path)).verdict).toBe("match");
  expect(await ignoring(`..${path}`)).toMatchObject({
    verdict: "mismatch",
    files: { notes: [expect.stringContaining(`neither file has ..${path}`)] },
  });
});

test("beside a single document, line means its field, and doesn't excuse extra lines", async () => {
  const { verdict } = await reportOn('{"n":1}\n', '{"n":2}\n{"n":3}\n', { ignore: ["line"] });
  expect(verdict).toBe("mismatch");
});

test.each(["..a", "a..b[].c", '..["a b"]', '..["3"]'])("%s is read and written alike", (text) => {
  expect(pathText(readPath(text))).toBe(text);
});

test.each(["**.span", "$..span"])("%s gets a hint", async (path) => {
  const { files } = await reportOn(TREE, TREE.replace("1", "9"), { ignore: [path] });
  expect(files.notes).toEqual([`neither file has ${path}; did you mean ..span?`]);
});

test("--only refuses ..NAME", async () => {
  await expect(reportOn(TREE, TREE, { only: ["..span"] })).rejects.toThrow(
    "works only with ignore",
  );
});

test.each([
  ['{"items":[{"k":{}},{"k":{}}]}', '{"items":[{"k":{"pos":1}},{"k":{"pos":2}}]}', "items[].k.pos"],
  ['{"a":1}\n{"a":1}\n', '{"a":2}\n{"a":2}\n', "line[].a"],
])(
  "the path of a repeated difference in %j works with --ignore",
  async (expected, actual, path) => {
    expect((await reportOn(expected, actual)).files.finding.split(" ")[0]).toBe(path);
    expect((await reportOn(expected, actual, { ignore: [path] })).verdict).toBe("match");
  },
);
