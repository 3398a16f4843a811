import type { AppContext } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";

/** Cached files by path. They total about 3 MB, and change only with a deployment. */
const files = new Map<string, string>();

/**
 * Reads a cause index file, or the rules, from the static assets. Returns null on failure, since a
 * diagnosis works without the index.
 */
export async function readIndexFile(c: AppContext, path: string): Promise<string | null> {
  const { ASSETS } = bindingsOf(c);
  if (ASSETS === undefined) return null;
  const known = files.get(path);
  if (known !== undefined) return known;
  try {
    const response = await ASSETS.fetch(new Request(`https://assets.invalid${path}`));
    const text = await response.text();
    if (!response.ok) return null;
    files.set(path, text);
    return text;
  } catch {
    return null;
  }
}
