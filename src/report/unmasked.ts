/**
 * A known-failing list is matched against unmasked paths. They travel under a symbol, which a copy of
 * an object keeps, but its JSON doesn't.
 */
const UNMASKED = Symbol("unmasked");

export function withUnmasked<T extends object>(masked: T, unmasked: T): T {
  return { ...masked, [UNMASKED]: unmasked };
}

/** Never print the result. */
export function unmaskedOf<T extends object | null | undefined>(value: T): T {
  return (value as { [UNMASKED]?: T } | null)?.[UNMASKED] ?? value;
}
