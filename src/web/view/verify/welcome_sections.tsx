import type { ComponentChildren } from "preact";
import type { LabPreview, ServedPreview } from "../../../report/links/lab_previews.ts";
import { manualPageOf } from "../../../report/links/manual_address.ts";
import { defaultSubject, fragmentOf } from "../../../report/links/page_url.ts";
import { specificationOf } from "../../../report/links/specification_address.ts";
import { downloadJobCommand } from "../../../report/text_parts/curl_command.ts";
import { withCourseLink, withoutFlagBreaks } from "../parts/marked_text.tsx";

/** The sections below the home page's input area. */

/** Renders a copy button. It is passed as a prop, because the real button has state. */
export type RenderCopy = (props: { text: string; label: string }) => ComponentChildren;

interface SectionProps {
  readonly lab: LabPreview | ServedPreview;
  readonly Copy: RenderCopy;
}

/** The most hashes to list for a custom lab, which keeps its list as short as a built-in lab's. */
const SHOWN_HASHES = 6;

/** Lists a lab's first scenarios with their hashes. Each links to a page with its command. */
export function HashesSection({ lab, Copy }: SectionProps) {
  const addressOf = (scenario: string) => fragmentOf({ subject: defaultSubject(lab.id, scenario) });
  // Cases with an input have no flags to show. The search finds those.
  const withFlags = lab.scenarios.filter(({ flags }) => flags !== "");
  const shown = withFlags.slice(0, "total" in lab ? SHOWN_HASHES : undefined);
  if (shown.length === 0) return null;
  return (
    <section aria-labelledby="hashes">
      <h2 id="hashes">Expected hashes</h2>
      {"total" in lab ? (
        lab.replaces && <p>{`Dumps of ${lab.replaces} are checked against ${lab.id}.`}</p>
      ) : (
        <p>
          {withCourseLink("These are the hashes that the course publishes.")} All others follow{" "}
          <a href={specificationOf(lab.id)}>Assay's specification</a>.
        </p>
      )}
      <ul class="hashes" aria-label={`Scenarios of ${lab.name}`}>
        {shown.map(({ id, title, flags, sha256 }) => (
          <li key={id}>
            <a href={addressOf(id)}>
              <b>{id}</b> <span>{title}</span>
            </a>
            <span class="flags">{withoutFlagBreaks(flags)}</span>
            <code>{sha256}</code>
            <Copy text={sha256} label={`the hash of ${id}`} />
          </li>
        ))}
      </ul>
    </section>
  );
}

export function CiSection({ lab, origin, Copy }: SectionProps & { origin: string }) {
  const suite = "suite" in lab ? ` SUITE=${lab.suite}` : "";
  const text = [
    `${downloadJobCommand(origin)} &&`,
    `ORACLE='${origin}' LAB=${lab.id}${suite} PROGRAM=./${lab.program} bash post_dumps.sh`,
  ].join("\n");
  return (
    <section class="ci" aria-labelledby="ci">
      <h2 id="ci">Test in CI</h2>
      <p>
        This script runs your program in each scenario, and fails if any output is wrong.{" "}
        <a href={`${manualPageOf("ci")}#the-curl-job`}>More about CI</a>
      </p>
      <Snippet label="the commands for CI" {...{ text, Copy }} />
    </section>
  );
}

export function LocalSection({ lab, Copy, onScript }: SectionProps & { onScript(): void }) {
  const isCustomLab = "total" in lab;
  return (
    <section aria-labelledby="local">
      <h2 id="local">Test locally</h2>
      <p>
        Run your own oracle offline
        {!isCustomLab && (
          <>
            , and{" "}
            <button type="button" class="link" onClick={onScript}>
              save dumps.sh
            </button>{" "}
            to check a port of Assay's specification
          </>
        )}
        . <a href={manualPageOf("local")}>More about local tests</a>
      </p>
      <Snippet
        label="the command that starts an oracle"
        text={`assay serve${isCustomLab ? ` --lab ./${lab.id}` : ""}`}
        Copy={Copy}
      />
    </section>
  );
}

function Snippet({ text, label, Copy }: { text: string; label: string; Copy: RenderCopy }) {
  return (
    <div class="copy">
      <code>{withoutFlagBreaks(text)}</code>
      <Copy {...{ text, label }} />
    </div>
  );
}
