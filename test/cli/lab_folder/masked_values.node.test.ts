import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { examine } from "./all_formats.ts";
import { writeLab } from "./input_lab.ts";

/** Tests that a custom lab's reports mask the uncompared values, and show the rest. */

type Pair = readonly [expected: string | Uint8Array, actual: string | Uint8Array];

/** Writes a lab with a case for each pair, and returns it with a program that prints the outputs. */
function labOf(options: string, extension: string, pairs: readonly Pair[]) {
  const files = pairs.flatMap(([expected, actual], i) => [
    [`${i}.in`, `${i}`],
    [`${i}.${extension}`, expected],
    [`${i}.printed`, actual],
  ]);
  const config = `input: "*.in"\nexpected: "*.${extension}"\n${options}`;
  const lab = writeLab(config, Object.fromEntries(files));
  return [lab, `read -r name; cat '${lab}'/"$name".printed`] as const;
}

const examinePair = (options: string, extension: string, ...pair: Pair) =>
  examine(...labOf(options, extension, [pair]));

/** Records the first output of each pair in a lab of flags, and examines the second. */
async function examineFlags(options: string, pairs: readonly Pair[]) {
  const outputs = pairs.flatMap((pair, i) => pair.map((bytes, side) => [`${i}.${side}`, bytes]));
  const table = pairs.map((_, i) => `${i}\tcase-${i}\n`).join("");
  const files = { "cases.tsv": table, ...Object.fromEntries(outputs) };
  const lab = writeLab(`output: stdout\n${options}`, files);
  const reference = script(temporaryFolder(), "right.sh", `cat '${lab}'/"$1".0`);
  const { code, stderr } = await runCli(["record", "--lab", lab, "--program", reference]);
  expect(code, stderr).toBe(0);
  return examine(lab, `cat '${lab}'/"$1".1`);
}

/** A counted list of sessions with an ignored token. Each field is a type and a name. */
function sessionLayout(fields: readonly string[]): string {
  const seq = fields.map((field) => {
    const [type, id] = field.split(" ");
    return { id, type, ...(id === "token" && { "-assay-ignore": "random" }) };
  });
  return `meta: {id: s, encoding: UTF-8}
seq: [{id: n, type: u1}, {id: sessions, type: session, repeat: expr, repeat-expr: n}]
types: {session: {seq: ${JSON.stringify(seq)}}}
`;
}

describe("a planted token", () => {
  const record = (token: string, n: number) => ({ user: "ann", token, quota: n, tags: ["a"] });
  const FORMATS: Record<string, [options: string, print: (tokens: string[]) => string]> = {
    json: [
      'ignore: [token, "items[].token"]',
      ([token = "", ...others]) =>
        `${JSON.stringify({ ...record(token, 0), items: others.map(record) }, null, 1)}\n`,
    ],
    jsonl: [
      'ignore: ["line[].token"]',
      (tokens) => tokens.map((token, n) => `${JSON.stringify(record(token, n))}\n`).join(""),
    ],
    csv: [
      "ignore: [token]",
      (tokens) => `user,token,quota\n${tokens.map((token, n) => `ann,${token},${n}\n`).join("")}`,
    ],
    log: [
      "ignore: [token=]",
      (tokens) => tokens.map((token, n) => `login ann token=${token} quota=${n}\n`).join(""),
    ],
  };
  const editLines =
    (edit: (lines: string[], at: number) => string[]) => (text: string, n: number) => {
      const lines = text.split(/(?<=\n)/);
      return edit(lines, n % lines.length).join("");
    };
  type Damage = (text: string, n: number, token: string) => string | Uint8Array;
  const COPYING_DAMAGES: Damage[] = [
    (text, _, token) => text.replace("ann", `Bearer ${token}`),
    (text, _, token) => text.replace("quota", token),
  ];
  const DAMAGES: Damage[] = [
    ...COPYING_DAMAGES,
    (text) => text.replaceAll("token", "Token"),
    (text) => text.replace("token", "session"),
    (text) => text.replace("ann", "bob"),
    (text, n) => text.slice(0, n % text.length),
    (text, _, token) => `${text}debug: got ${token}\n`,
    (text, _, token) => `${token}\n${text}`,
    (text) => text + text,
    (text) => `[${text}]`,
    (text) => `{"data": ${text}}`,
    (text) => JSON.stringify(text),
    (text) => text.replaceAll('"', "'").replaceAll(",", ";"),
    (text) => text.replace(/,\s*"quota"|,(?=\d)| (?=quota)/, " x "),
    (text) => text.replaceAll("\n", "\r\n").replace("ann", "bob"),
    (text) => `\ufeff${text}`,
    (text) => `\0${text}`,
    (text) => Buffer.from(`\ufeff${text.replace("ann", "bob")}`, "utf16le"),
    () => "",
    () => "error: no such user\n",
    editLines((lines, at) => lines.toSpliced(at, 1)),
    editLines((lines, at) => lines.toSpliced(at, 0, "\n", "done\n")),
    editLines((lines, at) => lines.with(at, `[${lines[at]?.trim()}]\n`)),
    editLines((lines) => lines.toReversed()),
    editLines((lines) => lines.toSpliced(-2, 2, ...lines.slice(-2).toReversed())),
    (_, __, token) => `error: refused ${token}\n`,
  ];
  const token = fc.stringMatching(/^[Q-Z]{5}[1-9][Q-Z]{5}[1-9][Q-Z]{4}$/);
  const tokens = fc.uniqueArray(token, { minLength: 8, maxLength: 8 });

  // A part of a token is a leak too, and so are its bytes in hex.
  const leak = /[Q-Z]{3}[1-9][Q-Z]{2}|(5[1-9a]){3}3[1-9](5[1-9a]){2}/;

  async function drawPairs(extension: string): Promise<Pair[]> {
    const [, print] = FORMATS[extension];
    const samples = await fc.sample(
      fc.tuple(tokens, fc.nat(9999), fc.boolean()),
      2 * DAMAGES.length,
    );
    return samples.map(([all, n, isFresh], i): Pair => {
      const printed = isFresh ? all.slice(4) : all.slice(0, 4);
      const damage = DAMAGES[i % DAMAGES.length];
      return [print(all.slice(0, 4)), damage(print(printed), n, printed[0])];
    });
  }

  function expectNoLeak(reports: Record<string, string>): void {
    expect(JSON.parse(reports.json).totals.failed).toBeGreaterThan(1.5 * DAMAGES.length);
    const lines = Object.values(reports).join("\n").split("\n");
    expect(lines.filter((line) => leak.test(line))).toEqual([]);
  }

  test.each(Object.keys(FORMATS))("in damaged %s is in no report", async (extension) => {
    const [options] = FORMATS[extension];
    expectNoLeak(await examine(...labOf(options, extension, await drawPairs(extension))));
  });

  test.each(Object.keys(FORMATS))("in damaged %s is in no report of --cross", async (extension) => {
    const pairs = await drawPairs(extension);
    // Each program is the damaged one in half of the cases, and the lab has no expected output.
    const outputs = pairs.flatMap((pair, i) =>
      (i < DAMAGES.length ? pair : pair.toReversed()).map((text, side) => [`${i}.${side}`, text]),
    );
    const table = pairs.map((_, i) => `${i}\tcase-${i}\n`).join("");
    const config = `output: stdout\n${FORMATS[extension][0]}`;
    const lab = writeLab(config, { "cases.tsv": table, ...Object.fromEntries(outputs) });
    const other = script(temporaryFolder(), "other.sh", `cat '${lab}'/"$1".1`);
    expectNoLeak(await examine(lab, `cat '${lab}'/"$1".0`, ["--cross", "--program", other]));
  });

  test.each(Object.keys(FORMATS))(
    "in damaged, compressed %s is in no report",
    async (extension) => {
      const pairs = (await drawPairs(extension))
        .map(([expected, actual]): Pair => [gzipSync(expected), gzipSync(actual)])
        // A token that is copied into a compared field can be found only in text.
        .filter((_, i) => !COPYING_DAMAGES.includes(DAMAGES[i % DAMAGES.length]));
      const [plain] = await drawPairs(extension);
      const stored = gzipSync(plain[0], { level: 0 });
      pairs.push([stored, plain[1]], [stored, stored.subarray(0, -9)], [stored, ""]);
      expectNoLeak(await examineFlags(FORMATS[extension][0], pairs));
    },
  );

  test.each([
    ["u1 user", "strz token", "u1 hits"],
    ["strz token", "u1 user", "u1 hits"],
    ["u1 user", "u1 hits", "strz token"],
  ])("in a damaged layout of %s, %s and %s is in no report", async (...fields) => {
    const print = (tokens: string[], count = tokens.length) => {
      const rows = tokens.map((token, n) =>
        fields.map((field) => (field === "strz token" ? `${token}\0` : String.fromCharCode(n + 1))),
      );
      return String.fromCharCode(count) + rows.flat().join("");
    };
    const damages: ((tokens: string[], n: number) => string)[] = [
      (tokens) => print([...tokens, tokens[0]]),
      (tokens, n) => print(tokens.toSpliced(n % 4, 1)),
      (tokens) => print(tokens, 3),
      (tokens) => print(tokens, 5),
      (tokens) => print([...tokens, tokens[0]], 4),
      (tokens) => print(tokens.slice(1), 4),
      (tokens, n) => print(tokens).slice(0, n % 70),
      (tokens, n) => print(tokens).slice(0, n % 70) + print(tokens).slice((n % 70) + 1),
      (tokens) => print(tokens).replaceAll("\0", ""),
      (tokens) => print(tokens).replace("\x02", "\x09"),
      (tokens) => print(tokens) + tokens[0],
      (tokens) => tokens[0] + print(tokens),
    ];
    const samples = await fc.sample(fc.tuple(tokens, fc.nat(9999)), 5 * damages.length);
    const pairs = samples.map(([all, n], i): Pair => {
      // In some cases, the layout leaves the end of both outputs unread.
      const [expected, actual] = i % 5 === 0 ? [all[0], all[4]] : ["", ""];
      const damage =
        i % 10 === 0 ? (tokens: string[]) => print(tokens) : damages[i % damages.length];
      return [print(all.slice(0, 4)) + expected, damage(all.slice(4), n) + actual];
    });
    const [lab, program] = labOf("", "bin", pairs);
    write(lab, "layout.ksy", sessionLayout(fields));
    expectNoLeak(await examine(lab, program));
  });
});

const LONG = "x ".repeat(2500);
const EXPLANATION = "assay diff shows the files as they are";

test.each<[string, string, string, string, string, string[]]>([
  [
    "an object that has no ignored field",
    "ignore: [r.t]",
    "json",
    '{"r":{"a":[],"t":{"x":1}}}',
    '{"r":{"a":[{"id":"abcd1234"}],"t":2}}',
    ['expected  {"r":{"a":[],"t":***}}', 'not expected: {"id":"abcd1234"}'],
  ],
  [
    "the chosen field",
    "only: [n]",
    "json",
    '{"n":1,"t":"PRIVATE"}',
    '{"n":2,"t":"PRIVATE"}\ndone',
    ['output    {"n":2,"t":***}', "line[1].n is 2, expected 1"],
  ],
  [
    "the text around a recurring value",
    "ignore: [t]",
    "json",
    '{"t":"PRIVATE-old","a":"none"}',
    '{"t":"PRIVATE-new","a":"Bearer PRIVATE-new!"}',
    ['a is "Bearer ***!", expected "none"'],
  ],
  [
    "a short value that recurs",
    "ignore: [t]",
    "json",
    '{"t":"seven77","a":"x"}',
    '{"t":"seven77","a":"a seven77"}',
    ['a is "a seven77"'],
  ],
  [
    "a wrong value that equals an ignored one",
    "ignore: [t]",
    "json",
    '{"t":"2020-01-01","a":"2020-01-02"}',
    '{"t":"2020-01-01","a":"2020-01-01"}',
    ['a is "2020-01-01", expected "2020-01-02"', '{"t":***,"a":"2020-01-01"}'],
  ],
  [
    "why two values look alike",
    "ignore: [t]",
    "json",
    '{"t":"PRIVATE-old","a":"a PRIVATE-old"}',
    '{"t":"PRIVATE-new","a":"a PRIVATE-new"}',
    ['a is "a ***", expected "a ***"', EXPLANATION],
  ],
  [
    "the end of a long value",
    "ignore: [t]",
    "json",
    `{"t":"PRIVATE${LONG}PRIVATE","a":"${LONG}"}`,
    `{"t":1,"a":"${LONG}PRIVATE${LONG}PRIVATE end"}`,
    ['x x *** end"'],
  ],
  [
    "a compared field with an ignored one's name",
    "ignore: [a.id]",
    "json",
    '{"a":{"id":"PRIVATE"},"b":{"id":1}}',
    '{"a":{"id":"PRIVATE"},"b":{"id":2}}',
    ['{"a":{"id":***},"b":{"id":2}}'],
  ],
  [
    "the compared words of invalid JSON",
    "ignore: [t]",
    "json",
    '{"id":"abcd1234","t":"PRIVATE11"}',
    '{"id":"abcd1234","t":"PRIVATE" "x":PRIVATE99}',
    ['{"id":"abcd1234","t":*** "x":***}', `unexpected '"x"' after "***"`],
  ],
  [
    "a table's header",
    "ignore: [t]",
    "csv",
    "n,t\n1,PRIVATE\n",
    "n,t\n2,PRIVATE\n",
    ["n,t\n", "2,***"],
  ],
  [
    "a log's other words",
    "ignore: [t=, timestamps]",
    "log",
    "10:00:00 t=PRIVATE sum=abcd1234\n",
    "11:00:00 t=PRIVATE sum=abcd1235\n",
    ['line[1] is "*** t=*** sum=abcd1235", expected "*** t=*** sum=abcd1234"'],
  ],
  ["the text after a range", "ignore: [2..8]", "txt", "a PRIVATE 1", "a PRIVATE 2", ['"a *** 2"']],
  [
    "the index of an element with an ignored key",
    'ignore: ["s[].id"]',
    "json",
    '{"s":[{"id":"PRIVATE1","n":1},{"id":"PRIVATE2","n":2}]}',
    '{"s":[{"id":"PRIVATE2","n":2}]}',
    ['s[0] is missing: {"id":***,"n":1}'],
  ],
  [
    "the key of an element under only",
    'only: ["s[].n"]',
    "json",
    '{"s":[{"id":"first","n":1},{"id":"second","n":2}]}',
    '{"s":[{"id":"second","n":2}]}',
    ['s[id="first"] is missing'],
  ],
  [
    "no key that may be a secret",
    'only: ["s[].n"]',
    "json",
    '{"s":[{"id":"PRIVATE1","n":1},{"id":"PRIVATE2","n":2}]}',
    '{"s":[{"id":"PRIVATE2","n":2}]}',
    ['s[id="***"] is missing', EXPLANATION],
  ],
  [
    "which row has moved",
    "ignore: [t]",
    "csv",
    "n,t\n1,PRIVATE1\n2,PRIVATE2\n3,PRIVATE3\n",
    "n,t\n2,PRIVATE2\n1,PRIVATE1\n3,PRIVATE3\n",
    ["1 has moved: line["],
  ],
  [
    "the expected digest beside a token, and why the wrong one is masked",
    "ignore: [t]",
    "json",
    '{"t":"PRIVATE00001","a":"5d41402abc4b"}',
    '{"t":"PRIVATE00002","a":"7d793037a076"}',
    ['a is "***", expected "5d41402abc4b"', EXPLANATION],
  ],
  [
    "words that aren't long",
    "ignore: [t]",
    "json",
    '{"t":"PRIVATE1","a":""}',
    '{"t":"PRIVATE00002","a":"user_not_found 2026-03-01T10 abc1234 elevenchars twelveletter"}',
    ['a is "user_not_found 2026-03-01T10 abc1234 elevenchars ***"'],
  ],
  [
    "no token inside a longer word that the lab compares",
    "ignore: [t]",
    "json",
    '{"t":"Bearer PRIVATE1","a":"/v1/PRIVATE1 1"}',
    '{"t":"Bearer PRIVATE1","a":"/v1/PRIVATE1 2"}',
    ['a is "/v1/*** 2", expected "/v1/*** 1"'],
  ],
  [
    "no card number, but a shorter number",
    'ignore: ["t[]"]',
    "json",
    '{"t":[1,2],"a":""}',
    '{"t":[400012345678,40001234567],"a":"400012345678, 40001234567"}',
    ['a is "***, 40001234567"'],
  ],
  [
    "no value after an ignored field's name",
    "ignore: [t]",
    "json",
    '{"t":"PRIVATE","n":1}',
    "{'T': 'PRIVATE', 'n': 1}",
    ["{'T': ***, 'n': 1}"],
  ],
  [
    "no token that is a field's name",
    "ignore: [t]",
    "json",
    '{"t":"PRIVATE1","m":{"PRIVATE1":1,"b":2}}',
    '{"t":"PRIVATE1","m":{"b":2,"PRIVATE1":1}}',
    ['"***" should come before "b"'],
  ],
])("a report shows %s", async (_, options, extension, expected, actual, shown) => {
  const reports = await examinePair(options, extension, expected, actual);
  for (const text of shown) expect(reports.text).toContain(text);
  expect(JSON.stringify(reports)).not.toMatch(/PRIVATE|50524956415445/);
});

test.each(["2026-03-01", "01/Mar/2026", "20260301T100000Z", "10:00:00.123", "1772359200"])(
  "an ignored %s masks nothing else",
  async (time) => {
    const pair = [`{"t":"${time}","a":""}`, `{"t":"${time}","a":"${time} 7d793037a076"}`] as const;
    const { text } = await examinePair("ignore: [t]", "json", ...pair);
    expect(text).toContain(`a is "${time} 7d793037a076"`);
    expect(text).not.toContain(EXPLANATION);
  },
);

test.each<[string, string[], string, boolean]>([
  ["of another length", ["1.234567ms"], "LogicalExpression\n", false],
  ["of the same length", ["abcd12345"], "wxyz67890\n", true],
  ["one character longer", ["abcd12345"], "wxyz678901\n", false],
  [
    "as long as a word of a later value",
    ["abcd1234 ....", "abcd123456789"],
    "wxyz678901234\n",
    true,
  ],
  ["of 19 characters beside one of 20", ["a1".repeat(10)], `${"b2".repeat(9)}b\n`, false],
  ["of 20 characters beside one of 40", ["a1".repeat(20)], `${"b2".repeat(10)}\n`, true],
  ["with a percent sign", ["a1".repeat(20)], "wxyz6789%2Bwxyz6789%2F\n", true],
  ["that the output ends within", ["abcd12345"], "wxyz6789", true],
  ["at the end, if no ignored value has a long word", ["12"], "wxyz6789", false],
])("an unexpected word %s, beside %j: %j is masked: %s", async (_, values, output, isMasked) => {
  const expected = JSON.stringify({ t: values, n: 1 });
  const { text } = await examinePair('ignore: ["t[]"]', "json", expected, output);
  expect(text.includes(output.trim())).toBe(!isMasked);
  expect(text.includes(EXPLANATION)).toBe(isMasked);
});

test.each([
  ["different masked values", "7d793037a076", "9e107d9d372b", false],
  ["equal visible values", "wrong", "wrong", true],
])("two programs with %s: %s and %s share a report: %s", async (_, a, b, isShared) => {
  const print = (t: number, sum: string) => `{"t":"PRIVATE0000${t}","sum":"${sum}"}`;
  const [lab] = labOf("ignore: [t]", "json", [[print(1, "5d41402abc4b"), ""]]);
  const programs = [print(2, a), print(3, b)].flatMap((output, i) => [
    "--program",
    script(temporaryFolder(), `port${i}.sh`, `echo '${output}' | tr -d '\\n'`),
  ]);
  const { stdout: text } = await runCli(["exam", "--lab", lab, ...programs]);
  expect(text.match(/^MISMATCH/gm)).toHaveLength(isShared ? 1 : 2);
  expect(text.includes("give the same wrong")).toBe(isShared);
});

test("a lab of flags shows a compressed file's wrong field, and the hex rows of plain bytes", async () => {
  const gzipped = (n: number) => gzipSync(`{"t":"PRIVATE${n}","n":${n}}`, { level: 0 });
  const { json, text } = await examineFlags("ignore: [t]", [
    [gzipped(1), gzipped(2)],
    [Uint8Array.of(0, 1, 2), Uint8Array.of(0, 1, 3)],
  ]);
  expect(text).toContain("n is 2, expected 1");
  const rows = JSON.parse(json).cases.map(({ report }) => report.first_divergence.context.length);
  expect(rows).toEqual([0, 1]);
});

test.each([
  ["\x01\x01PRIVATE\0\x09", "sessions[0].hits is 9, expected 5"],
  ["\x02\x01PRIVATE\0\x05\x02PRIVATE\0\x06", "sessions[1] is there, but not expected"],
  ["\0\x01PRIVATE\0\x05", "n is 0, expected 1"],
  ["\x01\x01PRIV", "sessions[0].token"],
  ["\x01\x01PRIVATE\0", "sessions[0].hits: the dump ends here"],
])("with a layout, the report on %j says that %s", async (actual, finding) => {
  const [lab, program] = labOf("", "bin", [["\x01\x01PRIVATE\0\x05", actual]]);
  write(lab, "layout.ksy", sessionLayout(["u1 user", "strz token", "u1 hits"]));
  const reports = await examine(lab, program);
  expect(reports.text).toContain(finding);
  expect(JSON.stringify(reports)).not.toMatch(/PRIV|50524956/);
});

test("a wrongly accepted input's output says why a word is masked", async () => {
  const files = { "a.in": "a", "a.json": '{"t":1,"n":1}', "b.bad": "b" };
  const lab = writeLab('input: "*.in"\nexpected: "*.json"\nrejected: "*.bad"\nignore: [t]', files);
  const body = `grep -q a && echo '{"t":1,"n":1}' || echo '{"t":"PRIVATE1","n":"abcd1234"}'`;
  const { text } = await examine(lab, body);
  expect(text).toContain('{"t":***,"n":"***"}');
  expect(text).toContain("*** also masks");
});

test("a secret from the far end of a long log is masked", async () => {
  const log = (last: string, first = "") =>
    `start ${first}\n${"tick t=1\n".repeat(80_000)}end t=${last}\n`;
  const { text } = await examinePair("ignore: [t=]", "log", log("1"), log("PRIV.ATE", "PRIV.ATE"));
  expect(text).toContain('line[1] is "start ***"');
});

test("a nondeterministic program's token isn't named as a field that changed", async () => {
  const [lab] = labOf("ignore: [t]", "json", [['{"t":"PRIVATE0","m":{}}', ""]]);
  const reports = await examine(lab, `printf '{"t":"PRIVATE%04d","m":{"PRIVATE%04d":1}}' $$ $$`);
  expect(reports.text).toContain("nondeterministic");
  expect(reports.text).toContain("(*** masks a possible secret)");
  expect(JSON.stringify(reports)).not.toContain("PRIVATE");
});

test.each(["ignore: [t]", "only: [n]"])("with %s, an extra line is blamed", async (options) => {
  const { text } = await examinePair(options, "json", '{"n":1,"t":1}\n', '{"n":1,"t":2}\ndone\n');
  expect(text).toContain("byte 14: line[2] is there, but not expected: done");
});

test("masking moves no offset", async () => {
  const pair = [
    '{"t":"PRIVATE-1","a":"PRIVATE-1 x"}',
    '{"t":"PRIVATE-22","a":"PRIVATE-1 y"}',
  ] as const;
  const { json } = await examinePair("ignore: [t]", "json", ...pair);
  expect(JSON.parse(json).cases[0].report.first_divergence.offset).toBe(pair[1].indexOf("y"));
});

test("a binary format keeps its placeholders, and says why", async () => {
  const cbor = (token: string, list: string) =>
    Buffer.from(`\xa2\x61t\x67${token}\x61a${list}`, "latin1");
  const pair = [cbor("PRIVATE", "\x80"), cbor("SECRETS", "\x81\xa1\x61x\x01")] as const;
  const reports = await examinePair("ignore: [t]", "cbor", ...pair);
  expect(reports.text).toContain("a[0] is there, but not expected: {...}");
  expect(reports.text).toContain("some values are hidden, because");
  expect(JSON.stringify(reports)).not.toMatch(/PRIVATE|SECRETS|505249|534543/);
});

test("a lab of flags is masked too, also with --cross, but assay diff isn't", async () => {
  const lab = writeLab('ignore: ["s[].t"]\noutput: stdout', { "cases.tsv": "--x\tone\n" });
  const folder = temporaryFolder();
  const [right, wrong] = ['{"s":[]}', '{"s":[{"t":"PRIVATE","n":1}]}'];
  const reference = script(folder, "right.sh", `echo '${right}'`);
  await runCli(["record", "--lab", lab, "--program", reference]);
  for (const more of [[], ["--cross", "--program", reference]]) {
    const reports = await examine(lab, `echo '${wrong}'`, more);
    expect(reports.text).toContain('{"t":***,"n":1}');
    expect(reports.text).not.toContain("  output  ");
    expect(JSON.stringify(reports)).not.toMatch(/PRIVATE|50524956415445/);
  }
  const files = [join(lab, "golden/one.bin"), write(folder, "wrong.json", wrong)];
  expect((await runCli(["diff", ...files, "--lab", lab])).stdout).toContain("PRIVATE");
});

describe.each([
  ["an exam", false],
  ["--cross", true],
])("in %s, a known-failing list", (_, isCross) => {
  async function examineWith(entry: string, ...more: string[]) {
    const output = (n: number) => `echo '{"t":"PRIVATE1","m":{"PRIVATE1":${n}}}'`;
    const lab = writeLab("ignore: [t]\noutput: stdout", { "cases.tsv": "--x\tone\n" });
    const folder = temporaryFolder();
    const right = ["--program", script(folder, "right.sh", output(1))];
    await runCli(["record", "--lab", lab, ...right]);
    const list = write(folder, "known.txt", entry);
    const options = ["--known-failing", list, ...(isCross ? ["--cross", ...right] : []), ...more];
    const reports = await examine(lab, output(2), options);
    const { outcome } = JSON.parse(reports.json).cases[0];
    return { reports, outcome, list: readFileSync(list, "utf8") };
  }

  test("is matched against the unmasked path", async () => {
    const { reports, outcome } = await examineWith("one m.PRIVATE1\n");
    expect(outcome).toBe("known-failing");
    expect(JSON.stringify(reports)).not.toContain("PRIVATE");
    expect((await examineWith("one m.PRIVATE2\n")).outcome).toBe("failed");
  });

  test.each([
    ["", /one\n$/],
    ["one other\n", /one \*\n$/],
  ])("with %j gets no masked field from an update", async (entry, updated) => {
    const { reports, list } = await examineWith(entry, "--update-known-failing");
    expect(list).toMatch(updated);
    expect(JSON.stringify([reports, list])).not.toContain("PRIVATE");
  });
});

test("--cross asks for event logs only if the lab compares every value", async () => {
  const body = (n: number) =>
    `case $* in *--events) echo PRIVATE${n};; --x) echo '{"t":1,"n":${n}}';; *) exit 2;; esac`;
  const other = ["--cross", "--program", script(temporaryFolder(), "other.sh", body(1))];
  const cross = (options: string) =>
    examine(writeLab(`output: stdout\n${options}`, { "cases.tsv": "--x\tone\n" }), body(2), other);
  expect((await cross("")).text).toContain("PRIVATE2");
  expect(JSON.stringify(await cross("ignore: [t]"))).not.toMatch(/PRIVATE|--events/);
});
