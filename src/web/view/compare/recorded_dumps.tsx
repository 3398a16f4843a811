import { fetchOrThrow } from "../../engine/recorded_dump.ts";
import { jobKey } from "../../model/session/jobs.ts";
import { useJob } from "../parts/session.ts";
import { useCompare } from "./use_compare.ts";

/** An entry in the response to `GET /v1/labs`. */
interface ListedLab {
  readonly id: string;
  readonly kind?: string;
  readonly scenarios: readonly string[];
}

/** Offers this oracle's recorded dumps as the expected file. Shows nothing if there are none. */
export function RecordedDumps() {
  const { act } = useCompare();
  const run = async (): Promise<ListedLab[]> =>
    (await (await fetchOrThrow("/v1/labs")).json()).labs;
  // Without an oracle, there are no recorded dumps to offer.
  const listed = useJob({ key: jobKey("labs"), run }).result ?? [];
  const labs = listed.filter(({ kind, scenarios }) => kind === "recorded" && scenarios.length > 0);
  if (labs.length === 0) return null;
  const take = (name: string) => {
    const [lab = "", ...path] = name.split("/");
    act({ type: "compare/fetched", lab, scenario: path.join("/") });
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
