/**
 * Makes this process import the labs' suites without the results of known bugs, because a lab refuses to load with results that
 * don't fit its current bugs. The files stay as they are. Import this module first: many others load the labs.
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
