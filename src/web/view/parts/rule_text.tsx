import { ruleOfSection } from "../../../labs/parts/rule_id.ts";
import { ruleAddress } from "../../../report/links/specification_address.ts";
import { NewTabLink, withCourseLink, withoutHyphenBreaks } from "./marked_text.tsx";

/** Renders text between backticks as code. */
export function RuleText({ children: text }: { children: string }) {
  const renderPart = (part: string, i: number) =>
    i % 2 === 0 ? withoutHyphenBreaks(withCourseLink(part)) : <code key={i}>{part}</code>;
  return <>{text.split("`").map(renderPart)}</>;
}

/** Links to a specification section, such as `raft.md, "on_tick"`. */
export function SectionLink({ section }: { section: string }) {
  const rule = ruleOfSection(section);
  if (rule === null) return <span>{section}</span>;
  return <NewTabLink href={ruleAddress(rule)}>{section}</NewTabLink>;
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
