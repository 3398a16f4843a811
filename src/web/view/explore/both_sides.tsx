import { plural } from "../../../base/text/plural.ts";
import { withoutNumber } from "../../../diagnose/events/event_lines.ts";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import type { ComparedStep, Departure, Harm } from "../../engine/protocol.ts";
import { cutLinks, FLIGHT } from "../../model/story.ts";
import "../../style/both.css";
import type { RunProps } from "../parts/props.ts";
import { MessageLine, Why } from "./event_words.tsx";
import { Logs, PictureKey } from "./explore_logs.tsx";
import { Stage } from "./explore_stage.tsx";

/** How many differing values are told at once, each of another node. The others are folded. */
const VALUES = 3;

/** The heading of the run beside the right one. */
export function calledIn({ kind }: Departure): string {
  return kind === "scenario" ? "The other scenario" : "With the bug";
}

/** The right run and the run with the bug at one moment, and why the right one does what it does. */
export function BothSides({
  lab,
  shown,
  departure,
}: Pick<RunProps, "lab"> & { shown: ComparedStep; departure: Departure }) {
  const { planned, parting } = departure;
  const harm = parting?.harm;
  return (
    <>
      {/* Each side shows the message that it sends, or else this one. */}
      {shown.handled !== null && shown.sides.every(({ messages }) => messages.length > 0) && (
        <MessageLine message={shown.handled} />
      )}
      <Side {...{ lab, shown }} name="right" title="The right run" planned={planned[0]} />
      <Side
        {...{ lab, shown }}
        name="wrong"
        title={calledIn(departure)}
        planned={planned[1]}
        harmed={harm?.isHere && harm.tick === shown.step ? harm.entry : null}
      />
      <PictureKey lab={lab} isCompared isWithin={shown.isWithin} />
      <Why lab={lab} reason={shown.reason} title="Why the right run does that" />
    </>
  );
}

/** One of the two runs: what it does, its cluster and its logs. */
function Side({
  name,
  title,
  lab,
  shown: { step, handled, sides },
  planned,
  harmed = null,
}: Pick<RunProps, "lab"> & {
  readonly harmed?: Harm["entry"];
  readonly name: "right" | "wrong";
  readonly title: string;
  readonly shown: ComparedStep;
  readonly planned: readonly PlannedCut[];
}) {
  const [side, twin] = name === "right" ? sides : [sides[1], sides[0]];
  const { sentence, nodes, messages, values, logs } = side;
  const cut = cutLinks(planned, step);
  const about = [...nodes, ...values.map(({ node }) => node)];
  const firsts = values.filter(({ node }, i) => node !== values[i - 1]?.node).slice(0, VALUES);
  const more = values.filter((one) => !firsts.includes(one));
  const [message, other] = [side, twin].map((one) => one.messages[0] ?? handled ?? undefined);
  const drawn = handled === null ? messages : [handled, ...messages];
  const textOf = (one: object) => withoutNumber({ ...one });
  const twins = new Set([handled ?? [], twin.messages].flat().map(textOf));
  const shared = drawn.filter((one) => twins.has(textOf(one)));
  const listOf = (some: typeof values) => (
    <ul aria-label="Values that differ from the other run">
      {some.map(({ node, name, words }) => (
        <li key={`${node} ${name}`}>
          {words} (<code>{name}</code>).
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
          duration={FLIGHT}
        />
        {logs.length === 0 && <p class="hint logs">Assay can't draw the logs of this run.</p>}
        {logs.length > 0 && (
          <Logs
            {...{ lab, logs, about, harmed }}
            twins={twin.logs}
            tick={step}
            nodes={logs.length}
          />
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
