import { hex } from "./hex.ts";
import { sha256 } from "./sha256_digest.ts";
import { utf8Bytes } from "./utf8_bytes.ts";

/** The part of Node's `crypto` module used here. Other runtimes may lack `hash`. */
interface NodeCrypto {
  readonly hash?: (algorithm: "sha256", data: Uint8Array, encoding: "hex") => string;
  createHash(algorithm: "sha256"): { update(data: string): void; digest(encoding: "hex"): string };
}

interface Globals {
  readonly process?: { getBuiltinModule?(id: "node:crypto"): NodeCrypto | undefined };
  readonly navigator?: { readonly userAgent: string };
}

const { process, navigator } = globalThis as Globals;

/**
 * Undefined if WebCrypto is used. In Node, WebCrypto hands the data to another thread, which takes
 * longer than hashing a small state. In workerd, WebCrypto is faster.
 */
const nodeCrypto =
  navigator?.userAgent === "Cloudflare-Workers"
    ? undefined
    : process?.getBuiltinModule?.("node:crypto");
const hashSync = nodeCrypto?.hash ?? null;

/** Returns the SHA-256 as 64 lower-case hex digits. */
export async function sha256Hex(bytes: Uint8Array): Promise<string> {
  return hashSync === null ? hex(await sha256(bytes)) : hashSync("sha256", bytes, "hex");
}

export function textSha256(text: string): Promise<string> {
  return sha256Hex(utf8Bytes(text));
}

/** Hashes a text that comes in chunks. In Node, the whole text is never in memory. */
export async function chunkedTextSha256(chunks: Iterable<string>): Promise<string> {
  if (nodeCrypto === undefined) return textSha256([...chunks].join(""));
  const hash = nodeCrypto.createHash("sha256");
  for (const chunk of chunks) hash.update(chunk);
  return hash.digest("hex");
}

export interface HashedDump {
  readonly bytes: Uint8Array;
  readonly sha256: string;
}
