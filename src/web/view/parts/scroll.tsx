import type { ComponentChildren } from "preact";

/** A scrollable region. It is focusable so that keyboard users can scroll it. */
export function Scroll({
  label,
  kind = "scroll",
  children,
}: {
  label: string;
  /** The CSS class. */
  kind?: string;
  children: ComponentChildren;
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard can only scroll it if it has the focus
    <section class={kind} tabIndex={0} aria-label={label}>
      {children}
    </section>
  );
}
