import { createContext } from "preact";
import { useContext, useEffect } from "preact/hooks";
import type { Subject } from "../../../report/page_url.ts";
import type { Root } from "../../model/roots.ts";
import { looseRoot } from "../../model/roots.ts";
import type { SessionController } from "../../model/session/controller.ts";
import {
  deriveWithJobs,
  IDLE,
  type Job,
  type JobOutcome,
  type Need,
} from "../../model/session/jobs.ts";
import { newId } from "../../model/session/store.ts";
import type { Chose } from "../../model/session/verify_inputs.ts";
import type { Session, SessionEvent, SessionView } from "../../model/session.ts";

/** The session, what is derived from it, and the only way to change it. */
export interface SessionProps extends SessionView {
  readonly session: Session;
  readonly controller: SessionController;
  dispatch(event: SessionEvent): void;
}

export const SessionContext = createContext<SessionProps | null>(null);

export function useSession(): SessionProps {
  return useContext(SessionContext) as SessionProps;
}

/** Derives a value from jobs that only this component wants. They run while it needs them. */
export function useNeeds<T>(derive: (need: Need<SessionEvent>) => T): T {
  const { controller } = useSession();
  const { value, jobs } = deriveWithJobs(controller.results, derive);
  useEffect(() => controller.watch(jobs), [jobs.map(({ key }) => key).join("\n")]);
  return value;
}

export function useJob<T>(job: Job<T, SessionEvent> | null): JobOutcome<T> {
  return useNeeds((need) => (job === null ? IDLE : need(job)));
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
