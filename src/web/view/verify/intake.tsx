import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { firstOf, type GuessedScenario, type Subject } from "../../../report/page_url.ts";
import { alsoFitsInWords, isCloseGuess, shownInWords } from "../../../report/runs/asked_run.ts";
import type { Report } from "../../../report/schema.ts";
import { wrongFieldIn } from "../../../report/sentence.ts";
import { plural } from "../../../report/words/plural.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { isFitting, isOfNone, type RunOrigin } from "../../model/unknown_run.ts";
import { isFocusFree } from "../parts/view_focus.ts";
import { Violations } from "./report.tsx";
import type { HandedOver } from "./submission.ts";

/** Names the lab and the scenario of a submission in one line, with a button to change them. */
export function SubjectLine({
  lab,
  subject: { scenario, after },
  recognised,
  run,
  isGuess,
  isSought,
  isAsking,
  isOpen,
  children,
}: {
  lab: LabSummary;
  subject: Subject;
  recognised: HandedOver["recognised"];
  /** The parameters of the run as text; null until the engine has read them. */
  run: string | null;
  isGuess: boolean;
  /** Whether the page still checks its guess. The line names no scenario then. */
  isSought: boolean;
  /** Whether the page asks for the run. The line names no scenario then. */
  isAsking: boolean;
  /** Whether the parameters are invalid, or being typed. */
  isOpen: boolean;
  /** The form. */
  children: ComponentChildren;
}) {
  const title = lab.scenarios.find(({ id }) => id === scenario)?.title;
  const found = recognised === "unknown" ? null : recognised;
  const details = useRef<HTMLDetailsElement>(null);
  // The focus moves into the form when it opens, and to the summary when it closes.
  useLayoutEffect(() => {
    const { activeElement } = document;
    if (isOpen && isFocusFree()) {
      details.current?.querySelector<HTMLElement>("[aria-invalid=true], textarea")?.focus();
    }
    if (!isOpen && details.current?.contains(activeElement)) {
      details.current.querySelector("summary")?.focus();
    }
  }, [isOpen]);
  const which = isAsking || isSought ? null : scenario === null ? run : `scenario ${scenario}`;
  const isNothing = isAsking && recognised === "unknown";
  return (
    <details ref={details} class="asked" open={isOpen}>
      <summary>
        {isNothing
          ? "Not recognised"
          : found === null
            ? "Checked as "
            : found.is_certain
              ? "Recognised: "
              : "Probably "}
        <b>
          {!isNothing && lab.name}
          {which !== null && ", "}
          {which !== null && isGuess && found?.is_certain !== false && "probably "}
          {which}
        </b>
        {after !== null && `, after ${lab.step_name} ${after}`}
        {title !== undefined && which !== null && <span class="title"> {title}</span>}{" "}
        {!isAsking && <span class="link">change</span>}
      </summary>
      {children}
    </details>
  );
}

/** Asks whether a guessed scenario is the one that the user ran. */
export function Guessed({
  guess: { id, others },
  lab,
  subject,
  onSubject,
}: {
  guess: GuessedScenario;
  lab: LabSummary;
  subject: Subject;
  onSubject(subject: Subject): void;
}) {
  return (
    <p class="actions">
      <span>
        <b>Did you run scenario {id}?</b> <Command {...{ lab, id }} />{" "}
        {others.length > 0 && alsoFitsInWords(others)}
      </span>
      {[subject, ...others.map((scenario) => ({ ...subject, scenario }))].map((one) => (
        <button key={one.scenario} type="button" onClick={() => onSubject(one)}>
          {one === subject ? "Yes" : "No"}, I ran {one.scenario}
        </button>
      ))}
      <button type="button" onClick={openRun}>
        No
      </button>
    </p>
  );
}

/** Characters of a command. The list of outages at its end may fill several lines. */
const SHOWN = 90;

function Command({ lab, id }: { lab: LabSummary; id: string | null }) {
  const command = lab.scenarios.find((one) => one.id === id)?.command ?? "";
  return (
    <code class="flags" title={command}>
      {command.length > SHOWN ? `${command.slice(0, SHOWN)}…` : command}
    </code>
  );
}

/** Opens the form with the parameters above the result. */
export function openRun(): void {
  const form = document.querySelector<HTMLDetailsElement>("details.asked");
  if (form === null) return;
  form.open = true;
  form.querySelector<HTMLElement>("textarea")?.focus();
}

export const ENDS_EARLY = "This dump ends early, or a length in it is wrong.";

/** The element id of the question, for the `aria-describedby` of its field. */
export const QUESTION = "question";

/** Asks for parameters that only the user knows. The form is below. */
export function Question({ what, recognised }: Pick<HandedOver, "recognised"> & { what: string }) {
  const {
    shown = [],
    fault = null,
    isCut = false,
  } = recognised === "unknown" ? {} : (recognised ?? {});
  const question = isFitting(recognised)
    ? `Did you run scenario ${recognised.subject.scenario}?`
    : `Which run wrote this ${what}? Assay can't tell.`;
  return (
    <div class="question">
      <h2 id={QUESTION} class="verdict asking">
        {isCut ? ENDS_EARLY : question}
      </h2>
      {isFitting(recognised) && (
        <p>
          If so, this dump is wrong, and Assay found a bug that gives exactly its bytes. It may also
          be the right dump of other parameters.
        </p>
      )}
      {what === "hash" && (
        <p>
          It is not the right hash of any listed scenario. Run the same command with{" "}
          <code>--dump &gt; dump.bin</code>, and drop that file on the page: a dump shows where it
          is wrong. To check only the hash, paste the command.
        </p>
      )}
      {fault !== null && (
        <p>
          {isCut
            ? `${fault}. Check how your program writes lengths, that it flushes its output, and that the whole file was copied. To compare the part that is here, enter the parameters that you ran.`
            : `Part of it is missing or wrong: ${fault}.`}
        </p>
      )}
      {shown.length > 0 && (
        <p class="hint">
          Your {what} shows {shownInWords(shown)}.
        </p>
      )}
    </div>
  );
}

/**
 * Offers every listed scenario that the submission may be from. Those in which a bug gives the dump come first, or else the most similar
 * one. The large suite is folded, and so are all others if a bug fits.
 */
export function Offered({
  lab,
  subject,
  recognised,
  report,
  onSubject,
}: Pick<HandedOver, "recognised"> & {
  lab: LabSummary;
  /** The most similar scenario. */
  subject: Subject;
  /** Null for a listing. */
  report: Report | null;
  onSubject(subject: Subject): void;
}) {
  const { possible = [], others = [] } = recognised === "unknown" ? {} : (recognised ?? {});
  const fitting = isFitting(recognised) ? [subject.scenario, ...others] : [];
  const isClose = !isOfNone(recognised) && (report === null || isCloseGuess(report));
  const closest = isClose && fitting.length === 0 ? subject.scenario : null;
  const wrong = report && wrongFieldIn(report);
  const first = lab.scenarios.filter(({ id }) => id === closest || fitting.includes(id));
  const rest = lab.scenarios.filter((one) => possible.includes(one.id) && !first.includes(one));
  const folded = rest.filter(({ suite }) => fitting.length > 0 || suite === "thorough");
  const shown = [...first, ...rest.filter((one) => !folded.includes(one))];
  const [isOpen, setOpen] = useState(false);
  const list = (scenarios: typeof shown, label: string) => (
    <ul class="offered" aria-label={label}>
      {scenarios.map(({ id }) => (
        <li key={id}>
          <button type="button" onClick={() => onSubject({ ...firstOf(lab.id), scenario: id })}>
            It was scenario {id}
          </button>
          <div>
            <Command {...{ lab, id }} />
            {id === closest && <p class="hint">Most similar{wrong && `. If so: ${wrong.text}`}.</p>}
            {fitting.includes(id) && <p class="hint">A bug gives exactly your dump.</p>}
          </div>
        </li>
      ))}
    </ul>
  );
  return (
    <>
      {shown.length > 0 && list(shown, "Scenarios that it may be from")}
      {folded.length > 0 && (
        <p class="actions">
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {plural(folded.length, `${shown.length > 0 ? "more " : ""}possible scenario`)}
          </button>
        </p>
      )}
      {isOpen && list(folded, "More scenarios that it may be from")}
    </>
  );
}

/** The findings while the scenario is unknown. They call the program wrong only if it would be wrong in any run. */
export function Guess({
  run,
  what,
  report,
}: {
  run: RunOrigin;
  what: string;
  report: Report | null;
}) {
  return (
    <>
      {report !== null && <Violations report={report} />}
      {run === "sought" && (
        <p class="working">No verdict yet: looking for the run that wrote this {what}…</p>
      )}
    </>
  );
}
