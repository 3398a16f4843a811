import { LIMITS } from "../../base/limits.ts";
import type { SkipList } from "../inputs/skip_list.ts";
import { type FolderListing, LabFileError } from "../lab_files.ts";

const DECODER = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Reads the files that `{read: PATH}` names. A third party may have written the suite, and a served
 * lab publishes these texts, so private files are refused.
 */
export class ReadFiles {
  private readonly listing: FolderListing;
  private readonly skip: SkipList;
  private bytes = 0;

  constructor(listing: FolderListing, skip: SkipList) {
    this.listing = listing;
    this.skip = skip;
  }

  /** Reads a file in or below the folder of `suitePath`. Throws a LabFileError. */
  readText(suitePath: string, name: string): string {
    const refuse = (issue: string): never => {
      throw new LabFileError(`can't read ${JSON.stringify(name)}: ${issue}`);
    };
    const folders = suitePath.split("/").slice(0, -1);
    const parts = name.split(/[\\/]/).filter((part) => part !== ".");
    if (parts[0] === "" || parts.includes("..")) refuse("it isn't below this file's folder");
    const path = [...folders, ...parts].join("/");
    const target = this.listing.resolve(path) ?? refuse("no such file");
    const targetParts = target.split("/").filter((part, i) => part !== folders[i]);
    if ([...parts, ...targetParts].some((part) => part.startsWith("."))) refuse("it is hidden");
    if (this.skip.matches(path) || this.skip.matches(target)) refuse("skip excludes it");
    const bytes = this.listing.readInput(target);
    this.bytes += bytes.length;
    if (this.bytes > LIMITS.suite_bytes)
      refuse(`the suite's cases exceed ${LIMITS.suite_bytes} bytes`);
    try {
      return DECODER.decode(bytes);
    } catch {
      return refuse("it isn't UTF-8");
    }
  }
}
