/**
 * Compares strings by code point, which is also their UTF-8 byte order. JavaScript's default UTF-16
 * order differs for code points above 0xffff.
 */
export function byCodePoints(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a.charCodeAt(at) === b.charCodeAt(at)) at++;
  // Go back to the first half of a surrogate pair.
  if (at > 0 && /[\ud800-\udbff]/.test(a.charAt(at - 1))) at--;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}
