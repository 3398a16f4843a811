import { InputText } from "../../../base/text/input_text.ts";
import { namesRun } from "../../../report/links/page_url.ts";
import { readInputFile } from "../../engine/read_file.ts";
import { classify, type DroppedRoot } from "../classify.ts";
import type { CompareEvent } from "../compare/compare_inputs.ts";
import type { Root } from "../roots.ts";
import type { CallEngine } from "./jobs.ts";
import { EVENTS_FILE, holdFile, submitFile } from "./read_file.ts";
import { readSet } from "./read_set.ts";
import { chosenRun, readFlags } from "./read_text.ts";
import { hasOwnFormat, type Site } from "./site.ts";
import { newId } from "./store.ts";
import type { Chose, ChosenRun, IntakeContext, Submitted } from "./verify_inputs.ts";

/** Larger files aren't searched for a command. */
const MAX_COMMAND_BYTES = 4_096;

/** Turns dropped files into a submission, a run or a comparison. Rejects if it refuses them. */
export async function readDrop(
  roots: readonly Root[],
  context: IntakeContext,
  site: Site,
  engine: CallEngine,
): Promise<Submitted | Chose | CompareEvent> {
  const { likely } = context;
  const comparison = { type: "compare/dropped", id: newId(), roots } as const;
  const drop = classify(await Promise.all(roots.map(withText)), likely, site);
  if (drop.kind === "comparison") return comparison;
  const chosen = await chosenRun(context, site, engine);
  if (drop.kind === "several") {
    const stated = await statedRunFor(roots, chosen, site, engine);
    const set = await readSet(roots, { stated, likely }, site, engine);
    const folder = set === null ? await readFolderDump(roots, context, site, engine) : null;
    return folder
      ? submitFile(await holdFile(folder), chosen, site, { likely })
      : (set ?? comparison);
  }
  const { file, command } = drop;
  if (file === null)
    return { type: "chose", run: await readFlags(command ?? "", null, site, engine) };
  // Only a custom lab's program may be expected to write nothing.
  if (
    file.size === 0 &&
    !hasOwnFormat(site, chosen?.subject ?? null) &&
    !EVENTS_FILE.test(file.name)
  ) {
    throw new Error(`${file.name} is empty. Check your program's exit code.`);
  }
  const submitted = submitFile(await holdFile(await readInputFile(file)), chosen, site, { likely });
  if (command === null) return submitted;
  return readFlags(command, null, site, engine).then(
    (run) => ({ ...submitted, run }),
    ({ message }: Error) => ({ ...submitted, run: null, notice: message }),
  );
}

/** The run that the user stated for each of several files. A preselected scenario doesn't count. */
async function statedRunFor(
  roots: readonly Root[],
  chosen: ChosenRun | null,
  site: Site,
  engine: CallEngine,
): Promise<ChosenRun | null> {
  if (chosen === null || !namesRun(chosen.subject)) return null;
  const { subject } = chosen;
  const mayBeOneDump = roots.length === 1 && hasOwnFormat(site, subject);
  return mayBeOneDump && (await engine("expects_folder", { subject })) ? null : chosen;
}

async function withText(root: Root): Promise<DroppedRoot> {
  const file = root.isFolder ? undefined : root.files[0]?.file;
  const isShort = file !== undefined && file.size <= MAX_COMMAND_BYTES;
  const input = isShort ? await readInputFile(file).catch(() => null) : null;
  return { ...root, text: input === null ? "" : new InputText(input.bytes).text };
}

/** Reads a single folder as one dump, if its lab is selected or a custom lab expects exactly that. */
async function readFolderDump(
  [root, other]: readonly Root[],
  { likely }: IntakeContext,
  site: Site,
  engine: CallEngine,
) {
  if (!root?.isFolder || other !== undefined || site.served.length === 0) return null;
  const read = async () => ({ name: root.name, bytes: await engine("folder_dump", root) });
  if (hasOwnFormat(site, likely)) return read();
  const folder = await read().catch(() => null);
  const labs = site.served.map(({ id }) => id);
  if (folder === null) return null;
  return (
    (await engine("recognise_served", { labs, selected: undefined, submission: folder })) && folder
  );
}
