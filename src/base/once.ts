/** Returns a function that calls `make` only the first time, and then repeats its result. */
export function once<T extends object>(make: () => T): () => T {
  let made: T | undefined;
  return () => {
    made ??= make();
    return made;
  };
}
