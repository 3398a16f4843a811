import { LIMITS } from "../../src/base/limits.ts";
import { code, table } from "./reference.ts";

type LimitDescriptions = Partial<Record<keyof typeof LIMITS, string>>;

/** The limits that a user can meet, by section of docs/reference/limits.md, and what each bounds. */
const SECTIONS: Readonly<Record<string, LimitDescriptions>> = {
  Scenarios: {
    nodes: "nodes",
    rounds: "ticks",
    proposals: "client commands",
    ops: "operations of `kv`",
    outages: "outages; a URL holds about 700, so use POST for more",
    messages: "messages of a run",
    dump_bytes: "the expected dump",
  },
  Requests: {
    body_bytes: "a posted dump, decompressed",
    wrapped_dump_bytes: "a form or JSON with one dump, decompressed",
    json_body_bytes: "that JSON, apart from the dump's base64",
    kept_submission_bytes: "a dump posted to `/v1/verify`, or searched for inserted and lost bytes",
    recorded_body_bytes: "a dump posted to your own lab",
    suite_body_bytes: "a posted suite",
    job_starts: "runs of your program in one curl job",
    diffed_dump_bytes: "each file for `/v1/diff`",
    served_layout_steps: "fields that a layout reads over HTTP",
    verified_events: "lines of a posted event log",
    explain_body_bytes: "the observations for `explain`",
    mcp_body_bytes: "a message to `/mcp`",
    mcp_batch_messages: "messages in a batch to `/mcp`",
    waiting_seconds: "seconds behind other requests, before 429",
  },
  Answers: {
    digest_lines: "digests",
    event_lines: "events",
    annotated_dump_bytes: "a dump listed field by field",
    trace_rows: "rows of a trace",
    mcp_answer_bytes: "an answer of `/mcp`; a longer one is refused, not cut",
  },
  Diagnosis: {
    diagnosed_dump_bytes: "a dump whose cause is looked for",
    weighed_dump_bytes: "a dump checked for partial explanations, pairs of bugs and invariants",
    invariant_dump_bytes: "wrong dumps of a curl job that are checked for invariants, in total",
    compared_log_bytes: "the beginning of an event log that `--cross` compares",
    timed_out_cases: "cases of a built-in lab that time out before the exam stops",
    diagnosed_cases: "failing cases of an exam that get a diagnosis",
    listed_differences: "differing fields that a report lists; all are counted",
  },
  "Your own files": {
    file_bytes: "a file on the command line",
    grouped_files: "files that are compared with each other",
    shown_dump_bytes: "a dump that the web UI shows byte by byte",
    asset_bytes: "a file of a deployed lab",
    assets: "files of a deployment",
    free_plan_assets: "the same on the free plan",
    case_list_bytes: "`cases.tsv`, or a list of inputs",
    layout_characters: "a layout",
    binary_values: "values of a file in a binary format",
    served_binary_values: "the same over HTTP",
    nested_values: "nesting depth of values",
    unpacked_bytes: "a packed file, unpacked",
    served_unpacked_bytes: "the same over HTTP",
  },
};

export function limitTables(): string {
  const sections = Object.entries(SECTIONS).map(([title, descriptions]) => {
    const rows = Object.entries(descriptions).map(([name, what]) => [
      code(name),
      valueText(name as keyof typeof LIMITS),
      what,
    ]);
    return `## ${title}\n\n${table(["limit", "value", "bounds"], rows)}`;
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
