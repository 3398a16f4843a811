import { join } from "node:path";
import type { Rolldown } from "vite";
import { REGISTRY } from "../labs/registry.ts";

/**
 * Splits the web UI's engine into a few large files. A web worker can't preload, so each level of
 * imports between files costs a round trip, and the engine's own `import()` calls, which keep the
 * oracle's startup short, would make dozens of levels.
 *
 * Whatever the thread may load without passing an `import()` in src/web goes into one file, except
 * that each lab, its mutations and its `auto` suite have their own. So to load a job on demand, import its
 * module with `import()` in src/web.
 */

/** Converts a path in src/ to a module id, which has forward slashes on Windows too. */
const idOf = (path: string) => join(import.meta.dirname, "..", path).replaceAll("\\", "/");

const WEB = idOf("web/");
const THREAD = idOf("web/engine/thread.ts");

const AUTO_SUITE = /\/auto\.(ts|json)$/;

const LAB_CHUNKS = REGISTRY.flatMap(({ id }) => [
  { name: id, folder: idOf(`labs/${id}/`) },
  { name: `${id}_mutations`, folder: idOf(`labs/mutations/generated/${id}/`) },
]);

function reachableModules(graph: Rolldown.ChunkingContext): ReadonlySet<string> {
  const reached = new Set([THREAD]);
  for (const id of reached) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {};
    for (const imported of importedIds) reached.add(imported);
    if (!id.startsWith(WEB)) for (const imported of dynamicallyImportedIds) reached.add(imported);
  }
  // No chunk may import the thread's own script: Safari would run it a second time.
  reached.delete(THREAD);
  return reached;
}

export function engineChunks(): Rolldown.CodeSplittingGroup[] {
  let reached: ReadonlySet<string> | undefined;
  const chunkOf = (id: string, graph: Rolldown.ChunkingContext) => {
    reached ??= reachableModules(graph);
    if (!reached.has(id) || AUTO_SUITE.test(id)) return null;
    return LAB_CHUNKS.find(({ folder }) => id.startsWith(folder))?.name ?? "engine";
  };
  return [
    { name: chunkOf, includeDependenciesRecursively: false },
    // Compare's job, with everything else that it imports at once.
    { name: "comparer", test: idOf("web/engine/compare_files.ts") },
    // Other formats and custom labs share parts of the JSON reader, which would split it up.
    { name: "json", test: idOf("files/formats/json/open_json.ts") },
  ];
}
