import { INVALID_SUFFIX } from "./suite_pieces.ts";

/** Names cases `SECTION/FILE/GROUP/NAME-HASH`. Users store these names in lists and recordings. */

/** Keeps a case's name usable as a file name. */
const SLUG_CHARACTERS = 60;

export function slugOf(text: string): string {
  const slug = text.toLowerCase().replace(/[^a-z0-9]+/g, "-");
  return slug.slice(0, SLUG_CHARACTERS).replace(/^-|-$/g, "");
}

/** The part of a name that stands for a file. */
export function fileFolderOf(path: string): string {
  return `${path.replace(/\.\w+$/, "")}/`;
}

/** Appends a section or a group to a folder. One without a name adds nothing. */
export function subfolderOf(folder: string, name: string): string {
  return name === "" ? folder : `${folder}${name}/`;
}

/** Names the cases of one section. */
export class CaseNamer {
  private readonly prefix: string;
  /** How many cases have each name, by folder. Small maps are faster than one large map. */
  private readonly twins = new Map<string, Map<string, number>>();

  constructor(title: string) {
    this.prefix = subfolderOf("", title);
  }

  nameNext(folder: string, slug: string, inputSha256: string, isRejected: boolean): string {
    // Always add the hash: if only clashing names had it, a new case could rename an old one.
    const stem = `${slug && `${slug}-`}${inputSha256.slice(0, 8)}`;
    const twins = this.twins.get(folder) ?? new Map<string, number>();
    const twin = (twins.get(stem) ?? 0) + 1;
    this.twins.set(folder, twins.set(stem, twin));
    const suffix = `${twin > 1 ? `-${twin}` : ""}${isRejected ? INVALID_SUFFIX : ""}`;
    return [this.prefix, folder, stem, suffix].join("");
  }
}
