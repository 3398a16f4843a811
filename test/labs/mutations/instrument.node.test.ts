import { expect, test } from "vitest";
import { parse } from "../../../src/build/ast.ts";
import { declarationOf, instrumentLab, modulesOf } from "../../../src/build/build_mutants.ts";
import {
  type InstrumentationState,
  type InstrumentedMutation,
  Instrumenter,
  rulesOf,
  signaturesOf,
} from "../../../src/build/instrument.ts";
import { Specification } from "../../../src/build/specification.ts";
import { clean } from "../../../src/build/wording.ts";
import { LABS } from "../../../src/labs/index.ts";
import { type Mutations, mutationsOf } from "../../../src/labs/mutations/index.ts";

const PAGE = `# A lab\n\n## Timers\n\n**\`reset_timer(t)\`**: …\n\n### Commit{e}\n`;

function instrumented(text: string): { mutations: readonly InstrumentedMutation[]; code: string } {
  const source = parse("labs/some/node.ts", text);
  const signatures = new Map<string, (string | null)[][]>();
  for (const [name, types] of signaturesOf(source)) signatures.set(name, [types]);
  const state: InstrumentationState = {
    specification: new Specification([{ name: "some.md", text: PAGE }]),
    except: new Set(["NONE"]),
    beside: new Set(["observer"]),
    own: { halves: [], memory: ["AT"], messages: [] },
    places: {},
    rulesIn: "RIGHT",
    rules: new Set(rulesOf(source, "RIGHT")),
    signatures,
    mutations: [],
    regions: 0,
    bodies: 0,
    ids: new Set(),
  };
  const code = new Instrumenter({ path: "labs/some/node.ts" }, source, state).run();
  return { mutations: state.mutations, code };
}

function sentences(text: string): string[] {
  return instrumented(text).mutations.map(({ sentence }) => sentence);
}

test.each([
  ["const SPREAD = 150;", "`SPREAD` is `151`, but should be `150`."],
  ["const SPREAD = 150;", "`SPREAD` is `149`, but should be `150`."],
  ["function f(a) { if (a < 2) g(); }", "f: the condition `a < 2` is always true."],
  ["function f(a) { if (a < 2) g(); }", "f: `a <= 2` is wrong; it should be `a < 2`."],
  ["function f(a) { if (a.ok) g(); }", "f: the condition `a.ok` is negated."],
  ["function f(a) { return a >>> 3; }", "f: `a >> 3` is wrong; it should be `a >>> 3`."],
  ["function f(a) { return a >>> 0; }", "f: `a >> 0` is wrong; it should be `a >>> 0`."],
  ["function f(a, b) { return a - b; }", "f: `a + b` is wrong; it should be `a - b`."],
  ["function f(a, b) { return a ^ b; }", "f: `a` is left out of `a ^ b`."],
  [
    "function f(a, b) { return Math.min(a, b); }",
    "f: `Math.max(a, b)` is wrong; it should be `Math.min(a, b)`.",
  ],
  ["function f(a, b) { return Math.min(a, b); }", "f: `b` is left out of `Math.min(a, b)`."],
  ["function f(a) { g(a); h(); }", "f: `g(a)` is left out."],
  ["function f(a) { g(a); h(); }", "f: `h()` comes before `g(a)`."],
  ["function f(a) { g(a); h(); }", "f: nothing is done."],
  [
    "function f(a: number, b: number) { f(a, b); }",
    "f: `f(b, a)` is wrong; it should be `f(a, b)`.",
  ],
  [
    "function f(a) { for (let i = 0; i < a; i++) g(i); }",
    "f: the loop over `i = 0; i < a; i++` runs backwards.",
  ],
  ["function f(a) { for (const b of a) g(b); }", "f: the loop over `b of a` runs backwards."],
  ["function f(a) { return a.toSorted(g); }", "f: `a` is wrong; it should be `a.toSorted(g)`."],
  ["function resetTimer(t) { g(t); }", "reset_timer: `g(t)` is left out."],
  [
    "class A { last_epoch = 0; new_epoch = 0; f() { return this.new_epoch; } }",
    "f: `last_epoch` is wrong; it should be `new_epoch`.",
  ],
])("%s has the mutation %s", (text, sentence) => {
  expect(sentences(text)).toContain(sentence);
});

test("the sentence for a mutated rule switch uses the switch's name", () => {
  expect(sentences("export const RIGHT = { commits: true };")).toEqual([
    "The rule `commits` is `false`, but should be `true`.",
  ]);
});

test.each([
  [
    "arguments of two types",
    "function f(a: number, b: string) { f(a, b); }",
    /exchanged|f\(b, a\)/,
  ],
  ["errors", "function f() { throw new Error(String(1 + 2)); }", /1|2/],
  ["observers", "class A { f() { if (this.observer !== null) this.observer(1); } }", /./],
  ["conversions to 32 bits", "function f(a) { return a | 0; }", /./],
  ["types and imports", 'import { a } from "./a.ts"; interface B { c: 1 }', /./],
  [
    "conditions that only ask for a rule",
    "const RIGHT = { a: true }; function f(r) { if (r.a) g(); }",
    /condition/,
  ],
])("%s are never changed", (_, text, banned) => {
  expect(sentences(text).filter((sentence) => banned.test(sentence))).toEqual([]);
});

test("a mutation has its procedure's name and section in the specification", () => {
  const [mutation] = instrumented("class A { resetTimer(t) { g(t); } }").mutations;
  expect(mutation).toMatchObject({ where: "reset_timer", section: 'some.md, "Timers"' });
  const [handler] = instrumented("class A { onCommit(t) { g(t); } }").mutations;
  expect(handler?.section).toBe('some.md, "Commit{e}"');
});

test("an id stays the same when other functions change", () => {
  const text = "export function f(a) { if (a < 2) g(a + 1); }";
  const ids = instrumented(text).mutations.map(({ id }) => id);
  const later = instrumented(`const X = 3;\nfunction other(b) { return b * 2; }\n\n${text}`);
  expect(later.mutations.map(({ id }) => id)).toEqual(expect.arrayContaining(ids));
  expect(new Set(ids).size).toBe(ids.length);
});

test("instrumented loops and array allocations are charged to the run's fuel budget", () => {
  const { code } = instrumented("function f(n) { while (n > 0) n--; return new Int32Array(n); }");
  expect(code).toContain("if (--$.f < 0) $.out();");
  expect(code).toContain("$.array(Int32Array, n)");
});

test("sentences show code without types and extra parentheses", () => {
  expect(clean("(this.acked[peer] as number) > 0")).toBe("acked[peer] > 0");
  expect(clean("f(this.a as number, b)")).toBe("f(a, b)");
});

test.each([
  ["a comment", "function f() { g(); h(); }", "function f() { g(); /* Why. */ h(); }"],
  ["another rule", "const RIGHT = { b: true };", "const RIGHT = { a: true, b: true };"],
])("adding %s changes no mutation's id or sentence", (_, before, after) => {
  const described = (text: string) =>
    instrumented(text).mutations.map(({ id, sentence }) => `${id} ${sentence}`);
  expect(described(before)).not.toEqual([]);
  expect(described(after)).toEqual(expect.arrayContaining(described(before)));
});

test.each(LABS)("the mutations of $id have unique ids", async (lab) => {
  const mutations = (await mutationsOf(lab)) as Mutations;
  const ids = Array.from({ length: mutations.count }, (_, i) => mutations.idOf(i + 1));
  expect(ids.length).toBeGreaterThan(300);
  expect(new Set(ids).size).toBe(ids.length);
  for (const { sentence } of await mutations.describe()) expect(sentence).toMatch(/^.{5,300}\.$/);
});

test.each(LABS)("all names that $id excludes exist", async ({ id }) => {
  const declared = await declarationOf(id);
  const modules = modulesOf(declared, id);
  const text = [...modules.values()].map((source) => source.text).join("\n");
  const names = [declared.except, declared.beside, ...Object.values(declared.only)].flat();
  expect(names.filter((name) => !new RegExp(`\\b${name}\\b`).test(text))).toEqual([]);
  expect([...modules.keys()]).toEqual(expect.arrayContaining(Object.keys(declared.only)));
});

test("the same sources always give the same modules", { tags: "deep" }, async () => {
  const [first, second] = [await instrumentLab("kv"), await instrumentLab("kv")];
  expect([...second.modules]).toEqual([...first.modules]);
});
