/** Lists the custom labs among a package's files, so that nobody shares one unknowingly. */
export function describePackagedLabs(paths: readonly string[]): string {
  const ids = new Set(
    paths.flatMap((path) => /\bdist\/web\/labs\/([^/]+)\//.exec(path)?.[1] ?? []),
  );
  return `Custom labs packaged from labs/: ${[...ids].sort().join(", ") || "none"}`;
}
