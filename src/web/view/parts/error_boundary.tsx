import type { ComponentChildren } from "preact";
import { useErrorBoundary, useLayoutEffect } from "preact/hooks";
import { Alert } from "./alert.tsx";
import { useSession } from "./session.ts";

/** Replaces a view that throws with a message, until the user's next action. */
export function ErrorBoundary({ children }: { children: ComponentChildren }) {
  const [error, reset] = useErrorBoundary((thrown) => console.error(thrown));
  useLayoutEffect(() => (error ? reset() : undefined), [useSession().session]);
  if (!error) return <>{children}</>;
  return (
    <Alert text={`A bug in Assay broke this view (${error}). Go back, or open another tab.`} />
  );
}
