import { useEffect, useState } from "preact/hooks";
import type { EngineError } from "../../engine/client.ts";

/** The result or error of the request that `key` identifies. */
interface AsyncResult<T> {
  readonly key: string | null;
  readonly result: T | null;
  readonly error: string | null;
}

/**
 * Calls `find` once a non-null `key` has been unchanged for `delay` milliseconds. Returns the
 * previous result until then.
 */
export function useAsyncResult<T>(
  key: string | null,
  find: () => Promise<T>,
  delay = 0,
): AsyncResult<T> {
  const [state, setState] = useState<AsyncResult<T>>({ key: null, result: null, error: null });
  useEffect(() => {
    if (key === null) return;
    let isCurrent = true;
    const start = () => {
      find().then(
        (result) => isCurrent && setState({ key, result, error: null }),
        ({ message }: EngineError) => isCurrent && setState({ key, result: null, error: message }),
      );
    };
    const timer = delay === 0 ? void start() : setTimeout(start, delay);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [key]);
  return state;
}
