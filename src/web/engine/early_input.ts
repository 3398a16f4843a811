/**
 * Files and clicks that arrived before the web UI was ready. An inline script collects them,
 * because modules load too late.
 */
interface EarlyInput {
  readonly files: File[];
  /** Whether the web UI accepts dropped files. */
  isTaken: boolean;
  /** Whether the buttons work yet. */
  isReady: boolean;
  /** The last button clicked before the web UI was ready. */
  readonly clicked: HTMLElement | null;
}

const early = (globalThis as unknown as { readonly early: EarlyInput }).early;

/** Marks the web UI as ready, and replays the last early click. */
export function markReady(): void {
  early.isReady = true;
  delete document.documentElement.dataset["linked"];
  if (early.clicked?.isConnected) early.clicked.click();
}

/** Removes and returns the buffered files. From then on, the caller handles drops. */
export function takeEarlyFiles(): File[] {
  early.isTaken = true;
  delete document.documentElement.dataset["kept"];
  return early.files.splice(0);
}
