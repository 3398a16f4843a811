/** Flags that select a program's output (conformance/README.md). Parameters can't use them. */
export const CONTRACT_FLAGS: ReadonlySet<string> = new Set([
  "--dump",
  "--dump-after",
  "--digests",
  "--events",
  "--events-from",
  "--events-until",
]);
