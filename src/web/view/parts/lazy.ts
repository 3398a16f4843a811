import { useEffect, useState } from "preact/hooks";
import { reloadIfOutdated } from "../../engine/reload_after_deploy.ts";

/**
 * Loads a module when it is first needed, and returns null until it has loaded. `load` must not
 * change between renders.
 */
export function useLazyModule<T>(
  isNeeded: boolean,
  load: () => Promise<T>,
  onError: (detail: string) => void,
): T | null {
  const [loaded, setLoaded] = useState<{ readonly part: T } | null>(null);
  useEffect(() => {
    if (!isNeeded || loaded !== null) return;
    load().then(
      (part) => setLoaded({ part }),
      async ({ message }: Error) => (await reloadIfOutdated()) || onError(message),
    );
  }, [isNeeded, loaded]);
  return loaded?.part ?? null;
}
