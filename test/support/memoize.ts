/** Caches a function's results by its arguments, which must be JSON values. */
export function memoize<Args extends unknown[], Result>(compute: (...args: Args) => Result) {
  const results = new Map<string, Result>();
  return (...args: Args): Result => {
    const key = JSON.stringify(args);
    if (!results.has(key)) results.set(key, compute(...args));
    return results.get(key) as Result;
  };
}
