import { useEffect, useState } from "preact/hooks";
import { GivenText } from "../../../base/text/given_text.ts";
import type { FilesState } from "./linked_files.ts";

/** A lab of `GET /v1/labs`. */
interface ListedLab {
  readonly id: string;
  readonly kind?: string;
  readonly scenarios: readonly string[];
}

/** Offers the recorded dumps of this oracle as the right file. Shows nothing if there are none. */
export function RecordedDumps({ put, setFault }: FilesState) {
  const [labs, setLabs] = useState<readonly ListedLab[]>([]);
  useEffect(() => {
    answerTo("/v1/labs")
      .then((response) => response.json())
      .then(({ labs }: { labs: ListedLab[] }) =>
        setLabs(labs.filter(({ kind, scenarios }) => kind === "recorded" && scenarios.length > 0)),
      )
      // Without an oracle, there are no recorded dumps to offer.
      .catch(() => undefined);
  }, []);
  if (labs.length === 0) return null;
  const take = async (name: string): Promise<void> => {
    const [lab = "", scenario = ""] = name.split("/");
    try {
      const { bytes, layouts } = await recorded(lab, scenario);
      put(({ files: [, b] }) => ({ files: [{ name: `${scenario}.bin`, bytes }, b], layouts }));
    } catch (error) {
      setFault((error as Error).message);
    }
  };
  return (
    <p class="recorded">
      <label>
        Or compare with a recorded dump:{" "}
        <select value="" onChange={({ currentTarget: { value } }) => take(value)}>
          <option value="">Choose…</option>
          {labs.flatMap(({ id, scenarios }) =>
            scenarios.map((one) => <option key={`${id}/${one}`}>{`${id}/${one}`}</option>),
          )}
        </select>
      </label>
    </p>
  );
}

/** Fetches the right dump of a scenario, and the lab's layout with its imports. */
async function recorded(lab: string, scenario: string) {
  const query = new URLSearchParams({ scenario, format: "dump" });
  const dump = await answerTo(`/v1/labs/${lab}/expected?${query}`);
  const { layout_files = [] } = await (await answerTo(`/v1/labs/${lab}`)).json();
  const layouts = (layout_files as string[]).map(async (path) => {
    const file = await answerTo(`/v1/lab-files?${new URLSearchParams({ lab, path })}`);
    const { text } = new GivenText(new Uint8Array(await file.arrayBuffer()));
    return { name: path.replace(/^.*\//, ""), text };
  });
  return { bytes: new Uint8Array(await dump.arrayBuffer()), layouts: await Promise.all(layouts) };
}

/** Asks the oracle that serves this page. If it refuses, throws an Error with the oracle's message. */
async function answerTo(path: string): Promise<Response> {
  const response = await fetch(path);
  if (response.ok) return response;
  const { detail } = await response.json().catch(() => ({ detail: `${response.status}` }));
  throw new Error(detail);
}
