import { sha256Hex } from "../../base/sha256.ts";
import { latin1Text } from "../../base/text/byte_characters.ts";
import { plural } from "../../base/text/plural.ts";
import { dumpParseError } from "../../dumps/layout/fields.ts";
import type { Scenario } from "../../labs/lab.ts";
import { findLabByMagic, registryOf } from "../../labs/lab_entry.ts";

export type ParsedHashOutput =
  | { readonly kind: "hash"; readonly sha256: string }
  | {
      readonly kind: "bad-output";
      readonly message: string;
      /**
       * Set if the output contains a hash: the predicate of `message`, such as "must be printed
       * alone".
       */
      readonly requirement?: string;
      /** Set if no hash can be read from the output: its start, escaped for printing. */
      readonly printed?: string;
      /**
       * The hash that the program meant, so that it can still be checked: the digits in the output,
       * or the hash of a printed dump. null if there is neither.
       */
      readonly intended: { readonly sha256: string; readonly as: "digits" | "dump" } | null;
    };

const EXPECTED = "expected exactly 64 lower-case hex digits";
const SHOWN_LENGTH = 80;
const LINE_ENDS: Readonly<Record<string, string>> = {
  "\n": "newline",
  "\r\n": "CR LF",
  "\r": "carriage return (CR)",
};

/**
 * Parses the 64 hex digits that a program must print, or describes what it printed instead.
 * `scenario` is null in a custom lab.
 */
export async function readPrintedHash(
  scenario: Scenario | null,
  stdout: Uint8Array,
): Promise<ParsedHashOutput> {
  const text = latin1Text(stdout);
  if (/^[0-9a-f]{64}$/.test(text)) return { kind: "hash", sha256: text };
  const [, digits, end = ""] = /^([0-9A-Fa-f]{64})(\r\n|\n|\r)?$/.exec(text) ?? [];
  if (digits !== undefined) {
    const fixes = [
      ...(digits === digits.toLowerCase() ? [] : ["in lower case"]),
      ...(end === "" ? [] : [`without a trailing ${LINE_ENDS[end]}`]),
    ];
    return misprintedHash(digits.toLowerCase(), `must be printed ${fixes.join(" and ")}`);
  }
  if (text === "") {
    const message = `the program printed nothing to stdout; ${EXPECTED}`;
    return { kind: "bad-output", message, intended: null };
  }
  const shown = JSON.stringify(text.slice(0, SHOWN_LENGTH));
  const size = `the program printed ${plural(stdout.length, "byte")}`;
  const intended = { sha256: await sha256Hex(stdout), as: "dump" } as const;
  if (scenario !== null && isDump(scenario, stdout)) {
    const message = `${size} that look like a dump; without --dump, it must print the dump's SHA-256`;
    return { kind: "bad-output", message, intended };
  }
  const [hashLine, secondHashLine] = text.match(/^[0-9a-f]{64}$/gm) ?? [];
  if (hashLine !== undefined && secondHashLine === undefined && hashLine !== text.trim()) {
    const debugText = JSON.stringify(text.replace(hashLine, "").trim().slice(0, SHOWN_LENGTH));
    return misprintedHash(
      hashLine,
      `must be printed alone; send debug text (${debugText}) to stderr`,
    );
  }
  return {
    kind: "bad-output",
    message: `${size}${text.length > SHOWN_LENGTH ? " beginning with" : ":"} ${shown}; ${EXPECTED}`,
    printed: shown.slice(1, -1),
    intended: null,
  };
}

function misprintedHash(sha256: string, requirement: string): ParsedHashOutput {
  const intended = { sha256, as: "digits" } as const;
  return { kind: "bad-output", message: `the hash ${requirement}`, requirement, intended };
}

/** Whether bytes are a dump of the scenario's lab, or at least begin with its magic. */
function isDump(scenario: Scenario, bytes: Uint8Array): boolean {
  if (bytes.length === 0) return false;
  const { lab } = scenario;
  const hasMagic = findLabByMagic(registryOf([lab]), bytes) !== null;
  return hasMagic || dumpParseError(lab.field_map, bytes) === null;
}
