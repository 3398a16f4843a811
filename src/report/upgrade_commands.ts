import { isObject } from "../base/text/input_text.ts";
import type { CommandArguments } from "./text_parts/dump_commands.ts";

/**
 * Older reports store commands only as strings. This file recovers their arguments on loading, so
 * that no other code has to parse commands.
 */

const CURL_URL = /'(https?:\/\/[^/']+)\/v1\/labs\/[^?']+\?([^']*?)(?:&format=[^']*)?'/;
const LOCAL_VERIFY = /^(.*) verify --lab \S+ (.*) dump\.bin$/;

/** Adds `origin` and `arguments` to a report's `reproduce`. Returns any other value unchanged. */
export function upgradeCommands<Loaded>(report: Loaded): Loaded {
  if (!isObject(report)) return report;
  const { reproduce, provenance } = report;
  if (!isObject(reproduce) || "arguments" in reproduce || "origin" in reproduce) return report;
  if (provenance === "recorded" || provenance === "given") return report;
  const [, origin, search] = CURL_URL.exec(String(reproduce["curl"])) ?? [];
  const [, assay, options] = LOCAL_VERIFY.exec(String(reproduce["assay"])) ?? [];
  const flags = /(?<= )--.*/.exec(String(reproduce["command"]))?.[0].split(" ");
  const query =
    search === undefined
      ? options && parseOptions(options)
      : Object.fromEntries(new URLSearchParams(search));
  const parts = flags && query && { arguments: { flags, query, ...(assay && { assay }) } };
  return { ...report, reproduce: { ...reproduce, ...(origin && { origin }), ...parts } };
}

function parseOptions(options: string): CommandArguments["query"] {
  const pairs = [...options.matchAll(/--(\S+) (\S+)/g)];
  return Object.fromEntries(
    pairs.map(([, name = "", text = ""]) => [name.replaceAll("-", "_"), text]),
  );
}
