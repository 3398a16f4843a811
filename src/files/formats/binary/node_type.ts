import type { Compression } from "../../../base/decompressor.ts";

/** The properties shared by all nodes of one kind. */
export interface NodeType {
  /** Absent for a value. */
  readonly shape?: "record" | "list";
  /**
   * How the node is encoded, where the format has a choice. It completes "is written as …":
   * "float64", "a list of indefinite length". All lengths in their shortest form must give the same
   * style. Commas separate phrases; a report omits the phrases that both files share, except the
   * first.
   */
  readonly style?: string;
  /**
   * Where other members interrupt this list. It completes "is written as …", and
   * `--ignore 'member order'` covers it.
   */
  readonly interleaving?: string;
  /** A label shown before the value, such as "[0]". Nodes with different variants always differ. */
  readonly variant?: string;
  /**
   * If the type is a guess: the value under another possible type. Two nodes that agree here may be
   * equal.
   */
  readonly alternativeValue?: string;
  /** The `--ignore` name for a difference in style. The default is "value spelling". */
  readonly form?: string;
  /** The value is compared byte for byte. */
  readonly isVerbatim?: true;
  /** The value's bytes are UTF-8. */
  readonly isText?: true;
  readonly float?: "f4" | "f8";
  /** The member that identifies this list's elements. */
  readonly key?: string;
  /** For a numbered key such as `a (2nd)`: the key that it repeats, as shown. */
  readonly repeats?: string;
  /** The list is unordered, like a map, so `--ignore 'member order'` covers its order. */
  readonly isUnordered?: true;
  /** This list is the content of an archive. */
  readonly hasEntries?: true;
  /**
   * The value is the default for an absent field, so writing or omitting it is only a spelling
   * difference.
   */
  readonly isDefault?: true;
  /** Writers omit this node when it is zero or an empty list. */
  readonly isImplicit?: true;
  /** Some of its parts lie outside its span, so equal bytes in the span prove nothing. */
  readonly isScattered?: true;
  /** File metadata, such as a time or mode. It is reported after differences in content. */
  readonly isMetadata?: true;
}

/**
 * A string is a literal that is shown unquoted: `null`, `0644`, `1.2.840`. Different meanings must
 * give different strings.
 */
export type Value = number | bigint | string | Uint8Array | PackedFile;

/** Decompresses within the size limits. Throws DecodeError. */
export type Inflate = (bytes: Uint8Array, method: Compression) => Promise<Uint8Array>;

/**
 * An embedded file, which is compared in its own format. Two with equal bytes are unpacked only if
 * they are `isScattered`.
 */
export interface PackedFile {
  /** Used to detect the format. */
  readonly fileName: string;
  /** The format, if the outer file specifies it. */
  readonly as?: string;
  /** Other data that decides whether unpacking succeeds, such as a checksum stored elsewhere. */
  readonly check?: string;
  /** The content, if it is stored elsewhere, as for a hard link. */
  readonly shared?: SharedContent;
  /** Returns the content. Throws DecodeError, whose offset is ignored. */
  unpack(inflate: Inflate): Promise<Uint8Array> | Uint8Array;
}

/** Content that several nodes share. `equals` caches its results, since each node calls it. */
export interface SharedContent {
  readonly bytes: Uint8Array;
  equals(other: SharedContent): boolean;
}

/**
 * The name of the member that holds an embedded file. Paths omit it at the top level, so `hp` means
 * the same in a.json.gz and a.json.
 */
export const CONTENT = "content";
