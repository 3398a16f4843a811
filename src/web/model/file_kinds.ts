import type { FolderFile } from "../engine/protocol.ts";
import { readBeginning } from "../engine/read_file.ts";
import { startsWithMagic } from "./classify.ts";
import { appearanceOf } from "./session/read_file.ts";
import type { Site } from "./session/site.ts";

/** Throws if two of the files are of different kinds, since even correct ones would differ. */
export async function requireOneKind(files: readonly FolderFile[], site: Site): Promise<void> {
  const kinds = await Promise.all(files.map(({ file }) => describeKind(file, site)));
  const [first, ...others] = files.flatMap(({ name }, i) =>
    kinds[i] ? { name, kind: kinds[i] } : [],
  );
  const other = others.find(({ kind }) => kind !== first?.kind);
  if (first === undefined || other === undefined) return;
  throw new Error(
    `${first.name} is ${first.kind}, but ${other.name} is ${other.kind}. Drop one kind of file at a time.`,
  );
}

/** Returns null for a file that Assay doesn't recognise, which may be compared with any other. */
async function describeKind(file: File, { labs }: Site): Promise<string | null> {
  const input = await readBeginning(file);
  if (input === null) return null;
  if (labs.some((lab) => startsWithMagic(input.bytes, lab))) return "a dump";
  const appearance = appearanceOf(input);
  if (appearance.kind === "dump") return null;
  if (appearance.kind === "hash") return "a hash";
  return appearance.of === "events" ? "an event log" : "a list of digests";
}
