/**
 * Reloads the page after a new deployment. File names are hashes of contents, and each deployment has only its own files. If the
 * page was opened before a new deployment, modules that load late are gone; then the page reloads, once.
 */

/** The key in session storage for the build from which the page was reloaded. */
const LEFT = "assay-left-build";
/** This build, identified by the page's first script, whose name depends on all others. */
const BUILD = document.querySelector<HTMLScriptElement>("script[type=module]")?.src ?? "";

/** How browsers report a module that can't be loaded. */
const GONE = /dynamically imported module|module script failed/i;

export function isModuleLoadError(detail: string): boolean {
  return GONE.test(detail);
}

/** Reloads the page. Returns false if this build has already done so, as it wouldn't help again. */
export function reloadOnce(): boolean {
  try {
    if (sessionStorage.getItem(LEFT) === BUILD) return false;
    sessionStorage.setItem(LEFT, BUILD);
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
    const previousBuild = sessionStorage.getItem(LEFT);
    if (previousBuild === null || previousBuild === BUILD) return false;
    sessionStorage.removeItem(LEFT);
    return true;
  } catch {
    return false;
  }
}
