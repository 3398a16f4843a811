import { LIMITS } from "../../base/limits.ts";
import { ENCODINGS } from "../../base/pasted/encodings.ts";
import { capitalise } from "../../base/text/sentences.ts";
import { TOLERANCE_FORMS } from "../../trees/tolerance.ts";
import { FORMAT_NAMES } from "../formats/index.ts";

/**
 * The table of comparison options. Each row generates the flag and its help, the form part and its
 * OpenAPI schema, the MCP argument, the library option, the web UI's control and link, and the
 * rerun command. To add an option, add a row and the code that reads it.
 */

export interface OptionFile {
  readonly name: string;
  readonly text: string;
  /**
   * Opens a file that `from` imports; null if it isn't found. If this is unset, imports are looked
   * up among the option's other files.
   */
  readonly open?: (path: string, from: string) => OptionFile | null;
}

export interface OptionValues {
  readonly flag: boolean;
  readonly text: string;
  /** A repeatable option. Each string may hold several comma-separated items. */
  readonly list: readonly string[];
  /** A file and its imports. */
  readonly file: readonly OptionFile[];
}

type Declaration = {
  /** The label of the option's control in the web UI. */
  readonly label: string;
  /** Describes a valid value, for the error about an empty one. */
  readonly expected: string;
  /** The forms that the value can take, each with its help text. */
  readonly forms: readonly (readonly [value: string, meaning: string])[];
  /** The choices in the web UI's control. */
  readonly choices?: readonly string[];
  /**
   * The option only sets how much of the result is listed, so rerun commands and the web UI leave
   * it out.
   */
  readonly isOfOutput?: true;
  /** The option selects values, so it only applies to files with named, typed values. */
  readonly selects?: true;
  /** The commands for custom labs don't accept the option. */
  readonly isOnlyForDiff?: true;
} & (
  | { readonly kind: "flag" | "text" | "list" }
  /** `fileName` is the default name for content that is passed without one. */
  | { readonly kind: "file"; readonly fileName: string }
);

const OPTIONS = {
  layout: {
    kind: "file",
    fileName: "layout.ksy",
    isOnlyForDiff: true,
    label: "Layout",
    expected: "a layout, such as layout.ksy",
    forms: [["LAYOUT.ksy", "a Kaitai Struct layout that describes the fields"]],
  },
  as: {
    kind: "text",
    label: "Read as",
    expected: "a format, such as json or protobuf",
    choices: [...FORMAT_NAMES, ...ENCODINGS],
    forms: [
      [
        "FORMAT",
        `parse both files as one of ${FORMAT_NAMES.join(", ")} (default: detected from their names and contents). A layout or lab takes precedence`,
      ],
      [
        "ENCODING",
        "decode both files from hex, base64 or numbers, and compare the bytes. Choosing a binary format also decodes them. You can add a format after the encoding, as in base64,json",
      ],
    ],
  },
  proto: {
    kind: "file",
    fileName: "schema.proto",
    label: "Protobuf schema",
    expected: "a schema, such as order.proto",
    forms: [
      ["FILE.proto", "parse both files as protobuf, using the names and types in this schema"],
    ],
  },
  message: {
    kind: "text",
    label: "Protobuf message",
    expected: "a message, such as shop.Order",
    forms: [
      [
        "NAME",
        "the protobuf message type that the files contain (default: the schema's only message)",
      ],
    ],
  },
  ignore: {
    kind: "list",
    selects: true,
    label: "Ignore",
    expected: "a field, or bytes as FROM..TO",
    forms: [
      [
        "FIELD",
        "ignore a field in a layout, JSON or a binary format, such as units[2].x, or units[].x for all units. Use line[].x in JSON Lines, and the column name in CSV. To ignore a whole line of CSV or other text, use a path such as line[3]",
      ],
      ["..NAME", "ignore the fields called NAME at any depth. This doesn't work with a layout"],
      ["member order", "ignore the order of object fields, map keys and archive entries"],
      [
        "value spelling",
        "ignore how a value is encoded: 1.0 versus 1, its width, its compression, or whether a protobuf default is written out",
      ],
      ["line ends", "treat LF and CRLF as equal, and ignore a missing final newline"],
      [
        "text encoding",
        "treat UTF-8 and UTF-16 as equal. UTF-16 must start with a byte order mark or an ASCII character",
      ],
      ["timestamps", "ignore timestamps in text, such as 2026-01-31T10:00:00Z or 10:00:00.123"],
      ["NAME=", "ignore a named value in text. For example, pid= matches pid=4033"],
      ["FROM..TO", "ignore this range of bytes (inclusive)"],
    ],
  },
  only: {
    kind: "list",
    selects: true,
    isOnlyForDiff: true,
    label: "Compare only",
    expected: "a layout field or JSON field",
    forms: [
      [
        "FIELD",
        "compare only this layout field, JSON field or CSV column, such as units[].hp. Bytes that the layout doesn't cover or can't parse are still compared",
      ],
    ],
  },
  tolerance: {
    kind: "list",
    selects: true,
    label: "Tolerance",
    expected: TOLERANCE_FORMS,
    forms: [
      [
        "rel=NUMBER",
        "allow floats to differ by this fraction of the larger value, such as rel=1e-9",
      ],
      ["abs=NUMBER", "allow floats to differ by this much"],
      [
        "ulp=NUMBER",
        "allow floats to differ by this many units in the last place. If you set several bounds, a value only has to meet one",
      ],
    ],
  },
  lab: {
    kind: "text",
    isOnlyForDiff: true,
    label: "Lab",
    expected: "a lab id",
    forms: [
      [
        "LAB",
        "the lab that the dumps come from, which provides the field names (default: detected from their first bytes). If only the second file is a valid dump, it is used as the expected file",
      ],
    ],
  },
  details: {
    kind: "flag",
    isOfOutput: true,
    label: "List all differences",
    expected: "1 or 0",
    forms: [
      [
        "",
        `list up to ${LIMITS.listed_details} differing lines or values instead of just the first, and include hashes and versions`,
      ],
    ],
  },
} as const satisfies Record<string, Declaration>;

export type CompareOptionName = keyof typeof OPTIONS;

/** An options object in which each option has the type that `Values` assigns to its kind. */
export type OptionsBy<Values extends Record<keyof OptionValues, unknown>> = {
  readonly [Name in CompareOptionName]?: Values[(typeof OPTIONS)[Name]["kind"]] | undefined;
};

export type CompareOptions = OptionsBy<OptionValues>;
export type CompareOption = Declaration & { readonly name: CompareOptionName };
export type OptionValue = OptionValues[keyof OptionValues];

export const COMPARE_OPTIONS = Object.entries(OPTIONS).map(([name, row]) => ({
  ...row,
  name,
})) as readonly CompareOption[];

/**
 * Collects the options from a front end. `read` returns a value of the option's kind, or undefined
 * if it isn't given.
 */
export function optionsFrom(
  read: (option: CompareOption) => OptionValue | undefined,
): CompareOptions {
  const optionValues = COMPARE_OPTIONS.map((option) => [option.name, read(option)]);
  return Object.fromEntries(optionValues.filter(([, value]) => value !== undefined));
}

/** Lists the options' values for a rerun command. A file becomes its name, and a flag "1". */
export function givenValues(options: CompareOptions): (readonly [CompareOption, string])[] {
  return COMPARE_OPTIONS.flatMap((option) => {
    if (option.isOfOutput) return [];
    const value: OptionValue = options[option.name] ?? false;
    if (typeof value === "boolean") return value ? [[option, "1"] as const] : [];
    const values = typeof value === "string" ? [value] : value;
    return values.map(
      (argument) => [option, typeof argument === "string" ? argument : argument.name] as const,
    );
  });
}

export function describeOption({ forms }: CompareOption): string {
  return forms
    .map(([value, meaning]) => (forms.length > 1 ? `\`${value}\`: ${meaning}` : meaning))
    .map((text) => `${capitalise(text)}.`)
    .join(" ");
}

/** Splits a list at its commas. A comma in brackets belongs to a path, as in `["a,b"]`. */
export function listItems(text: string): string[] {
  const items: string[] = [];
  let [start, isInBrackets, isQuoted] = [0, false, false];
  for (let i = 0; i < text.length; i++) {
    const character = text[i];
    if (isQuoted) {
      if (character === "\\") i++;
      isQuoted = character !== '"';
    } else if (isInBrackets) {
      isQuoted = character === '"';
      isInBrackets = character !== "]";
    } else if (character === "[") isInBrackets = true;
    else if (character === ",") {
      items.push(text.slice(start, i));
      start = i + 1;
    }
  }
  return [...items, text.slice(start)];
}
