/**
 * Reloads the page after a new deployment. File names are hashes of contents, and each deployment has only its own files. If the
 * page was opened before a new deployment, modules that load late are gone; then the page reloads, once.
 */

/** The key in session storage for the build from which the page was reloaded. */
const PREVIOUS_BUILD_KEY = "assay-left-build";
/** This build, identified by the page's first script, whose name depends on all others. */
const BUILD = document.querySelector<HTMLScriptElement>("script[type=module]")?.src ?? "";

/** How browsers report a module that can't be loaded. */
const MODULE_LOAD_ERROR = /dynamically imported module|module script failed/i;

export function isModuleLoadError(detail: string): boolean {
  return MODULE_LOAD_ERROR.test(detail);
}

/** Reloads the page. Returns false if this build has already done so, as it wouldn't help again. */
export function reloadOnce(): boolean {
  try {
    if (sessionStorage.getItem(PREVIOUS_BUILD_KEY) === BUILD) return false;
    sessionStorage.setItem(PREVIOUS_BUILD_KEY, BUILD);
  } catch {
    // Without storage, the page would reload for ever.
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
