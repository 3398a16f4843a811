import { type ComponentChild, type ComponentChildren, toChildArray } from "preact";

const COURSE_URL = "https://distributed-systems-engineer.pages.dev/";

/** Wraps each match in the text among `children`. `pattern` must capture its whole match. */
export function wrapMatches(
  children: ComponentChildren,
  pattern: RegExp,
  wrap: (match: string) => ComponentChild,
): ComponentChildren {
  const wrapIn = (text: string) =>
    text.split(pattern).map((part, i) => (i % 2 ? wrap(part) : part));
  return toChildArray(children).map((child) => (typeof child === "string" ? wrapIn(child) : child));
}

const unbroken = (text: string) => <span class="unbroken">{text}</span>;

/** Keeps each flag of a command on one line. Browsers would break it after a hyphen. */
export function withoutFlagBreaks(command: string): ComponentChildren {
  return wrapMatches(command, /(--[a-z-]+)/, unbroken);
}

/** Keeps values such as `cmd-0` on one line. */
export function withoutHyphenBreaks(children: ComponentChildren): ComponentChildren {
  return wrapMatches(children, /\b([a-z]{1,8}-\d{1,8})\b/, unbroken);
}

/** A link that opens a new tab, because leaving this page would lose the dropped dump. */
export function NewTabLink(props: { href: string; children: ComponentChildren }) {
  return <a {...props} target="_blank" rel="noreferrer" />;
}

/** Turns each "the course" into a link. */
export function withCourseLink(children: ComponentChildren): ComponentChildren {
  const link = (text: string) => <NewTabLink href={COURSE_URL}>{text}</NewTabLink>;
  return wrapMatches(children, /\b(the course(?:'s)?)\b/i, link);
}
