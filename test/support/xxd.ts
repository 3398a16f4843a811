/** Prints bytes as xxd does. */
export function xxd(bytes: Uint8Array): string {
  let text = "";
  for (let at = 0; at < bytes.length; at += 16) {
    const row = Buffer.from(bytes.subarray(at, at + 16));
    const groups = row.toString("hex").replace(/.{4}/g, "$& ").padEnd(40);
    const characters = row.toString("latin1").replace(/[^ -~]/g, ".");
    text += `${at.toString(16).padStart(8, "0")}: ${groups} ${characters}\n`;
  }
  return text;
}
