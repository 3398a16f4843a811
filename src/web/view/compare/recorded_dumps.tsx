import { useEffect, useState } from "preact/hooks";
import { InputText } from "../../../base/text/input_text.ts";
import { type CompareOptions, optionsFrom } from "../../../engine/files/compare_options.ts";
import type { FilesState } from "./linked_files.ts";

/** An entry in the response to `GET /v1/labs`. */
interface ListedLab {
  readonly id: string;
  readonly kind?: string;
  readonly scenarios: readonly string[];
}

/** The fields that this file uses from `GET /v1/labs/{lab}`. */
interface LabDetails {
  readonly layout_files?: readonly string[];
  readonly options?: readonly { readonly name: string; readonly value: string }[];
}

/** Offers this oracle's recorded dumps as the expected file. Shows nothing if there are none. */
export function RecordedDumps({ put, setError }: FilesState) {
  const [labs, setLabs] = useState<readonly ListedLab[]>([]);
  useEffect(() => {
    fetchOrThrow("/v1/labs")
      .then((response) => response.json())
      .then(({ labs }: { labs: ListedLab[] }) =>
        setLabs(labs.filter(({ kind, scenarios }) => kind === "recorded" && scenarios.length > 0)),
      )
      // Without an oracle, there are no recorded dumps to offer.
      .catch(() => undefined);
  }, []);
  if (labs.length === 0) return null;
  const take = async (name: string): Promise<void> => {
    const [lab = "", ...path] = name.split("/");
    const scenario = path.join("/");
    try {
      const { bytes, ...rules } = await fetchRecordedDump(lab, scenario);
      put(({ files: [, b] }) => ({ files: [{ name: `${scenario}.bin`, bytes }, b], ...rules }));
    } catch (error) {
      setError((error as Error).message);
    }
  };
  return (
    <p class="recorded">
      <label>
        Or compare with a recorded dump:{" "}
        <select value="" onChange={({ currentTarget: { value } }) => take(value)}>
          <option value="">Choose…</option>
          {labs.flatMap(({ id, scenarios }) =>
            scenarios.map((scenario) => (
              <option key={`${id}/${scenario}`}>{`${id}/${scenario}`}</option>
            )),
          )}
        </select>
      </label>
    </p>
  );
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
async function fetchOrThrow(path: string): Promise<Response> {
  const response = await fetch(path);
  if (response.ok) return response;
  const { detail } = await response.json().catch(() => ({ detail: `${response.status}` }));
  throw new Error(detail);
}
