import { LIMITS } from "../../../base/limits.ts";
import { InputText } from "../../../base/text/input_text.ts";
import { joinList } from "../../../base/text/lists.ts";
import { DESKTOP_METADATA, pairNames } from "../../../files/diff/paired_names.ts";
import type { FolderFile, InputFile, InputFolder, InputLayout } from "../../engine/protocol.ts";
import { readInputFile } from "../../engine/read_file.ts";
import { requireOneKind } from "../file_kinds.ts";
import { filesOfRoots, type Root } from "../roots.ts";
import type { Site } from "../session/site.ts";

/** What the user chose files for: side A or B, or an option. Null for a drop on the page. */
export type Slot = 0 | 1 | "layout" | "proto" | null;

/** The inputs that a drop adds to Compare. It never has both `files` and `folders`. */
export interface ComparedDrop {
  readonly files: readonly InputFile[];
  readonly folders: readonly [InputFolder, InputFolder] | null;
  readonly layouts: readonly InputLayout[];
  readonly proto: readonly InputLayout[];
}

/** Sorts and reads a drop. Layouts that come alone may keep `open` ones. Throws if it can't use all. */
export async function readComparedDrop(
  roots: readonly Root[],
  slot: Slot,
  open: readonly InputLayout[],
  site: Site,
): Promise<ComparedDrop> {
  // Only top-level files can be options. Those in a folder are compared, as in `assay diff`.
  const isFor = (option: Slot, pattern: RegExp) => (root: Root) =>
    slot === null ? !root.isFolder && pattern.test(root.name) : slot === option;
  const layouts = roots.filter(isFor("layout", /\.ksy$/i));
  const others = roots.filter((root) => !layouts.includes(root));
  // One of just two files is compared, even if it is a schema.
  const mayHaveProto = slot !== null || others.length > 2;
  const protos = mayHaveProto ? others.filter(isFor("proto", /\.proto$/i)) : [];
  const compared = others.filter((root) => !protos.includes(root));
  await refuseMixedKinds(compared, site);
  const { files, folders } = arrange(compared);
  let texts = await Promise.all(filesOfRoots(layouts).map(readNamedText));
  if (others.length === 0 && open.length > 0) {
    const { addLayouts } = await import("../../../files/formats/kaitai/layout/main_layout.ts");
    texts = addLayouts(open, texts);
  }
  return {
    folders,
    files: await Promise.all(files.map(({ file, name }) => readInputFile(file, name))),
    layouts: texts,
    proto: await Promise.all(filesOfRoots(protos).map(readNamedText)),
  };
}

/** Throws if files of different kinds would be compared. The user's own folders pair any files. */
export async function refuseMixedKinds(roots: readonly Root[], site: Site): Promise<void> {
  const { files, folders } = arrange(roots);
  if (!folders?.[0].isMadeUp) return requireOneKind(files, site);
  const [{ files: a }, { files: b }] = folders;
  for (const [nameInA, nameInB] of pairNames([...a.keys()], [...b.keys()]).pairs)
    await requireOneKind([a.get(nameInA), b.get(nameInB)] as FolderFile[], site);
}

/** Decides whether the roots are two folders, or files to compare with each other. */
function arrange(
  roots: readonly Root[],
): Pick<ComparedDrop, "folders"> & { readonly files: readonly FolderFile[] } {
  const [a, b] = roots;
  if (a?.isFolder && b === undefined) return arrange(contentsOf(a));
  if (a?.isFolder && b?.isFolder && roots.length === 2) {
    // Folders from different places may have the same name.
    const names = a.name === b.name ? [`(1) ${a.name}`, `(2) ${b.name}`] : [a.name, b.name];
    return { files: [], folders: [toFolder(a, names[0]), toFolder(b, names[1])] };
  }
  const files = roots.flatMap((root) => [...toFolder(root).files.values()]);
  // A folder stands for its file if it has just one, as when each program wrote its own folder.
  if (roots.some((root) => toFolder(root).files.size !== 1)) {
    const names = joinList(roots.map(({ name }) => name));
    throw new Error(`Can't compare ${names} at once. Drop either files, or two folders.`);
  }
  const folders = files.length > 2 ? pairByWord(files) : null;
  if (folders === null && files.length > LIMITS.grouped_files) {
    throw new Error(
      `Can't compare ${files.length} files at once. The limit is ${LIMITS.grouped_files}.`,
    );
  }
  return { files: folders === null ? files : [], folders };
}

/** Lists what is directly inside a folder. Throws if it is empty. */
function contentsOf({ name: parent, files, emptyFolders }: Root): Root[] {
  const dumps = files.filter(({ path }) => !DESKTOP_METADATA.test(path));
  const paths = [...dumps.map(({ path }) => path), ...emptyFolders];
  if (paths.length === 0) throw new Error(`${parent} is an empty folder; expected a dump.`);
  const children = new Set(paths.map((path) => path.replace(/\/.*/s, "")));
  return [...children].sort().map((child) => {
    const name = `${parent}/${child}`;
    const inside = (path: string) =>
      path.startsWith(`${child}/`) ? [path.slice(child.length + 1)] : [];
    const loose = dumps.filter(({ path }) => path === child);
    if (loose.length > 0) return { name, isFolder: false, files: loose, emptyFolders: [] };
    return {
      name,
      isFolder: true,
      files: dumps.flatMap(({ path, file }) => inside(path).map((path) => ({ path, file }))),
      emptyFolders: emptyFolders.flatMap(inside),
    };
  });
}

function toFolder({ isFolder, files, ...root }: Root, name = root.name): InputFolder {
  const entries = files
    .filter(({ path }) => !isFolder || !DESKTOP_METADATA.test(path))
    .map(({ path, file }) => [path, { file, name: isFolder ? `${name}/${path}` : name }] as const);
  return { name, files: new Map(entries) };
}

/** Splits files like theta_1_cpp.bin and theta_1_java.bin by a word in exactly half of them. */
function pairByWord(files: readonly FolderFile[]): [InputFolder, InputFolder] | null {
  for (const word of new Set(files.flatMap(({ file }) => file.name.match(/\p{L}+/gu) ?? []))) {
    const half = (name: string, hasWord: boolean): InputFolder => {
      const members = files.filter(({ file }) => file.name.includes(word) === hasWord);
      const byName = new Map(members.map((member) => [member.file.name, member]));
      return { name, files: byName, isMadeUp: true };
    };
    const [a, b] = [half(word, true), half("the others", false)];
    if (2 * a.files.size !== files.length) continue;
    const { pairs } = pairNames([...a.files.keys()], [...b.files.keys()]);
    if (pairs.length === a.files.size) return [a, b];
  }
  return null;
}

async function readNamedText(file: File): Promise<InputLayout> {
  const { name, bytes } = await readInputFile(file);
  return { name, text: new InputText(bytes).text };
}
