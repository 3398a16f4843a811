import { plural } from "../../../base/text/plural.ts";
import { AUTO } from "../../../labs/parts/auto_data.ts";
import { describeStance, STANCE_CAVEAT } from "../../../report/course/course_messages.ts";
import { defaultSubject, fragmentOf, type Tab } from "../../../report/links/page_url.ts";
import type { SuiteSummary } from "../../engine/protocol.ts";
import { bugGroups } from "../../model/bug_groups.ts";
import { withCourseLink } from "../parts/marked_text.tsx";
import { useSession } from "../parts/session.ts";

/** Builds a link to a scenario on another tab, optionally with a bug injected. */
export function linkTo(tab: Tab, lab: string, scenario: string, bug: string | null = null): string {
  return fragmentOf({ tab, bug, subject: defaultSubject(lab, scenario) });
}

/**
 * Lists the known bugs with the scenarios that catch them. Each scenario links to the run with the
 * bug, beside the correct run.
 */
export function KnownBugs({ lab, suite: { id, bugs } }: { lab: string; suite: SuiteSummary }) {
  const { protocol, format, unseen, differences } = bugGroups(bugs);
  const { place } = useSession().session;
  const remembered = (name: string) => ({
    id: `${id}-${name}`,
    open: place?.open.includes(`${id}-${name}`),
  });
  const groups = [
    ["Protocol bugs", protocol],
    ["Dump format bugs", format],
    [`${plural(unseen.length, "bug")} that no scenario here catches`, unseen],
    ["Differences from Assay's specification", differences],
  ] as const;
  return (
    <details class="known-bugs" {...remembered("bugs")}>
      <summary>
        <h3>Which scenario catches which known bug</h3>
      </summary>
      <section aria-label={`Known bugs and scenarios of ${id}`}>
        <p class="hint">
          Each scenario opens a replay of the bug.{" "}
          {bugs.some(({ sometimes }) => sometimes.length > 0) &&
            "A dashed one catches only some variants of that bug."}
        </p>
        {groups.map(
          ([title, group]) =>
            group.length > 0 && (
              <section key={title} aria-label={title}>
                <h4>{title}</h4>
                <ul>{group.map((bug) => bugEntry(lab, bug, remembered(bug.id)))}</ul>
              </section>
            ),
        )}
      </section>
    </details>
  );
}

function bugEntry(lab: string, bug: SuiteSummary["bugs"][number], details: object) {
  const { id, title, description, effect, fix, catching, sometimes, course, difference } = bug;
  return (
    <li key={id}>
      <details {...details}>
        <summary>
          {title} <code>{id}</code>
        </summary>
        <p>
          {description} {effect}
        </p>
        <p>
          <b>{difference ? "To match" : "Fix"}:</b> {fix}
        </p>
        <p class="hint">
          {withCourseLink("The course")} {describeStance(course, difference)}. {STANCE_CAVEAT}
        </p>
      </details>
      {bug.auto_flags && (
        <span class="hint">
          The {AUTO} suite catches it if your program supports {bug.auto_flags.join(" and ")}.
        </span>
      )}
      <span>
        {catching.map((scenarioId) => (
          <a
            key={scenarioId}
            class={sometimes.includes(scenarioId) ? "sometimes" : undefined}
            href={linkTo("explore", lab, scenarioId, id)}
          >
            {scenarioId}
            {sometimes.includes(scenarioId) && (
              <span class="unseen"> in some variants of the bug</span>
            )}
          </a>
        ))}
      </span>
    </li>
  );
}
