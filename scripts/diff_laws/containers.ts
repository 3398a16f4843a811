import { packTar } from "modern-tar";
import { planFolders } from "../../src/exam/folders/compare_folders.ts";
import { compare } from "../../src/files/compare/compare.ts";
import type { CompareOptions } from "../../src/files/diff/compare_options.ts";
import { pairNames } from "../../src/files/diff/paired_names.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { mtime } from "./formats.ts";

export interface Entry {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Whether two sets of files match. Throws an OptionError. */
type Container = (
  expected: readonly Entry[],
  actual: readonly Entry[],
  options: CompareOptions,
) => Promise<boolean>;

const CONTEXT = { registry: REGISTRY };

/**
 * Containers of several files. A name in an option must select the same files in each. If two
 * entries share a name, the last one wins.
 */
export const CONTAINERS = {
  async folder(expected, actual, options) {
    const byName = (entries: readonly Entry[]) =>
      new Map(entries.map((entry) => [entry.name, entry]));
    const [a, b] = [byName(expected), byName(actual)];
    const paired = { ...pairNames([...a.keys()], [...b.keys()]), guessed: new Set<string>() };
    const plan = await planFolders(paired, options, CONTEXT);
    for (const { names, comparer } of plan.pairs) {
      const { report } = await comparer.compare(a.get(names[0]) as Entry, b.get(names[1]) as Entry);
      if (report.verdict !== "match") return false;
    }
    plan.confirmMatch();
    return plan.unpaired.flat().length === 0;
  },
  async archive(expected, actual, options) {
    const tar = async (entries: readonly Entry[]) => ({
      name: "all.tar",
      bytes: await packTar(
        entries.map(({ name, bytes: body }) => ({
          header: { name, size: body.length, mtime },
          body,
        })),
      ),
    });
    return (
      (await compare(await tar(expected), await tar(actual), options, CONTEXT)).verdict === "match"
    );
  },
} satisfies Record<string, Container>;
