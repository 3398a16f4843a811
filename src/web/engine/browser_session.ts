import { fragmentOf, parseFragment } from "../../report/links/page_url.ts";
import { draftOfSelection } from "../model/run_draft.ts";
import { SessionController } from "../model/session/controller.ts";
import type { Entry } from "../model/session/entry.ts";
import type { Perform } from "../model/session/runner.ts";
import type { Site } from "../model/session/site.ts";
import { createSession, exploreEntryOf, type SessionEvent } from "../model/session.ts";
import { readStored, writeStored } from "./browser_storage.ts";
import { EngineError, runJob } from "./client.ts";
import {
  explainLoadFailure,
  isDownloadError,
  isModuleLoadError,
  wasReloaded,
} from "./reload_after_deploy.ts";

/** The key in sessionStorage under which Explore's entry outlives a reload or a visit to Docs. */
const EXPLORE_KEY = "assay-explore";

/** Connects a session to the browser's history and the engine's thread. */
export function startSession(site: Site): SessionController {
  const lastExplore = JSON.parse(readStored("sessionStorage", EXPLORE_KEY) ?? "null");
  const session = createSession(site, readEntry(), { isReloaded: wasReloaded(), lastExplore });
  const controller = new SessionController(session, { perform, write: writeEntry });
  addEventListener("popstate", () =>
    controller.dispatch({ type: "navigated", entry: readEntry() }),
  );
  addEventListener("pagehide", () => {
    const entry = exploreEntryOf(controller.session, controller.view);
    writeStored("sessionStorage", EXPLORE_KEY, JSON.stringify(entry));
  });
  // Take over the page's own links, because the browser's navigation can't be told from a pasted link.
  addEventListener("click", (event) => {
    const link = (event.target as Element).closest?.("a[href^='#']");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    const fragment = link.getAttribute("href") ?? "";
    const open = [...document.querySelectorAll("details[open][id]")].map(({ id }) => id);
    controller.dispatch({ type: "leaving", place: { scrollY, open } });
    controller.dispatch({ type: "followed", fragment, isTab: link.matches("nav a") });
  });
  return controller;
}

function readEntry(): Entry {
  return { fragment: location.hash, state: history.state };
}

/** The only function that writes the browser's history. */
function writeEntry({ fragment, state }: Entry, how: "push" | "replace"): void {
  // Keep another spelling of the same URL, such as "/" for "/#verify".
  const isKept = how === "replace" && fragmentOf(parseFragment(location.hash)) === fragment;
  const write = (saved: Entry["state"]) =>
    history[`${how}State`](saved, "", isKept ? null : fragment);
  try {
    write(state);
  } catch {
    // The text exceeds the browser's limit for a history entry.
    const draft = state?.draft ? draftOfSelection(state.draft.lab, null) : null;
    write({ ...state, text: "", draft, verify: null });
  }
}

const perform: Perform<SessionEvent> = async (job, signal, onProgress) => {
  if (job.delayMs) await new Promise((resolve) => setTimeout(resolve, job.delayMs));
  signal.throwIfAborted();
  try {
    return await job.run((name, input, report) => runJob(name, input, report, signal), onProgress);
  } catch (error) {
    const { message } = error as Error;
    // The engine's client has already explained a module that its thread couldn't load.
    if (error instanceof EngineError && (isModuleLoadError(message) || !isDownloadError(message))) {
      throw error.error;
    }
    const detail = isDownloadError(message) ? await explainLoadFailure(message) : message;
    throw { items: [{ detail }] };
  }
};
