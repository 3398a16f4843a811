import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { writeLab } from "./input_lab.ts";
import { examineSuite, openLab, splitLab } from "./suite_lab.ts";

/** Tests suites in YAML, JSON Lines, CSV and TSV. */

async function inputsOf(config: string, path: string, text: string | Uint8Array) {
  const { cases } = await openLab(`files: ${path}\n${config}`, { [path]: text });
  return cases.map(({ input }) => input?.text);
}

describe("YAML", () => {
  const read = (text: string, more = "") =>
    inputsOf(`cases: tests[]\ninput: [in]\n${more}`, "s.yml", text);

  test.each([
    ["[9007199254740993, 1.10, -0, 1E3]", "[9007199254740993,1.10,-0,1E3]"],
    ["[.5, -.5e1, +1, 2., 0x1F, 0o17]", "[0.5,-0.5e1,1,2.0,31,15]"],
    [
      "[no, True, ~, '1', 1_0, ., e1, '.inf', {a: }]",
      '["no",true,null,"1","1_0",".","e1",".inf",{"a":null}]',
    ],
    ["|\r\n      a\tb\r\n      }\r\n", '"a\\tb\\n}\\n"'],
    ["{<<: [*a, *b], y: 0}", '{"x":1,"z":4,"y":0}'],
    ["{y: 0, <<: *a, '<<': *b}", '{"y":0,"x":1,"<<":{"x":3,"z":4}}'],
  ])("%j is %s", async (yaml, json) => {
    const text = `---\na: &a\n  x: 1\n  y: 2\nb: &b {x: 3, z: 4}\ntests:\n  - in: ${yaml}\n---\n`;
    expect(await read(text)).toEqual([`{"in":${json}}\n`]);
  });

  test("each document is a root, and adds nothing to names", async () => {
    const config = "files: s.yml\ncases: .\ninput: a";
    const open = async (text: string, more = "") =>
      (await openLab(config + more, { "s.yml": text })).cases;
    const both = await open("---\na: x\n---\n# empty\n---\na: y\n...\n");
    expect(both.map(({ place }) => place?.line)).toEqual([2, 6]);
    expect(both[1].name).toBe((await open("a: y"))[0].name);
    await expect(open("a: x\n---\n[y]")).rejects.toThrow("s.yml:3: no case in this document");
    expect(await open("a: x\n---\n[y]", "\nskip: s/1/*")).toHaveLength(1);
  });

  test.each(["\n", "\r\n"])("aligned brackets and tabs change no scalar (%j)", async (end) => {
    const text = `tests:
  - in: [
      {a: "x,\ty",\tb: p\tq}
    ]
  - in: |  # first line
      }
      ]
        ],\tz
  - in: >-
      a
      }
  - in: {
      c: 'x
       ]'
    }`;
    expect(await read(text.replaceAll("\n", end))).toEqual(
      [[{ a: "x,\ty", b: "p\tq" }], "}\n]\n  ],\tz\n", "a }", { c: "x ]" }].map(
        (value) => `${JSON.stringify({ in: value })}\n`,
      ),
    );
  });

  test("a YAML file that is valid JSON keeps its spelling", async () => {
    expect(await read('{"tests": [{"in": "\\u00e9"}]}')).toEqual(['{"in":"\\u00e9"}\n']);
  });

  test.each([
    ["- <<: *a\n  x: 2", "s.yml:6: no input"],
    ["- <<:\n    in: 1\n  in: 2\n- *a", "s.yml:9: no input"],
    ["- in: 1\n  in: 2", 's.yml:7: duplicate key "in"'],
    ["- in: !!str 1", "s.yml:6: tags such as !!str aren't supported"],
    ["- in: &r [*r]", "s.yml:6: unknown anchor *r"],
    ["- <<: 1", "s.yml:6: << needs a map"],
    ["- in: a: b", "s.yml:6: invalid YAML: unexpected second colon"],
    ["- in: 1\n---\ntests: [*a]", "s.yml:8: unknown anchor *a"],
    ["- in: 1\n---\nother: [1]", "s.yml:8: no cases under tests here"],
    ["- in: [\n    1\n  ]\n- in: a: b", "s.yml:9: invalid YAML: unexpected second colon"],
  ])("%j is refused with its line", async (yaml, message) => {
    await expect(read(`a: &a\n  x: 1\n  y: 2\n\ntests:\n${yaml}`)).rejects.toThrow(message);
  });

  test.each([".inf", "-.inf", ".nan", "010"])(
    "%s is refused only where it is used",
    async (odd) => {
      const text = `tests:\n- {in: 1, note: ${odd}}\n- name: odd\n  in:\n  - 1\n  - ${odd}`;
      await expect(read(text)).rejects.toThrow("s.yml:6: JSON has no number ");
      expect(await read(text, "name: name\nskip: s/odd-*")).toEqual(['{"in":1}\n']);
    },
  );

  test("aliases can't multiply a file past the size limit", async () => {
    const levels = Array.from({ length: 40 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`);
    const text = [`a0: &a0 ${"x".repeat(1000)}`, ...levels].join("\n");
    await expect(read(text)).rejects.toThrow(`the file exceeds ${LIMITS.suite_bytes} bytes`);
  });
});

describe("JSON Lines", () => {
  const read = (text: string) => inputsOf('lines: json\ncases: "[]"\ninput: [in]', "s.jsonl", text);

  test("has a case on each line, even if there is only one", async () => {
    expect(await read('{"in": 1.0}')).toEqual(['{"in":1.0}\n']);
    expect(await read('\ufeff# a\r\n{"in": 1}\r\n\r\n{"in": 2}\r\n')).toHaveLength(2);
  });

  test.each([
    ['{"in": 1}\n\n{"in": 2}, {"in": 3}', "s.jsonl:3: this line isn't one JSON value"],
    ['# a\n{"in": 1}\n\n{}', "s.jsonl:4: no input"],
  ])("%j is refused with its line", async (text, message) => {
    await expect(read(text)).rejects.toThrow(message);
  });
});

describe("a table", () => {
  const NAMED = 'lines: csv\ncases: "[]"\ninput: [a, b]';

  test.each([
    'a,b\n1E10,"x,""y""\n#z"\n"#f",\n',
    '\ufeff# a; b; c\r\na;b\r\n\r\n1E10;"x,""y""\r\n#z"\r\n"#f";\r\n;\r\n',
    'sep=;\n"b"; a ;\n"x,""y""\n#z";"1E10";\n;#f;',
    Buffer.from('\ufeffa\tb\n1E10\t"x,""y""\n#z"\n"#f"\t', "utf16le"),
  ])("%j has the same cases", async (text) => {
    expect(await inputsOf(NAMED, "s.csv", text)).toEqual([
      '{"a":"1E10","b":"x,\\"y\\"\\n#z"}\n',
      '{"a":"#f","b":""}\n',
    ]);
  });

  test.each([
    ["csv", "a\nb;c\n", ["a", "b;c"]],
    ["csv", 'a,1\n"",""\n,\n', ["a", ""]],
    ["tsv", '"a"\t1\nb,c\t2', ['"a"', "b,c"]],
    ["tsv", '"a\t1\nb"\t2', ['"a', 'b"']],
    ["tsv", '"a ""b"""\t1\nc\t2', ['a "b"', "c"]],
    ["tsv", '"a"\t"1"', ["a"]],
  ])("with indexes, the %s %j has no header and the inputs %j", async (lines, text, inputs) => {
    expect(await inputsOf(`lines: ${lines}\ncases: "[]"\ninput: "[0]"`, "s", text)).toEqual(inputs);
  });

  test("has its comments and empty rows counted, without a warning", async () => {
    const lab = await openLab(`files: s.csv\n${NAMED}`, { "s.csv": "#\na,b\n# fff\n1,2\n,\n\n" });
    expect(lab).toMatchObject({ commentRows: 2, unusedEntries: 1, warnings: [] });
  });

  const firstCells = (lines: string, text: string, more = "") =>
    inputsOf(`lines: ${lines}\ncases: "[]"\ninput: "[0]"\n${more}`, "s", text);

  test.each([
    ["csv", "a,1\n#f00,2", 2, ["a", "#f00"]],
    ["csv", 'a;1\n#f00;"2\n3"', 2, ["a", "#f00"]],
    ["csv", "#f00,1\n#800,2", 1, ["#f00", "#800"]],
    ["csv", "a,1\n#,2", 2, ["a", "#"]],
    ["csv", "#f00,1\na,2", 1, ["#f00", "a"]],
    ["csv", "a,1\n# b,2", 2, ["a", "# b"]],
    ["csv", "a;1\n##null##;2", 2, ["a", "##null##"]],
    ["csv", "a\n#b", 2, ["a", "#b"]],
    ["tsv", "#f00\t1\na\t2", 1, ["#f00", "a"]],
    ["tsv", "a\t1\n# b\t2", 2, ["a", "# b"]],
  ])("the %s %j is refused until it sets comments", async (lines, text, line, inputs) => {
    await expect(firstCells(lines, text)).rejects.toThrow(`s:${line}: this row starts with #`);
    expect(await firstCells(lines, text, "comments: false")).toEqual(inputs);
  });

  test("may have a header that starts with #, once it sets comments", async () => {
    const open = (more: string) =>
      splitLab(`files: s.csv\n${NAMED}\n${more}`, { "s.csv": "#,a,b\n1,x,y\n" });
    await expect(open("")).rejects.toThrow(/s\.csv:1: .*"comments: false" .* the header/);
    expect(Object.keys(await open("comments: false"))).toHaveLength(1);
  });

  test.each([
    ["csv", "# Sizes\na,1\n#EOF\n#one, two, three", ""],
    ["csv", "#code,size\na,1\n# b,2\n##,3", "comments: true"],
    ["csv", "a\n#b", "comments: true"],
    ["tsv", "# a, b\na\t1", ""],
    ["tsv", "#b\t1\na\t2", "comments: true"],
  ])("the %s %j has only comments beside its case", async (lines, text, more) => {
    expect(await firstCells(lines, text, more)).toEqual(["a"]);
  });

  test.each([
    ['"a\r\nb",1\n"c\rd",2\n', ["a\r\nb", "c\rd"]],
    ['"a\r\nb",1\r\n"c\nd",2\r\n', ["a\r\nb", "c\nd"]],
    ['"a\r\nb",1\r\nc,2', ["a\nb", "c"]],
  ])("a cell keeps its CR LF unless all lines have one: %j", async (text, inputs) => {
    expect(await firstCells("csv", text)).toEqual(inputs);
  });

  test.each([
    ["csv", "[b, c]", 'a,b,c\nx,"1,2","say ""y"""', '"1,2","say ""y"""\n'],
    ["csv", "[b, c]", 'a;b;c\nx;"1\n2";"y;z"', '"1\n2",y;z\n'],
    ["csv", "[b]", 'a,b\nx,"1,2"', "1,2\n"],
    ["tsv", "[b, c]", 'a\tb\tc\nx\t1,2\t5"', '1,2\t5"\n'],
  ])("in %s, %s quotes only CSV cells that need it: %j", async (lines, cells, text, line) => {
    const config = `files: s\nlines: ${lines}\ncases: "[]"\ninput: a\nexpected: ${cells}`;
    expect(await splitLab(config, { s: text })).toEqual({ "s/#": ["x", line] });
  });

  test("has a line of expected cells, in which tolerance applies", async () => {
    const config = 'files: s.csv\nlines: csv\ncases: "[]"\ninput: a\nexpected: [b, c]';
    const files = { "s.csv": "a;b;c\nx;1.5;2" };
    expect(await splitLab(config, files)).toEqual({ "s/#": ["x", "1.5,2\n"] });
    const lab = writeLab(`${config}\ntolerance: abs=0.01`, files);
    expect((await examineSuite(lab, "echo 1.5001,2")).outcomes).toEqual(["passed"]);
  });

  test.each([
    [NAMED, 'a,b\n"1\n2",3\n4', "s.csv:4: this row has 1 cell, but the header has 2"],
    [NAMED, "a,b\n1,2\n1,2,3", "s.csv:3: this row has 3 cells"],
    [NAMED, 'a,b\n1,2\n"3,4', "s.csv:3: a quote must enclose its whole cell"],
    [NAMED, "Title,\na,b\n1,2", "s.csv:1: the first row must name the columns"],
    [NAMED, "a,b,a\n1,2,3", "s.csv:1: two columns are named a"],
    [NAMED, "a,b;c\nd,e;f", 's.csv:1: the separator may be "," or ";"'],
    [NAMED.replace("b]", '"[1]"]'), "a,b", "selected both by name and by index"],
    [`${NAMED}\nsections: {x: {}, y: {input: "[0]"}}`, "a,b", "sections x and y read s.csv"],
    ['cases: "[]"\ninput: a', "a,b", 'not a JSON document; add "lines: csv" to lab.yaml'],
  ])("%j with %j is refused", async (config, text, message) => {
    await expect(inputsOf(config, "s.csv", text)).rejects.toThrow(message);
  });
});
