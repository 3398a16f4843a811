import type { ComponentChildren, RenderableProps } from "preact";
import type { PageState } from "../../../report/page_url.ts";
import type { Moment } from "../../model/moment.ts";

/** The parts of a run that can be folded. The address names the open ones. */
export type FoldedPart = "messages" | "runs" | "fields" | "dump" | "scenario";

type Pointing = Pick<PageState, "open" | "at" | "from" | "until" | "bug" | "follow">;

/** The parts that the address names, and those that it points into with a byte, a window or a proposal. */
export function openParts({ open, at, from, until, bug, follow }: Pointing): ReadonlySet<string> {
  const parts = new Set(open?.split(","));
  if (at !== null) parts.add("dump");
  // Older links to two runs have a window too, but no messages are drawn there.
  const isDrawn = follow !== null || (from !== null && until !== null);
  if (bug === null && isDrawn) parts.add("messages");
  return parts;
}

/** Open parts as the address names them. */
export function listed(parts: ReadonlySet<string>): string | null {
  return parts.size === 0 ? null : [...parts].join();
}

/** The address after a part is opened or closed. It no longer points into closed parts. */
export function refolded(
  state: Pointing,
  part: FoldedPart,
  isOpen: boolean,
  { tick, event, from, until }: Moment,
): Partial<PageState> {
  const parts = new Set(openParts(state));
  if (isOpen) parts.add(part);
  else parts.delete(part);
  const window = parts.has("messages") ? { from, until } : NO_WINDOW;
  return {
    open: listed(parts),
    at: parts.has("dump") ? state.at : null,
    follow: parts.has("messages") ? state.follow : null,
    tick,
    event: event || null,
    ...window,
  };
}

const NO_WINDOW = { from: null, until: null };

/** Whether a part is open, and how to change that. */
export interface Fold {
  readonly part: FoldedPart;
  readonly isOpen: boolean;
  onOpen(isOpen: boolean): void;
}

/** A part that can be folded. Its content is only rendered while it is open. */
export function Folded(props: RenderableProps<Fold & { title: string; hint: ComponentChildren }>) {
  const { part, isOpen, onOpen, title, hint, children } = props;
  return (
    <section class="openable" aria-labelledby={part}>
      <details
        open={isOpen}
        onToggle={({ currentTarget: { open } }) => open !== isOpen && onOpen(open)}
      >
        <summary>
          <h2 id={part}>{title}</h2> <span class="hint">{hint}</span>
        </summary>
        {isOpen && children}
      </details>
    </section>
  );
}
