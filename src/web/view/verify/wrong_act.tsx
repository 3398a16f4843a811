import type { ComponentChild } from "preact";
import { plural } from "../../../base/text/plural.ts";
import { capital } from "../../../labs/parts/narration.ts";
import type { LabSummary, Said, WrongAct } from "../../engine/protocol.ts";
import { cutLinks, FLIGHT } from "../../model/story.ts";
import "../../style/listing.css";
import { MessageLine } from "../explore/event_words.tsx";
import { Logs, PictureKey } from "../explore/explore_logs.tsx";
import { Stage } from "../explore/explore_stage.tsx";
import { unbroken } from "../parts/rule_text.tsx";

/** Further messages are only counted. */
const SHOWN = 2;

/** Shows what a node gets, and how a right node and the program's node react. */
export function ActCompared({
  lab: { scope, step_name },
  act: { tick, got, right, own, facts },
}: {
  lab: LabSummary;
  act: WrongAct;
}) {
  const row = (name: string, label: string, said: Said | null, other: Said | null) =>
    said && (
      <div class={name}>
        <dt>{label}</dt>
        <dd>
          <p>
            {said === own && own.sentence === right?.sentence
              ? "The same, but with:"
              : unbroken(said.sentence)}
          </p>
          {said.messages.slice(0, SHOWN).map((message, i) => (
            <MessageLine
              key={message.seq}
              {...{ message }}
              other={other?.messages[i]?.type === message.type ? other.messages[i] : message}
            />
          ))}
          {said.messages.length > SHOWN && (
            <p class="hint">and {plural(said.messages.length - SHOWN, "more message")}</p>
          )}
        </dd>
      </div>
    );
  return (
    <>
      <dl class="act">
        {row("got", `${capital(step_name)} ${tick}`, got, got)}
        {row("right", `A right ${got === null ? "run" : scope.row_name}`, right, own)}
        {row("wrong", "Yours", own, right)}
      </dl>
      {facts.length > 0 && (
        <ul class="clues" aria-label="Clues">
          {facts.map((fact) => (
            <li key={fact}>{fact}</li>
          ))}
        </ul>
      )}
    </>
  );
}

/** Draws the right run just after the act. `children` is the link to that run. */
export function ActPictured({
  lab,
  act: { tick: step, handled, picture, planned },
  children,
}: {
  lab: LabSummary;
  act: WrongAct;
  children: ComponentChild;
}) {
  if (picture === null) return <p>{children}</p>;
  const { nodes, messages, logs } = picture;
  return (
    <section class="right-act" aria-labelledby="right-act">
      <div class="bar">
        <h3 id="right-act">The right run just after this event</h3>
        {children}
      </div>
      <Stage
        {...{ lab, step }}
        cut={cutLinks(planned, step)}
        timeline={picture}
        event={{ nodes, messages: handled === null ? messages : [handled, ...messages] }}
        duration={FLIGHT}
      />
      {logs.length > 0 && <Logs {...{ lab, logs }} about={nodes} tick={step} nodes={logs.length} />}
      <PictureKey lab={lab} />
    </section>
  );
}
