import { expect, expectTypeOf, test } from "vitest";
import { readQuery, SWITCH } from "../../../src/api/http/query.ts";
import { Problem, type ProblemItem } from "../../../src/base/errors.ts";
import { choice, u32 } from "../../../src/labs/parts/parameter_types.ts";

const DECLARATION = {
  from: { type: u32(), description: "" },
  events: { type: SWITCH, description: "" },
  format: { type: choice("text", "json"), description: "" },
  stride: { type: u32(1), description: "" },
};

const read = (query: string) =>
  readQuery(`https://oracle.test/?${query}`, DECLARATION, ["seed", "after"]);

function refusals(query: string): readonly ProblemItem[] {
  try {
    read(query);
  } catch (error) {
    if (error instanceof Problem && error.code === "invalid-parameters") return error.items;
    throw error;
  }
  return [];
}

test("declared parameters are parsed, and the others stay text", () => {
  const { values, rest } = read("events=1&from=007&seed=1&format=json&after=x");
  expectTypeOf(values).toEqualTypeOf<{
    readonly from: number | undefined;
    readonly events: boolean | undefined;
    readonly format: "text" | "json" | undefined;
    readonly stride: number | undefined;
  }>();
  expect(values).toEqual({ events: true, from: 7, format: "json" });
  expect([...rest]).toEqual([
    ["seed", "1"],
    ["after", "x"],
  ]);
  expect(read("events=0").values).toEqual({ events: false });
  expect(read("")).toEqual({ values: {}, rest: new Map() });
});

test.each([
  ["events=true", "events", 'events is "true"; expected "0" or "1"'],
  ["events=01", "events", 'expected "0" or "1"'],
  ["events=", "events", 'expected "0" or "1"'],
  ["from=1&from=1", "from", "from appears 2 times; pass it once"],
  ["stride=0", "stride", 'stride is "0"; expected a decimal integer 1 .. 4294967295'],
  ["step=1", "step", "expected one of from, events, format, stride, seed, after"],
  ["__proto__=1", "__proto__", "is not a parameter here"],
  ["toString=1", "toString", "is not a parameter here"],
])("%s is rejected with the parameter's name", (query, parameter, words) => {
  const [problem, ...more] = refusals(query);
  expect(more).toEqual([]);
  expect(problem?.parameter).toBe(parameter);
  expect(problem?.detail).toContain(words);
});

test.each([
  "from=1&format=text",
  "&&from=1&",
  "from",
  "from=",
  "=1",
  "from=1=2",
  "from=1&from=2",
  "fr%6Fm=1",
  "from=%31",
  "from=+1",
  "seed=1:2,3;4~*-_.",
  "from=1?2",
  "from=1#from=2",
])("reads the query %j like URLSearchParams", (query) => {
  const others = ["from", "format", "seed", ""];
  const read = () => [...readQuery(`https://oracle.test/?${query}`, {}, others).rest];
  const pairs = [...new URL(`https://oracle.test/?${query}`).searchParams];
  const isRepeated = new Set(pairs.map(([name]) => name)).size < pairs.length;
  if (isRepeated) expect(read).toThrow(Problem);
  else expect(read()).toEqual(pairs);
});
