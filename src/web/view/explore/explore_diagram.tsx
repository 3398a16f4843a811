import type { RunProps } from "../parts/props.ts";
import { Scroll } from "../parts/scroll.tsx";
import { useSession } from "../parts/session.ts";
import { useDebouncedJob } from "./explore_hooks.ts";

/** The space-time diagram of `assay trace`, around the selected step. */
export function Diagram({ lab, subject, tick }: RunProps) {
  const { from, until } = useSession().page;
  const { result, error } = useDebouncedJob("diagram", { subject, mark: tick, from, until });
  const name = "Space-time diagram";
  const title = result && `${name}, ${lab.step_name}s ${result.from} to ${result.until - 1}`;
  return (
    <section class="diagram">
      <h2>{title ?? name}</h2>
      {error !== null && (
        <p class="hint">
          Not drawn: {error}. Use <code>assay trace</code> with <code>--from</code> and{" "}
          <code>--until</code>.
        </p>
      )}
      {result !== null && (
        <Scroll label={name}>
          {/* Use an <img>, so that the SVG's styles can't affect the page. */}
          <img
            src={`data:image/svg+xml,${encodeURIComponent(result.svg)}`}
            alt={`A line for each ${lab.scope.row_name}, time from left to right. The player above describes the same events.`}
            onLoad={({ currentTarget }) =>
              reveal(currentTarget, (tick - result.from) / (result.until - result.from))
            }
          />
        </Scroll>
      )}
    </section>
  );
}

/** Scrolls the diagram to centre position `at`, from 0 (left) to 1 (right). */
function reveal(image: HTMLImageElement, at: number): void {
  const box = image.parentElement as HTMLElement;
  box.scrollLeft = at * image.width - box.clientWidth / 2;
}
