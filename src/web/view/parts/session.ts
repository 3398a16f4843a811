import { createContext } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import type { PageState, Subject } from "../../../report/links/page_url.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import type { Root } from "../../model/roots.ts";
import { looseRoot } from "../../model/roots.ts";
import { IDLE, type Job, type JobOutcome, type Need } from "../../model/session/jobs.ts";
import type { JobRunner } from "../../model/session/runner.ts";
import { newId } from "../../model/session/store.ts";
import type { Chose } from "../../model/session/verify_inputs.ts";
import type { ChangeKind, Session, SessionEvent, SessionView } from "../../model/session.ts";

/** The session, what is derived from it, and the only way to change it. */
export interface SessionProps extends SessionView {
  readonly session: Session;
  readonly runner: JobRunner<SessionEvent>;
  dispatch(event: SessionEvent): void;
  /** Changes the open tab's settings. */
  change(changes: Partial<PageState>, how?: ChangeKind): void;
}

export const SessionContext = createContext<SessionProps | null>(null);

export function useSession(): SessionProps {
  return useContext(SessionContext) as SessionProps;
}

type OpenRun = { readonly lab: LabSummary; readonly subject: Subject };

export const OpenRunContext = createContext<OpenRun | null>(null);

/** The built-in lab and the run that a view is about. */
export function useRun(): OpenRun {
  return useContext(OpenRunContext) as OpenRun;
}

/** Derives a value from jobs that only this component wants. They run while it needs them. */
export function useNeeds<T>(derive: (need: Need<SessionEvent>) => T): T {
  const { runner } = useSession();
  const owner = useRef(null);
  useEffect(() => () => runner.derive(owner, () => {}), []);
  return runner.derive(owner, derive);
}

/** `latest` is the last result of any job here. Showing it keeps controls in place during a load. */
export function useJob<T>(job: Job<T, SessionEvent> | null): JobOutcome<T> & { latest: T | null } {
  const outcome = useNeeds<JobOutcome<T>>((need) => (job === null ? IDLE : need(job)));
  const latest = useRef<T | null>(null);
  latest.current = outcome.result ?? latest.current;
  return { ...outcome, latest: latest.current };
}

/** A component's state about `owner`, such as a run. Another owner or Back resets it to null. */
export function useStateOf<T>(owner: unknown): [T | null, (value: T | null) => void] {
  const { visit } = useSession().session;
  const [state, setState] = useState({ owner, visit, value: null as T | null });
  const isCurrent = state.owner === owner && state.visit === visit;
  return [isCurrent ? state.value : null, (value) => setState({ owner, visit, value })];
}

export function choseRun(subject: Subject): Chose {
  return { type: "chose", run: { subject, chooser: "user" } };
}

export function dropped(roots: readonly Root[]): SessionEvent {
  return { type: "dropped", id: newId(), roots };
}

/** Returns a function that submits the files from a file button. */
export function useTakeFiles(): (files: readonly File[]) => void {
  const { dispatch } = useSession();
  return (files) => dispatch(dropped(files.map(looseRoot)));
}
