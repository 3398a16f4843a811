import { plural } from "../../../base/text/plural.ts";
import { capitalise } from "../../../base/text/sentences.ts";
import { keyWithoutSeq } from "../../../diagnose/events/event_lines.ts";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import type { BugComparison, ComparedStep } from "../../engine/protocol.ts";
import { cutLinks } from "../../model/explore/story.ts";
import "../../style/both.css";
import type { RunProps } from "../parts/props.ts";
import { MessageLine, RuleLine } from "./event_lines.tsx";
import { ClusterLegend, Logs } from "./explore_logs.tsx";
import { Stage } from "./explore_stage.tsx";

/** How many differing values are shown, at most one per node. The rest are collapsed. */
const MAX_VALUES = 3;

function otherRunTitle({ kind, noun }: BugComparison): string {
  return kind === "scenario" ? "The other scenario" : `With the ${noun}`;
}

/** The correct run and the run with the bug at one moment, and the rule being executed. */
export function BothSides({
  lab,
  shown,
  comparison,
}: Pick<RunProps, "lab"> & { shown: ComparedStep; comparison: BugComparison }) {
  const { planned } = comparison;
  return (
    <>
      {/* Omit the handled message if a side sends nothing, since that side already shows it. */}
      {shown.handled !== null && shown.sides.every(({ messages }) => messages.length > 0) && (
        <MessageLine message={shown.handled} />
      )}
      <Side {...{ lab, shown }} name="right" title="The correct run" planned={planned[0]} />
      <Side
        {...{ lab, shown }}
        name="wrong"
        title={otherRunTitle(comparison)}
        planned={planned[1]}
      />
      <ClusterLegend lab={lab} isCompared isWithin={shown.isWithin} />
      <RuleLine section={shown.section} />
    </>
  );
}

/** Shows one of the two runs: its event, cluster and logs. */
function Side({
  name,
  title,
  lab,
  shown: { step, handled, sides },
  planned,
}: Pick<RunProps, "lab"> & {
  readonly name: "right" | "wrong";
  readonly title: string;
  readonly shown: ComparedStep;
  readonly planned: readonly PlannedCut[];
}) {
  const [side, twin] = name === "right" ? sides : [sides[1], sides[0]];
  const { sentence, nodes, messages, values, logs } = side;
  const cut = cutLinks(planned, step);
  const about = [...nodes, ...values.map(({ node }) => node)];
  const firsts = values.filter(({ node }, i) => node !== values[i - 1]?.node).slice(0, MAX_VALUES);
  const more = values.filter((nodeValue) => !firsts.includes(nodeValue));
  const [message, other] = [side, twin].map(
    (comparedSide) => comparedSide.messages[0] ?? handled ?? undefined,
  );
  const drawn = handled === null ? messages : [handled, ...messages];
  const textOf = (event: object) => keyWithoutSeq({ ...event });
  const twins = new Set([handled ?? [], twin.messages].flat().map(textOf));
  const shared = drawn.filter((event) => twins.has(textOf(event)));
  const listOf = (some: typeof values) => (
    <ul aria-label="Values that differ from the other run">
      {some.map(({ node, name, value }) => (
        <li key={`${node} ${name}`}>
          {capitalise(lab.scope.row_name)} {node}: <code>{name}</code> {value}
        </li>
      ))}
    </ul>
  );
  return (
    <section class={`side-of-run ${name}`} aria-labelledby={`${name}-run`}>
      <div class="does">
        <h3>
          <span id={`${name}-run`}>{title}</span>
          {name === "wrong" && <span class="hint"> (simulated, not your program)</span>}
        </h3>
        <p aria-live="polite">{sentence}</p>
      </div>
      <div class="pictured">
        <Stage
          {...{ lab, step, cut }}
          timeline={side}
          event={{ ...side, messages: drawn }}
          marks={{ values, shared }}
        />
        {logs.length === 0 && <p class="hint logs">Assay can't draw the logs of this run.</p>}
        {logs.length > 0 && (
          <Logs {...{ lab, logs, about }} twins={twin.logs} tick={step} nodes={logs.length} />
        )}
        <MessageLine {...{ message, other }} />
      </div>
      <div class="differing">
        {listOf(firsts)}
        {more.length > 0 && (
          <details>
            <summary>and {plural(more.length, "more difference")}</summary>
            {listOf(more)}
          </details>
        )}
      </div>
    </section>
  );
}
