import type { ComponentChildren, ComponentProps } from "preact";
import { AUTO } from "../../../labs/parts/auto_data.ts";
import { IF_SPECIFICATION } from "../../../report/course/course_messages.ts";
import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import { manualPageOf } from "../../../report/manual_address.ts";
import { defaultSubject, EMPTY_STATE, fragmentOf, type Subject } from "../../../report/page_url.ts";
import { CURL, postCommand } from "../../../report/text_parts/curl_command.ts";
import { crossLine, examLine } from "../../model/exam_line.ts";
import {
  encodeQuery,
  hashCommand,
  miniflareTest,
  type RunQuery,
} from "../../model/oracle_commands.ts";
import { withCourseLink } from "../parts/course_link.tsx";
import { FilesButton } from "../parts/drop.tsx";
import { withoutFlagBreaks } from "../parts/flag_text.tsx";

/** A copy button. It is passed as a prop, because the real button has state. */
type CopyButton = (props: { text: string; label: string }) => ComponentChildren;

/** Renders the curl command for a run's hash; by default, for the lab's first scenario. */
export type RenderCurl = (query?: RunQuery) => ComponentChildren;

/**
 * The home page: a drop zone, a box to paste into, examples, and panels for CI, hashes and local
 * tests. It is stateless, because the build prerenders it.
 */
export function Welcome({
  labs,
  served,
  chosen,
  origin,
  error,
  Copy,
  pasteBox,
  onLab,
  onFiles,
  onExample,
  onScript,
  onTwoFiles,
}: Pick<ComponentProps<typeof DropZone>, "error" | "onFiles"> & {
  labs: readonly LabPreview[];
  served: readonly ServedPreview[];
  /** The id of the lab whose scenarios are shown. */
  chosen: string;
  /** The oracle's origin, for the curl commands. */
  origin: string;
  Copy: CopyButton;
  /** Renders the box to paste into. It is a prop because it has state. */
  pasteBox(lab: LabPreview | ServedPreview, renderCurl: RenderCurl): ComponentChildren;
  onLab(id: string): void;
  onExample(): void;
  /** Saves the script that writes the dumps of all scenarios of the chosen lab. */
  onScript(): void;
  onTwoFiles(): void;
}) {
  const customLab = served.find(({ id }) => id === chosen);
  const lab = customLab ?? (labs.find(({ id }) => id === chosen) as LabPreview);
  const firstRun = { scenario: lab.scenarios[0]?.id ?? "" };
  const renderCurl = (query: RunQuery = firstRun) => (
    <Snippet
      label="the curl command for a hash"
      text={hashCommand(origin, lab.id, query)}
      Copy={Copy}
    />
  );
  return (
    <div class="welcome">
      <h1>Find where your program goes wrong</h1>
      <p>
        Assay checks your ZAB, Raft, Multi-Paxos or key/value store against its own simulation, and
        reports the first wrong byte, its field and often the bug.
      </p>
      <div class="start">
        <DropZone
          {...{ error, onFiles }}
          label="Choose a dump, or drop it here"
          what="A dump is your program's final state. You can also drop a folder of dumps or two files to compare."
        />
        <div class="paste">
          <p class="actions labs">
            {[...served, ...labs].map(({ id, name }) => (
              <button key={id} type="button" aria-pressed={id === chosen} onClick={() => onLab(id)}>
                {name}
              </button>
            ))}
            {!customLab && <a href={specificationOf(lab.id)}>Specification</a>}
          </p>
          {pasteBox(lab, renderCurl)}
        </div>
        <div class="examples">
          <Example onClick={onExample} title="A ZAB with a bug">
            <b>node 0, last_zxid.counter is 4, expected 5</b>
            Cause: <span>Counters begin at 0 instead of 1</span>.
          </Example>
          <TwoFilesExample onClick={onTwoFiles} />
        </div>
      </div>
      <div class="doors">
        <CiJob {...{ lab, origin, Copy }} />
        <section class="door" aria-labelledby="hashes">
          <h2 id="hashes">Expected hashes</h2>
          <Hashes {...{ lab, Copy }} />
          {customLab && <ServedHint lab={customLab} />}
        </section>
        <LocalTests {...{ lab, origin, firstRun, Copy, onScript }} />
      </div>
    </div>
  );
}

function Snippet({ text, label, Copy }: { text: string; label: string; Copy: CopyButton }) {
  return (
    <div class="copy">
      <code>{withoutFlagBreaks(text)}</code>
      <Copy {...{ text, label }} />
    </div>
  );
}

interface PanelProps {
  readonly lab: LabPreview | ServedPreview;
  readonly origin: string;
  readonly Copy: CopyButton;
}

/** The commands that test a program against this oracle. */
function CiJob({ lab, origin, Copy }: PanelProps) {
  const suite = "suite" in lab ? ` SUITE=${lab.suite}` : "";
  const text = [
    `curl -fsS -O '${origin}/post_dumps.sh'`,
    `ORACLE='${origin}' LAB=${lab.id}${suite} PROGRAM=./${lab.program} bash post_dumps.sh`,
  ].join("\n");
  return (
    <section class="door ci" aria-labelledby="ci">
      <h2 id="ci">Test in CI</h2>
      <div>
        <p>
          This script runs your {lab.name} program in each scenario, and fails if any output is
          wrong.
        </p>
        <Snippet label="the commands for CI" {...{ text, Copy }} />
        <p class="hint">
          Commit the script, and run the second line after your build. CI must be able to reach this
          URL.
        </p>
      </div>
      {"departs" in lab && <StrongerTests lab={lab} />}
    </section>
  );
}

/**
 * Suggests tests beyond the published suite. The `auto` suite isn't the default, because a correct
 * port based on the course can fail it.
 */
function StrongerTests({ lab: { id, program, departs } }: { lab: LabPreview }) {
  return (
    <div class="hint">
      <p>
        These commands check the published hashes. {IF_SPECIFICATION}, add <code>SUITE={AUTO}</code>{" "}
        to test more.
      </p>
      {departs && (
        <p>
          {withCourseLink("If you follow the course")}, compare your ports:{" "}
          <code class="cross-command">{withoutFlagBreaks(crossLine(id, AUTO, program))}</code>
        </p>
      )}
    </div>
  );
}

/** The ways to test on the user's machine: an exam, an oracle under Miniflare, and curl. */
function LocalTests({
  lab,
  origin,
  firstRun,
  Copy,
  onScript,
}: PanelProps & { firstRun: RunQuery; onScript(): void }) {
  const isCustomLab = "total" in lab;
  const snippet = (label: string, text: string) => <Snippet {...{ label, text, Copy }} />;
  return (
    <section class="door" aria-labelledby="local">
      <h2 id="local">Test locally</h2>
      {!isCustomLab && (
        <div>
          <p>With Assay installed, run an exam without a server:</p>
          {snippet("the command for an exam", examLine(lab.id, null, lab.program))}
        </div>
      )}
      <div>
        <p>Run your own oracle offline, with Miniflare:</p>
        {snippet(
          "the command that starts an oracle",
          `assay serve${isCustomLab ? ` --lab ./${lab.id}` : ""}`,
        )}
      </div>
      <div class="script">
        <p>
          Or start it from{" "}
          <a href={`${manualPageOf("local")}#from-a-javascript-test`}>a JavaScript test</a>:
        </p>
        {snippet("the JavaScript test", miniflareTest(lab.id, firstRun, isCustomLab))}
      </div>
      {!isCustomLab && <DumpScriptHint program={`./${lab.program}`} onScript={onScript} />}
      <details>
        <summary>Check a dump or compare two files with curl</summary>
        {snippet(
          "the curl command for a dump",
          postCommand("dump.bin", `${origin}/v1/labs/${lab.id}/verify?${encodeQuery(firstRun)}`),
        )}
        {snippet(
          "the curl command for two files",
          `${CURL} -F expected=@python.bin -F actual=@go.bin -F layout=@ledger.ksy '${origin}/v1/diff?format=text&fail=1'`,
        )}
      </details>
    </section>
  );
}

export function DumpScriptHint({ program, onScript }: { program: string; onScript(): void }) {
  return (
    <p class="hint">
      To check every scenario,{" "}
      <button type="button" class="link" onClick={onScript}>
        save dumps.sh
      </button>
      , run <code>sh dumps.sh {program}</code> and drop the folder.
    </p>
  );
}

function ServedHint({ lab: { id, total, replaces, error } }: { lab: ServedPreview }) {
  if (error !== null) return <p class="error">{error}</p>;
  return (
    <p class="hint">
      <a href={`/v1/labs/${id}/scenarios`}>All {total} recorded hashes</a>.
      {replaces !== null && ` Dumps of ${replaces} are checked against ${id}.`}
    </p>
  );
}

/** The most hashes to list for a custom lab, which keeps the panel as short as a built-in lab's. */
const SHOWN_HASHES = 6;

/** Lists a lab's first scenarios with their hashes. Each links to a page with its command. */
function Hashes({ lab, Copy }: { lab: LabPreview | ServedPreview; Copy: CopyButton }) {
  const addressOf = (scenario: string) =>
    fragmentOf({ ...EMPTY_STATE, subject: { ...defaultSubject(lab.id), scenario } });
  return (
    <ul class="hashes" aria-label={`Scenarios of ${lab.name}`}>
      {lab.scenarios
        .slice(0, "total" in lab ? SHOWN_HASHES : undefined)
        .map(({ id, title, flags, sha256 }) => (
          <li key={id}>
            <a href={addressOf(id)}>
              <b>{id}</b> {title}
            </a>
            <span class="flags">{withoutFlagBreaks(flags)}</span>
            <code>{sha256}</code>
            <Copy text={sha256} label={`the hash of ${id}`} />
          </li>
        ))}
    </ul>
  );
}

/** A card that opens an example. Tests check that the card's text matches the actual verdict. */
export function Example({
  title,
  onClick,
  children = null,
}: {
  title: string;
  onClick(): void;
  children?: ComponentChildren;
}) {
  return (
    <button type="button" class="example" onClick={onClick}>
      <span class="title">
        <span class="certainty">Example</span> {title}
      </span>{" "}
      <span>{children}</span>
    </button>
  );
}

export function TwoFilesExample({ onClick }: { onClick(): void }) {
  return (
    <Example onClick={onClick} title="Two files, from Python and Go">
      <b>accounts[1].interest is -302, expected -303</b>
      Hint: <span>A division may round toward zero</span>.
    </Example>
  );
}

/** The drop zone for dumps, digests, event logs, layouts and hashes. */
function DropZone({
  label = "Drop files here, or choose them",
  error,
  what = "",
  onFiles,
}: {
  label?: string;
  /** Why the last file or hash was rejected. */
  error: string | null;
  /** Tells the user which files to drop. */
  what?: string;
  onFiles(files: readonly File[]): void;
}) {
  return (
    <div class="dropzone">
      <FilesButton isPrimary onFiles={onFiles}>
        {label}
      </FilesButton>
      <p>
        {what} <span class="hint">Your files stay in your browser.</span>
      </p>
      {error !== null && (
        <p class="error" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}

export function FileDropPanel({
  title,
  before = null,
  children = null,
  ...zone
}: ComponentProps<typeof DropZone> & {
  title: string;
  /** Shown above the drop zone. */
  before?: ComponentChildren;
  /** Shown below the drop zone. */
  children?: ComponentChildren;
}) {
  return (
    <section class="door" aria-labelledby="files">
      <h2 id="files">{title}</h2>
      {before}
      <DropZone {...zone} />
      {children}
    </section>
  );
}

/**
 * Returns the scenario to show if the URL has none: the first one in the `chosen` lab, or else in
 * the example's lab.
 */
export function initialSubject(labs: readonly LabPreview[], chosen?: string): Subject {
  const lab =
    labs.find(({ id, example }) => (chosen ? id === chosen : example !== null)) ?? labs[0];
  const scenario = lab?.scenarios[0]?.id ?? null;
  return { lab: lab?.id ?? "", scenario, parameters: {}, after: null };
}

export function exampleOf(labs: readonly LabPreview[]): Subject {
  const first = initialSubject(labs);
  return { ...first, scenario: labs.find(({ id }) => id === first.lab)?.example ?? first.scenario };
}
