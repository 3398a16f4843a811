import type { MessageArrival } from "../../../labs/parts/events.ts";

/** Formats a message's contents as name and value pairs. Nested fields keep their names. */
export function describeContents({
  contents,
}: Pick<MessageArrival, "contents">): [string, string][] {
  return Object.entries(contents).map(([name, value]) => [name, describeValue(value)]);
}

function describeValue(value: unknown): string {
  if (value === null || typeof value !== "object") return value === "" ? "(empty)" : String(value);
  const parts = Object.entries(value).map(([name, part]) => {
    const text = describeValue(part);
    return part !== null && typeof part === "object" ? `${name} (${text})` : `${name} ${text}`;
  });
  return parts.join(", ");
}
