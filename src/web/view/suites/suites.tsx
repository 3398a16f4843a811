import { useLayoutEffect, useState } from "preact/hooks";
import { plural } from "../../../base/text/plural.ts";
import { capitalise } from "../../../base/text/sentences.ts";
import { AUTO } from "../../../labs/parts/auto_data.ts";
import {
  FROM_SPECIFICATION,
  IF_COURSE,
  IF_SPECIFICATION,
} from "../../../report/course/course_messages.ts";
import { defaultSubject } from "../../../report/links/page_url.ts";
import type { SuiteSummary } from "../../engine/protocol.ts";
import { crossLine, examLine } from "../../model/exam_line.ts";
import { describeJobError, engineJob } from "../../model/session/jobs.ts";
import { Alert } from "../parts/alert.tsx";
import { withCourseLink } from "../parts/marked_text.tsx";
import { useJob, useRun, useSession } from "../parts/session.ts";
import "../../style/suites.css";
import { CopyButton, CopyLine } from "../parts/copy.tsx";
import { LabSelect } from "../parts/subject_form.tsx";
import { KnownBugs, linkTo } from "./suites_bugs.tsx";

/** Suites with more scenarios than this start collapsed. */
const MAX_OPEN = 12;

/** The lab's suites: their scenarios, and the known bugs that each scenario catches. */
export function SuitesView() {
  const { id: lab, program } = useRun().lab;
  const { result: suites, error } = useJob(engineJob("suites", { lab }));
  const {
    session: { place },
    change,
  } = useSession();
  useLayoutEffect(() => {
    if (suites !== null && place !== null) scrollTo(0, place.scrollY);
  }, [suites]);
  return (
    <div class="suites">
      <h1>Suites</h1>
      <p class="about">
        Run your program in all scenarios of a suite. Each scenario catches different bugs. Only the
        published hashes are {withCourseLink("the course's")}. The others come {FROM_SPECIFICATION}.
      </p>
      <div class="subject">
        <LabSelect value={lab} onChange={(id) => change({ subject: defaultSubject(id) }, "push")} />
      </div>
      <Alert text={error && `The suites could not be loaded: ${describeJobError(error)}`} />
      <section class="recommended" aria-labelledby="recommended">
        <h2 id="recommended">{capitalise(AUTO)} (recommended)</h2>
        <p>
          The strongest exam for your program. It detects which flags your program supports, and
          chooses scenarios to match. Because it has no fixed list, only <code>assay exam</code> and
          the curl job (<code>SUITE={AUTO}</code>) can run it.
        </p>
        <p>{IF_SPECIFICATION}:</p>
        <CopyLine text={examLine(lab, AUTO, program)} label={`the command for ${AUTO}`} isPrimary />
        <p>{withCourseLink(IF_COURSE)}:</p>
        <CopyLine text={crossLine(lab, AUTO, program)} label="the command that compares ports" />
      </section>
      {suites?.map((suite) => (
        <Suite key={`${lab} ${suite.id}`} {...{ lab, suite, program }} />
      ))}
    </div>
  );
}

function Suite({ lab, suite, program }: { lab: string; suite: SuiteSummary; program: string }) {
  const { id, version, title, scenarios, is_published, sha256, mutation } = suite;
  const { place } = useSession().session;
  const [isOpen, setOpen] = useState(
    place?.open.includes(`suite-${id}`) ?? scenarios.length <= MAX_OPEN,
  );
  return (
    <details
      id={`suite-${id}`}
      class="suite"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>
        <h2>{capitalise(id)}</h2>{" "}
        <span class="hint">
          version {version}. {plural(scenarios.length, "scenario")}. {title}
          {mutation !== null &&
            `. Catches ${mutation.by_dump} of ${mutation.seen} mutations (small changes to the simulation), or ${mutation.by_listing} with --digests`}
        </span>
      </summary>
      {isOpen && (
        <>
          <CopyLine text={examLine(lab, id, program)} label="the command" />
          <section aria-label={`Scenarios of ${id}`}>
            <ul class="scenarios">{scenarios.map((scenario) => scenarioEntry(lab, scenario))}</ul>
          </section>
          <KnownBugs {...{ lab, suite }} />
          <p class="hint">
            {is_published ? "The course publishes these hashes" : "Assay computed these hashes"}.
            SHA-256 of the suite: <code title={sha256}>{sha256.slice(0, 16)}…</code>{" "}
            <CopyButton text={sha256} label={`the SHA-256 of ${id}`} />
          </p>
        </>
      )}
    </details>
  );
}

function scenarioEntry(lab: string, scenario: SuiteSummary["scenarios"][number]) {
  const { id, title, command, size_bytes, sha256 } = scenario;
  return (
    <li key={id}>
      <b class="id">{id}</b>
      <span class="what">
        {title}
        <code title={command}>{command}</code>
      </span>
      <span class="actions">
        <a class="button quiet" href={linkTo("explore", lab, id)}>
          Explore<span class="unseen"> {id}</span>
        </a>
        <a class="button quiet" href={linkTo("verify", lab, id)}>
          Verify<span class="unseen"> {id}</span>
        </a>
      </span>
      <span class="hint">
        {size_bytes} bytes, <code title={sha256}>{sha256.slice(0, 8)}…</code>
      </span>
    </li>
  );
}
