import type { ComponentChildren, ComponentProps } from "preact";
import { AUTO } from "../../../labs/parts/auto_data.ts";
import { IF_SPECIFICATION } from "../../../report/course/course_messages.ts";
import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import { defaultSubject, EMPTY_STATE, fragmentOf, type Subject } from "../../../report/page_url.ts";
import { CURL, postCommand } from "../../../report/text_parts/curl_command.ts";
import { crossLine, examLine } from "../../model/exam_line.ts";
import { withCourseLink } from "../parts/course_link.tsx";
import { FilesButton } from "../parts/drop.tsx";

/** A button that copies a text. It is passed as a prop, because the real button has state. */
type CopyButton = (props: { text: string; label: string }) => ComponentChildren;

/** The first screen: choose a dump, or else test in CI, ask for an expected hash, test locally. It has no state, because the build writes it into the HTML. */
export function Welcome({
  labs,
  served,
  chosen,
  origin,
  error,
  Copy,
  flagsField,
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
  /** The address of the oracle, for the curl commands. */
  origin: string;
  Copy: CopyButton;
  /** Renders the field that gives the hash for any flags. The real one has state. */
  flagsField(lab: LabPreview | ServedPreview): ComponentChildren;
  onLab(id: string): void;
  onExample(): void;
  /** Saves the script that writes the dumps of all scenarios of the chosen lab. */
  onScript(): void;
  /** Opens the example with two files. */
  onTwoFiles(): void;
}) {
  const customLab = served.find(({ id }) => id === chosen);
  const lab = customLab ?? (labs.find(({ id }) => id === chosen) as LabPreview);
  const scenario = encodeURIComponent(lab.scenarios[0]?.id ?? "").replaceAll("'", "%27");
  const line = (label: string, text: string) => (
    <div class="copy">
      <code>{text}</code>
      <Copy {...{ text, label }} />
    </div>
  );
  return (
    <div class="welcome">
      <h1>Find where your program goes wrong</h1>
      <p>
        Assay checks your ZAB, Raft, Multi-Paxos or key/value store against its own simulation, and
        names the first wrong byte, its field and often the bug.
      </p>
      <DropZone
        {...{ error, onFiles }}
        label="Choose a dump, or drop it here"
        what="A dump is your program's final state. A folder of dumps works too, and so do any two files that should be equal."
      />
      <p class="actions labs">
        {[...served, ...labs].map(({ id, name }) => (
          <button key={id} type="button" aria-pressed={id === chosen} onClick={() => onLab(id)}>
            {name}
          </button>
        ))}
        {!customLab && <a href={specificationOf(lab.id)}>Specification</a>}
      </p>
      {"departs" in lab && <StrongerTests lab={lab} />}
      <div class="doors">
        <CiJob {...{ lab, origin, Copy }} suite={customLab?.suite ?? null} />
        <section class="door" aria-labelledby="hashes">
          <h2 id="hashes">Ask for an expected hash</h2>
          {(!customLab || customLab.scenarios.some(({ flags }) => flags !== "")) && flagsField(lab)}
          <Hashes {...{ lab, Copy }} />
          {line(
            "the curl command for a hash",
            `${CURL} '${origin}/v1/labs/${lab.id}/expected?scenario=${scenario}&format=text'`,
          )}
          {customLab && <ServedHint lab={customLab} />}
        </section>
        <section class="door" aria-labelledby="local">
          <h2 id="local">Test locally</h2>
          {!customLab && (
            <div>
              <p>With Assay installed, this runs the exam without a server:</p>
              {line("the command for an exam", examLine(lab.id, null, lab.program))}
            </div>
          )}
          {!customLab && <DumpScriptHint program={`./${lab.program}`} onScript={onScript} />}
          <div>
            <Example onClick={onExample} title="A ZAB with a bug">
              <b>node 0, last_zxid.counter is 4, expected 5</b>
              Cause: <span>Counters begin at 0 instead of 1</span>.
            </Example>
            {line(
              "the curl command for a dump",
              postCommand("dump.bin", `${origin}/v1/labs/${lab.id}/verify?scenario=${scenario}`),
            )}
          </div>
          <div>
            <TwoFilesExample onClick={onTwoFiles} />
            {line(
              "the curl command for two files",
              `${CURL} -F expected=@python.bin -F actual=@go.bin -F layout=@ledger.ksy '${origin}/v1/diff?format=text&fail=1'`,
            )}
          </div>
        </section>
      </div>
    </div>
  );
}

/** The first screen's commands use the default suite, because a correct port from the course fails `auto`. */
function StrongerTests({ lab: { id, program, departs } }: { lab: LabPreview }) {
  return (
    <p class="course">
      The commands below check the published hashes. {IF_SPECIFICATION}, test more with{" "}
      <code>SUITE={AUTO}</code> or <code>--suite {AUTO}</code>.
      {departs && (
        <>
          <br />
          {withCourseLink("If you follow the course")}, compare your ports:{" "}
          <code>{crossLine(id, AUTO, program)}</code>
        </>
      )}
    </p>
  );
}

/** The commands that test a program against this oracle. */
function CiJob({
  lab,
  suite,
  origin,
  Copy,
}: {
  lab: Pick<LabPreview, "id" | "name" | "program">;
  /** null for the default suite. */
  suite: string | null;
  origin: string;
  Copy: CopyButton;
}) {
  const text = [
    `curl -fsS -O '${origin}/post_dumps.sh'`,
    `ORACLE='${origin}' LAB=${lab.id}${suite === null ? "" : ` SUITE=${suite}`} PROGRAM=./${lab.program} bash post_dumps.sh`,
  ].join("\n");
  return (
    <section class="door ci" aria-labelledby="ci">
      <h2 id="ci">Test in CI</h2>
      <p>
        The script runs your {lab.name} program in every scenario of a suite, posts its output, and
        fails unless all of it is correct.
      </p>
      <div class="copy">
        <code>{text}</code>
        <Copy text={text} label="the commands for CI" />
      </div>
      <p class="hint">
        Commit the script, and run the second line after your build. The CI machine must be able to
        reach this address.
      </p>
    </section>
  );
}

/** Offers the script that writes the dumps of all scenarios. */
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

/** As many as a built-in lab has published. More would push the rest off the first screen. */
const SHOWN_HASHES = 6;

/** The first scenarios of a lab. Each links to its command. */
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
            <span class="flags">{flags}</span>
            <code>{sha256}</code>
            <Copy text={sha256} label={`the hash of ${id}`} />
          </li>
        ))}
    </ul>
  );
}

/** Opens an example. Tests compare the difference that it names with the verdict. */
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
  /** Why the last file or hash was refused. */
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

/** A panel around the drop zone. */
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

/** The scenario to show if the URL names none: the first of the `chosen` lab, or of the lab with the example. */
export function initialSubject(labs: readonly LabPreview[], chosen?: string): Subject {
  const lab =
    labs.find(({ id, example }) => (chosen ? id === chosen : example !== null)) ?? labs[0];
  const scenario = lab?.scenarios[0]?.id ?? null;
  return { lab: lab?.id ?? "", scenario, parameters: {}, after: null };
}

/** The scenario of the example. */
export function exampleOf(labs: readonly LabPreview[]): Subject {
  const first = initialSubject(labs);
  return { ...first, scenario: labs.find(({ id }) => id === first.lab)?.example ?? first.scenario };
}
