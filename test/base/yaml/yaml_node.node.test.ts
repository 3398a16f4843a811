import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { readYaml, type YamlNode } from "../../../src/base/yaml/yaml_node.ts";

function plain(node: YamlNode): unknown {
  if (node.kind === "text") return node.text;
  if (node.kind === "list") return node.items.map(plain);
  return Object.fromEntries([...node.entries].map(([key, value]) => [key, plain(value)]));
}

test.each([
  [
    "a closing bracket below its key",
    "a: [\n  1, # one\n]\nb: {\n  c: 2\n}",
    { a: ["1"], b: { c: "2" } },
  ],
  [
    "such a bracket beside a block scalar",
    "a: [\n  1\n]\nb: |\n  }\n  x\n  ]\n",
    { a: ["1"], b: "}\nx\n]\n" },
  ],
  ["tabs between fields", "a:\n  - {b:\t1,\tc: 'x\ty'}", { a: [{ b: "1", c: "x\ty" }] }],
  ["control characters", "a: x\u0081y\nb: '\u001b😀'", { a: "x\u0081y", b: "\u001b😀" }],
  ["empty values", "a:\nb: {c: , 'd':}", { a: "", b: { c: "", d: "" } }],
  ["aliases", "a: &x [1, &y 2]\nb: *x\nc: *y", { a: ["1", "2"], b: ["1", "2"], c: "2" }],
  [
    "a byte order mark and CRLF",
    "\ufeff---\r\na: |\r\n  x\r\nb: true\r\n",
    { a: "x\n", b: "true" },
  ],
])("a layout may have %s", (_, text, value) => {
  expect(plain(readYaml("t.ksy", text))).toEqual(value);
});

test("aliases of aliases count as copies", () => {
  const lines = (count: number, of: (before: string) => string) =>
    Array.from({ length: count }, (_, i) => `a${i + 1}: &a${i + 1} [${of(`*a${i}`)}]\n`).join("");
  const read = (text: string) => () => readYaml("t.ksy", `a0: &a0 1\n${text}`);
  expect(read(lines(30, (alias) => `${alias}, ${alias}`))).toThrow("more than 200000 values");
  expect(read(lines(70, (alias) => alias))).toThrow("nested more than 64 deep");
});

// Users' layouts were written for the slower, more lenient `yaml` package, so Assay's parser must
// agree with it.
test.each(globSync("conformance/**/*.ksy"))(
  "%s parses as with the yaml package, however it is spaced",
  (file) => {
    const text = readFileSync(file, "utf8");
    const tabbed = text.replaceAll(", ", ",\t");
    const broken = text.replace(/^(meta: \{)(.*)\}$/m, "$1\n  $2\n}");
    for (const variant of [text, tabbed, broken, text.replaceAll("\n", "\r\n")]) {
      expect(plain(readYaml(file, variant))).toEqual(parse(variant, { schema: "failsafe" }));
    }
  },
);

test.each([
  ["a:\n  b: 'one\ntwo'\n", "3: invalid YAML: this line is inside ' '; indent it more"],
  ["a:\n  b: 'it''s\ntwo' # c\n", "3: invalid YAML: this line is inside ' '; indent it more"],
  ['a:\n  b: "\\"one\ntwo"', '3: invalid YAML: this line is inside " "; indent it more'],
  ["a:\n  b: 'one\nc: 2\n", "2: invalid YAML: this ' has no closing '"],
  ["a:\n  b: 'one\nc: 'two'\n", "2: invalid YAML: this ' has no closing '"],
  ["a:\n  b: 'one\nc: '#two'\n", "2: invalid YAML: this ' has no closing '"],
])("the quote in %j is called unclosed only if it is", (text, message) => {
  expect(() => readYaml("t.ksy", text)).toThrow(`t.ksy:${message}`);
});
