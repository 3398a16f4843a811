import type { Plugin } from "vite";

/** Reduces package.json to its version, the only field that the Worker and the web UI need. */
export const VERSION_ONLY: Plugin = {
  name: "version-alone",
  enforce: "pre",
  transform(code, id) {
    if (!id.endsWith("/package.json")) return null;
    const { version } = JSON.parse(code);
    return { code: JSON.stringify({ version }), map: null };
  },
};
