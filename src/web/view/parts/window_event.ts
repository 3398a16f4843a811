import { useLayoutEffect, useRef } from "preact/hooks";

/** Listens on the window from the first render on, always with the latest `listener`. */
export function useWindowEvent<Type extends keyof WindowEventMap>(
  type: Type,
  listener: (event: WindowEventMap[Type]) => void,
): void {
  const latest = useRef(listener);
  latest.current = listener;
  useLayoutEffect(() => {
    const onEvent = (event: WindowEventMap[Type]) => latest.current(event);
    addEventListener(type, onEvent);
    return () => removeEventListener(type, onEvent);
  }, [type]);
}
