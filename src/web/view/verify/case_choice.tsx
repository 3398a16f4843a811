import { useState } from "preact/hooks";
import type { CaseMatches } from "../../../report/links/case_matches.ts";
import { defaultSubject } from "../../../report/links/page_url.ts";
import { describeJobError, jobKey } from "../../model/session/jobs.ts";
import { Alert } from "../parts/alert.tsx";
import { CopyLine } from "../parts/copy.tsx";
import { Scroll } from "../parts/scroll.tsx";
import { choseRun, useJob, useSession } from "../parts/session.ts";
import { ExpectedHashView } from "./expected_hash.tsx";

/** The oracle searches, because a lab may have more cases than a page can hold. */
function searchJob(lab: string, search: string) {
  const query = new URLSearchParams({ lab, ...(search && { search }) });
  const run = async (): Promise<CaseMatches> => {
    const response = await fetch(`/v1/lab-cases?${query}`);
    const body = await response.json();
    if (!response.ok) throw new Error(body.detail);
    return body;
  };
  return { key: jobKey("cases", lab, search), run };
}

/** Finds a case by its name or title. Enter or a paste chooses it, unless several match. */
export function CaseSearch({ lab, chosen }: { lab: string; chosen: string | null }) {
  const { dispatch } = useSession();
  const [{ text, isFinal }, setSearch] = useState({ text: "", isFinal: false });
  const choose = (scenario: string) => {
    setSearch({ text: "", isFinal: false });
    return choseRun(defaultSubject(lab, scenario));
  };
  const job = searchJob(lab, text.trim());
  const toEvent = ({ named, cases, total }: CaseMatches) => {
    const titled = cases.filter(({ title }) => title.trim() === text.trim());
    const only = named ?? (total === 1 ? cases[0] : titled.length === 1 ? titled[0] : null);
    return isFinal && only ? choose(only.name) : null;
  };
  const { latest, error, isPending } = useJob({ ...job, key: job.key + isFinal, toEvent });
  return (
    <details class="cases" key={chosen} open={chosen === null}>
      <summary>
        Case <b>{chosen}</b> <span class="link">{chosen && "change"}</span>
      </summary>
      <input
        type="text"
        aria-label="Find a case"
        placeholder="Find a case by name or title"
        spellcheck={false}
        value={text}
        onInput={({ currentTarget, inputType }) =>
          setSearch({ text: currentTarget.value, isFinal: inputType === "insertFromPaste" })
        }
        onKeyDown={({ key }) => key === "Enter" && setSearch({ text, isFinal: true })}
      />
      <Alert text={describeJobError(error)} />
      <ul class="scroll" aria-label="Cases" aria-busy={isPending}>
        {latest?.cases.map(({ name, title, is_rejected }) => (
          <li key={name}>
            <button type="button" class="link" onClick={() => dispatch(choose(name))}>
              {name}
            </button>{" "}
            {title} {is_rejected && <span class="hint">must be rejected</span>}
          </li>
        ))}
      </ul>
      <p class="hint" role="status">
        {latest?.total === 0 && "No case has these words in its name or title."}
        {latest &&
          latest.total > latest.cases.length &&
          `Showing ${latest.cases.length} of ${latest.total}.`}
      </p>
    </details>
  );
}

/** Shows a case's input, how to run it, and what it expects. A verdict takes the input's room. */
export function CaseView({ lab, name }: { lab: string; name: string }) {
  const { check } = useSession();
  const { result } = useJob(searchJob(lab, name));
  if (result === null) return null;
  if (result.named === null)
    return check.hasSubmission ? null : <Alert text={`${lab} has no such case.`} />;
  const { title, input, command, sha256, is_rejected } = result.named;
  return (
    <div>
      {title !== "" && <p>{title}</p>}
      {input !== null && (
        <p class="hint">
          <a href={input.href} download="input">
            Input
          </a>
          , {input.size_bytes} bytes
        </p>
      )}
      {input?.text && !check.hasSubmission && (
        <Scroll label="The input">
          <pre>{input.text}</pre>
        </Scroll>
      )}
      <CopyLine text={command} label="the command" />
      {sha256 === null ? (
        <p>
          {is_rejected
            ? "Your program must reject this input, so there is no output to check."
            : "This case isn't recorded yet."}
        </p>
      ) : (
        !check.hasSubmission && <ExpectedHashView sha256={sha256} run={`${lab}, case ${name}`} />
      )}
    </div>
  );
}
