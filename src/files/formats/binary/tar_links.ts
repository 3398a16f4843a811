import { LIMITS } from "../../../base/limits.ts";
import { DecodeLimitError } from "./decode_error.ts";
import { SharedContent } from "./node_type.ts";

/**
 * The contents of an archive's entries so far. A hard link has the content of the earlier entry
 * that it names.
 */
export class HardLinkTargets {
  private readonly byName = new Map<string, SharedContent>();
  /**
   * Limits the bytes that links may repeat: a small archive may have thousands of links to one
   * large file.
   */
  private bytesLeft: number;

  constructor(archiveBytes: number) {
    this.bytesLeft = archiveBytes + LIMITS.served_unpacked_bytes;
  }

  add(name: string, content: Uint8Array | SharedContent): void {
    this.byName.set(name, content instanceof Uint8Array ? new SharedContent(content) : content);
  }

  get(name: string): SharedContent | undefined {
    return this.byName.get(name);
  }

  /** Returns a link's content. Throws DecodeLimitError once `bytesLeft` runs out. */
  unpack({ bytes }: SharedContent): Uint8Array {
    this.bytesLeft -= bytes.length;
    if (this.bytesLeft < 0) throw new DecodeLimitError(0, "its hard links repeat too many bytes");
    return bytes;
  }
}
