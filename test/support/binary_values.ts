import * as fc from "fast-check";

/** Generates values that both CBOR and MessagePack can represent. */
export const anyValue = fc.letrec((tie) => ({
  value: fc.oneof(
    { depthSize: "small" },
    fc.maxSafeInteger(),
    fc.integer({ min: -300, max: 70_000 }),
    fc.double().filter((number) => !Object.is(number, -0)),
    fc.string({ unit: "grapheme", maxLength: 40 }),
    fc.uint8Array(),
    fc.constantFrom(true, false, null),
    fc.array(tie("value"), { maxLength: 20 }),
    fc.dictionary(fc.stringMatching(/^[a-z]{1,8}$/), tie("value"), { noNullPrototype: true }),
  ),
})).value;

/** Converts a value to the form that `readAs` returns. `nothing` is the format's word for null. */
export function asRead(value, nothing) {
  if (value === null || typeof value === "boolean") return `${value ?? nothing}`;
  if (Array.isArray(value)) return value.map((element) => asRead(element, nothing));
  if (typeof value !== "object" || value instanceof Uint8Array) return value;
  return new Map(Object.entries(value).map(([name, field]) => [name, asRead(field, nothing)]));
}
