import { LIMITS } from "../../src/base/limits.ts";
import { code, table } from "./reference.ts";

type LimitDescriptions = Partial<Record<keyof typeof LIMITS, string>>;

/**
 * Describes the limits that users are likely to run into, grouped by section of
 * docs/reference/limits.md. A limit that another page explains isn't repeated here.
 */
const SECTIONS: Readonly<Record<string, LimitDescriptions>> = {
  Scenarios: {
    nodes: "Nodes in a cluster",
    rounds: "Ticks in a run",
    proposals: "Client commands in a run",
    ops: "Operations in a `kv` run",
    outages:
      "Outages in a run. About 700 fit in Cloudflare's URLs. For more, use the POST form of a GET route, or verify locally.",
    messages: "Messages sent during a run",
    dump_bytes: "The expected dump",
  },
  Requests: {
    body_bytes: "An uploaded dump, after decompression",
    json_body_bytes: "A JSON body that contains one dump, excluding that dump",
    kept_submission_bytes:
      "A dump posted to `/v1/verify`. Other routes don't search larger dumps for inserted or missing bytes.",
    recorded_body_bytes: "A dump posted to a custom lab",
    job_starts: "Runs of your program in one curl job",
    served_layout_steps: "Fields parsed with a layout over HTTP",
    waiting_seconds: "Seconds that a request can be queued before it gets a 429",
    mcp_answer_bytes:
      "An `/mcp` response. Assay returns an error instead of truncating a longer one.",
  },
  Diagnosis: {
    diagnosed_dump_bytes: "The largest dump that Assay tries to find a cause for",
    weighed_dump_bytes:
      "The largest dump that is checked for partial explanations, pairs of bugs and invariant violations",
    invariant_dump_bytes:
      "The total size of the wrong dumps checked for invariant violations in one curl job",
    compared_log_bytes: "How much of an event log `--cross` compares, from the start",
    diagnosed_cases: "Failing cases diagnosed per exam",
    listed_differences: "Differing fields listed in a report. The rest are still counted.",
  },
  "Your own files": {
    file_bytes: "A file passed on the command line",
    grouped_files: "Files compared with each other at once",
    shown_dump_bytes: "The largest dump that the web UI shows byte by byte",
    asset_bytes: "Each file in a deployed lab",
    case_list_bytes: "`cases.tsv`, or a list of input files",
    suite_bytes:
      "A suite's file as JSON, with aliases expanded, and all of a suite's inputs and answers",
    suite_cases: "Cases in a suite's files, except skipped ones",
    layout_characters: "Characters in a layout",
    binary_values: "Values in a file that has a binary format",
    served_binary_values: "Values in such a file, over HTTP",
    nested_values: "Nesting depth of values",
    unpacked_bytes: "The unpacked size of a compressed file",
    served_unpacked_bytes: "The unpacked size of a compressed file, over HTTP",
  },
};

export function limitTables(): string {
  const sections = Object.entries(SECTIONS).map(([title, descriptions]) => {
    const rows = Object.entries(descriptions).map(([name, what]) => [
      code(name),
      valueText(name as keyof typeof LIMITS),
      what,
    ]);
    return `## ${title}\n\n${table(["limit", "value", "applies to"], rows)}`;
  });
  return sections.join("\n\n");
}

function valueText(name: keyof typeof LIMITS): string {
  const value = LIMITS[name];
  return name.endsWith("_bytes") ? sizeText(value) : value.toLocaleString("en-US");
}

export function sizeText(bytes: number): string {
  const kibibytes = bytes / 1024;
  return kibibytes < 1024 ? `${kibibytes} KiB` : `${kibibytes / 1024} MiB`;
}
