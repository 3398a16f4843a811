/**
 * Users may type a built-in lab's name and its scenario ids in any letter case, or use the course's
 * name for the lab. Front ends convert these to the usual names, so other code compares exactly.
 */

export interface LabIds {
  readonly id: string;
  /** The course's name for the lab, in lower case, if it has one. */
  readonly courseId?: string | undefined;
}

/** Finds the built-in lab that `name` is a spelling of. */
export function labNamed<T extends LabIds>(builtIn: readonly T[], name: string): T | undefined {
  return builtIn.find(({ id, courseId }) => [id, courseId].includes(name.toLowerCase()));
}

/** The id that `name` means: a `custom` lab's if it is exactly that, or else a built-in lab's. */
export function usualLabId(builtIn: readonly LabIds[], name: string, custom: readonly LabIds[]) {
  return custom.some(({ id }) => id === name) ? name : (labNamed(builtIn, name)?.id ?? name);
}

/** The id that `name` means: `A` for `a` or `zab/A`. An unknown name only loses its prefix. */
export function usualScenarioId(
  lab: LabIds,
  scenarios: readonly { readonly id: string }[],
  name: string,
): string {
  const slash = name.indexOf("/");
  const bare = slash > 0 && labNamed([lab], name.slice(0, slash)) ? name.slice(slash + 1) : name;
  const lowerCase = bare.toLowerCase();
  return scenarios.find(({ id }) => id.toLowerCase() === lowerCase)?.id ?? bare;
}
