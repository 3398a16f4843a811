/** Quotes a string as JSON does, but uses single quotes if that avoids escaping double quotes. */
export function quoted(text: string): string {
  const double = JSON.stringify(text);
  if (!text.includes('"') || text.includes("'")) return double;
  return `'${double.slice(1, -1).replaceAll('\\"', '"')}'`;
}
