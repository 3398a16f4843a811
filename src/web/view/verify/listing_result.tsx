import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import { capital } from "../../../labs/parts/narration.ts";
import {
  AFTER_PARTIAL,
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
import { ReadRule, ReadSteps } from "../parts/read_rule.tsx";
import { SectionLink } from "../parts/rule_text.tsx";
import { Causes, Left } from "./causes.tsx";
import { Explain, Next, RunOfCause } from "./next_step.tsx";
import { Rows, ValueTable, Verdict } from "./report.tsx";
import type { EarlierDump } from "./verification.ts";
import { ActCompared, ActPictured } from "./wrong_act.tsx";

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
  const isUnknown = isOpen && partial === null;
  const lines = (
    <Rows
      kind="note events"
      rows={rows.map(({ label, text, isSection }) => [
        label,
        isSection ? <SectionLink key={text} section={text} /> : text,
      ])}
    />
  );
  const folded = (
    <details>
      <summary>{act === null ? "The wrong lines" : "The raw lines, and the state before"}</summary>
      {lines}
    </details>
  );
  const state = {
    ...EMPTY_STATE,
    tab: "explore",
    subject,
    tick: act?.tick ?? tick,
    event: act?.event ?? null,
  } as const;
  const button = tick !== null && asked === null && !isDiagnosing && (
    <a class="button primary" href={fragmentOf(state)}>
      See the right run in {lab.step_name} {state.tick}
    </a>
  );
  const ofEarlier = left !== null && (
    <Left
      answer={earlierAnswer(left, null, lab.effects, !isOwn || causes.length === 0)}
      lab={lab.id}
    />
  );
  const why = (
    <div>
      {isOwn && tick !== null && (
        <Causes
          answer={isUnknown ? unknownAnswer(reason) : answer}
          lab={lab.id}
          isWorking={isDiagnosing}
          onChosen={setChosen}
        />
      )}
      {ofEarlier}
      {isUnknown && right?.section != null && (
        <ReadRule
          key={right.section}
          isOpen
          lab={lab.id}
          finding={{ kind: "protocol", bug: null, changes: [{ section: right.section, word: "" }] }}
        />
      )}
      {isOpen && partial !== null && <Next action={AFTER_PARTIAL} />}
      {isOpen && <Explain lab={lab} label={partial === null ? "Next" : "Or"} />}
    </div>
  );
  const wrongLines = (
    <div>
      {act !== null && <ActCompared {...{ lab, act }} />}
      {right !== null && (
        <RightRun right={right} step={`${lab.step_name} ${tick}`}>
          {button}
        </RightRun>
      )}
      {tick === 0 && right?.changes_total === 0 && (
        <p>Check how your program sets up its state, and how it writes it.</p>
      )}
      {act === null && right === null ? lines : folded}
      {right === null && button && <p>{button}</p>}
    </div>
  );
  return (
    <>
      <Verdict verdict={verdict}>{sentence}</Verdict>
      <div class="note meaning">
        {reason !== null && isDone && !isUnknown && <p>{capital(reason)}.</p>}
        {question}
      </div>
      {tick === null ? (
        <>
          {lines}
          {left !== null && why}
        </>
      ) : isUnknown && act !== null ? (
        <>
          <div class="why" aria-busy={false}>
            <div>
              <h3 class="act-heading">{act.heading}</h3>
              <ActCompared {...{ lab, act }} />
              {verdict === "mismatch" && (
                <p class="hint">Assay found no known bug that gives your listing.</p>
              )}
              {ofEarlier}
              {folded}
              <Explain lab={lab} label="Next" />
            </div>
            <div class="rules-of-act">
              {act.rules.map((sought) => (
                <ReadSteps key={JSON.stringify(sought)} sought={sought} />
              ))}
            </div>
          </div>
          <ActPictured {...{ lab, act }}>{button}</ActPictured>
        </>
      ) : (
        <div class="why" aria-busy={isDiagnosing}>
          {why}
          {wrongLines}
        </div>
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
      {children}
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
