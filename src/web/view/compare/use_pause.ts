import { useEffect, useRef } from "preact/hooks";

/** Long enough that a half-typed byte or name is rarely reported as an error. */
const PAUSE_MS = 300;

/** Returns a function to call after each key press. `onPause` gets the text once typing pauses. */
export function usePause(onPause: (text: string) => void): (text: string) => void {
  const state = useRef({ onPause, timer: 0 }).current;
  state.onPause = onPause;
  useEffect(() => () => clearTimeout(state.timer), []);
  return (text) => {
    clearTimeout(state.timer);
    state.timer = window.setTimeout(() => state.onPause(text), PAUSE_MS);
  };
}
