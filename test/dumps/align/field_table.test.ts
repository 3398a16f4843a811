import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { elementPath } from "../../../src/dumps/align/element_table.ts";
import { FieldTable } from "../../../src/dumps/align/field_table.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { LABS } from "../../../src/labs/index.ts";
import { kvScenario, zabWithFaults } from "../../support/random.ts";
import { writtenFields } from "../../support/rewrite.ts";
import { published, runToEnd } from "../../support/scenarios.ts";

const subject = fc
  .oneof(zabWithFaults, kvScenario)
  .map((scenario) => ({ map: scenario.lab.field_map, dump: runToEnd(scenario).dump() }));

describe("a table of fields agrees with a walk over the dump", () => {
  test("on fields and their boundaries", async () => {
    await fc.assert(
      fc.property(subject, ({ map, dump }) => {
        const table = finished(FieldTable.of(map, dump));
        const fields = writtenFields(map, dump);
        expect(table.size).toBe(fields.length);
        const boundaries = new Set([dump.length]);
        let offset = 0;
        for (const [i, { path, kind, bytes }] of fields.entries()) {
          expect([table.start(i), table.path(i), table.leaf(i).kind]).toEqual([offset, path, kind]);
          expect(table.bytes(i)).toEqual(bytes);
          for (let at = offset; at < offset + bytes.length; at++) expect(table.fieldAt(at)).toBe(i);
          boundaries.add(offset);
          offset += bytes.length;
        }
        const all = Array.from({ length: dump.length + 1 }, (_, at) => at);
        expect(all.filter((at) => table.isBoundary(at))).toEqual(
          [...boundaries].sort((a, b) => a - b),
        );
        const [from, until] = [dump.length >> 2, dump.length >> 1];
        expect(table.boundaries(from, until)).toEqual(
          all.filter((at) => at >= from && at <= until && boundaries.has(at)),
        );
      }),
      { numRuns: 15 },
    );
  });

  test("on elements, which are fields with a common path prefix", async () => {
    await fc.assert(
      fc.property(subject, ({ map, dump }) => {
        const table = finished(FieldTable.of(map, dump));
        const paths = new Map<string, { start: number; end: number }>();
        for (let i = 0; i < table.size; i++) {
          for (const { index } of table.path(i).matchAll(/\]/g)) {
            const path = table.path(i).slice(0, index + 1);
            const start = paths.get(path)?.start ?? table.start(i);
            paths.set(path, { start, end: table.end(i) });
          }
        }
        const all = Array.from({ length: table.elements.size }, (_, i) =>
          table.elements.element(i),
        );
        expect(all.map((element) => [elementPath(element), element.start, element.end])).toEqual(
          [...paths].map(([path, { start, end }]) => [path, start, end]),
        );
        for (const repeat of table.elements.repeats) {
          const elements = table.elements.of(repeat);
          const [first, last] = [elements[0], elements.at(-1)];
          expect(table.elements.between(first?.start ?? 0, last?.end ?? 0)).not.toBeNull();
          expect(elements.map(({ index }) => index)).toEqual([...elements.keys()]);
          for (const element of elements) {
            expect([...table.elements.at(element.start)]).toContainEqual(element);
            expect(table.start(element.first_field)).toBe(element.start);
            expect(table.end(element.end_field - 1)).toBe(element.end);
          }
        }
      }),
      { numRuns: 15 },
    );
  });
});

test("a table built for some byte ranges agrees there with the table of the whole dump", async () => {
  const extents = fc.array(fc.tuple(fc.nat(9999), fc.nat(60)), { maxLength: 4 });
  await fc.assert(
    fc.property(subject, extents, ({ map, dump }, drawn) => {
      const whole = finished(FieldTable.of(map, dump));
      const asked = drawn.map(([from, size]) => {
        const start = from % dump.length;
        return { from: start, until: Math.min(dump.length, start + size) };
      });
      const part = finished(FieldTable.of(map, dump, asked));
      expect(part.size).toBeLessThanOrEqual(whole.size);
      for (const { kind, repeats } of map.leaves) {
        expect(part.total(kind)).toBe(whole.total(kind));
        for (const repeat of repeats) {
          expect(part.total(`${repeat}[]`)).toBe(whole.total(`${repeat}[]`));
        }
      }
      const shown = (table: FieldTable, from: number, until: number) =>
        table.elements.between(from, until)?.map(elementPath) ?? null;
      for (const { from, until } of asked) {
        expect(part.boundaries(from, until)).toEqual(whole.boundaries(from, until));
        for (let at = from; at <= until; at++) {
          expect(part.isBoundary(at)).toBe(whole.isBoundary(at));
          expect([...part.elements.at(at)].map(elementPath)).toEqual(
            [...whole.elements.at(at)].map(elementPath),
          );
          expect(shown(part, from, at)).toEqual(shown(whole, from, at));
          if (at === dump.length) continue;
          const [expected, actual] = [part.fieldAt(at), whole.fieldAt(at)];
          expect([
            part.path(expected),
            part.start(expected),
            part.end(expected),
            part.number(expected),
          ]).toEqual([whole.path(actual), whole.start(actual), whole.end(actual), actual]);
        }
      }
    }),
    { numRuns: 60 },
  );
});

test("only bytes that cover whole elements count as elements", () => {
  for (const lab of LABS) {
    const dump = simulate(published(lab, "A"));
    const table = finished(FieldTable.of(lab.field_map, dump));
    const [repeat] = table.elements.repeats;
    const [first, second, third] = repeat ? table.elements.of(repeat) : [];
    if (!first || !second || !third) throw new Error("too few elements");
    expect(table.elements.between(first.start, second.end)).toEqual([first, second]);
    expect(table.elements.between(first.start, third.end - 1)).toBeNull();
    expect(table.elements.between(first.start + 1, second.end)).toBeNull();
    expect(table.elements.between(0, first.start)).toBeNull();
  }
});
