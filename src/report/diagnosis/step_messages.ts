/**
 * Formats steps as `after tick 998` or `after ticks 839 to 999`. Step -1 is the initial state, and
 * step `total` is the state after one step too many.
 */
export function describeSteps(
  matchingSteps: readonly number[],
  name: string,
  total = Infinity,
): string {
  const within = matchingSteps.filter((step) => step >= 0 && step < total);
  const [first, last] = [within[0], within.at(-1)];
  const parts = matchingSteps.includes(-1) ? [`before the first ${name}`] : [];
  if (first !== undefined && last !== undefined) {
    const range = first === last ? `${name} ${first}` : `${name}s ${first} to ${last}`;
    parts.push(`after ${range}${last - first + 1 === within.length ? "" : ", with gaps"}`);
  } else if (matchingSteps.includes(total)) parts.push(`after one ${name} too many`);
  return parts.join(" and ");
}
