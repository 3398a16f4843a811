import type { ClassColumns, IdColumn, TextColumn } from "../labs/mutations/generated/index.js";
import { deltaEncode, joinSentence, splitSentence } from "../labs/mutations/mutation_columns.ts";
import { type MutationTable, mutationKey } from "../labs/parts/mutation_table.ts";
import type { InstrumentedMutation } from "./instrument.ts";

/** Generates modules of mutation metadata, as read by src/labs/mutations/mutation_columns.ts. */

/** The shortest string worth sharing between labs through an import. */
const MIN_SHARED = 100;

export function idRow({ id }: InstrumentedMutation): Record<IdColumn, string> {
  const [name = "", mutator = "", hash = ""] = id.split(":");
  return { name, mutator, hash };
}

export function textRow(mutation: InstrumentedMutation): Record<TextColumn, string | number> {
  const { file, line, where, section, sentence, rule } = mutation;
  const { words, code } = splitSentence(sentence, where);
  if (joinSentence(words, code, where) !== sentence) throw new Error(`can't store: ${sentence}`);
  return {
    ...{ file, line, where, section: section ?? "", words, code },
    breaks: rule.breaks,
    place: rule.place ?? "",
    is_spoken: rule.is_spoken ? 1 : 0,
    values: rule.values?.join(" ") ?? "",
  };
}

/**
 * Generates `<lab>/<name>.js` with each lab's columns. Data that labs share is stored once, in
 * `<name>.js`.
 */
export function columnModules(
  name: string,
  labs: ReadonlyMap<string, readonly InstrumentedMutation[]>,
  rowOf: (mutation: InstrumentedMutation) => Readonly<Record<string, string | number>>,
): [path: string, text: string][] {
  const tables = [...labs].map(([lab, mutations]) => {
    const files = [...Map.groupBy(mutations, ({ file }) => file).values()];
    const rows = files.map((some) => some.map(rowOf));
    const columns = Object.keys(rows[0]?.[0] ?? {}).map((column) => ({
      column,
      parts: rows.map((some) => JSON.stringify(some.map((row) => row[column]).join("\n"))),
    }));
    return { lab, columns };
  });
  const all = tables.flatMap(({ columns }) => columns.flatMap(({ parts }) => parts));
  const shared = [...new Set(all)].filter(
    (part) => part.length >= MIN_SHARED && all.indexOf(part) < all.lastIndexOf(part),
  );
  const used = (part: string) => (shared.includes(part) ? `shared.$${shared.indexOf(part)}` : part);
  return [
    [`${name}.js`, shared.map((part, i) => `export const $${i} = ${part};\n`).join("")],
    ...tables.map(({ lab, columns }): [string, string] => {
      const members = columns.map(
        ({ column, parts }) => `${column}: [${parts.map(used).join(",\n")}].join("\\n"),\n`,
      );
      const imported = `import * as shared from "../${name}.js";`;
      return [
        `${lab}/${name}.js`,
        `${imported}\nexport const ${name} = {\n${members.join("")}};\n`,
      ];
    }),
  ];
}

/**
 * Generates the module with the equivalence classes of mutations worth trying. Omits those known to
 * crash, hang or leave every dump unchanged. A mutation missing from the table gets its own class.
 */
export function classesModule(
  mutations: readonly InstrumentedMutation[],
  table: MutationTable | null,
): string {
  const numbers = new Map(mutations.map(({ id, number }) => [mutationKey(id), number]));
  const { scenarios = [], classes = [], unseen = [], broken = [] } = table ?? {};
  const known = classes
    .map((mutationClass) => ({
      ...mutationClass,
      members: mutationClass.members.flatMap((key) => numbers.get(key) ?? []),
    }))
    .filter(({ members }) => members.length > 0);
  for (const key of [...unseen, ...broken, ...classes.flatMap(({ members }) => members)]) {
    numbers.delete(key);
  }
  const members = [
    ...known.map((mutationClass) => mutationClass.members),
    ...[...numbers.values()].map((number) => [number]),
  ];
  const columns: ClassColumns = {
    scenarios,
    sizes: members.map(({ length }) => length),
    members: deltaEncode(members.flat()),
    outcomes: known.map(({ outcomes }) => outcomes).join(""),
    bugs: Object.fromEntries(known.flatMap(({ bugs }, i) => (bugs.length > 0 ? [[i, bugs]] : []))),
  };
  return `export const classes = ${JSON.stringify(columns)};\n`;
}
