import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import publishedNames from "../../../data/published_names.json" with { type: "json" };
import {
  declarationOf,
  type InstrumentedSources,
  instrumentLab,
  modulesOf,
  publishedSources,
} from "../../../src/build/build_mutants.ts";
import {
  localNames,
  namesOf,
  renamingsOf,
  sharedNames,
  withLocals,
} from "../../../src/build/published_names.ts";
import { LABS } from "../../../src/labs/index.ts";
import { EXHAUSTIVE, quickIf, sampleOf } from "../../support/deep.ts";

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
])("renames are distinguished from other edits: %s", (_, listed, declared, renamings) => {
  const detected = renamingsOf(listed.split(" "), declared.split(" "));
  expect(Object.fromEntries(detected)).toEqual(renamings);
});

test.each(LABS)("data/published_names.json is current for $id", async ({ id }) => {
  const { sources } = await publishedSources(id);
  const names = [...sources].map(([path, { program }]) => [`src/${path}`, namesOf(program)]);
  expect(publishedNames).toMatchObject(Object.fromEntries(names));
});

const KEYWORDS = new Set(["constructor", "from", "any", "type", "of"]);
const sourceOf = (path: string): string => readFileSync(`src/${path}`, "utf8");

/** Renames the identifiers in `names`. Leaves comments and strings unchanged. */
function renamed(source: string, names: ReadonlySet<string>): string {
  const tokens = /\/\*[\s\S]*?\*\/|\/\/.*|"[^"\n]*"|`[^`]*`|Math\.\w+|\w+/g;
  return source.replace(tokens, (word) => (names.has(word) ? `${word}_Renamed` : word));
}

/**
 * Source edits that must not affect any mutation. `shared` holds the names of the constants,
 * functions, types and members in the simulation and its kernel.
 */
const EDITS: Record<string, (path: string, shared: ReadonlySet<string>) => string> = {
  "every constant, function and member is renamed": (path, shared) =>
    renamed(sourceOf(path), shared),
  "every parameter and variable is renamed": (path) =>
    withLocals(path, sourceOf(path), (_, node) => {
      const locals = localNames(node);
      return (name) => (locals.includes(name) ? `${name}_Renamed` : name);
    }),
  "every line has a comment above and beside it": (path) =>
    sourceOf(path).replace(/^ *[^\s*/].*$/gm, "/** Above. */\n  // Above.\n$& // Beside_Renamed."),
};

const withoutLines = ({ mutations }: InstrumentedSources) =>
  mutations.map(({ line: _, ...rest }) => rest);

async function expectSameChanges(lab: string, read: (path: string) => string): Promise<void> {
  const [before, after] = [await instrumentLab(lab), await instrumentLab(lab, read)];
  expect(withoutLines(after)).toEqual(withoutLines(before));
  expect([...after.modules.values()].join()).not.toContain("$was$");
}

describe.each(Object.entries(EDITS))(
  "if %s, no mutation's id, sentence or rank changes",
  (_, edit) => {
    async function check(lab: string): Promise<void> {
      const modules = [...modulesOf(await declarationOf(lab), lab).values()];
      const shared = new Set(modules.flatMap(({ program }) => sharedNames(program))).difference(
        KEYWORDS,
      );
      expect(edit(`labs/${lab}/cluster.ts`, shared)).toContain("_Renamed");
      await expectSameChanges(lab, (path) => edit(path, shared));
    }

    test("in kv", quickIf(edit === Object.values(EDITS)[0]), () => check("kv"));
    test.each(sampleOf(["zab", "raft", "paxos"], 1))("in %s", EXHAUSTIVE, check);
  },
);

test("the generated code has the current names", async () => {
  const read = (path: string): string => renamed(sourceOf(path), new Set(["truncateAndReplay"]));
  const { modules } = await instrumentLab("kv", read);
  expect([...modules.values()].join()).toContain("truncateAndReplay_Renamed(");
});

test("renaming a variable to a name used elsewhere changes no mutation", {
  tags: "deep",
}, async () => {
  const read = (path: string): string =>
    withLocals(path, sourceOf(path), (_, node) => {
      const locals = localNames(node);
      return (name) => (name === locals.at(-1) && !locals.includes("length") ? "length" : name);
    });
  await expectSameChanges("kv", read);
});
