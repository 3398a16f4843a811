// Re-exported for front ends. The table is in files/diff/ because lab.yaml also uses it.
export * from "../../files/diff/compare_options.ts";
