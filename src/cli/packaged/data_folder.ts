import { join } from "node:path";
import { PAGE } from "./local_oracle.ts";

/** Replaces cli/data_folder.ts in the package, whose cause index is among the web UI's files. */
export const DATA_FOLDER = join(import.meta.dirname, "..", PAGE);
