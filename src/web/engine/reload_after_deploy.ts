/**
 * Reloads the page, once, after a new deployment. Asset names contain content hashes, and each
 * deployment serves only its own assets, so a page opened earlier can no longer load its lazy
 * modules.
 */

/** The session storage key that records which build triggered the reload. */
const PREVIOUS_BUILD_KEY = "assay-left-build";
/** Identifies this build by its entry script, whose hashed name depends on all other scripts. */
const BUILD = document.querySelector<HTMLScriptElement>("script[type=module]")?.src ?? "";

/** How browsers report a module that can't be loaded. */
const MODULE_LOAD_ERROR = /dynamically imported module|module script failed/i;

export function isModuleLoadError(detail: string): boolean {
  return MODULE_LOAD_ERROR.test(detail);
}

/** Reloads the page, unless this build has already tried that. Returns whether it reloaded. */
export function reloadOnce(): boolean {
  try {
    if (sessionStorage.getItem(PREVIOUS_BUILD_KEY) === BUILD) return false;
    sessionStorage.setItem(PREVIOUS_BUILD_KEY, BUILD);
  } catch {
    // Without storage to record the attempt, the page would reload forever.
    return false;
  }
  location.reload();
  return true;
}

/** Whether the page was reloaded from another build. Returns true only once. */
export function wasReloaded(): boolean {
  try {
    const previousBuild = sessionStorage.getItem(PREVIOUS_BUILD_KEY);
    if (previousBuild === null || previousBuild === BUILD) return false;
    sessionStorage.removeItem(PREVIOUS_BUILD_KEY);
    return true;
  } catch {
    return false;
  }
}
