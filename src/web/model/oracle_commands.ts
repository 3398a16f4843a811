import { quotedWord } from "../../base/text/shell_word.ts";
import { CURL } from "../../report/text_parts/curl_command.ts";

/** The API's query parameters that select a run. */
export type RunQuery = Readonly<Record<string, string>>;

/** Encodes a query string. The result has no quotes, so it is safe inside a quoted string. */
function encodeQuery(query: RunQuery): string {
  return String(new URLSearchParams(query)).replaceAll("%2C", ",");
}

/** Builds the curl command that prints a run's expected hash. */
export function hashCommand(origin: string, lab: string, query: RunQuery): string {
  const url = `${origin}/v1/labs/${lab}/expected?${encodeQuery({ ...query, format: "text" })}`;
  return `${CURL} ${quotedWord(url)}`;
}
