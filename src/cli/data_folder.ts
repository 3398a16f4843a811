import { join } from "node:path";

/** The folder that contains the cause index. The sources and the bundle are both two levels deep. */
export const DATA_FOLDER = join(import.meta.dirname, "../../data");
