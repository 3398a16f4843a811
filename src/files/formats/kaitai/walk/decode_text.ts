/** The upper half of IBM's code page 437, which TextDecoder doesn't know. */
const IBM437 =
  "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0";

/** Maps spellings of encoding names, without `-`, `_` and spaces, to their canonical names. */
const NAMES: readonly (readonly [RegExp, string])[] = [
  [/^(?:us)?ascii7?$|^(?:ibm|cp)367$|^isoir6$/, "ASCII"],
  [/^utf8$|^cp65001$|^(?:iso10646\/|unicode[12]0?1?)utf8$/, "UTF-8"],
  [/^utf16$|^utf16le$/, "UTF-16LE"],
  [/^(?:utf|ucs)(16|32)(le|be)$/, "UTF-$1$2"],
  [/^(?:iso)?8859(1[0-6]?|[2-9])$/, "ISO-8859-$1"],
  [/^latin1$|^l1$|^(?:ibm|cp)819$/, "ISO-8859-1"],
  [/^latin([234])$|^l([234])$/, "ISO-8859-$1$2"],
  [/^latin9$|^l9$/, "ISO-8859-15"],
  [/^(?:windows|cp|win)(125\d|874)$/, "windows-$1"],
  [/^(?:ibm|cp|pc8codepage)?437$/, "IBM437"],
  [/^(?:ibm|cp)?866$/, "IBM866"],
  [/^s(?:hift)?jis$|^(?:windows31j|cp932|ms932|pck)$/, "Shift_JIS"],
  [/^euc(jp|kr)$/, "EUC-$1"],
  [/^big5$/, "Big5"],
];

/**
 * The usual name of an encoding, however it is written: `utf-16-le` is `UTF-16LE`. Throws an Error
 * if it is unknown.
 */
export function encodingNamed(label: string): string {
  const plain = label
    .toLowerCase()
    .replace(/[-_\s]/g, "")
    .replace(/^cs(?=.)/, "");
  const [pattern, name] = NAMES.find(([candidate]) => candidate.test(plain)) ?? [];
  const known =
    pattern === undefined || name === undefined
      ? label
      : plain
          .replace(pattern, name)
          .replace(/(?<=^(?:UTF|EUC)-.*)[a-z]+/, (end) => end.toUpperCase());
  decoderOf(known);
  return known;
}

/** Bounds the decoder cache, whose keys come from users' layouts in countless spellings. */
const MAX_DECODERS = 8;
const decoders = new Map<string, TextDecoder | null>();

/** Returns a cached decoder; null for IBM437 and UTF-32, which are decoded by hand. */
function decoderOf(encoding: string): TextDecoder | null {
  const known = decoders.get(encoding);
  if (known !== undefined) return known;
  let decoder: TextDecoder | null = null;
  if (!/^(IBM437|UTF-32[LB]E)$/.test(encoding)) {
    try {
      decoder = new TextDecoder(encoding, { fatal: false, ignoreBOM: true });
    } catch {
      throw new Error(`unknown encoding ${encoding}; use one such as UTF-8 or ASCII`);
    }
  }
  if (decoders.size >= MAX_DECODERS) decoders.clear();
  decoders.set(encoding, decoder);
  return decoder;
}

/** Decodes text. `encoding` must come from {@link encodingNamed}. */
export function decodeText(bytes: Uint8Array, encoding: string): string {
  const decoder = decoderOf(encoding);
  if (decoder !== null) return decoder.decode(bytes);
  if (encoding !== "IBM437") return utf32(bytes, encoding === "UTF-32LE");
  return Array.from(bytes, (byte) =>
    byte < 128 ? String.fromCharCode(byte) : IBM437.charAt(byte - 128),
  ).join("");
}

function utf32(bytes: Uint8Array, isLittleEndian: boolean): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let text = "";
  for (let at = 0; at + 4 <= bytes.length; at += 4) {
    const code = view.getUint32(at, isLittleEndian);
    text += code <= 0x10ffff ? String.fromCodePoint(code) : "\ufffd";
  }
  return text;
}
