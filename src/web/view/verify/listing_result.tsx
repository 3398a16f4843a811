import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import { capital } from "../../../labs/parts/narration.ts";
import {
  afterRightListing,
  causeNamed,
  earlierAnswer,
  listingAnswer,
  unknownAnswer,
} from "../../../report/diagnosis/dump_answer.ts";
import { type CausesLeft, runnableIn } from "../../../report/diagnosis/dump_causes.ts";
import { EMPTY_STATE, fragmentOf, type Subject } from "../../../report/page_url.ts";
import { plural } from "../../../report/words/plural.ts";
import type { HeldListing, LabSummary, RightStep, ToldListing } from "../../engine/protocol.ts";
import { ReadRule } from "../parts/read_rule.tsx";
import { SectionLink } from "../parts/rule_text.tsx";
import { Causes, Left } from "./causes.tsx";
import { Explain, Next, RunOfCause } from "./next_step.tsx";
import { Rows, ValueTable, Verdict } from "./report.tsx";
import type { EarlierDump } from "./verification.ts";

/** The result for a listing: its first wrong line, the cause, and what the right run does there. */
export function ListingResult({
  lab,
  subject,
  of,
  told: {
    verdict,
    sentence,
    reason = null,
    rows,
    tick,
    causes,
    isOnly,
    right = null,
    partial,
    word = "",
    act = null,
  },
  left,
  dump,
  isDiagnosing,
  question,
  children,
}: {
  lab: LabSummary;
  subject: Subject;
  of: HeldListing["of"];
  told: ToldListing;
  /** The causes of the dump checked before that also fit the listing; null if there are none to try. */
  left: CausesLeft | null;
  dump: EarlierDump | null;
  isDiagnosing: boolean;
  question: ComponentChild;
  /** The buttons that share the result. */
  children: ComponentChild;
}) {
  const [chosen, setChosen] = useState(0);
  const [earlier] = left?.left ?? [];
  // Causes that also give the dump come first, unless the listing alone is sure.
  const isOwn = isOnly || earlier === undefined;
  const answer = listingAnswer({ causes, isOnly, partial }, lab.effects);
  const own = answer.causes[chosen]?.finding ?? null;
  const bug = isOwn ? own && runnableIn(own) : (earlier?.names[0] ?? null);
  const isDone = tick !== null && !isDiagnosing;
  const asked =
    bug === null || !isDone ? null : { subject, bug, sha256: null, field: null, isFirst: true };
  const isOpen = isDone && causes.length === 0 && earlier === undefined;
  const rivals = isOwn ? causes : (left?.left ?? []);
  // A wrong event comes with its rule. The rows after that are background.
  const ruled = rows.findIndex(({ isSection }) => isSection);
  const section = rows[ruled]?.text;
  const quoted = section ?? right?.section;
  const linesOf = (some: typeof rows) => (
    <Rows
      kind="note events"
      rows={some.map(({ label, text, isSection }) => [
        label,
        isSection ? <SectionLink key={text} section={text} /> : text,
      ])}
    />
  );
  const state = {
    ...EMPTY_STATE,
    tab: "explore",
    subject,
    tick: act?.tick ?? tick,
    event: act?.event ?? null,
    open: "messages",
  } as const;
  const button = tick !== null && asked === null && !isDiagnosing && (
    <a class="button primary" href={fragmentOf(state)}>
      See the right run in {lab.step_name} {state.tick}
    </a>
  );
  const why = (
    <div>
      {isOwn && tick !== null && (
        <Causes
          answer={isOpen && partial === null ? unknownAnswer(reason, act, lab.step_name) : answer}
          lab={lab.id}
          isWorking={isDiagnosing}
          onChosen={setChosen}
        />
      )}
      {left !== null && (
        <Left
          answer={earlierAnswer(left, null, lab.effects, !isOwn || causes.length === 0)}
          lab={lab.id}
        />
      )}
      {isOpen && partial === null && quoted != null && (
        <ReadRule
          key={quoted}
          isOpen
          lab={lab.id}
          finding={{ kind: "protocol", bug: null, changes: [{ section: quoted, word }] }}
        />
      )}
      {isOpen && <Explain lab={lab} label="Next" />}
    </div>
  );
  const wrongLines =
    right === null ? (
      <div>
        {linesOf(section === undefined ? rows : rows.slice(0, ruled + 1))}
        {section !== undefined && (
          <details>
            <summary>The state and the events before</summary>
            {linesOf(rows.slice(ruled + 1))}
          </details>
        )}
        {button && <p>{button}</p>}
        {children}
      </div>
    ) : (
      <div>
        <RightRun right={right} step={`${lab.step_name} ${tick}`}>
          {button}
        </RightRun>
        {tick === 0 && right.changes_total === 0 && (
          <p>Check how your program sets up its state, and how it writes it.</p>
        )}
        <details>
          <summary>The wrong lines</summary>
          {linesOf(rows)}
        </details>
        {children}
      </div>
    );
  return (
    <>
      <Verdict verdict={verdict}>{sentence}</Verdict>
      <div class="note meaning">
        {reason !== null && isDone && !(isOpen && partial === null) && <b>{capital(reason)}.</b>}
        {question}
      </div>
      {tick !== null ? (
        <div class="why" aria-busy={isDiagnosing}>
          {why}
          {wrongLines}
        </div>
      ) : (
        <>
          {linesOf(rows)}
          {left !== null && why}
          {children}
        </>
      )}
      {asked !== null && (
        <RunOfCause
          key={bug}
          {...{ lab, asked }}
          headingOf={(found) =>
            found?.parting
              ? `What ${causeNamed(rivals.length, isOwn ? chosen : 0)} does to the run`
              : null
          }
        />
      )}
      {verdict === "match" && dump?.isRight === false && (
        <Next action={afterRightListing(of, dump.command)} />
      )}
      {dump !== null && (
        <p class="note">
          {dump.sentence} <a href={dump.address}>Back to {dump.name}</a>
        </p>
      )}
    </>
  );
}

function RightRun({
  right: { events, more_events, changes, changes_total },
  step,
  children,
}: {
  right: RightStep;
  step: string;
  /** The link to the run. */
  children: ComponentChild;
}) {
  const rows = events.flatMap(({ sentence, rule }, i) => [
    ["Event", sentence] as const,
    ...(rule === null || events.findIndex((one) => one.rule === rule) < i
      ? []
      : [["The rule", rule] as const]),
  ]);
  const some = changes.length < changes_total ? `First ${changes.length} of ` : "";
  return (
    <>
      <div class="next steps">
        <p>
          <b>What a right run does in {step}</b>
        </p>
        {children}
        <Rows
          rows={[
            ...(rows.length > 0 ? rows : [["Events", "None."] as const]),
            ...(more_events > 0
              ? [["", `And ${plural(more_events, "more event")}.`] as const]
              : []),
          ]}
        />
      </div>
      {changes_total === 0 ? (
        <p>No field changes.</p>
      ) : (
        <ValueTable
          heads={[`${some}${plural(changes_total, "changed field")}`, "Before", "After"]}
          rows={changes.map(({ field, before, after }) => [
            field,
            String(before ?? "(none)"),
            String(after ?? "(none)"),
          ])}
        />
      )}
    </>
  );
}
