import { type Bug, type BugText, toCatalogueEntry } from "../../labs/parts/bug.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";

/** Transport bugs that are recognised by the received bytes alone (transport_corruption.ts). */

/** Possible damage to a received dump. */
export interface TransportCorruption {
  readonly bug: Bug;
  /** Whether the damage turns `dump` into exactly the received bytes. */
  matches(dump: Uint8Array): boolean;
  /**
   * The original bytes, if they can be recovered. They identify the damage even if the original
   * dump is wrong too.
   */
  readonly restored: Uint8Array | null;
}

/**
 * Declares a transport bug that has its own detection code, instead of a function that corrupts the
 * expected dump.
 */
export function defineDetectedBug(text: BugText): Bug {
  return toCatalogueEntry("transport", { ...text, variants: [null] });
}

const ANY_PROGRAM = dumpToFileCommand("PROGRAM");

const cmdAdvice = (program: string) => `Redirect in cmd instead: cmd /c "${program}".`;

/** Returns a bug's fix. `program` is the command that wrote the dump, if known. */
export function fixOf(bug: Bug, program = ANY_PROGRAM): string {
  return bug.id === POWERSHELL.id ? cmdAdvice(program) : bug.fix;
}

export const POWERSHELL = defineDetectedBug({
  id: "powershell-text",
  title: "PowerShell's > converted the dump to text",
  description:
    "The dump became UTF-16 text with CR LF line endings (since PowerShell 6, UTF-8 with changed line endings).",
  effect:
    "Line endings change, and 0D 0A is appended. Before version 6, the dump also doubles and starts with FF FE.",
  cause: `${ANY_PROGRAM} in PowerShell on Windows.`,
  runbook: null,
  fix: cmdAdvice(ANY_PROGRAM),
});

export const REENCODED = defineDetectedBug({
  id: "utf8-encoded",
  title: "The dump was read as text and written as UTF-8",
  description: "Every byte above 0x7F became two or three.",
  effect: "Extra bytes, starting at the first large value; small dumps may be intact.",
  cause: "A dump decoded as latin1 or a Windows code page, then encoded as UTF-8.",
  runbook: null,
  fix: "Keep the dump as bytes; never convert it to a string.",
});

export const BASE64_BUG = defineDetectedBug({
  id: "base64-text",
  title: "The dump is base64 text",
  description: "The dump was written as base64.",
  effect: "A third more bytes, all of them letters, digits, + and /.",
  cause: "A dump that went through JSON, an e-mail or a CI variable.",
  runbook: "magic",
  fix: "Decode it first: `base64 -d FILE > dump.bin`.",
});

export const HEX_DUMP_BUG = defineDetectedBug({
  id: "hex-listing",
  title: "The dump was sent as hex text",
  description: "The dump was written as a hex listing, as by xxd or hexdump -C.",
  effect: "Two to five times as many bytes, all of them text.",
  cause: "The output of xxd or hexdump instead of the file.",
  runbook: "sent-hex-listing",
  fix: "Send the file itself, or decode it: `xxd -r -p FILE > dump.bin` (omit -p if it has offsets).",
});

export const GZIP_BUG = defineDetectedBug({
  id: "gzip",
  title: "The dump is gzip-compressed",
  description: "The dump is compressed, but was sent as raw bytes.",
  effect: "The submission begins with 1F 8B.",
  cause: "A compressed file from an archive or cache, or a missing Content-Encoding header.",
  runbook: "sent-gzip",
  fix: "Run gunzip first or, over HTTP, send the header Content-Encoding: gzip.",
});

export const CURL_FORM_DATA = defineDetectedBug({
  id: "form-data",
  title: "The dump was sent with curl -d, which strips bytes",
  description: "Every 00, 0A and 0D is missing. Before curl 8, so are the bytes after them.",
  effect: "Far fewer bytes: most dumps are mostly zeros.",
  cause: "curl -d @dump.bin, which treats the file as form data.",
  runbook: null,
  fix: "Send it with --data-binary, not -d.",
});

export const SHELL_VARIABLE = defineDetectedBug({
  id: "shell-variable",
  title: "The dump lost every NUL byte, as it does in a shell variable",
  description: "Every 00 is missing, and so are any final newlines.",
  effect: "Far fewer bytes: most dumps are mostly zeros.",
  cause: "The dump was kept in a shell variable, as in out=$(PROGRAM --dump).",
  runbook: null,
  fix: "Use a file or a pipe: $(...) can't hold NUL bytes.",
});

/** Replaces the two bugs above if both give the same bytes. */
export const CURL_OR_SHELL: Bug = {
  ...CURL_FORM_DATA,
  title: "The dump lost every NUL byte, as it does with curl -d or in a shell variable",
  description: SHELL_VARIABLE.description,
  fix: "Keep it in a file or a pipe, not in $(...), and send it with --data-binary, not -d.",
};

export const TEXT_MODE = defineDetectedBug({
  id: "text-mode",
  title: "The dump was copied in text mode",
  description: "Line endings were changed: 0D 0A became 0A, or a lone 0A became 0D 0A.",
  effect: "One byte more or fewer per line ending; the copy may also stop at the first 1A.",
  cause: "A file opened in text mode, FTP in ASCII mode, dos2unix, or git with autocrlf.",
  runbook: null,
  fix: "Copy it as binary. For git, mark dumps as -text in .gitattributes.",
});

export const NUMBER_LIST = defineDetectedBug({
  id: "number-list",
  title: "The dump is printed as a list of numbers",
  description: "Each byte was printed as a number, as in [68 83 69] or [0x44, 0x53, 0x45].",
  effect: "Two to six times as many bytes, all of them text.",
  cause: "Printing a byte array with fmt.Println in Go, {:?} in Rust, or console.log.",
  runbook: "sent-numbers",
  fix: "Write the raw bytes: os.Stdout.Write in Go, write_all in Rust, sys.stdout.buffer.write in Python.",
});

export const BYTES_LITERAL = defineDetectedBug({
  id: "string-literal",
  title: "The dump is printed as a string literal",
  description: "The dump was printed with escapes, as in b'DSE\\x00'.",
  effect: "Up to four times as many bytes, all of them text.",
  cause: "Printing a byte array with print in Python, or escape_ascii in Rust.",
  runbook: null,
  fix: NUMBER_LIST.fix,
});

export const STRAY_TEXT = defineDetectedBug({
  id: "debug-text",
  title: "Debug text is printed before or after the dump",
  description: "The output contains the whole dump, with text before or after it.",
  effect: "The magic comes too late, or there are too many bytes at the end.",
  cause: "A message was printed to stdout, or stderr was redirected with 2>&1.",
  runbook: "sent-text-first",
  fix: "Print messages to stderr, and only the dump to stdout.",
});

export const URL_ENCODED = defineDetectedBug({
  id: "url-encoded",
  title: "The dump was sent in a URL-encoded form",
  description: "The dump became a form field, as in dump=DSE%00.",
  effect: "Up to three times as many bytes, all of them text.",
  cause: "curl --data-urlencode, http.PostForm in Go, or a dictionary as data= in Python.",
  runbook: null,
  fix: "Send the raw bytes as the whole body: `curl --data-binary @dump.bin`.",
});

export const HEX_AS_BASE64 = defineDetectedBug({
  id: "hex-as-base64",
  title: "The dump was sent as hex instead of base64",
  description: "The dump's hex digits were decoded as base64.",
  effect: "50% more bytes, which don't resemble the dump.",
  cause: "Hex text in a JSON body's dump field.",
  runbook: null,
  fix: "Encode the dump as base64, or send the raw bytes.",
});

export const TEXT_FIELD = defineDetectedBug({
  id: "text-field",
  title: "The dump was sent as a form's text field",
  description: "Every line ending became 0D 0A, and invalid UTF-8 became EF BF BD.",
  effect: "Extra bytes, starting at the first 0A, 0D or large value.",
  cause: "A Buffer or a string was appended to a FormData.",
  runbook: null,
  fix: "Send it as a file: in FormData, append a Blob.",
});

/** The bugs whose damage is fully reversible. */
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
  SHELL_VARIABLE,
];
