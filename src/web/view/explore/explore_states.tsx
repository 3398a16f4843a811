import { changesIn, valueAt } from "../../model/timeline.ts";
import type { RunProps } from "../parts/props.ts";
import { Scroll } from "../parts/scroll.tsx";

/** A table of all nodes after a step. */
export function States({ timeline, lab: { scope, step_name }, tick }: RunProps) {
  return (
    <Scroll label={`Values after ${step_name} ${tick}`}>
      <table>
        <thead>
          <tr>
            <th scope="col">{scope.row_name}</th>
            {scope.columns.map(({ name, description }) => (
              <th key={name} scope="col" title={description}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {timeline.tracks.map((row, node) => (
            <tr key={node}>
              <th scope="row">{node}</th>
              {row.map((track, column) => (
                <td key={column} class={changesIn(track, tick) ? "changed" : undefined}>
                  {valueAt(track, tick)}
                  {changesIn(track, tick) && <span class="unseen"> changed</span>}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Scroll>
  );
}
