import type { ComponentChild } from "preact";
import { plural } from "../../../base/text/plural.ts";
import { isExplained } from "../../../report/answer.ts";
import {
  AFTER_PARTIAL,
  afterRightListing,
  causeNamed,
} from "../../../report/diagnosis/dump_answer.ts";
import { runnableIn } from "../../../report/diagnosis/findings.ts";
import { EMPTY_STATE, fragmentOf, type Subject } from "../../../report/page_url.ts";
import type { HeldListing, LabSummary, RightStep, ToldListing } from "../../engine/protocol.ts";
import { RuleQuote } from "../parts/read_rule.tsx";
import { SectionLink } from "../parts/rule_text.tsx";
import { Causes } from "./causes.tsx";
import { Explain, Next, RunOfCause } from "./next_step.tsx";
import { Rows, ValueTable, Verdict } from "./report.tsx";

/** The result for a listing: its first wrong line, the cause, and what the right run does there. */
export function ListingResult({
  lab,
  subject,
  of,
  told: { verdict, sentence, rows, tick, causes, right = null, fault = null },
  isDumpWrong,
  isDiagnosing,
  question,
  children,
}: {
  lab: LabSummary;
  subject: Subject;
  of: HeldListing["of"];
  told: ToldListing;
  /** Whether it came with a wrong dump of the same run. */
  isDumpWrong: boolean;
  isDiagnosing: boolean;
  question: ComponentChild;
  /** The buttons that share the result. */
  children: ComponentChild;
}) {
  const own = causes[0]?.findings[0] ?? null;
  const bug = own && runnableIn(own);
  const isDone = tick !== null && !isDiagnosing;
  const asked = bug === null || !isDone ? null : { subject, bug, sha256: null };
  const isOpen = isDone && !isExplained({ causes });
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
      <summary>
        {fault === null ? "The wrong lines" : "The raw lines, and the state before"}
      </summary>
      {lines}
    </details>
  );
  const state = { ...EMPTY_STATE, tab: "explore", subject, tick } as const;
  const button = tick !== null && asked === null && !isDiagnosing && (
    <a class="button primary" href={fragmentOf(state)}>
      See the right run in {lab.step_name} {state.tick}
    </a>
  );
  const command = lab.scenarios.find(({ id }) => id === subject.scenario)?.command;
  const why = (
    <div>
      {tick !== null && (
        <Causes answer={{ causes, seen: "this listing" }} lab={lab} isWorking={isDiagnosing} />
      )}
      {isOpen &&
        fault?.rules.map((rule) => (
          <details key={rule.id} class="read-rule" open>
            <summary>The rule</summary>
            <RuleQuote rule={rule} />
          </details>
        ))}
      {isOpen &&
        (causes.length === 0 ? <Explain lab={lab} /> : <Next action={AFTER_PARTIAL} lab={lab} />)}
    </div>
  );
  const wrongLines = (
    <div>
      {right !== null && (
        <RightRun right={right} step={`${lab.step_name} ${tick}`}>
          {button}
        </RightRun>
      )}
      {tick === 0 && right?.changes_total === 0 && (
        <p>Check how your program sets up its state, and how it writes it.</p>
      )}
      {fault === null && right === null ? lines : folded}
      {right === null && button && <p>{button}</p>}
    </div>
  );
  return (
    <>
      <Verdict verdict={verdict}>{sentence}</Verdict>
      <div class="note meaning">
        {fault !== null && <p>{fault.sentence}</p>}
        {question}
      </div>
      {tick === null ? (
        lines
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
            found?.parting ? `What ${causeNamed(causes.length)} does to the run` : null
          }
        />
      )}
      {verdict === "match" && isDumpWrong && (
        <Next action={afterRightListing(of, command)} lab={lab} />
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
  const rows = events.flatMap(({ sentence, section }, i) => [
    ["Event", sentence] as const,
    ...(section === events[i + 1]?.section
      ? []
      : [["Rule", <SectionLink key={section} section={section} />] as const]),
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
