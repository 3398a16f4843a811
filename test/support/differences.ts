import { diff } from "../../src/library.ts";

type Text = string | Uint8Array;

/** Compares two files named `a` and `b`. `ending` is their file extension. */
export function reportOn(expected: Text, actual: Text, options = {}, ending = "") {
  const file = (name: string, text: Text) => ({
    name: name + ending,
    bytes: typeof text === "string" ? new TextEncoder().encode(text) : text,
  });
  return diff(file("a", expected), file("b", actual), options);
}

/**
 * Each difference as `[what or form, path, expected, actual]`, and its count if that is above 1.
 * Empty for a match.
 */
export async function differences(...given: Parameters<typeof reportOn>) {
  const { verdict, files } = await reportOn(...given);
  if (verdict !== "match" && !files?.differences?.length) throw new Error(`only a ${verdict}`);
  return (files?.differences ?? []).map(({ what, form, path, expected, actual, count }) => [
    ...[form ?? what, path, expected, actual],
    ...(count > 1 ? [count] : []),
  ]);
}

export const utf16 = (text: string) => new Uint8Array(Buffer.from(`\ufeff${text}`, "utf16le"));
