import { LIMITS } from "../../base/limits.ts";
import { defaultWindow, windowOf } from "../../labs/trace/window.ts";
import type { PageState } from "../../report/links/page_url.ts";
import { diagram } from "../../report/runs/diagram.ts";
import type { RunInput } from "./protocol.ts";
import { scenarioOfSubject } from "./subject.ts";

interface DiagramInput extends RunInput, Pick<PageState, "from" | "until"> {
  readonly mark: number;
}

/**
 * Draws the steps around `mark` as SVG. Uses the link's range (`from`, `until`) if it contains
 * `mark` and isn't too wide.
 */
export async function diagramAround({ subject, mark, from, until }: DiagramInput) {
  const scenario = await scenarioOfSubject(subject);
  const isLinked =
    from !== null &&
    until !== null &&
    from <= mark &&
    mark < until &&
    until - from <= LIMITS.diagram_steps;
  const span = isLinked
    ? { from, until: Math.min(until, scenario.steps) }
    : defaultWindow(scenario, { from: null, until: null }, mark);
  return { ...span, svg: diagram(scenario, windowOf(scenario, span.from, span.until), mark) };
}
