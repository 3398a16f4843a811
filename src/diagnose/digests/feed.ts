/** Streams a submission to `push`, in chunks of any size. */
export type Feed = (push: (chunk: Uint8Array) => Promise<void>) => Promise<void>;

/** Compares digests or an event log with the correct run, which it holds until {@link end}. */
interface Comparator<T> {
  push(chunk: Uint8Array): Promise<void>;
  finish(): Promise<T>;
  end(): void;
}

/** Thrown by a comparator that needs no more input, to end the feed. */
export class ComparisonSettled extends Error {}

/** Feeds a comparator and returns its result. Always calls `end`. */
export async function runComparator<T>(comparator: Comparator<T>, feed: Feed): Promise<T> {
  try {
    await feed((chunk) => comparator.push(chunk)).catch((error) => {
      if (!(error instanceof ComparisonSettled)) throw error;
    });
    return await comparator.finish();
  } finally {
    comparator.end();
  }
}
