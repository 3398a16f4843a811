import type { Plugin } from "vite";

/** Reduces package.json to its version. The Worker and the page need nothing else of it. */
export const VERSION_ALONE: Plugin = {
  name: "version-alone",
  enforce: "pre",
  transform(code, id) {
    if (!id.endsWith("/package.json")) return null;
    const { version } = JSON.parse(code);
    return { code: JSON.stringify({ version }), map: null };
  },
};
