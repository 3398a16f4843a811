import { areEqual } from "../../../base/bytes.ts";
import type { Compression } from "../../../base/decompressor.ts";
import type { NodeInfo } from "../../../trees/tree.ts";

/** The properties shared by all nodes of one kind. */
export interface NodeType extends NodeInfo {
  /** Absent for a value. */
  readonly shape?: "record" | "list";
  /**
   * How the node is encoded, where the format has a choice. It completes "is written as …":
   * "float64", "a list of indefinite length". All lengths in their shortest form must give the same
   * style. Commas separate phrases; a report omits the phrases that both files share, except the
   * first.
   */
  readonly style?: string;
  /** A label shown before the value, such as "[0]". Nodes with different variants always differ. */
  readonly variant?: string;
  /** The `--ignore` name for a difference in style. The default is "value spelling". */
  readonly form?: string;
  /** The value's bytes are UTF-8. */
  readonly isText?: true;
  readonly float?: "f4" | "f8";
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
export class SharedContent {
  readonly bytes: Uint8Array;
  private results: Map<SharedContent, boolean> | undefined;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  equals(other: SharedContent): boolean {
    this.results ??= new Map();
    const result = this.results.get(other) ?? areEqual(this.bytes, other.bytes);
    this.results.set(other, result);
    return result;
  }
}

/**
 * The name of the member that holds an embedded file. Paths omit it at the top level, so `hp` means
 * the same in a.json.gz and a.json.
 */
export const CONTENT = "content";
