import {
  defaultSubject,
  EMPTY_STATE,
  fragmentOf,
  isSameRun,
  namesRun,
  type PageState,
  parseFragment,
} from "../../report/page_url.ts";
import {
  type CompareEvent,
  type CompareInputs,
  isNewEntry,
  NO_COMPARE_INPUTS,
  stepCompare,
} from "./compare_inputs.ts";
import { type CompareOutcome, deriveCompare } from "./comparison.ts";
import { checkInputs } from "./session/check.ts";
import { restoreComparison, saveComparison } from "./session/compare_entry.ts";
import { chooserOf, type Entry, restoreInputs, saveSubmission } from "./session/entry.ts";
import { type Intake, type IntakeEvent, intakeJob } from "./session/intake.ts";
import {
  deriveWithJobs,
  describeJobError,
  IDLE,
  type Job,
  type JobResults,
  type Need,
  PENDING,
} from "./session/jobs.ts";
import type { Unrecognised } from "./session/recognition.ts";
import { firstLab, isBuiltIn, type Site } from "./session/site.ts";
import { hold, type Store } from "./session/store.ts";
import {
  type Chooser,
  type Chose,
  type ChosenRun,
  type IntakeContext,
  isLasting,
  NO_INPUTS,
  type Submitted,
  type VerifyInputs,
} from "./session/verify_inputs.ts";

/**
 * The user's inputs to the web UI. Results are stored separately, under keys built from these
 * inputs, so {@link derive} can't pick up a result for older inputs.
 */
export interface Session {
  readonly site: Site;
  /** The open tab and its settings. On Verify, the run and the submission come from `verify`. */
  readonly page: PageState;
  /** Who chose the run of `page`. */
  readonly chooser: Chooser;
  /** The URL's fragment if it is invalid, in which case `page` can't reproduce it. */
  readonly invalidFragment: string | null;
  /** Verify and Compare keep their inputs while another tab is open. */
  readonly verify: VerifyInputs;
  readonly compare: CompareInputs;
  readonly home: { readonly lab: string; readonly text: string };
  /** The user's last action, until it has been read and accepted. */
  readonly intake: Intake | null;
  /** What the last action refused or skipped. */
  readonly notice: string | null;
  /** Whether the page has just reloaded itself into a new version. */
  readonly isReloaded: boolean;
  readonly store: Store;
}

/** `push` adds a history entry. So does `experiment`, but its run isn't one that the user ran. */
export type ChangeKind = "replace" | "push" | "experiment";

export type SessionEvent =
  /** Back, Forward, or a URL that the user entered. */
  | { readonly type: "navigated"; readonly entry: Entry }
  /** A link from elsewhere that was pasted onto the page. */
  | { readonly type: "linked"; readonly fragment: string }
  /** A click on one of the page's own links. */
  | { readonly type: "followed"; readonly fragment: string; readonly isTab?: boolean }
  /** A change to the open tab's settings. */
  | {
      readonly type: "changed";
      readonly changes: Partial<PageState>;
      readonly how?: ChangeKind | undefined;
    }
  | { readonly type: "typed"; readonly changes: Partial<Session["home"]> }
  /** Removes the submission, and all files from memory. */
  | { readonly type: "forgot" }
  | IntakeEvent
  | Submitted
  | Chose
  | Unrecognised
  | CompareEvent;

export interface Step {
  readonly session: Session;
  readonly history: "push" | "replace" | null;
}

/** Every new submission, run or page ends the previous action, and clears its messages. */
const SETTLED = { intake: null, notice: null, isReloaded: false, invalidFragment: null };

export function createSession(
  site: Site,
  entry: Entry,
  { store = new Map(), isReloaded = false }: Partial<Pick<Session, "store" | "isReloaded">>,
): Session {
  const empty: Session = {
    ...SETTLED,
    ...{ site, page: EMPTY_STATE, chooser: "link", verify: NO_INPUTS, compare: NO_COMPARE_INPUTS },
    ...{ home: { lab: firstLab(site), text: "" }, store },
  };
  return { ...openEntry(empty, entry), isReloaded };
}

/** `results` tell which run is on screen, if Assay recognised it. */
export function step(session: Session, event: SessionEvent, results: JobResults): Step {
  const push = (next: Session): Step => ({ session: next, history: "push" });
  const replace = (next: Session): Step => ({ session: next, history: "replace" });
  switch (event.type) {
    case "navigated":
      return replace(openEntry(session, event.entry));
    case "linked":
      return push(openEntry(session, { fragment: event.fragment, state: null }));
    case "followed":
      return push(follow(session, event.fragment, event.isTab ?? false, results));
    case "changed": {
      const { changes, how = "replace" } = event;
      const page = { ...session.page, ...changes };
      const chooser = isSameRun(page.subject, session.page.subject) ? session.chooser : "user";
      if (how === "replace") return replace({ ...session, page, chooser });
      return push({ ...session, ...SETTLED, page, chooser: how === "push" ? chooser : "example" });
    }
    case "typed": {
      const home = { ...session.home, ...event.changes };
      // Text that replaces a paste makes it obsolete, but files that are being read still count.
      const intake = session.intake?.type === "pasted" ? null : session.intake;
      return { session: { ...session, home, intake, notice: null }, history: null };
    }
    case "dropped":
    case "pasted":
    case "opened in set":
    case "example":
    case "example of two files": {
      // Compare takes its own drops, unless it sends a file to Verify.
      if (event.type === "dropped" && session.page.tab === "compare" && event.subject === undefined)
        return stepInCompare(session, { ...event, type: "compare/dropped" });
      const intake = { ...event, context: contextOf(session, event, results) };
      return { session: { ...session, intake, notice: null }, history: null };
    }
    case "submitted": {
      const { run, submission, notice = null } = event;
      return push({ ...showInVerify(session, { run, submission }), notice });
    }
    case "chose":
      return push(showInVerify(session, { ...session.verify, run: event.run }));
    case "forgot": {
      const verify = { run: chosenRunOf(session), submission: null };
      return push(showInVerify({ ...session, store: new Map() }, verify));
    }
    case "unrecognised": {
      const { id, name, bytes } = event.file;
      const set = { files: [null, { name, bytes }], layouts: [] } as const;
      const opened = { type: "compare/opened", id, set } as const;
      // Replace the entry, because going back to it would only open Compare again.
      return replace(stepInCompare({ ...session, verify: NO_INPUTS }, opened).session);
    }
    default:
      return stepInCompare(session, event);
  }
}

function stepInCompare(session: Session, event: CompareEvent): Step {
  const { page, compare: before } = session;
  const compare = stepCompare(before, event);
  const isOpen = page.tab === "compare" && page.parseErrors.length === 0;
  const isSamePair =
    compare.choices.link !== null ||
    (compare.sources === before.sources && compare.choices.open === before.choices.open);
  const next = {
    ...withCompare(session, compare),
    ...(event.type !== "compare/arrived" && SETTLED),
    page: isOpen ? { ...page, at: isSamePair ? page.at : null } : COMPARE_PAGE,
  };
  return { session: next, history: isNewEntry(before, event) ? "push" : "replace" };
}

const COMPARE_PAGE: PageState = { ...EMPTY_STATE, tab: "compare" };

function withCompare(session: Session, compare: CompareInputs): Session {
  return { ...session, compare, store: hold(session.store, compare.sources, compare.choices) };
}

function showInVerify(session: Session, verify: VerifyInputs): Session {
  const { content, set = null } = verify.submission ?? {};
  const isHome = verify.run === null && verify.submission === null;
  return {
    ...session,
    ...SETTLED,
    page: EMPTY_STATE,
    verify,
    home: isHome ? session.home : { ...session.home, text: "" },
    store: hold(session.store, set, content?.kind === "file" ? content.file : null),
  };
}

/** Rebuilds the inputs of an entry's tab from that entry and the store. */
function openEntry(session: Session, { fragment, state }: Entry): Session {
  const page = parseFragment(fragment);
  const chooser = chooserOf(page, state) ?? "guess";
  const { lab = session.home.lab, text = "" } = state ?? {};
  const isLab = [...session.site.served, ...session.site.labs].some(({ id }) => id === lab);
  const opened = {
    ...session,
    ...SETTLED,
    ...{ page, chooser, home: { lab: isLab ? lab : session.home.lab, text } },
    invalidFragment: page.parseErrors.length > 0 ? fragment : null,
  };
  if (page.tab === "verify")
    return { ...opened, verify: restoreInputs(page, state, session.store) };
  if (page.tab === "compare") {
    const compare = restoreComparison(page, state?.compare, session.store, session.compare);
    // Whatever files the URL has are now among Compare's inputs.
    const { subject, at, parseErrors } = page;
    return withCompare({ ...opened, page: { ...COMPARE_PAGE, subject, at, parseErrors } }, compare);
  }
  // Another tab's URL may have a dump too, which becomes Verify's submission unless it already is.
  const dumpOf = ({ dump, sha256 }: PageState) => fragmentOf({ ...EMPTY_STATE, dump, sha256 });
  const current = deriveView(session, new Map()).check.page;
  if ([EMPTY_STATE, current].map(dumpOf).includes(dumpOf(page))) return opened;
  const isRecognised = chooser === "guess" && page.guess === null;
  const saved = { ...state, chooser: isRecognised ? null : chooser };
  return { ...opened, verify: restoreInputs({ ...page, files: null }, saved, session.store) };
}

function follow(session: Session, fragment: string, isTab: boolean, results: JobResults): Session {
  const { tab, subject } = parseFragment(fragment);
  const { page, check } = deriveView(session, results);
  if (tab === "verify") {
    if (isTab && check.hasSubmission) return showInVerify(session, session.verify);
    return openEntry(session, { fragment, state: { chooser: "user" } });
  }
  // A link that Assay offers to another run only illustrates something.
  const chooser = isSameRun(subject, page.subject)
    ? (runOf(session)?.chooser ?? "guess")
    : "example";
  return { ...openEntry(session, { fragment, state: { chooser } }), verify: session.verify };
}

/** The open tab's run, unless Assay has to recognise it. */
function runOf({ page: { tab, subject }, chooser, verify }: Session): ChosenRun | null {
  return tab === "verify" ? verify.run : subject && { subject, chooser };
}

/** The run that a new submission is checked against; null if it has to be recognised. */
export function chosenRunOf(session: Session): ChosenRun | null {
  const run = runOf(session);
  if (run === null || !isLasting(run)) return null;
  // For a built-in lab without a run, Verify shows the first scenario as selected.
  const hasDefault = session.page.tab === "verify" && isBuiltIn(session.site, run.subject);
  return namesRun(run.subject) || hasDefault ? run : null;
}

function contextOf(session: Session, event: IntakeEvent, results: JobResults): IntakeContext {
  if (event.type === "dropped" && event.subject !== undefined) {
    const { subject } = event;
    return { chosen: subject && { subject, chooser: "user" }, likely: subject, typed: null };
  }
  const { page, isHome } = deriveView(session, results);
  const { lab, text } = session.home;
  return isHome
    ? { chosen: null, likely: defaultSubject(lab), typed: text }
    : { chosen: chosenRunOf(session), likely: page.subject, typed: null };
}

/** Works out all that the page shows, and asks for the jobs that this takes. */
function derive(session: Session, need: Need<SessionEvent>) {
  const { site, page, verify, intake } = session;
  const isVerify = page.tab === "verify";
  const isValid = page.parseErrors.length === 0;
  const check = checkInputs(verify, site, isVerify && isValid ? need : () => PENDING);
  const reading = intake === null ? IDLE : need(intakeJob(intake, site));
  const isCompare = page.tab === "compare" && isValid;
  const comparison: CompareOutcome = isCompare ? deriveCompare(session.compare, site, need) : {};
  const files = session.compare.choices.link ?? comparison.link?.text ?? null;
  const inOtherTab = isCompare ? { ...page, files } : page;
  return {
    check,
    comparison,
    /** The state of the open tab. */
    page: isVerify ? { ...check.page, at: page.at, parseErrors: page.parseErrors } : inOtherTab,
    isHome: isVerify && isValid && verify.run === null && !check.hasSubmission,
    isReading: reading.isPending,
    /** The hashes of a pasted log, while the user has to choose one. */
    hashChoices: reading.result?.type === "choices" ? reading.result : null,
    /** What went wrong with the last action or the submission. */
    alert: describeJobError(reading.error) ?? session.notice ?? check.failure,
  };
}

export type SessionView = ReturnType<typeof derive>;

export function deriveView(session: Session, results: JobResults): SessionView {
  return deriveWithJobs(results, (need: Need<SessionEvent>) => derive(session, need)).value;
}

export function jobsOf(session: Session, results: JobResults): Job<unknown, SessionEvent>[] {
  return deriveWithJobs(results, (need: Need<SessionEvent>) => derive(session, need)).jobs;
}

/** The history entry that reproduces the session's open tab. */
export function entryOf(session: Session, results: JobResults): Entry {
  const { page, check, isHome } = deriveView(session, results);
  const { intake, home, verify, invalidFragment } = session;
  // Leave out a guess that is in question, so that whoever opens the link is asked too.
  const isAsking = page.tab === "verify" && check.run === "asked";
  return {
    fragment: invalidFragment ?? fragmentOf(isAsking ? { ...page, subject: null } : page),
    state: {
      // A reload loses a file's name, so keep a run that was recognised by that name.
      chooser: runOf(session)?.chooser ?? (page.subject?.scenario && !check.guess ? "guess" : null),
      ...saveSubmission(verify.submission, check.sha256 !== null),
      ...(page.tab === "compare" && { compare: saveComparison(session.compare) }),
      ...(isHome && { ...home, ...(intake?.type === "pasted" && { text: intake.text }) }),
    },
  };
}
