import type { Locator, Page } from "playwright-core";

/** Makes tests independent of machine speed: nothing plays or fades until a test allows it. */

/** The state that {@link holdTime} adds to a page. */
interface ClockState {
  /** Unfinished short timers and engine jobs. */
  readonly pending: Set<unknown>;
  /** The long timers, by their ids. */
  readonly long: Map<number, { run(): void; readonly time: number }>;
  /** The last copied text. The real clipboard is shared by all tests. */
  copied: string | null;
}

declare const held: ClockState;

/** Runs in each page before its scripts. */
export function holdTime(): void {
  const LONG = 1000;
  const own: ClockState = { pending: new Set(), long: new Map(), copied: null };
  const [start, clear] = [window.setTimeout.bind(window), window.clearTimeout.bind(window)];
  Object.assign(globalThis, {
    held: own,
    setTimeout(run: (...given: unknown[]) => void, time = 0, ...given: unknown[]) {
      const id: number = start(() => own.pending.delete(id) && run(...given), time);
      if (time < LONG) own.pending.add(id);
      else own.long.set(id, { run: () => run(...given), time });
      return id;
    },
    clearTimeout(id: number) {
      own.pending.delete(id);
      own.long.delete(id);
      clear(id);
    },
    Worker: class extends Worker {
      constructor(...given: ConstructorParameters<typeof Worker>) {
        super(...given);
        this.addEventListener("message", ({ data }) => {
          if (!("percent" in data)) own.pending.delete(`job ${data.id}`);
        });
      }
      override postMessage(job: { id: number }) {
        own.pending.add(`job ${job.id}`);
        super.postMessage(job);
      }
      override terminate() {
        for (const key of own.pending) if (typeof key === "string") own.pending.delete(key);
        super.terminate();
      }
    },
  });
  // The style that hides parts of a report until its diagnosis arrives has a long timer too.
  addEventListener("animationstart", ({ animationName, target }) => {
    if (animationName !== "unseen") return;
    for (const animation of (target as Element).getAnimations()) animation.pause();
  });
  if (!isSecureContext) return;
  navigator.clipboard.writeText = async (text) => {
    own.copied = text;
  };
  navigator.clipboard.write = async ([item]) => {
    own.copied = await (await item.getType("text/plain")).text();
  };
}

/** Waits until the engine is idle, and the page has rendered the results and updated its URL. */
export async function settled(page: Page): Promise<void> {
  await page.waitForFunction(async () => {
    for (let quiet = 0; quiet < 2; quiet = held.pending.size === 0 ? quiet + 1 : 0) {
      await new Promise(requestAnimationFrame);
    }
    return true;
  });
}

/** Advances playback by one picture. Returns the delay that the page asked for, in milliseconds. */
export async function advancePlayback(page: Page): Promise<number> {
  await page.waitForFunction(() => held.long.size > 0);
  return page.evaluate(() => {
    const due = [...held.long.values()];
    held.long.clear();
    for (const { run } of due) run();
    return Math.max(...due.map(({ time }) => time));
  });
}

/** The number of long timers waiting for {@link advancePlayback}. */
export const countLongTimers = (page: Page): Promise<number> => page.evaluate(() => held.long.size);

/** Presses a button, and returns what it copies. */
export async function copiedBy(button: Locator): Promise<string> {
  const page = button.page();
  await page.evaluate(() => {
    held.copied = null;
  });
  await button.click();
  return String(await (await page.waitForFunction(() => held.copied)).jsonValue());
}

/**
 * Records every text that an element shows from now on, however briefly. Returns a function that
 * reads those texts.
 */
export async function recordTexts(page: Page, selector: string): Promise<() => Promise<string[]>> {
  const texts = await page.evaluateHandle((part) => {
    const seen = new Set<string>();
    const note = () => seen.add(document.querySelector(part)?.textContent ?? "");
    new MutationObserver(note).observe(document, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return seen;
  }, selector);
  return () => texts.evaluate((seen) => [...seen]);
}

/** Pastes text into the page, outside of its fields. */
export async function paste(page: Page, text: string): Promise<void> {
  // The page listens once its first effects have run.
  await settled(page);
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, text);
}
