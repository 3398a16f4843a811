import { expect, test } from "vitest";
import { differences, reportOn } from "../../support/differences.ts";

const TABLE = 'id,name,unit price\n1,ant,2.00\n2,"bee, big",3.50\n3,"cat ""Tom""",4\n4,dog,5\n';

test.each([
  ["a cell", TABLE.replace("3.50", "3.60"), [["changed", 'line[3]["unit price"]', "3.50", "3.60"]]],
  [
    "a row that is lost before one that has changed",
    TABLE.replace("1,ant,2.00\n", "").replace("big", "small"),
    [
      ["missing", "[id=1]", '"1,ant,2.00"', null],
      ["changed", "[id=2].name", '"bee, big"', '"bee, small"'],
    ],
  ],
  ["quotes", TABLE.replace("ant", '"ant"'), [["value spelling", "line[2].name", "ant", '"ant"']]],
  ["line ends", TABLE.replaceAll("\n", "\r\n"), [["line ends", "line[1]", "LF", "CR LF", 5]]],
  [
    "separators",
    TABLE.replaceAll(/,(?! )/g, "\t"),
    [["value spelling", "line[1]", '","', String.raw`"\t"`, 5]],
  ],
  ["a cut row", TABLE.slice(0, -4), [["changed", "line[5]", '"4,dog,5"', '"4,do"']]],
])("a table is compared by rows and columns: %s", async (_, actual, expected) => {
  expect(await differences(TABLE, actual, {}, ".csv")).toEqual(expected);
});

test.each([
  [{ ignore: ["unit price"] }, true],
  [{ ignore: ['line[3]["unit price"]'] }, true],
  [{ ignore: ['[id=2]["unit price"]'] }, true],
  [{ ignore: ["line[3]"] }, true],
  [{ ignore: ["line[2]"] }, false],
  [{ only: ["name"] }, true],
  [{ only: ["unit price"] }, false],
  [{ tolerance: ["abs=0.2"] }, true],
  [{ tolerance: ["abs=0.05"] }, false],
])("with %j, a table with a changed price matches: %s", async (options, isSame) => {
  const { verdict } = await reportOn(TABLE, TABLE.replace("3.50", "3.60"), options);
  expect(verdict === "match").toBe(isSame);
});

test("an ignored column may be absent, but not an ignored row", async () => {
  const fewer = TABLE.replaceAll(/,[^,]*$/gm, "");
  expect(
    await differences(TABLE, `${fewer}\n`.replace(/\n+$/, "\n"), { ignore: ["unit price"] }),
  ).toEqual([]);
  const { verdict } = await reportOn(TABLE, TABLE.replace("1,ant,2.00\n", ""), {
    ignore: ["line[2]"],
  });
  expect(verdict).toBe("mismatch");
});

test("an ignored header may have other names", async () => {
  const renamed = TABLE.replace("name", "animal");
  expect(await differences(TABLE, renamed, { ignore: ["line[1]"] })).toEqual([]);
});

test.each([
  [["prise"], "selects nothing"],
  [["name", "prise"], '"prise", which isn\'t in any of the files'],
])("--only %j is rejected, because a column doesn't exist", async (only, message) => {
  await expect(reportOn(TABLE, TABLE.replace("3.50", "3.60"), { only })).rejects.toThrow(message);
});

test("an ignored timestamp doesn't extend into the next cell", async () => {
  const [a, b] = ["00,200", "05,500"].map((end) => `time,status\n2026-01-31T10:00:${end} OK\n`);
  expect(await differences(a, b, { ignore: ["timestamps"] })).toEqual([
    ["changed", "line[2].status", '"200 OK"', '"500 OK"'],
  ]);
});

test("a title and an empty line aren't rows, and columns without a header are numbered", async () => {
  const titled = `Prices,,\n\n${TABLE}`;
  expect(await differences(titled, titled.replace("dog", "fox"), {}, ".csv")).toEqual([
    ["changed", "line[7].name", '"dog"', '"fox"'],
  ]);
  expect(await differences("1;2,5\n3;4\n", "1;2,5\n3;9\n", {}, ".csv")).toEqual([
    ["changed", "line[2].column2", "4", "9"],
  ]);
});

test("the first divergence of a table is a line of text", async () => {
  const { first_divergence, files } = await reportOn(TABLE, TABLE.replace("dog", "dig"));
  expect(files).toMatchObject({ read_as: "text", format: "csv" });
  expect(first_divergence).toMatchObject({
    field: "line 5",
    offset: TABLE.indexOf("og"),
    expected_value: "4,dog,5",
    actual_value: "4,dig,5",
  });
});

test("a line of very many cells is compared whole, to its last one", async () => {
  const wide = (last: number) => `${TABLE}${",".repeat(9000)}${last}\n`;
  const rows = await differences(wide(1), wide(2), { ignore: ["name"] }, ".csv");
  expect(rows).toMatchObject([
    ["changed", "line[6]", expect.stringContaining("1"), expect.stringContaining("2")],
  ]);
});

test.each([
  ["years in the header", ".csv", "land,2020,2021\nDE,1,#\n", "line[2].2021"],
  ["years without a header", ".csv", "ann,1990\nbob,199#\n", "line[2].column2"],
  ["a first row that may be data", ".csv", "ann,199#\nbob,3\n", "line[1].column2"],
  ["an empty first header cell", ".csv", ",name,city\nx,ann,rome\ny,bob,a#\n", "line[3].city"],
  ["an empty header cell", ".csv", "id,,city\nx,ann,rome\ny,bob,a#\n", "line[3].city"],
  ["decimal commas", ".csv", "1,5;2,25\n3,#;4,75\n", "line[2].column1"],
  ["quoted semicolons", ".csv", '1,"a;b;c"\n#,"d;e;f"\n', "line[2].column1"],
  ["CR line ends", ".csv", 'a,b\r1,"x"\r2,#\r', "line[3].b"],
  ["commas in TSV", ".tsv", "a,b,c\td\n1,2,3\t#\n", "line[2].d"],
  ["plain quotes in TSV", ".tsv", 'i\tt\tn\n1\t"a\t5\n2\tx\t#\n3\t1"\t7\n', "line[3].n"],
  ["quoted cells in TSV", ".tsv", 'i\tt\n1\t"a\tb"\n2\t"c\n#"\n', "line[3].t"],
])("a table may have %s", async (_, ending, text, path) => {
  const rows = await differences(text.replace("#", "6"), text.replace("#", "9"), {}, ending);
  expect(rows.map((row) => row.slice(0, 2))).toEqual([["changed", path]]);
});

test("CR is a line end", async () => {
  const expected = `Prices\n${TABLE}`;
  const actual = expected.replaceAll("\n", "\r");
  expect(await differences(expected, actual, {}, ".csv")).toEqual([
    ["line ends", "line[1]", "LF", "CR", 6],
  ]);
  expect(await differences(expected, actual, { ignore: ["line ends"] }, ".csv")).toEqual([]);
});

test.each(["2020", "column2"])("a column headed by a year can be ignored as %s", async (name) => {
  const [a, b] = [1, 2].map((value) => `land,2020\nDE,${value}\n`);
  expect((await reportOn(a, b, { ignore: [name] }, ".csv")).verdict).toBe("match");
});

test("an ambiguous table is compared by lines, and says why", async () => {
  const { files } = await reportOn("a,b;c\nd,e;f\n", "a,b;c\nd,e;g\n", {}, ".csv");
  expect(files).toMatchObject({
    format: "text",
    notes: [`compared as text: the separator may be "," or ";"; add a header row of plain names`],
  });
});

test.each([
  [{ ignore: ["at"] }, "2,101", "2,201", "line[3] has 2 cells instead of 3"],
  [{ only: ["note"] }, "2,101,b", "2,201,b,c", "line[3] has 4 cells instead of 3"],
  [{ ignore: ["at"] }, "2", "2,201,b", "line[3] of the expected file has 1 cell instead of 3"],
  [{ ignore: ["at"] }, "2,101,b", "2,201,c", undefined],
  [{ ignore: ["line ends"] }, "2,101", "2,201", undefined],
  [{}, "2,101", "2,201", undefined],
])("with %j, a note says if %j or %j is compared whole", async (options, a, b, note) => {
  const tables = [a, b].map((row) => `id,at,note\n1,100,a\n${row}\n3,102,c\n`);
  const { verdict, files } = await reportOn(...tables, options, ".csv");
  expect(verdict).toBe("mismatch");
  expect(files.notes.map((text) => text.split(", so")[0])).toEqual(note ? [note] : []);
});

test.each([
  ["a,2,5", "column2", "match"],
  ["a,1,6", "column2", "mismatch"],
  ["a,1,6", "column3", "match"],
  ["a,2,5", "column3", "mismatch"],
])(
  "with a repeated column name, the row %s and --ignore %s give a %s",
  async (row, name, verdict) => {
    const [expected, actual] = ["a,1,5", row].map((cells) => `run,time,time\n${cells}\n`);
    expect(await reportOn(expected, actual, { ignore: [name] })).toMatchObject({ verdict });
  },
);
