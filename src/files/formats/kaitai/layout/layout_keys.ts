import { didYouMean, editDistance } from "../../../../base/text/near_names.ts";
import { refuse, type SourceLocation } from "../../../../base/yaml/layout_error.ts";
import { wholeNumberOf, type YamlNode } from "../../../../base/yaml/yaml_node.ts";
import { type FieldType, IGNORE_LEFTOVER_KEY } from "./field_type.ts";

type Members = ReadonlyMap<string, YamlNode>;

export type Warn = (place: SourceLocation, message: string) => void;

const words = (text: string): ReadonlySet<string> => new Set(text.split(" "));

/**
 * The keys of each part of a layout, as Kaitai Struct defines them. Keys that begin with a dash are
 * extensions.
 */
export const KEYS = {
  type: words("meta doc doc-ref params seq instances types enums to-string"),
  meta: words(
    "id title application file-extension xref license ks-version ks-debug ks-opaque-types " +
      "ks-zero-copy-substream imports encoding endian bit-endian tags",
  ),
  param: words("id type enum doc doc-ref"),
  switch: words("switch-on cases"),
  member: words("id doc doc-ref"),
  value: words("value doc doc-ref enum if"),
} as const;

const ASSAY_KEYS = [
  "-assay-ignore",
  IGNORE_LEFTOVER_KEY,
  "-assay-culprit",
  "-assay-key",
  "-assay-signed",
  "-assay-tolerance",
  "-assay-value",
];

const COMMON_FIELD_KEYS = words(
  "id doc doc-ref type if terminator consume include eos-error valid repeat repeat-expr repeat-until",
);
const INSTANCE_KEYS = words("pos io");
const BYTES_KEYS = words("contents size size-eos pad-right parent process");

/** The other keys that a field may have, by the kind of its type. */
const KEYS_BY_TYPE: Readonly<Record<FieldType["kind"], ReadonlySet<string>>> = {
  integer: words("enum"),
  float: words("enum"),
  bits: words("enum"),
  text: words("size size-eos pad-right encoding process"),
  bytes: BYTES_KEYS,
  contents: BYTES_KEYS,
  own: BYTES_KEYS,
  // A switch's cases may be strings or numbers, so allow the keys of both.
  switch: new Set([...BYTES_KEYS, "encoding", "enum"]),
};

/**
 * Rejects an unknown key that may be meant to affect parsing or comparing, and warns about others,
 * such as `author`. Other programs' extensions begin with a dash and are ignored; Assay's begin
 * with -assay-.
 */
export function checkKeys(
  of: string,
  members: Members,
  keys: ReadonlySet<string>,
  warn: Warn,
): void {
  for (const [key, node] of members) {
    const isAssayKey = key.startsWith("-assay-");
    if (keys.has(key) || ASSAY_KEYS.includes(key) || (key.startsWith("-") && !isAssayKey)) continue;
    const known = isAssayKey ? ASSAY_KEYS : [...keys];
    if (isAssayKey || parsingKeysNear(keys).some((candidate) => mayMean(key, candidate))) {
      const remedy = didYouMean(key, known, `expected one of ${known.join(", ")}`);
      refuse(node, `${of} has unknown key ${key}; ${remedy}`);
    }
    warn(
      node,
      `${of} has unknown key ${key}, which has no effect; rename it -${key} to keep it as a note`,
    );
  }
}

const PARSING_KEYS = {
  meta: words("imports encoding endian bit-endian"),
  type: words("meta params seq instances types enums"),
};
const DOCUMENTATION_KEYS = words("id doc doc-ref");

/** Lists the parsing keys that an unknown key may have meant, in a section that allows `keys`. */
function parsingKeysNear(keys: ReadonlySet<string>): string[] {
  if (keys === KEYS.member) return [];
  const typeKeys = [...PARSING_KEYS.meta, ...PARSING_KEYS.type];
  if (keys === KEYS.meta) return typeKeys;
  return [...typeKeys, ...KEYS.switch, ...ALL_FIELD_KEYS].filter(
    (key) => !DOCUMENTATION_KEYS.has(key),
  );
}

/** Whether `key` is a misspelling of `known`, or one of its words: `until` for `repeat-until`. */
function mayMean(key: string, known: string): boolean {
  const typed = key.toLowerCase();
  const isWord = !known.startsWith("-") && known.split("-").includes(typed);
  return isWord || editDistance(typed, known) <= Math.max(typed.length, known.length) / 3;
}

const ALL_FIELD_KEYS = new Set([
  ...COMMON_FIELD_KEYS,
  ...INSTANCE_KEYS,
  "value",
  ...ASSAY_KEYS,
  ...Object.values(KEYS_BY_TYPE).flatMap((keys) => [...keys]),
]);

/** Checks for unknown field keys, and rejects `pos`, `io` and `value` outside instances. */
export function checkFieldKeys(
  id: string,
  members: Members,
  isInstance: boolean,
  warn: Warn,
): void {
  checkKeys(id, members, ALL_FIELD_KEYS, warn);
  if (isInstance) return;
  for (const key of ["pos", "io", "value"]) {
    const node = members.get(key);
    if (node !== undefined) refuse(node, `${id} has ${key}, which is only allowed under instances`);
  }
}

/**
 * Rejects keys that don't apply to this type, such as `size` on a number. Only warns about
 * `encoding`, or a `size` that equals the type's.
 */
export function checkKeysOfType(id: string, members: Members, type: FieldType, warn: Warn): void {
  const { kind, label } = type;
  for (const [key, node] of members) {
    const isKnown = key.startsWith("-") || COMMON_FIELD_KEYS.has(key) || INSTANCE_KEYS.has(key);
    if (isKnown || !ALL_FIELD_KEYS.has(key) || KEYS_BY_TYPE[kind].has(key)) continue;
    const others = Object.entries(KEYS_BY_TYPE).filter(([, keys]) => keys.has(key));
    const where = others.map(([other]) => TYPE_DESCRIPTIONS[other as FieldType["kind"]]).join(", ");
    const isItsSize =
      "bytes" in type && node.kind === "text" && wholeNumberOf(node.text) === BigInt(type.bytes);
    const report = key === "encoding" || (key === "size" && isItsSize) ? warn : refuse;
    report(node, `${id} has type ${label}, but ${key} only applies to ${where}`);
  }
}

const TYPE_DESCRIPTIONS: Readonly<Record<FieldType["kind"], string>> = {
  integer: "integers",
  float: "floats",
  bits: "bits",
  text: "strings",
  bytes: "bytes",
  contents: "constants",
  own: "custom types",
  switch: "switch-on",
};
