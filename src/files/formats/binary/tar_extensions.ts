import { escapeText, joinPhrases } from "./archive.ts";
import type { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";
import { BLOCK, isAtEnd, readData, readTarHeader, type TarHeader } from "./tar_header.ts";

/**
 * The header types that extend the next header. GNU's long names are read as the equivalent PAX
 * records.
 */
const KINDS: Readonly<Record<string, { readonly kind: string; readonly key?: string }>> = {
  x: { kind: "a PAX header" },
  g: { kind: "a global PAX header" },
  L: { kind: "a long name", key: "path" },
  K: { kind: "a long link", key: "linkpath" },
};
const MAX_INHERITED_BYTES = 4 * BLOCK;
export const IS_TIME = /^(global_)?([acm]time|LIBARCHIVE\.creationtime)$/;

/** Overrides or adds a header field. Keys from a global header begin with `global_`. */
export interface PaxRecord {
  readonly key: string;
  readonly value: Uint8Array;
  readonly at: number;
}

interface Extension {
  readonly header: TarHeader;
  readonly records: readonly PaxRecord[];
  /** Describes the bytes that its records and {@link ExtendedHeader.styleOf} leave out. */
  readonly style: string;
}

export class ExtendedHeader {
  readonly start: number;
  readonly header: TarHeader;
  readonly keys: readonly string[];
  /** Whether the entry inherits a global header from an earlier entry. */
  readonly inherits: boolean;
  /** The records that no `take…` call has consumed yet. */
  records: readonly PaxRecord[];
  private readonly extensions: Extension[];

  /**
   * A global header applies to all later entries, so each entry inherits the global headers of
   * `previous`.
   */
  constructor(input: Cursor, previous?: ExtendedHeader) {
    this.start = input.at;
    this.extensions = previous?.globals() ?? [];
    this.inherits = this.extensions.length > 0;
    let header = readTarHeader(input);
    while (header.type in KINDS) {
      const { at } = input;
      const extension = readExtension(input, header);
      // A global header with no entry after it, as in an empty archive, becomes an entry itself.
      if (header.type === "g" && isAtEnd(input)) {
        input.at = at;
        break;
      }
      this.extensions.push(extension);
      header = readTarHeader(input);
    }
    this.header = header;
    this.records = this.extensions.flatMap(({ records }) => records);
    this.keys = this.records.map(({ key }) => key);
  }

  /**
   * The global headers that the next entry inherits. Large ones aren't passed on, because repeating
   * them would take quadratic time.
   */
  private globals(): Extension[] {
    const globals = this.extensions.filter(({ header }) => header.type === "g");
    const size = globals.reduce((sum, { header }) => sum + BLOCK + Number(header.size), 0);
    return size <= MAX_INHERITED_BYTES ? globals : [];
  }

  /** Removes the last record with this key, which overrides earlier ones, and returns its value. */
  take(key: string): Uint8Array | undefined {
    const lastRecord = this.records.findLast((record) => record.key === key);
    this.records = this.records.filter((record) => record !== lastRecord);
    return lastRecord?.value;
  }

  takeText(key: string): string | undefined {
    const value = this.take(key);
    return value && escapeText(value);
  }

  takeTimes(): PaxRecord[] {
    const times = this.records.filter(({ key }) => IS_TIME.test(key));
    this.records = this.records.filter(({ key }) => !IS_TIME.test(key));
    return times;
  }

  /**
   * Describes how a field is encoded. Some writers repeat the field in the extensions' headers;
   * those copies are listed unless they match `usual`.
   */
  styleOf(isExtended: boolean, textOf: (header: TarHeader) => string, usual: RegExp): string {
    const texts = this.extensions.map(({ header }) => textOf(header));
    return joinPhrases([
      isExtended ? `an extension to ${textOf(this.header)}` : "a field of the header",
      ...texts.map((text, i) => !usual.test(text) && `${text} in extension ${i + 1}`),
    ]);
  }

  /**
   * Lists the extensions' styles for `owner`. Extensions that hold only times belong to `time`, so
   * that `--ignore time` covers them.
   */
  stylesOf(owner: "time" | "entry"): string[] {
    const hasOnlyTimes = ({ records }: Extension) =>
      records.length > 0 && records.every(({ key }) => IS_TIME.test(key));
    const chosen = this.extensions.filter(
      (extension) => hasOnlyTimes(extension) === (owner === "time"),
    );
    return chosen.map(({ style }) => style);
  }
}

function readExtension(input: Cursor, header: TarHeader): Extension {
  const { kind, key } = KINDS[header.type] ?? {};
  const { start, data, padding } = readData(input, header.size);
  const hasEnd = data.at(-1) === 0;
  const records =
    key === undefined
      ? paxRecords(data, start, header.type === "g" ? "global_" : "")
      : [{ key, value: hasEnd ? data.subarray(0, -1) : data, at: start }];
  const keys = records.map((record) => record.key).filter((paxKey) => !IS_TIME.test(paxKey));
  const { name, prefix, link, device, mode, gnuTimes } = header;
  const quirks = joinPhrases([
    header.style,
    prefix.length > 0 && `the prefix "${escapeText(prefix)}"`,
    link.length > 0 && `the link "${escapeText(link)}"`,
    device !== "0:0" && `the device ${device}`,
    gnuTimes.some((time) => time !== 0) && `the times ${gnuTimes.join(" ")}`,
    mode === 0 && "no mode",
    key === undefined ? keys.length > 0 && `the records ${keys.join(" ")}` : !hasEnd && "no NUL",
    padding,
  ]);
  // Replace the commas so that the style is one phrase, which a report shows or omits as a whole.
  return {
    header,
    records,
    style: `${kind} "${escapeText(name)}" (${quirks.replaceAll(", ", "; ")})`,
  };
}

const [EQUALS, LINE_FEED] = [0x3d, 0x0a];

/**
 * Parses records of the form `LENGTH KEY=VALUE\n`, where LENGTH covers the whole record. `start` is
 * the data's offset in the file.
 */
function paxRecords(data: Uint8Array, start: number, scope: string): PaxRecord[] {
  const records: PaxRecord[] = [];
  for (let at = 0; at < data.length;) {
    const head = String.fromCharCode(...data.subarray(at, at + 12));
    const [digits = ""] = /^[1-9]\d*(?= )/.exec(head) ?? [];
    const record = data.subarray(at, at + Number(digits));
    const equals = record.indexOf(EQUALS);
    if (record.length < Number(digits) || equals < 0 || record.at(-1) !== LINE_FEED) {
      throw new DecodeError(start + at, "expected a PAX record");
    }
    const key = scope + escapeText(record.subarray(digits.length + 1, equals));
    records.push({ key, value: record.subarray(equals + 1, -1), at: start + at });
    at += record.length;
  }
  return records;
}
