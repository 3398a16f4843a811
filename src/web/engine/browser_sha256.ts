/**
 * Hashes with WebCrypto if the browser offers it, which it does only over HTTPS or on localhost.
 * Otherwise, loads an implementation in JavaScript.
 */
export async function browserSha256(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  if (crypto.subtle) return new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  const { sha256 } = await import("@noble/hashes/sha2.js");
  return sha256(bytes);
}
