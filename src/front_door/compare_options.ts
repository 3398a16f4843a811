// Re-exported for front ends. The table is in diff/ because lab.yaml uses the same options.
export * from "../diff/compare_options.ts";
