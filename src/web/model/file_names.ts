/** The name of the file that dumps.sh writes for a scenario. */
export function fileOfScenario(lab: string, scenario: string): string {
  return `${lab}-${scenario}.bin`;
}

/**
 * Finds the case that a file is named after, with any extension, and with one of `prefixes` before
 * it. Case names may contain dots themselves, so the longest one wins.
 */
export function findCaseNamedBy(
  file: string,
  cases: readonly string[],
  prefixes: readonly string[],
): string | undefined {
  const named = cases.filter((name) =>
    prefixes.some((prefix) => `${file}.`.startsWith(`${prefix}${name}.`)),
  );
  return named.sort((a, b) => b.length - a.length)[0];
}
