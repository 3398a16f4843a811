// Re-exported for front ends. The table is in files/diff/ because lab.yaml uses the same options.
export * from "../../files/diff/compare_options.ts";
