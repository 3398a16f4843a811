import { describeNodeTable, formatNodeIds } from "../../../report/dump/node_table_text.ts";
import type { NodeTable } from "../../../report/schema.ts";

/** Shows the nodes' states. On a narrow screen, style/bytes.css turns each row into a list. */
export function NodeStateTable({ table }: { table: NodeTable }) {
  return (
    <table class="node-states">
      <caption class="hint">{describeNodeTable(table)}</caption>
      <thead>
        <tr>
          {["id", ...table.columns].map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map(({ ids, expected, actual }) => (
          <tr key={ids[0]}>
            <th scope="row" data-column="id">
              {formatNodeIds(ids)}
            </th>
            {table.columns.map((name, i) => (
              <td key={name} data-column={name}>
                {actual[i] === expected[i] ? (
                  actual[i]
                ) : (
                  <span>
                    <b>{actual[i]}</b> ({expected[i]})
                  </span>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
