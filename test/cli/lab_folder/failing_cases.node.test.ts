import { expect, test } from "vitest";
import { script, temporaryFolder, write } from "../support.ts";
import { examine } from "./all_formats.ts";
import { writeLab } from "./input_lab.ts";
import { NAIVE, PLURALS, secretLab } from "./suite_lab.ts";

/** Tests how the reports of a lab of inputs show a failing case. */

test("each kind of failure shows its place, its title and its sides", async () => {
  const { text, junit, markdown, tap } = await examine(writeLab(...PLURALS), NAIVE);
  expect(text).toMatch(/^3 of 5 cases failed: [^;]*\n/);
  const failures = [
    "  where     odd.json:2\n  title     A vowel changes\n  input     foot\n  expected  feet\n  output    foots\nMISMATCH",
    "  input     leaf\n  expected  leaves\nrejected: ",
    "  where     odd.json:5\n  input     r2d2\n  output    r2d2s\naccepted: ",
  ];
  for (const report of [text, junit, markdown])
    for (const lines of failures) expect(report).toContain(lines);
  expect(text).toContain("  where     odd.json:3\n  title     Ends in <F> & so on\n");
  expect(tap).toContain('- "  expected  leaves"');
  expect(text).not.toMatch(/ {2}(besides|actual) /);
});

test("a side that is long or binary stays out of the log, and the other differences stay in", async () => {
  const long = JSON.stringify({ a: 1, b: 2, pad: "é".repeat(300) });
  const files = { "a.in": Uint8Array.of(0, 255), "a.out": long };
  const lab = writeLab('input: "*.in"\nexpected: "*.out"', files);
  const { text, html } = await examine(lab, `echo '{"a":0,"b":0}'`);
  expect(text).toContain('  where     a.in\n  output    {"a":0,"b":0}\nMISMATCH');
  expect(text).toContain("besides   b is 0, expected 2");
  expect(html).toMatch(/<pre>\{"a":1,"b":2,"pad":"é{150,200}\.\.\.<\/pre>/);
});

test.each([
  ["a wrong value", "ignore: [token]", [], '{"n": 7, "token": "SECRET"}'],
  ["only", "only: [n]", [], '{"n": 7, "token": "SECRET"}'],
  ["a flag", "", ["--ignore=token"], '{"n": 7, "token": "SECRET"}'],
  ["another type", "ignore: [token]", [], '[{"token": "SECRET"}]'],
  ["invalid JSON", "ignore: [token]", [], '{"token": "SECRET", "n": 7'],
])("no report quotes a field that isn't compared: %s", async (_, options, flags, output) => {
  const reports = await examine(writeLab(...secretLab(options)), `echo '${output}'`, flags);
  expect(reports.text).toContain("0 passed, 3 failed");
  expect(reports.text).toContain("gave the same output");
  expect(JSON.stringify(reports)).not.toMatch(/SECRET|534543524554/);
});

test("ignoring order and spelling, or allowing a tolerance, hides nothing", async () => {
  const lab = writeLab(...secretLab("ignore: [member order, value spelling]\ntolerance: abs=0.1"));
  const { text } = await examine(lab, `echo '{"n": 7}'`);
  expect(text).toContain('  expected  {"n":1,"token":"SECRET"}\n  output    {"n": 7}\n');
  expect(text).toContain("gave the same output, which begins");
});

test("alerts point to a case's line only if its file is in the workspace", async () => {
  const lab = writeLab(...PLURALS);
  const alertsOf = (sarif: string) => JSON.parse(sarif).runs[0].results;
  const inside = await examine(lab, NAIVE);
  expect(inside.github).toMatch(/^::error title=[^\n]*,file=suite\/odd.json,line=2::/);
  expect(alertsOf(inside.sarif)[2].locations[0].physicalLocation).toMatchObject({
    artifactLocation: { uri: "suite/odd.json" },
    region: { startLine: 5, endLine: 5 },
  });
  const outside = await examine(lab, NAIVE, [], temporaryFolder());
  expect(outside.github).not.toContain("file=");
  expect(alertsOf(outside.sarif)[2].locations[0].physicalLocation.region.startLine).toBe(1);
});

test("a known failure's comment is its reason", async () => {
  const list = write(
    temporaryFolder(),
    "known.txt",
    "odd/ends-* # Bug <12>\nodd/a-*\nodd/*-invalid",
  );
  const { junit, tap, html } = await examine(writeLab(...PLURALS), NAIVE, [
    "--known-failing",
    list,
  ]);
  expect(junit).toContain('<skipped message="Bug &lt;12&gt;"/>');
  expect(junit).toMatch(/<skipped message="mismatch at .*listed as known to fail"\/>/);
  expect(tap.match(/# TODO .*/g)).toEqual([
    "# TODO known failing",
    "# TODO Bug <12>",
    "# TODO known failing",
  ]);
  expect(html).toContain("<b>40%</b>");
  expect(html).toContain("Bug &lt;12&gt;");
  expect(html).toContain('class="verdict match"');
});

test("a cross exam names its cases by title, shows their inputs, and has no scores", async () => {
  const other = script(temporaryFolder(), "other.sh", 'printf %s "$(cat)"s');
  const { markdown, html } = await examine(writeLab(...PLURALS), NAIVE, [
    "--cross",
    "--program",
    other,
  ]);
  expect(markdown).toContain("| `Ends in <F> & so on` | `leaf` | `failed` |");
  expect(html).toContain('<th scope="row">Ends in &lt;F&gt; &amp; so on</th><td>leaf</td>');
  expect(markdown).not.toContain("%");
});

test("every format counts the cases that --skip drops", async () => {
  const more = ["--skip", "odd/*", "--scenario", "*d*"];
  const { stderr: _, json, sarif, ...texts } = await examine(writeLab(...PLURALS), NAIVE, more);
  for (const text of Object.values(texts)) expect(text).toMatch(/3 (cases )?left out/);
  for (const text of [json, sarif]) expect(text).toContain('"left_out": 3');
  expect(texts.html).toContain("only the cases that match *d*, and leave out 3 more cases");
  expect(texts.markdown).toContain("only the cases that match `*d*`");
  expect(texts.html).not.toContain("specification");
});

test("a case without a title of its own is labelled with its input, and its file", async () => {
  const words = (...titles: string[]) =>
    JSON.stringify(titles.map((title, i) => ({ title, word: `w${i}`, plural: "" })));
  const lab = writeLab(PLURALS[0].replace("\nrejected: invalid", ""), {
    "a.json": words("own", "shared", "twin", "twin", ""),
    "b.json": words("shared"),
  });
  const { text, markdown, html } = await examine(lab, NAIVE);
  for (const label of ["own", "a.json: shared", "twin: w2", "twin: w3", "w4", "b.json: shared"]) {
    expect(markdown).toContain(`| \`${label}\` | failed |`);
    expect(html).toContain(`<summary><span>${label}</span>`);
  }
  expect(text.match(/(?<=^suite\/.* {2})w\d$/gm)).toEqual(["w2", "w3", "w4"]);
});

test("cases whose inputs start alike are told apart by their lines, or else their names", async () => {
  const start = "w".repeat(70);
  const [a, b, c, d] = [..."abcd"].map((end) => JSON.stringify({ word: start + end, plural: "" }));
  const lab = writeLab('files: s.json\ncases: "[]"\ninput: word\nexpected: plural', {
    "s.json": `[${a},\n${b},\n${c},${d},\n{"word": "other", "plural": ""}]`,
  });
  // The first of several programs may pass, and so not quote the input.
  for (const [program, ...others] of [[NAIVE], ["true", "--program", "cat"]]) {
    const { html } = await examine(lab, program, others);
    const labels = [...html.matchAll(/<summary><span>(?:w+\.\.\. \((.*?)\)|(other))</g)];
    const name = expect.stringMatching(/^suite\/s\/[0-9a-f]{8}$/);
    expect(labels.map(([, suffix, whole]) => suffix ?? whole)).toEqual([
      "line 1",
      "line 2",
      name,
      name,
      "other",
    ]);
  }
});
