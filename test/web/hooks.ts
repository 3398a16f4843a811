import { afterAll, afterEach, beforeAll } from "vitest";
import { closePages, context, openContext } from "./pages.ts";

/** These hooks run for each web UI test file. The files share a process. */
beforeAll(openContext);
afterEach(closePages);
afterAll(() => context.close());
