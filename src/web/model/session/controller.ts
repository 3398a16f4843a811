import { entryOf, jobsOf, type Session, type SessionEvent, step } from "../session.ts";
import type { Entry } from "./entry.ts";
import type { Job, JobResults } from "./jobs.ts";
import { JobRunner, type Perform } from "./runner.ts";

type Jobs = readonly Job<unknown, SessionEvent>[];

/** The session's only connections to the outside. */
export interface Environment {
  readonly perform: Perform<SessionEvent>;
  write(entry: Entry, how: "push" | "replace"): void;
}

/** Holds the current session, runs its jobs, and keeps the history entry in step with both. */
export class SessionController {
  session: Session;
  /** Called whenever the session or a result has changed. */
  onChange = (): void => {};
  readonly #runner: JobRunner<SessionEvent>;
  readonly #environment: Environment;
  readonly #jobsOfViews = new Set<Jobs>();
  /** The current history entry as JSON. Browsers limit how often it may be replaced. */
  #written = "";

  constructor(session: Session, environment: Environment) {
    this.session = session;
    this.#environment = environment;
    this.#runner = new JobRunner(environment.perform, (event) =>
      event === null ? this.#update("replace") : this.dispatch(event),
    );
    this.#update("replace");
  }

  get results(): JobResults {
    return this.#runner.results;
  }

  readonly dispatch = (event: SessionEvent): void => {
    const { session, history } = step(this.session, event, this.results);
    // Typing writes no history, so complete the entry before leaving it.
    if (history === "push") this.#write("replace");
    if (event.type === "navigated") this.#written = "";
    if (history === "push" || event.type === "navigated") this.#runner.forgetFailures();
    this.session = session;
    this.#update(history);
  };

  /** Runs the jobs that only a view wants, until the returned function is called. */
  watch(jobs: Jobs): () => void {
    // Wait until all views have updated their jobs, so that a job that stays isn't restarted.
    const update = () => queueMicrotask(() => this.#runJobs());
    this.#jobsOfViews.add(jobs);
    update();
    return () => {
      this.#jobsOfViews.delete(jobs);
      update();
    };
  }

  #update(history: "push" | "replace" | null): void {
    this.#runJobs();
    if (history !== null) this.#write(history);
    this.onChange();
  }

  #runJobs(): void {
    this.#runner.want([jobsOf(this.session, this.results), ...this.#jobsOfViews].flat());
  }

  #write(how: "push" | "replace"): void {
    const entry = entryOf(this.session, this.results);
    const json = JSON.stringify(entry);
    if (json !== this.#written) this.#environment.write(entry, how);
    this.#written = json;
  }
}
