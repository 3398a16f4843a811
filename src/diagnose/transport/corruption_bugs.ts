import { type Bug, type BugText, toCatalogueEntry } from "../../labs/parts/bug.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";

/** Transport bugs that are recognised by the received bytes alone (transport_corruption.ts). */

/** Possible damage to a received dump. */
export interface TransportCorruption {
  readonly bug: Bug;
  /** Whether the damage turns `dump` into exactly the received bytes. */
  matches(dump: Uint8Array): boolean;
  /** The original bytes if they can be restored; otherwise null. They help even if the program is also wrong. */
  readonly restored: Uint8Array | null;
}

/** Declares a transport bug that has its own detection code, instead of a function that corrupts the expected dump. */
export function defineDetectedBug(text: BugText): Bug {
  return toCatalogueEntry("transport", { ...text, variants: [null] });
}

const ANY_PROGRAM = dumpToFileCommand("PROGRAM");

const cmdAdvice = (program: string) => `Write it with cmd: cmd /c "${program}".`;

/** The fix of a bug. `program` is the command line that wrote the dump, if that is known. */
export function fixOf(bug: Bug, program = ANY_PROGRAM): string {
  return bug.id === POWERSHELL.id ? cmdAdvice(program) : bug.fix;
}

export const POWERSHELL = defineDetectedBug({
  id: "powershell-text",
  title: "The dump was written by PowerShell's >, which writes text",
  description:
    "The dump became text: UTF-16 with CR LF at the end of each line, or from version 6 on UTF-8 with other line ends.",
  effect:
    "0D 0A at the end, and other line ends. Before version 6 also FF FE before the dump, and twice as many bytes.",
  cause: `${ANY_PROGRAM} in the PowerShell of Windows.`,
  runbook: null,
  fix: cmdAdvice(ANY_PROGRAM),
});

export const REENCODED = defineDetectedBug({
  id: "utf8-encoded",
  title: "The dump was read as text and written as UTF-8",
  description: "Every byte from 0x80 on became two or three.",
  effect: "More bytes from the first large value on; small dumps may stay as they are.",
  cause: "A dump decoded as latin1 or in a code page of Windows, and encoded as UTF-8.",
  runbook: null,
  fix: "Keep the dump in a byte array from the writer to the output.",
});

export const BASE64_BUG = defineDetectedBug({
  id: "base64-text",
  title: "The dump is base64 text",
  description: "The dump was written as base64.",
  effect: "A third more bytes, all of them letters, digits, + and /.",
  cause: "A dump that went through JSON, an e-mail or a variable of a CI system.",
  runbook: "magic",
  fix: "Decode it first: base64 -d FILE > dump.bin.",
});

export const HEX_DUMP_BUG = defineDetectedBug({
  id: "hex-listing",
  title: "The dump was sent as hex text",
  description: "The dump was written as hex digits for a person, as xxd and hexdump -C do.",
  effect: "Two to five times as many bytes, all of them text.",
  cause: "The output of xxd or hexdump instead of the file.",
  runbook: "sent-hex-listing",
  fix: "Send the file itself, or turn the text back: xxd -r -p FILE > dump.bin, without -p if it has offsets.",
});

export const GZIP_BUG = defineDetectedBug({
  id: "gzip",
  title: "The dump is compressed by gzip",
  description: "The dump is compressed, but was sent as raw bytes.",
  effect: "The submission begins with 1F 8B.",
  cause: "A compressed file from an archive or cache, or a missing Content-Encoding header.",
  runbook: "sent-gzip",
  fix: "Unpack it first: gunzip. Over HTTP the header Content-Encoding: gzip will do.",
});

export const CURL_FORM_DATA = defineDetectedBug({
  id: "form-data",
  title: "The dump was sent with curl -d, which strips bytes",
  description: "Every 00, 0A and 0D is gone; before version 8 of curl also what follows them.",
  effect: "Far fewer bytes: most dumps are mostly zeros.",
  cause: "curl -d @dump.bin, which treats the file as form data.",
  runbook: null,
  fix: "Send it with --data-binary, not -d.",
});

export const TEXT_MODE = defineDetectedBug({
  id: "text-mode",
  title: "The dump was copied in text mode",
  description:
    "Line ends were changed: 0D 0A became 0A, or 0A became 0D 0A where no 0D stood before.",
  effect: "One byte more or less for each line end; a copy may also end before the first 1A.",
  cause: "A file opened in text mode, FTP in ASCII mode, dos2unix, or git with autocrlf.",
  runbook: null,
  fix: "Copy it as binary. For git: mark dumps as -text in .gitattributes.",
});

export const NUMBER_LIST = defineDetectedBug({
  id: "number-list",
  title: "The dump is printed as a list of numbers",
  description: "Each byte was printed as a number, as in [68 83 69] or [0x44, 0x53, 0x45].",
  effect: "Two to six times as many bytes, all of them text.",
  cause: "A byte array was given to fmt.Println in Go, {:?} in Rust, or console.log.",
  runbook: "sent-numbers",
  fix: "Write the raw bytes: os.Stdout.Write in Go, write_all in Rust, sys.stdout.buffer.write in Python.",
});

export const BYTES_LITERAL = defineDetectedBug({
  id: "string-literal",
  title: "The dump is printed as a string literal",
  description: "The dump was printed with escapes, as in b'DSE\\x00'.",
  effect: "Up to four times as many bytes, all of them text.",
  cause: "A byte array was given to print in Python, or to escape_ascii in Rust.",
  runbook: null,
  fix: NUMBER_LIST.fix,
});

export const STRAY_TEXT = defineDetectedBug({
  id: "debug-text",
  title: "Debug text is printed before or after the dump",
  description: "The output has the whole dump, with text before it or after it.",
  effect: "The magic comes too late, or there are too many bytes at the end.",
  cause: "A message was printed to standard output, or standard error was redirected with 2>&1.",
  runbook: "sent-text-first",
  fix: "Print messages to standard error, and only the dump to standard output.",
});

export const URL_ENCODED = defineDetectedBug({
  id: "url-encoded",
  title: "The dump was sent in a URL-encoded form",
  description: "The dump became a field of a form, as in dump=DSE%00.",
  effect: "Up to three times as many bytes, all of them text.",
  cause: "curl --data-urlencode, http.PostForm in Go, or a dictionary as data= in Python.",
  runbook: null,
  fix: "Send the raw bytes as the whole body: curl --data-binary @dump.bin.",
});

export const HEX_AS_BASE64 = defineDetectedBug({
  id: "hex-as-base64",
  title: "The dump was sent as hex instead of base64",
  description: "The dump's hex digits were decoded as base64.",
  effect: "Half as many bytes again, unlike those of the dump.",
  cause: "Hex text in the member dump of a JSON body.",
  runbook: null,
  fix: "Encode the dump as base64, or send the raw bytes.",
});

export const TEXT_FIELD = defineDetectedBug({
  id: "text-field",
  title: "The dump was sent as a text field of a form",
  description: "Every line end became 0D 0A, and invalid UTF-8 became EF BF BD.",
  effect: "More bytes from the first 0A, 0D or large value on.",
  cause: "A Buffer or a string was appended to a FormData.",
  runbook: null,
  fix: "Send it as a file: in FormData, append a Blob.",
});

/** The bugs that lose no byte of a dump. */
export const LOSSLESS_BUGS: readonly Bug[] = [
  BASE64_BUG,
  HEX_DUMP_BUG,
  GZIP_BUG,
  NUMBER_LIST,
  BYTES_LITERAL,
  STRAY_TEXT,
  URL_ENCODED,
];

export const CORRUPTION_BUGS: readonly Bug[] = [
  POWERSHELL,
  REENCODED,
  BASE64_BUG,
  HEX_DUMP_BUG,
  GZIP_BUG,
  CURL_FORM_DATA,
  TEXT_MODE,
  NUMBER_LIST,
  BYTES_LITERAL,
  STRAY_TEXT,
  URL_ENCODED,
  HEX_AS_BASE64,
  TEXT_FIELD,
];
