/**
 * Strips the known bugs' results from the suite files as this process imports them, because a lab
 * fails to load if they don't match its current bugs. The files on disk are unchanged. Import this
 * module first: many others load the labs.
 */

import { registerHooks } from "node:module";

const SUITE_FILE = /\/(suites|basic)\.json$/;

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (!SUITE_FILE.test(url)) return loaded;
    const data: object = JSON.parse(Buffer.from(loaded.source as Uint8Array).toString());
    return { ...loaded, source: JSON.stringify({ ...data, kills: {} }) };
  },
});
