import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "../../../src/build/ast.ts";
import { instrumentLab } from "../../../src/build/build_mutants.ts";
import { KERNEL_MODULES } from "../../../src/build/kernel_modules.ts";
import { declaredNames, renamingsOf } from "../../../src/build/published_names.ts";

test.each([
  ["nothing changed", "a b c", "a b c", {}],
  ["a renamed name", "a b c", "a x c", { x: "b" }],
  ["the first name, and its neighbour", "a b c", "x y c", { x: "a", y: "b" }],
  ["one of two that are named alike", "a i b i", "a i b x", { x: "i" }],
  ["names behind the same one", "a b a c", "a x a y", { x: "b", y: "c" }],
  ["a new declaration", "a b c", "a x b c", {}],
  ["a new declaration and a renamed one", "a b c d", "x a b y d", { y: "c" }],
  ["a declaration that is gone", "a b c", "a c", {}],
  ["declarations in another order", "a b c", "c a b", {}],
])("renamings are told from other edits: %s", (_, listed, declared, renamings) => {
  const found = renamingsOf(listed.split(" "), declared.split(" "));
  expect(Object.fromEntries(found)).toEqual(renamings);
});

const KEYWORDS = new Set(["constructor", "from", "any", "type"]);
const sourceOf = (path: string): string => readFileSync(`src/${path}`, "utf8");
const namesIn = (path: string, which?: "not local"): string[] =>
  KERNEL_MODULES.includes(path) ? declaredNames(parse(path, sourceOf(path)).program, which) : [];
const SHARED = KERNEL_MODULES.flatMap((path) => namesIn(path, "not local"));

/** A source in which every name of the kernel is another one. Comments and strings stay. */
function renamed(path: string): string {
  const names = new Set([...SHARED, ...namesIn(path)]).difference(KEYWORDS);
  const tokens = /\/\*[\s\S]*?\*\/|\/\/.*|"[^"\n]*"|`[^`]*`|Math\.\w+|\w+/g;
  return sourceOf(path).replace(tokens, (word) => (names.has(word) ? `${word}_Renamed` : word));
}

async function expectSameChanges(lab: string): Promise<void> {
  const [before, after] = [await instrumentLab(lab), await instrumentLab(lab, renamed)];
  expect(after.mutants).toEqual(before.mutants);
  const code = [...after.modules.values()].join();
  expect(code).toContain("_Renamed(");
  expect(code).not.toContain("$was$");
}

test("other names in the kernel change no id, sentence or rank of a single change", () =>
  expectSameChanges("kv"));

test.each(["zab", "raft", "paxos"])("nor do they in %s", { tags: "deep" }, expectSameChanges);

test("a local name of the kernel may become one that a lab has too", async () => {
  const [local] = namesIn("base/u64.ts").slice(-1);
  const read = (path: string): string =>
    path === "base/u64.ts"
      ? sourceOf(path).replaceAll(new RegExp(`\\b${local}\\b`, "g"), "key")
      : sourceOf(path);
  expect((await instrumentLab("kv", read)).mutants).toEqual((await instrumentLab("kv")).mutants);
});
