import { InputText } from "../../base/text/input_text.ts";
import { type CompareOptions, optionsFrom } from "../../engine/files/compare_options.ts";

/** The fields that this file uses from `GET /v1/labs/{lab}`. */
interface LabDetails {
  readonly layout_files?: readonly string[];
  readonly options?: readonly { readonly name: string; readonly value: string }[];
}

/** Fetches the expected dump of a scenario, the lab's layout with its imports, and its options. */
export async function fetchRecordedDump(lab: string, scenario: string) {
  const query = new URLSearchParams({ scenario, format: "dump" });
  const dump = await fetchOrThrow(`/v1/labs/${lab}/expected?${query}`);
  const { layout_files = [], options = [] }: LabDetails = await (
    await fetchOrThrow(`/v1/labs/${lab}`)
  ).json();
  const read = async (path: string) => {
    const file = await fetchOrThrow(`/v1/lab-files?${new URLSearchParams({ lab, path })}`);
    const { text } = new InputText(new Uint8Array(await file.arrayBuffer()));
    return { name: path.replace(/^.*\//, ""), text };
  };
  const valuesOf = (option: string) =>
    options.filter(({ name }) => name === option).map(({ value }) => value);
  const proto = await Promise.all(valuesOf("proto").map(read));
  const rules: Omit<CompareOptions, "layout"> = optionsFrom(({ name, kind }) => {
    const values = valuesOf(name);
    if (values.length === 0) return undefined;
    return { file: proto, list: values, text: values[0], flag: true }[kind];
  });
  const layouts = await Promise.all(layout_files.map(read));
  return { bytes: new Uint8Array(await dump.arrayBuffer()), layouts, ...rules };
}

/**
 * Fetches from the oracle that serves the web UI. For an error response, throws an Error with the
 * oracle's message.
 */
export async function fetchOrThrow(path: string): Promise<Response> {
  const response = await fetch(path);
  if (response.ok) return response;
  const { detail } = await response.json().catch(() => ({ detail: `${response.status}` }));
  throw new Error(detail);
}
