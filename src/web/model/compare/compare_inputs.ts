import type { InputFile, InputFolder, InputLayout } from "../../engine/protocol.ts";
import type { Root } from "../roots.ts";
import type { Held } from "../session/store.ts";
import type { ComparedDrop, Slot } from "./compare_drop.ts";
import type { FileSet, LinkedOptions, LinkedSet } from "./packed_files.ts";

/** Compare's part of the session. Its result is derived in comparison.ts. */
export interface CompareInputs {
  /** These two are stored apart, so that the files count once against the memory budget. */
  readonly sources: Sources & Held;
  readonly choices: Choices & Held;
}

export type Sources =
  /** `linked` is set if a link took the pair out of a larger comparison. */
  | { readonly kind: "pair"; readonly files: FileSet["files"]; readonly linked?: LinkedSet }
  | { readonly kind: "peers"; readonly files: readonly InputFile[] }
  | { readonly kind: "folders"; readonly folders: readonly [InputFolder, InputFolder] };

interface Choices {
  readonly layouts: readonly InputLayout[];
  /**
   * The files' bytes or the folders that the layouts were given for, as far as they are still open; null
   * before the first arrive. If none is left, the layouts apply only where they fit.
   */
  readonly layoutsFor: readonly (Uint8Array | Named)[] | null;
  /** They apply to all sources, be they a pair, several files or folders. */
  readonly options: LinkedOptions;
  /** The label of the pair that the user opened among several; null for the first that differs. */
  readonly open: string | null;
  /** The inputs that are still being read, oldest first. Compare shows no result meanwhile. */
  readonly incoming: readonly Incoming[];
  /** Why the last files were refused. It hides the result, but the earlier files stay. */
  readonly refusal: string | null;
  /** The link that these inputs came from; null once they have changed. */
  readonly link: string | null;
  /** The names of the files and layouts that the last arrival replaced. */
  readonly replaced: readonly string[];
}

type Named = { readonly name: string; readonly bytes?: Uint8Array };

export type Incoming = { readonly id: string } & (
  | { readonly roots: readonly Root[]; readonly slot?: Slot }
  | { readonly link: string }
  | { readonly arrival: Arrival }
);

/** What reading an {@link Incoming} gives. */
export type Arrival =
  | { readonly drop: ComparedDrop; readonly slot: Slot }
  | { readonly preset: FileSet }
  | { readonly linked: LinkedSet }
  | { readonly refusal: string };

export type CompareAction =
  | { readonly type: "compare/dropped"; readonly roots: readonly Root[]; readonly slot?: Slot }
  | { readonly type: "compare/arrived"; readonly arrival: Arrival }
  | { readonly type: "compare/opened"; readonly set: FileSet }
  | { readonly type: "compare/pasted"; readonly side: 0 | 1; readonly file: InputFile | null }
  | { readonly type: "compare/swapped" }
  | { readonly type: "compare/cleared" }
  | { readonly type: "compare/selected"; readonly open: string }
  | { readonly type: "compare/layouts"; readonly layouts: readonly InputLayout[] }
  | { readonly type: "compare/options"; readonly options: LinkedOptions };

/** `id` is new for each event, and identifies the inputs that it creates. */
export type CompareEvent = CompareAction & { readonly id: string };

const NO_PAIR = { kind: "pair", files: [null, null] } as const;

export const NO_COMPARE_INPUTS: CompareInputs = {
  sources: { ...NO_PAIR, id: "no sources", size: 0 },
  choices: {
    ...{ layouts: [], layoutsFor: null, options: {}, open: null },
    ...{ incoming: [], refusal: null, link: null, replaced: [], id: "no choices", size: 0 },
  },
};

type Change = Partial<Choices> & { readonly sources?: Sources };

export function stepCompare(before: CompareInputs, event: CompareEvent): CompareInputs {
  const { sources, ...change } = changeFor(before, event);
  const choices = { ...before.choices, refusal: null, link: null, replaced: [], ...change };
  const { layoutsFor } = choices;
  const compared = comparedIn(sources ?? before.sources).map((item) => item.bytes ?? item);
  const remaining = compared.filter((item) => layoutsFor?.includes(item) ?? true);
  const after = {
    sources: sources
      ? { ...sources, id: `${event.id} sources`, size: sizeOf(sources) }
      : before.sources,
    choices: {
      ...choices,
      layoutsFor: layoutsFor === null && compared.length === 0 ? null : remaining,
      open: sources ? null : choices.open,
      id: `${event.id} choices`,
      size: textsOf(choices).reduce((sum, { text }) => sum + text.length, 0),
    },
  };
  // Only these events can replace something that the user didn't point at.
  if (event.type !== "compare/arrived" && event.type !== "compare/opened") return after;
  const kept = suppliedIn(after);
  const replaced = suppliedIn(before).flatMap((item) => (kept.includes(item) ? [] : item.name));
  return { ...after, choices: { ...after.choices, replaced } };
}

/** Whether the event gets a history entry of its own, so that Back restores what it removes. */
export function isNewEntry({ choices }: CompareInputs, event: CompareEvent): boolean {
  if (event.type === "compare/layouts") return event.layouts.length < choices.layouts.length;
  if (event.type === "compare/options") return "proto" in event.options;
  return /dropped|opened|cleared/.test(event.type);
}

function changeFor(inputs: CompareInputs, event: CompareEvent): Change {
  const { sources, choices } = inputs;
  switch (event.type) {
    case "compare/dropped":
      return { incoming: [...choices.incoming, event] };
    case "compare/arrived": {
      const { link, incoming } = choices;
      return { ...afterArrival(inputs, event.arrival), link, incoming: incoming.slice(1) };
    }
    case "compare/opened":
      return withPreset(choices, event.set);
    case "compare/pasted":
      return { sources: withFile(sources, event.side, event.file), ...withSameLayouts(choices) };
    case "compare/swapped": {
      if (sources.kind === "peers") return {};
      if (sources.kind === "pair")
        return { sources: { ...sources, ...pairOf(sources.files[1], sources.files[0]) } };
      return { sources: { ...sources, folders: [sources.folders[1], sources.folders[0]] } };
    }
    case "compare/cleared":
      return { ...NO_COMPARE_INPUTS.choices, sources: NO_PAIR };
    case "compare/selected":
      return { open: event.open };
    case "compare/layouts":
      return { layouts: event.layouts, layoutsFor: null };
    case "compare/options":
      return { options: { ...choices.options, ...event.options } };
  }
}

function afterArrival({ sources, choices }: CompareInputs, arrival: Arrival): Change {
  if ("refusal" in arrival) return arrival;
  if ("preset" in arrival) return withPreset(choices, arrival.preset);
  if ("linked" in arrival) {
    const { linked } = arrival;
    const { files, layouts, whole, ...options } = linked;
    return {
      sources: { ...pairOf(...files), ...(whole && { linked }) },
      options: { ...options, ...whole?.folders?.selection },
      // After a reload, a layout that was set aside is already here.
      ...(layouts.length > 0 && { layouts, layoutsFor: null }),
    };
  }
  const { files, folders, layouts, proto } = arrival.drop;
  const [a, b] = files;
  const names = namesIn(sources);
  const hasAllNames = names.every((name) => (folders ?? files).some((item) => item.name === name));
  const isRepeated = hasAllNames && names.length > 1;
  // Other files don't inherit options such as `ignore`, which could hide their differences.
  const isNewComparison = !hasAllNames && (folders !== null || b !== undefined);
  const kept = isNewComparison ? withoutOptions(choices) : choices;
  // A layout or schema that comes with files describes them alone.
  const isDescribed = layouts.length + proto.length > 0;
  const base = isDescribed && (folders ?? a) ? withoutDescriptions(kept.options) : kept;
  const change = {
    layouts: base.layouts,
    ...(isRepeated && withSameLayouts(choices)),
    ...(layouts.length > 0 && { layouts, layoutsFor: null }),
    options: { ...base.options, ...(proto.length > 0 && { proto }) },
  };
  if (folders !== null) return { ...change, sources: { kind: "folders", folders } };
  if (a === undefined) return change;
  if (files.length > 2) return { ...change, sources: { kind: "peers", files } };
  if (b !== undefined) return { ...change, sources: pairOf(a, b) };
  const hasA = sources.kind === "pair" && sources.files[0] !== null;
  const side = arrival.slot === 1 || (arrival.slot === null && hasA) ? 1 : 0;
  return { ...change, sources: withFile(sources, side, a) };
}

/** For an edit of the open files: layouts that applied to them go on applying. */
function withSameLayouts({ layoutsFor }: Choices): Change {
  return layoutsFor?.length === 0 ? {} : { layoutsFor: null };
}

/** The names of the files or folders in the open or linked comparison. */
function namesIn(sources: Sources): readonly string[] {
  const whole = sources.kind === "pair" ? sources.linked?.whole : undefined;
  return (whole?.folders ?? whole)?.names ?? comparedIn(sources).map(({ name }) => name);
}

function withoutDescriptions({ proto: _, message: __, ...options }: LinkedOptions) {
  return { layouts: [], options };
}

/** Only the layouts that the user supplied outlast the files, because they apply where they fit. */
function withoutOptions({ layouts }: Choices) {
  return { layouts: layouts.filter(({ isExample }) => !isExample), options: {} };
}

/** Opens an example or Verify's dump. The user's layout stays if that comes without one. */
function withPreset(choices: Choices, { files, layouts }: FileSet): Change {
  const sources = pairOf(...files);
  if (layouts.length === 0) return { sources, ...withoutOptions(choices) };
  return { sources, layouts, layoutsFor: null, options: {} };
}

function withFile(sources: Sources, side: 0 | 1, file: InputFile | null): Sources {
  const [a, b] = sources.kind === "pair" ? sources.files : NO_PAIR.files;
  return side === 0 ? pairOf(file, b) : pairOf(a, file);
}

/** Pasted text is named A or B, after its side. */
function pairOf(a: InputFile | null, b: InputFile | null) {
  const named = (file: InputFile | null, name: string) =>
    file?.isPasted && file.name !== name ? { ...file, name } : file;
  return { kind: "pair", files: [named(a, "A"), named(b, "B")] } as const;
}

function textsOf({ layouts, options }: Pick<Choices, "layouts" | "options">): InputLayout[] {
  return [...layouts, ...(options.proto ?? [])];
}

/** Lists the files, folders, layouts and schemas that the user would miss. */
export function suppliedIn({ sources, choices }: CompareInputs): Named[] {
  return [...comparedIn(sources), ...textsOf(choices).filter(({ isExample }) => !isExample)];
}

function comparedIn(sources: Sources): Named[] {
  const compared = sources.kind === "folders" ? sources.folders : sources.files;
  return compared.filter((item) => item !== null);
}

/** A folder's files stay on disk. */
function sizeOf(sources: Sources): number {
  if (sources.kind === "folders") return 0;
  return [...sources.files].reduce((sum, file) => sum + (file?.bytes.length ?? 0), 0);
}
