/** `npm run page` builds the web UI into build/web, if its sources are newer. */
import { buildPage } from "../../src/build/build_page.ts";

await buildPage();
