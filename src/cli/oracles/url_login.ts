import { UsageError } from "../arguments/usage.ts";

/** Handles the login in `https://USER:PASSWORD@host`, which no message may contain. */

/** A word that is a URL with an `@`, possibly as `--option=URL`. */
const URL_WORD = /^(--[\w-]+=)?(\w+:\/\/.*@.*)$/s;
/** The login of any URL in a text. It ends at the last `@` before the path. */
const LOGIN = /(?<=\w:\/\/)[^/?#\s]*@/g;
/** These options name a field in the user's files, and a field's name may be a URL. */
const FIELD_OPTIONS: readonly (string | undefined)[] = ["--ignore", "--only"];

/** The Authorization header for each origin whose URL had a login. */
const authorizations = new Map<string, string>();

/**
 * Removes the logins from the URLs in a command line, before any command can print them. Leaves
 * the user's data alone: field names, and the program's flags after `--`.
 */
export function extractUrlLogins(args: readonly string[]): string[] {
  authorizations.clear();
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  return args.map((word, i) => {
    const option = word.startsWith("--") ? word.split("=")[0] : args[i - 1];
    return i >= end || FIELD_OPTIONS.includes(option) ? word : extractLogin(word);
  });
}

function extractLogin(word: string): string {
  const [, option = "", text] = URL_WORD.exec(word) ?? [];
  if (text === undefined) return word;
  if (!URL.canParse(text)) {
    throw new UsageError(
      "a URL with a login is invalid; check its host and port, and percent-encode any /, ? or # in the login",
    );
  }
  const url = new URL(text);
  const { origin, username, password } = url;
  if (username === "" && password === "") return word;
  authorizations.set(origin, `Basic ${btoa(percentDecode(`${username}:${password}`))}`);
  url.username = "";
  url.password = "";
  return option + url.href;
}

/** Decodes to one character per byte. Like curl, it keeps a `%` that begins no escape. */
function percentDecode(text: string): string {
  return text.replace(/%([\da-f]{2})/gi, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16)));
}

/** The Authorization header for an origin; undefined if its URL had no login. */
export function authorizationOf(origin: string): string | undefined {
  return authorizations.get(origin);
}

/** Removes the login from each URL in a text. */
export function withoutLogins(text: string): string {
  return text.replace(LOGIN, "");
}
