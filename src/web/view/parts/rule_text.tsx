import { type ComponentChildren, toChildArray } from "preact";
import { ruleOfSection } from "../../../labs/parts/rule_id.ts";
import { ruleAddress } from "../../../report/links/specification_address.ts";
import { withCourseLink } from "./course_link.tsx";

/** Keeps values such as `cmd-0` on one line: browsers break after a hyphen. */
export function withoutHyphenBreaks(children: ComponentChildren): ComponentChildren {
  const renderPart = (part: string, i: number) =>
    i % 2 === 0 ? part : <span class="unbroken">{part}</span>;
  return toChildArray(children).map((child) =>
    typeof child === "string" ? child.split(/\b([a-z]{1,8}-\d{1,8})\b/).map(renderPart) : child,
  );
}

/** Renders text between backticks as code. */
export function RuleText({ children: text }: { children: string }) {
  const renderPart = (part: string, i: number) =>
    i % 2 === 0 ? withoutHyphenBreaks(withCourseLink(part)) : <code key={i}>{part}</code>;
  return <>{text.split("`").map(renderPart)}</>;
}

/**
 * Links to a specification section, such as `raft.md, "on_tick"`. The link opens a new tab, because
 * leaving this page would lose the dropped dump.
 */
export function SectionLink({ section }: { section: string }) {
  const rule = ruleOfSection(section);
  if (rule === null) return <span>{section}</span>;
  return (
    <a href={ruleAddress(rule)} target="_blank" rel="noreferrer">
      {section}
    </a>
  );
}

/** Like {@link RuleText}, but links the citation of `section`, if the text has one. */
export function CitingText({
  section = "",
  children: text,
}: {
  section: string | undefined;
  children: string;
}) {
  const start = section === "" ? -1 : text.indexOf(section);
  if (start < 0) return <RuleText>{text}</RuleText>;
  return (
    <>
      <RuleText>{text.slice(0, start)}</RuleText>
      <SectionLink section={section} />
      <RuleText>{text.slice(start + section.length)}</RuleText>
    </>
  );
}

/** Lets a long path break before each of its dots. */
export const breakable = (path: string) =>
  path.split(/(?=\.)/).map((part) => [<wbr key={part} />, part]);
