import {
  deriveView,
  entryOf,
  type Session,
  type SessionEvent,
  type SessionView,
  step,
} from "../session.ts";
import type { Entry } from "./entry.ts";
import { JobRunner, type Perform } from "./runner.ts";

/** The session's only connections to the outside. */
export interface Environment {
  readonly perform: Perform<SessionEvent>;
  write(entry: Entry, how: "push" | "replace"): void;
}

/** Holds the current session, runs its jobs, and keeps the history entry in step with both. */
export class SessionController {
  session: Session;
  view!: SessionView;
  /** Called whenever the session or a result has changed. */
  onChange = (): void => {};
  readonly runner: JobRunner<SessionEvent>;
  readonly #environment: Environment;
  /** The current history entry as JSON. Browsers limit how often it may be replaced. */
  #written = "";

  constructor(session: Session, environment: Environment) {
    this.session = session;
    this.#environment = environment;
    this.runner = new JobRunner(environment.perform, (event) =>
      event === null ? this.#update("replace") : this.dispatch(event),
    );
    this.#update("replace");
  }

  readonly dispatch = (event: SessionEvent): void => {
    const { session, history } = step(this.session, event, this.view);
    // Typing writes no history, so complete the entry before leaving it.
    if (history === "push") this.#write("replace");
    if (event.type === "navigated") this.#written = "";
    if (history === "push" || event.type === "navigated") this.runner.forgetFailures();
    this.session = session;
    this.#update(history);
  };

  #update(history: "push" | "replace" | null): void {
    this.view = this.runner.derive(this, (need) => deriveView(this.session, need));
    // Cancel at once, so that an outdated job can't cause an event.
    this.runner.run();
    if (history !== null) this.#write(history);
    this.onChange();
  }

  #write(how: "push" | "replace"): void {
    const entry = entryOf(this.session, this.view);
    const json = JSON.stringify(entry);
    if (json !== this.#written) this.#environment.write(entry, how);
    this.#written = json;
  }
}
