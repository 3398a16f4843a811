// @ts-check
/**
 * Replaces a bundle that may be running. Plain JavaScript, because it must run on an older Node.
 */
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { publishFolder } from "../../src/build/publish_folder.js";

/** Maps each chunk that is no longer part of the bundle to the time when it was dropped. */
const RETIRED_LIST = "retired.json";
/** How long a retired chunk is kept. A command that runs for longer than this may miss it. */
export const RETIRED_MS = 24 * 60 * 60 * 1000;

/**
 * Like {@link publishFolder}, but keeps the old bundle's chunks for a while, because a running
 * command loads them on demand. Chunk names contain a hash, so old and new ones don't collide.
 * @param {string} fresh
 * @param {string} target
 * @param {string} entry
 */
export function publishBundle(fresh, target, entry, now = Date.now()) {
  const list = join(target, RETIRED_LIST);
  /** @type {Record<string, number>} */
  const retiredAt = existsSync(list) ? JSON.parse(readFileSync(list, "utf8")) : {};
  /** @type {Record<string, number>} */
  const kept = {};
  for (const name of existsSync(target) ? readdirSync(target) : []) {
    if (!name.endsWith(".js") || existsSync(join(fresh, name))) continue;
    const time = retiredAt[name] ?? now;
    if (now - time >= RETIRED_MS) continue;
    copyFileSync(join(target, name), join(fresh, name));
    kept[name] = time;
  }
  writeFileSync(join(fresh, RETIRED_LIST), JSON.stringify(kept));
  publishFolder(fresh, target, entry);
}
