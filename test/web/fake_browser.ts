import { hash } from "node:crypto";
import { HANDLERS } from "../../src/web/engine/engine.ts";
import { SessionController } from "../../src/web/model/session/controller.ts";
import type { Entry } from "../../src/web/model/session/entry.ts";
import type { CallEngine } from "../../src/web/model/session/jobs.ts";
import type { Site } from "../../src/web/model/session/site.ts";
import type { Store } from "../../src/web/model/session/store.ts";
import { createSession, exploreEntryOf, type SessionEvent } from "../../src/web/model/session.ts";

const responses = new Map<string, Promise<unknown>>();

/** The real engine, except that it remembers its responses and never searches for causes. */
const quickEngine = ((name, input) => {
  const key = JSON.stringify([name, input], function (field, value) {
    return this[field] instanceof Uint8Array ? hash("sha256", this[field]) : value;
  });
  const respond = async () =>
    name === "explain"
      ? { ...(await HANDLERS.verify(input)), otherMatches: [], dumpSetNote: null }
      : HANDLERS[name]({ ...input, diagnoses: false });
  if (!responses.has(key)) responses.set(key, respond());
  return responses.get(key);
}) as CallEngine;

/** A browser tab without a DOM. Its jobs finish only when a test says so, even cancelled ones. */
export class FakeBrowser {
  readonly entries: Entry[];
  index = 0;
  engine = quickEngine;
  controller: SessionController;
  readonly #site: Site;
  #unfinished: (() => Promise<void>)[] = [];

  constructor(site: Site, entry: Entry = { fragment: "", state: null }, store: Store = new Map()) {
    this.#site = site;
    this.entries = [entry];
    this.reload(store);
  }

  get entry(): Entry {
    return this.entries[this.index];
  }

  get view() {
    return this.controller.view;
  }

  dispatch(event: SessionEvent): void {
    this.controller.dispatch(event);
  }

  /** Goes back or forward, if there is such an entry. */
  go(distance: number): void {
    if (this.entries[this.index + distance] === undefined) return;
    this.index += distance;
    this.dispatch({ type: "navigated", entry: this.entry });
  }

  reload(store: Store = new Map()): void {
    this.#unfinished = [];
    const lastExplore = this.controller && exploreEntryOf(this.controller.session, this.view);
    const session = createSession(this.#site, this.entry, { store, lastExplore });
    this.controller = new SessionController(session, {
      perform: (job, _, onProgress) =>
        new Promise((resolve, reject) => {
          const fail = ({ message }: Error) => reject({ items: [{ detail: message }] });
          this.#unfinished.push(async () => job.run(this.engine, onProgress).then(resolve, fail));
        }),
      write: (entry, how) => {
        if (how === "push") this.entries.length = ++this.index;
        this.entries[this.index] = structuredClone(entry);
      },
    });
  }

  /** Finishes one job, chosen by any whole number. */
  async finish(choice = 0): Promise<void> {
    const [job] = this.#unfinished.splice(choice % this.#unfinished.length, 1);
    await job?.();
  }

  async settle(): Promise<void> {
    while (this.#unfinished.length > 0) await this.finish();
  }
}
