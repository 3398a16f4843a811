/**
 * Keeps pasted text in the home page's history entry, so that Back restores it. A log may be
 * private, so it never goes into the URL.
 */
export function saveHomeText(text: string): void {
  try {
    history.replaceState({ text }, "");
  } catch {
    // The text exceeds the browser's limit for a history entry.
  }
}

export function loadHomeText(): string {
  return history.state?.text ?? "";
}
