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
  [TABLE_LAB, "in,out,result\n0,1,TRUE\n1,1,FALSE"],
  [TABLE_LAB, "in,out,result\n0,1,1\n1,1,0"],
  [TABLE_LAB, "in,out,result\n0,1,x\n1,1,"],
  [JSON_LAB, withResults("yes", "no")],
  [JSON_LAB, withResults(1, 0)],
  [`${JSON_LAB}\nwhere: result`, withResults(1, 0, undefined)],
])(
  "a negated path that misses a word for false is refused, and the remedy works: %#",
  async (lab, suite) => {
    const { message } = await rejectedInputs(`${lab}\nrejected: [in, {not: result}]`, suite).catch(
      (error) => error,
    );
    const [, remedy] = /means invalid, write (rejected: \[in, .*\]), or remove/.exec(message);
    expect(await rejectedInputs(`${lab}\n${remedy}`, suite)).toEqual(["1"]);
  },
);

test.each([
  [withResults(true, "yes", 1), []],
  [withResults([], {}, "", "ok"), []],
  [withResults(0, false), ["1"]],
  [withResults("no", undefined), ["1"]],
])("a negated path is accepted for %j", async (suite, rejected) => {
  expect(await rejectedInputs(`${JSON_LAB}\nrejected: {not: result}`, suite)).toEqual(rejected);
});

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
