import { expect, test } from "vitest";
import { openLab } from "./suite_lab.ts";

/** Tests which cases of a suite `rejected` marks, and which conditions are refused. */

const JSON_LAB = 'files: s.json\ncases: "[]"\nname: in\ninput: in\nexpected: [out]';
const TABLE_LAB = 'files: s.csv\nlines: csv\ncases: "[]"\ninput: in\nexpected: [out]';

async function rejectedInputs(config: string, suite: unknown) {
  const files =
    typeof suite === "string" ? { "s.csv": suite } : { "s.json": JSON.stringify(suite) };
  const { cases } = await openLab(config, files);
  return cases.filter(({ isRejected }) => isRejected).map(({ input }) => input?.text);
}

const expecting = (lab: string) => lab.replace("[out]", "[out, result]");

const withResults = (...results: unknown[]) =>
  results.map((result, i) => ({ in: `${i}`, out: 1, result }));

test.each(["ok=false", "ok=FALSE", '{not: ok="True"}'])(
  "in a table, %s matches in any letter case",
  async (condition) => {
    const table = "in,out,ok\na,1,TRUE\nb,,FALSE\nc,,false";
    expect(await rejectedInputs(`${TABLE_LAB}\nrejected: ${condition}`, table)).toEqual(["b", "c"]);
  },
);

test.each([
  ["result=invalid", withResults("ok", "fail"), '"ok", "fail"'],
  ["result=invalid", withResults(undefined, "fail"), '(absent), "fail"'],
  ["result=false", withResults("TRUE", "FALSE"), '"TRUE", "FALSE"'],
  ["[in, result=x]", withResults(0, 1, 2, 3, 4, 5, 6, 7, 8, 9), "0, 1, 2, 3, 4, 5, 6, 7, …"],
])("rejected: %s is refused if it marks no case", async (condition, suite, values) => {
  await expect(rejectedInputs(`${JSON_LAB}\nrejected: ${condition}`, suite)).rejects.toThrow(
    `The values of result are ${values}. Use the one that means invalid, or remove rejected`,
  );
});

test.each([
  ["all cases have one value", "", withResults("ok", "ok")],
  ["its case is skipped", "skip: s/2-*", withResults("ok", "odd", "bad")],
  ["where excludes its case", "where: {not: in=2}", withResults("ok", "odd", "bad")],
  ["only excluded cases differ", "where: result", withResults("ok", undefined)],
])("a value that marks no case is accepted if %s", async (_, more, suite) => {
  expect(await rejectedInputs(`${JSON_LAB}\nrejected: result=bad\n${more}`, suite)).toEqual([]);
});

test.each([[[]], [{}], [""], [0], ["no"], ["False"], ["none"]])(
  "an answer beside the mark %j is refused, and both remedies work",
  async (mark) => {
    const suite = [...withResults(undefined, mark), { in: "bad", result: ["why"] }];
    const open = (rejected: string) => rejectedInputs(`${JSON_LAB}\n${rejected}`, suite);
    const { message } = await open("rejected: result").catch((error) => error);
    const [, ifValid, ifInvalid] = /valid, write (.*)\. Otherwise write (.*), or add/.exec(message);
    expect(await open(ifValid)).toEqual(["bad"]);
    expect(await open(ifInvalid)).toEqual(["1", "bad"]);
  },
);

test("a remedy for one empty mark doesn't excuse another", async () => {
  const config = `${JSON_LAB}\nrejected: [result, {not: result=no}]`;
  await expect(rejectedInputs(config, withResults("no", ""))).rejects.toThrow(
    `write rejected: [result, {not: 'result=no'}, {not: 'result=""'}]`,
  );
});

test.each([
  ["has no answer", "result", { in: "x", result: "" }],
  ["has a real error", "result", { in: "x", out: null, result: "overflow" }],
  ["is marked by its value", "result=0", { in: "x", out: 1, result: 0 }],
])("a case stays invalid if it %s", async (_, condition, invalid) => {
  const suite = [{ in: "a", out: 1 }, invalid];
  expect(await rejectedInputs(`${JSON_LAB}\nrejected: ${condition}`, suite)).toEqual(["x"]);
});

test.each([
  [TABLE_LAB, "in,out,result\n0,1,TRUE\n1,1,FALSE", '"FALSE"'],
  [TABLE_LAB, "in;out;result\n0;1;WAHR\n1;1;FALSCH", '"FALSCH"'],
  [TABLE_LAB, "in,out,result\n0,1,valid\n1,1,invalid", "invalid"],
  [TABLE_LAB, "in,out,result\n0,1,x\n1,1,", '""'],
  [expecting(TABLE_LAB), "in,out,result\n0,1,x\n1,1,", '""'],
  [expecting(TABLE_LAB), "in,out,result\n0,1,x\n1,1, ", '" "'],
  [JSON_LAB, withResults("good", "not good"), '"not good"'],
  [JSON_LAB, withResults(true, 0), "0"],
  [JSON_LAB, withResults([1], []), "[]"],
  [`${JSON_LAB}\nwhere: result`, withResults(1, 0, undefined), "0"],
])(
  "a negated path that marks no case is refused, and the remedy works: %#",
  async (lab, suite, value) => {
    const open = (rejected: string) => rejectedInputs(`${lab}\n${rejected}`, suite);
    const { message } = await open("rejected: [in, {not: result}]").catch((error) => error);
    expect(message).toMatch(/rejected marks no case.* means invalid, write/);
    const [remedy] = /rejected: \[in, .*\]/.exec(message);
    expect(await open(remedy.replace("VALUE", value))).toEqual(["1"]);
  },
);

test.each([
  [JSON_LAB, withResults(true, true), []],
  [TABLE_LAB, "in,out,result\n0,1,TRUE\n1,1,true", []],
  [JSON_LAB, withResults(0, false), ["1"]],
  [JSON_LAB, withResults("no", undefined), ["1"]],
  [JSON_LAB, withResults(true, false, null, undefined), ["1", "2", "3"]],
  [expecting(JSON_LAB), withResults(0, "no", "", []), []],
  [expecting(JSON_LAB), withResults(1, null, null), ["1", "2"]],
  [expecting(TABLE_LAB), "in,out,result\n0,1,0\n1,1,FALSE", []],
  [JSON_LAB.replace("[out]", "[result.n]"), withResults({ n: 0 }), []],
  [JSON_LAB.replace("[out]", "[result.n]"), withResults({ n: 0 }, null, undefined), ["1", "2"]],
])("a negated path is accepted: %#", async (lab, suite, rejected) => {
  expect(await rejectedInputs(`${lab}\nrejected: {not: result}`, suite)).toEqual(rejected);
});

test("a section needs no invalid case if another has one", async () => {
  const sections = "sections: {a: {where: in=0}, b: {where: in=1}}\nrejected: {not: result}";
  const suite = withResults("yes", false);
  expect(await rejectedInputs(`${JSON_LAB}\n${sections}`, suite)).toEqual(["1"]);
});

test.each([
  [[false, undefined], "false, (absent)", ["2"]],
  [[undefined, null], "(absent), null", ["1"]],
  [[false, null, undefined], "false, null, (absent)", ["3"]],
])(
  "a negated path is refused if it marks the expected values %j, and both remedies work",
  async (results, values, invalid) => {
    const open = (rejected: string) =>
      rejectedInputs(`${expecting(JSON_LAB)}\n${rejected}`, withResults(true, ...results));
    const { message } = await open("rejected: {not: result}").catch((error) => error);
    expect(message).toContain(
      `lab.yaml:7: rejected marks the cases in which result is any of ${values},`,
    );
    const [, ifAnswers, ifInvalid] = /Write (.*), keeping .* write (.*)$/.exec(message);
    expect(await open(ifAnswers)).toEqual(invalid);
    expect(await open(ifInvalid)).toEqual(results.map((_, i) => `${i + 1}`));
  },
);

test("an empty mark is refused if cases need no answer, but not if they are recorded", async () => {
  const suite = withResults([], ["why"]);
  const open = (expected: string, rejected: string) =>
    rejectedInputs(
      `${JSON_LAB.replace("expected: [out]", expected)}\nrejected: ${rejected}`,
      suite,
    );
  await expect(open("expected: []", "result")).rejects.toThrow(
    "rejected marks this case only because result is []. If it is valid, write rejected: ['result[]']",
  );
  expect(await open("expected: []", "['result[]']")).toEqual(["1"]);
  expect(await open("expected: []", "[result, .]")).toEqual(["0", "1"]);
  expect(await open("", "result")).toEqual(["0", "1"]);
});

test("a list of two values for one field is refused, and the remedy works", async () => {
  const open = (rejected: string) =>
    rejectedInputs(`${JSON_LAB}\n${rejected}`, withResults("yes", "no", "maybe"));
  const { message } = await open("rejected: [result=no, result=maybe]").catch((error) => error);
  const [, remedy] = /all its conditions must hold\. Write (.*), with/.exec(message);
  expect(await open(remedy.replace("VALUE", "yes"))).toEqual(["1", "2"]);
});

test("a list of two values is accepted if a case has both", async () => {
  const config = `${JSON_LAB}\nrejected: ['result[]=a', 'result[]=b']`;
  expect(await rejectedInputs(config, withResults(["a"], ["a", "b"]))).toEqual(["1"]);
});
