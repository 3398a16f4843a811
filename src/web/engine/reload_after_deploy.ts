import { readStored, writeStored } from "./browser_storage.ts";

/**
 * Reloads the page, once, after a new deployment. Asset names contain content hashes, and each
 * deployment serves only its own assets, so a page opened earlier can no longer load its lazy
 * modules. A failed download alone doesn't prove a deployment: the network may be down, and Firefox
 * aborts downloads when the user follows a link, which a reload would cancel.
 */

/** The session storage key that records which build triggered the reload. */
const PREVIOUS_BUILD_KEY = "assay-left-build";
const BUILD = buildOf(document);
/** How long to wait for the server's page before reporting the original failure. */
const CHECK_TIMEOUT_MS = 10_000;

/** How browsers report a module that can't be loaded. */
const MODULE_LOAD_ERROR = /dynamically imported module|module script failed/i;

export function isModuleLoadError(detail: string): boolean {
  return MODULE_LOAD_ERROR.test(detail);
}

/** How browsers report a request without a response, and Vite a style sheet that didn't load. */
const DOWNLOAD_ERROR = /^(Failed to fetch|NetworkError|Load failed|Unable to preload)/;

export function isDownloadError(detail: string): boolean {
  return DOWNLOAD_ERROR.test(detail) || isModuleLoadError(detail);
}

/** Identifies a build by its entry script, whose hashed name depends on all other scripts. */
function buildOf(page: Document): string {
  return page.querySelector("script[type=module]")?.getAttribute("src") ?? "";
}

let isReloading = false;

/**
 * Words a failed download for the user. If the server has another build, reloads the page instead,
 * and never resolves.
 */
export async function explainLoadFailure(detail: string): Promise<string> {
  const served = await fetchServedBuild();
  if (served && served !== BUILD) isReloading ||= reloadOnce();
  if (isReloading) return new Promise(() => {});
  return served === null
    ? `The oracle can't be reached. Check that it is running, then reload the page. (${detail})`
    : detail;
}

/**
 * Fetches the page that a reload would show, and returns its build. Returns "" if the response is
 * another page, and null if there is no response.
 */
async function fetchServedBuild(): Promise<string | null> {
  try {
    // The server ignores the query, which distinguishes this request from a page load.
    const response = await fetch(`${location.pathname}?build-check`, {
      headers: { Accept: "text/html" },
      cache: "no-store",
      // A login page has scripts too, but isn't another build.
      redirect: "manual",
      signal: AbortSignal.timeout(CHECK_TIMEOUT_MS),
    });
    if (!response.ok) return "";
    return buildOf(new DOMParser().parseFromString(await response.text(), "text/html"));
  } catch {
    return null;
  }
}

/**
 * Reloads the page, unless this build has already tried that: a cache may keep serving the old
 * page. Returns whether it reloaded.
 */
function reloadOnce(): boolean {
  if (readStored("sessionStorage", PREVIOUS_BUILD_KEY) === BUILD) return false;
  // Without storage to record the attempt, the page would reload forever.
  if (!writeStored("sessionStorage", PREVIOUS_BUILD_KEY, BUILD)) return false;
  location.reload();
  return true;
}

/** Whether the page was reloaded from another build. Returns true only once. */
export function wasReloaded(): boolean {
  const previousBuild = readStored("sessionStorage", PREVIOUS_BUILD_KEY);
  if (previousBuild === null || previousBuild === BUILD) return false;
  sessionStorage.removeItem(PREVIOUS_BUILD_KEY);
  return true;
}
