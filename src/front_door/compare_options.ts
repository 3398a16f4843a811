// Front ends take the table from here. It lies in the engine, because a lab's own file has these options too.
export * from "../diff/compare_options.ts";
