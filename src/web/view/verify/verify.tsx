import type { ComponentProps } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { dumpFileLine } from "../../../labs/parts/dumping_line.ts";
import { capital } from "../../../labs/parts/narration.ts";
import { LIMITS } from "../../../limits.ts";
import {
  type CausesLeft,
  causeInWords,
  isNarrowing,
  narrowed,
  whyOf,
} from "../../../report/diagnosis/dump_causes.ts";
import type { FirstLab } from "../../../report/exam/first_labs.ts";
import { fragmentOf, guessIn, type LinkedFinding } from "../../../report/page_url.ts";
import {
  askedIn,
  hintsIn,
  isGuess,
  isOfNone,
  runOfDump,
  runOfListing,
} from "../../model/unknown_run.ts";
import { CopyLine } from "../parts/copy.tsx";
import { FilesButton } from "../parts/drop.tsx";
import { useLoaded } from "../parts/lazy.ts";
import type { ViewProps } from "../parts/props.ts";
import { withLink } from "../parts/share.tsx";
import { SubjectForm } from "../parts/subject_form.tsx";
import { CommandField } from "./command_field.tsx";
import { useEntry } from "./entry.ts";
import { Guess, Guessed, Offered, QUESTION, Question, SubjectLine } from "./intake.tsx";
import { askedRun } from "./next_step.tsx";
import { Announcement, Verdict } from "./report.tsx";
import { ResultBody, ResultHead, verdictInWords } from "./result.tsx";
import { useEventsOfSet } from "./set_events.ts";
import { AllScenarios, DumpSet } from "./several_dumps.tsx";
import { linkOfChecked, ShareDump, ShareListing } from "./share_checked.tsx";
import { type HandedOverProps, useExample } from "./submission.ts";
import {
  DUMPS,
  useCausesLeft,
  useEarlierDump,
  useListing,
  useVerification,
} from "./verification.ts";
import { Example, FileDoor } from "./welcome.tsx";

const loadListing = () => import("./listing_result.tsx");

/** Shows the result for a submission. Without one, shows the first screen with all scenarios to choose from. */
export function VerifyView({
  labs,
  lab,
  state,
  subject,
  change,
  submission,
}: Omit<ViewProps, "labs"> & HandedOverProps & { labs: readonly FirstLab[] }) {
  const { held, listing, isThere, fault, choose } = submission;
  const [ownFault, setOwnFault] = useState<string | null>(null);
  const [bytesShownOf, showBytesOf] = useState<unknown>(null);
  const sha256 = held === null && listing === null ? state.sha256 : null;
  useLayoutEffect(() => {
    if (state.beside !== null) DUMPS.replace(lab, state.beside);
  }, [state.beside]);
  const verification = useVerification(subject, held, sha256);
  const { verified, elsewhere } = verification;
  // A dump that comes back from the browser's history is a copy.
  const ofSet = submission.set.find((one) =>
    one.isSure ? one.lab === lab.id && one.scenario === subject.scenario : one.dump === held?.dump,
  );
  const company = { isOfSet: state.beside !== null, events: ofSet?.events ?? null };
  const { left, isComparing } = useCausesLeft(subject, verification, company);
  const isSearching = verification.isDiagnosing || isComparing;
  const isUnexplained =
    !isSearching &&
    verified?.report.verdict === "mismatch" &&
    verified.report.actual.sha256 === submission.opened?.sha256 &&
    !isNarrowing(left) &&
    !whyOf(narrowed(verified.report, left)).isOnly;
  const { isComparing: hasEventsToCome, areRight } = useEventsOfSet(submission, isUnexplained);
  const isDiagnosing = isSearching || hasEventsToCome;
  const told = useListing(subject, listing, listing === null ? null : DUMPS.causesOf(subject));
  const claim = held === null && sha256 !== null ? state.finding : null;
  const Told = useLoaded(listing !== null, loadListing, setOwnFault);
  const isTold = told.told !== null && Told !== null;
  const jobFault = verification.fault ?? told.fault;
  const example = useExample(submission, setOwnFault);
  const hashed = verified?.report.actual.sha256 ?? null;
  useEffect(() => {
    if (hashed !== null) submission.noteHash(hashed);
  }, [held, hashed]);

  // The element that had the focus on the first screen is gone.
  useLayoutEffect(() => {
    if (isThere && document.activeElement === document.body) {
      document.getElementById("content")?.focus({ preventScroll: true });
    }
  }, [isThere]);

  const { recognised } = submission;
  const ofDump = runOfDump(recognised, verified?.report ?? null);
  const dump = useEarlierDump(
    subject,
    held === null || verified === null || ofDump !== "known"
      ? null
      : {
          subject,
          name: held.name,
          sentence: verdictInWords(verified.report),
          isRight: verified.report.verdict === "match",
          command: verified.report.reproduce.command,
          address: fragmentOf(state),
        },
  );
  const run =
    listing === null
      ? ofDump
      : runOfListing(recognised, told.told, told.isDiagnosing, dump !== null);
  const what = listing !== null ? "listing" : held !== null ? "dump" : "hash";
  const isAsking = isThere && run === "asked";
  const asked = isAsking ? askedIn(lab.id, recognised) : null;
  const given = held?.dump ?? listing?.listing ?? sha256;
  const entry = useEntry({
    given,
    subject,
    asked,
    answer: verified ?? told.told ?? jobFault,
    scenarios: lab.scenarios,
    choose,
  });
  const { isTyping, isChecking } = entry;
  // A command that can't be read must not be checked as the default scenario.
  const [isUnread, setUnread] = useState(false);
  const checkRead = () => {
    if (isUnread) document.querySelector<HTMLElement>(".pasted textarea")?.focus();
    else entry.check();
  };
  const form = (
    <SubjectForm
      {...{ labs, lab }}
      subject={isThere ? entry.subject : subject}
      fault={jobFault}
      hasCommand={isThere}
      isBehindButton={isAsking}
      hints={isThere ? hintsIn(recognised) : {}}
      onCheck={isThere ? checkRead : null}
      onChange={(next) => {
        setUnread(false);
        (isThere ? entry.edit : choose)(next);
      }}
    >
      {isThere && (
        <CommandField
          {...{ labs, lab }}
          question={isAsking ? QUESTION : null}
          onSubject={(next) => (next.scenario === null ? entry.edit : entry.take)(next)}
          onUnread={setUnread}
        />
      )}
    </SubjectForm>
  );
  // While the scenario is a guess, nothing looks like a verdict: the dump may be right for other parameters.
  const report = verified?.report ?? null;
  // A right dump gets its verdict once the events that came with it are right too.
  const isHeldBack = hasEventsToCome && report?.verdict === "match";
  const isShown = !isTyping && run === "known" && !isHeldBack;
  // The bytes add little to a right dump, or to the replay of a cause.
  const isReplayed =
    report !== null &&
    !isDiagnosing &&
    askedRun({ report: narrowed(report, left), subject, lab, elsewhere }) !== null;
  const isFolded =
    (report?.verdict === "match" || isDiagnosing || isReplayed) &&
    state.at === null &&
    bytesShownOf !== given;
  useLayoutEffect(() => {
    if (bytesShownOf !== null) goToBytes();
  }, [bytesShownOf]);
  // The address leaves out a guessed scenario, so that whoever opens the link is asked too.
  useEffect(() => {
    if (isAsking) history.replaceState(null, "", fragmentOf({ ...state, subject: null }));
  }, [isAsking, state]);
  const wrong = ownFault ?? fault;
  const { isTooLarge } = submission;
  const guess = guessIn(state);
  const shared = { subject: isAsking ? null : subject, state, isTooLarge };
  const link =
    verified === null
      ? ""
      : linkOfChecked(
          shared,
          held,
          verified.report,
          state.beside ?? (isNarrowing(left) ? DUMPS.linkedBeside(subject) : null),
        );
  const complete = async () => ({
    ...withLink((await verification.complete).report, link),
    ...(guess !== null && { guess: { others: [...guess.others] } }),
  });
  const question = guess && <Guessed {...{ guess, lab, subject }} onSubject={choose} />;
  // Above a listing, a bug that right dumps contradict would compete with better evidence.
  const ofAll = listing && ofSet && DUMPS.closestOf(subject);
  const closest = listing === null ? left?.closest : ofAll?.spoils === 0 ? ofAll : null;
  const together = ofSet && { program: lab.program, events: ofSet.events };
  const isCompared = report !== null || told.told !== null;
  if (!isThere) {
    const command = lab.scenarios.find(({ id }) => id === subject.scenario)?.command ?? null;
    return (
      <div class="welcome">
        <h1 class="unseen">Verify a dump</h1>
        <FileDoor
          title={`Check a dump of ${lab.name}`}
          fault={wrong}
          before={
            <>
              {form}
              {command !== null && (
                <CopyLine text={dumpFileLine(command)} label="the command" isPrimary />
              )}
              <p class="hint">
                <code>{lab.program}</code> stands for your own program.
              </p>
              <AllScenarios lab={lab} />
            </>
          }
          onFiles={submission.takeFiles}
        >
          <Example onClick={() => example(subject)} title="A dump of this run with a bug" />
        </FileDoor>
      </div>
    );
  }
  return (
    <div class="verify">
      <h1 class="unseen">Verify a dump</h1>
      <div class="intake">
        <p class="held">
          {listing !== null || held !== null ? (
            <>
              <b>{(listing ?? held)?.name}</b>, {listing?.listing.length ?? held?.dump.length} bytes
            </>
          ) : (
            <>
              hash <code>{sha256?.slice(0, 16)}…</code>
            </>
          )}
        </p>
        <SubjectLine
          {...{ lab, subject }}
          run={verified?.run ?? told.told?.run ?? null}
          isSought={run === "sought" || (isGuess(recognised) && !isCompared)}
          isAsking={isTyping}
          recognised={recognised}
          isGuess={guess !== null}
          isOpen={jobFault !== null || isTyping}
        >
          {isAsking && <Question {...{ what, recognised }} />}
          {form}
          {isAsking && !isChecking && (isCompared || isOfNone(recognised)) && (
            <Offered {...{ lab, report, subject, recognised }} onSubject={choose} />
          )}
        </SubjectLine>
        <FilesButton onFiles={submission.takeFiles}>Another dump…</FilesButton>
        {wrong !== null && (
          <p class="fault" role="alert">
            {wrong}
          </p>
        )}
      </div>
      <DumpSet {...submission} shown={ofSet} areEventsRight={areRight} closest={closest ?? null} />
      <Announcement
        {...(isShown ? saidOf({ ...verification, isDiagnosing }, told, left) : NOTHING)}
      />
      <div class="result">
        {isTyping && !isAsking && !isChecking && jobFault === null && (
          <p class="hint">Enter the parameters of your run, then press "Check".</p>
        )}
        {(isTyping ? isChecking : verified === null && !isTold) && jobFault === null && (
          <p class="hint working">Simulating and comparing…</p>
        )}
        {isHeldBack && <p class="hint working">Comparing the saved events…</p>}
        {claim !== null && isShown && verified?.report.verdict !== "match" && (
          <Claim finding={claim} />
        )}
        {(run === "sought" ? !isTyping : isAsking && !isChecking) && (
          <Guess {...{ run, what, report }} />
        )}
        {verified !== null && isShown && (
          <ResultHead
            {...{ verified, elsewhere, subject, lab, isDiagnosing, left, question }}
            together={together}
            onEvents={() => ofSet && submission.openEvents(ofSet)}
            finding={claim}
            onSubject={choose}
          >
            <ShareDump
              {...{ ...shared, held, verified, lab, link, left, together }}
              explained={verification.complete}
            >
              {verified.sides !== null && isFolded && (
                <button type="button" onClick={() => showBytesOf(given)}>
                  Show the bytes
                </button>
              )}
            </ShareDump>
          </ResultHead>
        )}
        {isTold && isShown && listing !== null && (
          <Told.ListingResult
            {...{ lab, subject, question, dump, ...told }}
            of={listing.of}
            told={told.told}
          >
            <ShareListing {...{ ...shared, lab, listing }} told={told.told} left={told.left} />
          </Told.ListingResult>
        )}
      </div>
      {verified !== null && isShown && (
        <ResultBody
          {...{ verified, complete }}
          at={state.at}
          isFolded={isFolded}
          finding={claim}
          onSelect={(at) => change({ at })}
          onForget={
            held !== null && held.dump.length > LIMITS.linked_dump_bytes ? submission.forget : null
          }
        />
      )}
    </div>
  );
}

function goToBytes(): void {
  document.querySelector(".browser")?.scrollIntoView({ block: "center" });
  document.querySelector<HTMLElement>(".panes")?.focus({ preventScroll: true });
}

const labelOf = (verdict: string): string => `${capital(verdict).replaceAll("-", " ")}.`;
const NOTHING = { verdict: null, cause: null };

/** The result for screen readers. The cause follows when the search for it is over. */
function saidOf(
  { verified, isDiagnosing }: ReturnType<typeof useVerification>,
  { told, isDiagnosing: isSearching }: ReturnType<typeof useListing>,
  left: CausesLeft | null,
): ComponentProps<typeof Announcement> {
  if (told !== null) {
    const { verdict, sentence, causes } = told;
    const cause = isSearching || causes[0] === undefined ? null : `${causes[0].title}.`;
    return { verdict: `${labelOf(verdict)} ${sentence}`, cause };
  }
  if (verified === null) return NOTHING;
  const { report, isImpossible } = verified;
  const isDone = report.verdict !== "match" && !isDiagnosing;
  return {
    verdict: `${labelOf(report.verdict)} ${verdictInWords(report)}`,
    cause: isDone ? causeInWords(narrowed(report, left), isImpossible) : null,
  };
}

/** Quotes the first difference from a link that doesn't hold the dump. */
function Claim({ finding: { offset, field, expected, actual } }: { finding: LinkedFinding }) {
  return (
    <Verdict verdict="mismatch">
      According to the link, the dump first differs at byte {offset} (0x{offset.toString(16)}):{" "}
      {field} is {actual}, expected {expected}.
    </Verdict>
  );
}
