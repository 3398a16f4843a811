import { type ComponentChildren, toChildArray } from "preact";

const COURSE_URL = "https://distributed-systems-engineer.pages.dev/";

/**
 * Turns each "the course" into a link. The link opens a new tab, because leaving this page would
 * lose the dropped dump.
 */
export function withCourseLink(children: ComponentChildren): ComponentChildren {
  const renderPart = (part: string, i: number) =>
    i % 2 === 0 ? (
      part
    ) : (
      <a href={COURSE_URL} target="_blank" rel="noreferrer">
        {part}
      </a>
    );
  return toChildArray(children).map((child) =>
    typeof child === "string" ? child.split(/\b(the course(?:'s)?)\b/i).map(renderPart) : child,
  );
}
