import type { Compression } from "../../base/decompressor.ts";

/** What nodes of one kind have in common. */
export interface NodeType {
  /** Absent for a value. */
  readonly shape?: "record" | "list";
  /**
   * How it is written, where the format has a choice. It completes "is written as …": "float64", "a list of indefinite length". Lengths
   * in their shortest form must give the same style, whatever they count. Commas separate its phrases. After the first, a report leaves out
   * the phrases that both files have.
   */
  readonly style?: string;
  /** Where other members stand between this list's elements. It completes "is written as …", and `--ignore 'member order'` covers it. */
  readonly interleaving?: string;
  /** Nodes of different variants are different, whatever they hold. It is shown before them: "[0]". */
  readonly variant?: string;
  /** Its type is a guess, and this stands for its value in another type. Two nodes that agree in it may be the same value. */
  readonly otherReading?: string;
  /** The name for `--ignore` that covers its style. The default is "value spelling". */
  readonly form?: string;
  /** This value only equals one with the same bytes. */
  readonly isVerbatim?: true;
  /** Its bytes are UTF-8. */
  readonly isText?: true;
  readonly float?: "f4" | "f8";
  /** The member that names this list's elements. */
  readonly key?: string;
  /** The order of this list's elements means nothing, as in a map. `--ignore 'member order'` covers it. */
  readonly isUnordered?: true;
  /** This list is the content of an archive. */
  readonly hasEntries?: true;
  /** It has the value that a reader assumes if it is absent, so writing it is a matter of spelling. */
  readonly isDefault?: true;
  /** It wouldn't be written if it were zero, or an empty list. */
  readonly isImplicit?: true;
  /** Some of its parts lie outside its span, so equal bytes in the span prove nothing. */
  readonly isScattered?: true;
  /** It only says something about a content, such as its time or mode. Its difference is told after those of contents. */
  readonly isMetadata?: true;
}

/** A string is a word that is shown as it is: `null`, `0644`, `1.2.840`. It must differ whenever the meaning does. */
export type Value = number | bigint | string | Uint8Array | Packed;

/** Unpacks with the platform's decoder, within the limits. Throws Broken. */
export type Inflate = (bytes: Uint8Array, method: Compression) => Promise<Uint8Array>;

/** A file in the file. It is compared in its own format. If both have equal bytes and aren't scattered, neither is unpacked. */
export interface Packed {
  /** May tell its format. */
  readonly fileName: string;
  /** Its format, if the outer one says it. */
  readonly as?: string;
  /** What else decides whether it unpacks, such as a checksum that is stored elsewhere. */
  readonly check?: string;
  /** Its bytes, if they stand elsewhere, as those of a hard link do. */
  readonly shared?: SharedContent;
  /** Throws Broken; its offset doesn't matter. */
  unpack(inflate: Inflate): Promise<Uint8Array> | Uint8Array;
}

/** The content of several nodes. `equals` remembers its answers, because each of them asks. */
export interface SharedContent {
  readonly bytes: Uint8Array;
  equals(other: SharedContent): boolean;
}

/** The name of a packed member. At the top of a file, paths leave it out: `hp` in a.json.gz means what it does in a.json. */
export const CONTENT = "content";
