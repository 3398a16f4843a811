import { useEffect, useRef, useState } from "preact/hooks";
import { plural } from "../../../base/text/plural.ts";
import { isSameRun } from "../../../report/links/page_url.ts";
import type { HashChoice, HashChoices } from "../../engine/log_choices.ts";
import { submitLoggedHash } from "../../model/session/verify_inputs.ts";
import { wrapMatches } from "../parts/marked_text.tsx";
import { useSession } from "../parts/session.ts";

const ASK_FOR_OUTPUT =
  "Paste your program's command, with the hash that it printed on the next line.";

/** A pasted hash is trimmed and may be in either case, so a later match would hide these bugs. */
export const EXPECTED_HASH_ADVICE = `If your program printed the expected hash, it may have added a newline or used capitals. ${ASK_FOR_OUTPUT}`;

/** Asks which hash of the pasted log to check, or says that all are expected ones. */
export function PastedHashChoices() {
  const { hashChoices, dispatch } = useSession();
  const list = useRef<HTMLDivElement>(null);
  // The user may have pasted while scrolled far down.
  useEffect(() => {
    list.current?.querySelector("p")?.scrollIntoView({ block: "nearest" });
  }, [hashChoices]);
  if (hashChoices === null) return null;
  const { hashes, omitted, runs, owners } = hashChoices.choices;
  const onChoose = (hash: HashChoice) =>
    dispatch(submitLoggedHash({ ...hash, kind: "log", isPicked: false }, hashChoices.context));
  return (
    <div class="hash-choices" ref={list}>
      {hashes.length === 0 ? (
        <p>
          <b>{describeOwners(owners, omitted)}</b> {EXPECTED_HASH_ADVICE}
        </p>
      ) : (
        <>
          {!hashes.every(hasDifferingConstant) && (
            <p>
              <b>
                {runs === null
                  ? "Which hash did your program print?"
                  : "This text has several scenarios. Which hash and scenario should Assay check?"}
              </b>{" "}
              {hashes.every(({ isWanted }) => isWanted) && ASK_FOR_OUTPUT}
            </p>
          )}
          <ul>
            {hashes.map((hash, i) => (
              <Choice
                key={`${i} ${hash.sha256} ${hash.run?.title}`}
                {...{ hash, runs, onChoose }}
              />
            ))}
          </ul>
        </>
      )}
      {omitted > 0 && (
        <p class="hint">
          Not read: {plural(omitted, "more hash", "more hashes")}. Paste a shorter part to check
          them.
        </p>
      )}
    </div>
  );
}

function describeOwners(owners: readonly string[], omitted: number): string {
  const hashes = owners.length === 1 ? "hash" : "hashes";
  const text = omitted === 0 ? "This text" : "The part that Assay read";
  return `${text} has only the expected ${hashes} of ${owners.join("; ")}.`;
}

function Choice({
  hash,
  runs,
  onChoose,
}: Pick<HashChoices, "runs"> & { hash: HashChoice; onChoose(hash: HashChoice): void }) {
  const [run, setRun] = useState(hash.run);
  const selected = runs?.findIndex(({ subject }) => isSameRun(subject, run?.subject ?? null));
  const isOwnRun = isSameRun(run?.subject ?? null, hash.run?.subject ?? null);
  const correctBeside = isOwnRun ? hash.correctBeside : null;
  return (
    <li>
      {hasDifferingConstant(hash) && <DifferingConstantNote {...hash} />}
      <QuotedLines {...hash} />
      <div class="actions">
        <button type="button" onClick={() => onChoose({ ...hash, run, correctBeside })}>
          Check <code>{hash.sha256.slice(0, 8)}…</code>
        </button>
        {/* An expected hash keeps its run, because another choice could end in a match. */}
        {runs === null || hash.owner !== null ? (
          run !== null && <span class="hint">as {run.title}</span>
        ) : (
          <select
            aria-label={`Scenario of ${hash.sha256.slice(0, 8)}`}
            value={selected}
            onChange={({ currentTarget }) => setRun(runs[Number(currentTarget.value)] ?? null)}
          >
            {runs.map(({ title }, i) => (
              <option key={title} value={i}>
                {title}
              </option>
            ))}
            <option value={-1}>Let Assay infer the scenario</option>
          </select>
        )}
        {hash.owner !== null ? (
          <span class="hint">(it is the expected hash of {hash.owner})</span>
        ) : (
          hash.isWanted && <span class="hint">(the test calls it the expected value)</span>
        )}
      </div>
    </li>
  );
}

/** Whether the test got the run's correct hash, but wants this one. */
function hasDifferingConstant({ isWanted, correctBeside }: HashChoice): boolean {
  return isWanted && correctBeside !== null;
}

function DifferingConstantNote({ correctBeside, run }: HashChoice) {
  return (
    <p class="differing-constant">
      <b>
        {correctBeside?.slice(0, 8)}… is the correct hash for {run?.title}. The test's constant
        differs.
      </b>{" "}
      {run?.source === "published" &&
        "Assay inferred the scenario; check that it's the one you ran. "}
      If the test swaps its arguments, your program printed the marked hash instead.
    </p>
  );
}

/** Quotes a log's lines, and marks the hash in them. */
export function QuotedLines({ sha256, lines }: Pick<HashChoice, "sha256" | "lines">) {
  const hash = new RegExp(`(${sha256})`, "i");
  const mark = (text: string) => <mark>{text}</mark>;
  return (
    <blockquote class="quoted-lines">
      {lines.map((line, i) => (
        <code key={i}>{wrapMatches(line, hash, mark)}</code>
      ))}
    </blockquote>
  );
}
