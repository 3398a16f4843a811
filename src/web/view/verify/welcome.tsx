import type { ComponentChildren, ComponentProps } from "preact";
import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import type { FirstLab } from "../../../report/exam/first_labs.ts";
import { EMPTY_STATE, firstOf, fragmentOf, type Subject } from "../../../report/page_url.ts";
import { FilesButton } from "../parts/drop.tsx";

/**
 * The first screen: one half is for people with files, the other for people who want to see how a cluster works. It has no state, because
 * the build writes it into the HTML.
 */
export function Welcome({
  labs,
  fault,
  election,
  onFiles,
  onExample,
  onScript,
  onTwoFiles,
}: Pick<ComponentProps<typeof FileDoor>, "fault" | "onFiles"> & {
  labs: readonly FirstLab[];
  /** The election that plays. */
  election: ComponentChildren;
  onExample(): void;
  /** Saves the script that writes the dumps of all scenarios. */
  onScript(): void;
  /** Opens the example with two files. */
  onTwoFiles(): void;
}) {
  const subject = shownFirst(labs);
  const name = labs.find(({ id }) => id === subject.lab)?.name ?? "";
  const others = labs.filter(({ id }) => id !== subject.lab);
  const lesson = fragmentOf({ ...EMPTY_STATE, tab: "explore", subject, play: true });
  return (
    <div class="welcome">
      <h1>Find where your program goes wrong</h1>
      <p>
        Compare any two outputs, or test a {name} that follows our specification.
        <br />
        Assay names the first wrong value, and in {name} often the bug.
      </p>
      <a class="to-lesson" href={lesson}>
        New to {name}? See how it works
      </a>
      <div class="doors">
        <FileDoor
          {...{ fault, onFiles }}
          title="Check what your program wrote"
          what={`Drop two files to compare them: binary, JSON or logs. To test your own ${name}, follow the three steps below.`}
        >
          <div class="examples">
            <Example onClick={onExample} title={`A ${name} with a bug`}>
              <Glimpse same="node 0" right="follows" wrong="leads" />
              <b>node 0, current_term is 4, expected 1</b>
              Cause: <span>An AppendEntries does not reset the timer</span>.
            </Example>
            <TwoFiles onClick={onTwoFiles} />
          </div>
        </FileDoor>
        <section class="door" aria-labelledby="election">
          <h2 id="election">See how {name} elects a leader</h2>
          <p class="hint">{name} keeps the same data on several computers, even if some fail.</p>
          {election}
          <a class="button primary" href={lesson}>
            Play it, and unplug the leader
          </a>
        </section>
      </div>
      <section class="how-to" aria-labelledby="how-to">
        <h2 id="how-to">Test your own {name}</h2>
        <ol>
          <li>
            <b>Write it</b> in any language, following{" "}
            <a href={specificationOf(subject.lab)}>our specification</a>. Assay also knows{" "}
            {others.map(({ id, name }, i) => [
              i > 0 && (i < others.length - 1 ? ", " : " and "),
              <a key={id} href={fragmentOf({ ...EMPTY_STATE, subject: firstOf(id) })}>
                {name}
              </a>,
            ])}
            .
          </li>
          <li>
            <b>Run it.</b> Each test run ends in a dump: the state of all nodes.{" "}
            <button type="button" class="link" onClick={onScript}>
              Save dumps.sh
            </button>
            , then run <code>sh dumps.sh ./your-program</code>
          </li>
          <li>
            <b>Drop the folder</b> <code>dumps/</code> on this page. Assay looks for your bug, and
            can often replay it beside the right run.
          </li>
        </ol>
      </section>
    </div>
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

export function TwoFiles({ onClick }: { onClick(): void }) {
  return (
    <Example onClick={onClick} title="Two files, from Python and Go">
      <Glimpse same="fe 89 ff ff" right="d1" wrong="d2" />
      <b>accounts[1].interest is -302, expected -303</b>
      Hint: <span>A division may round toward zero</span>.
    </Example>
  );
}

/** The right and the wrong output of an example, up to their difference. */
function Glimpse({ same, ...last }: { same: string; right: string; wrong: string }) {
  return (
    <span class="glimpse" aria-hidden="true">
      {Object.entries(last).map(([side, value]) => (
        <span key={side} class={side}>
          {same} <mark>{value}</mark>
        </span>
      ))}
    </span>
  );
}

/** Takes dumps, listings, layouts and hashes alike. */
export function FileDoor({
  title,
  fault,
  what = "",
  before = null,
  children = null,
  onFiles,
}: {
  title: string;
  /** Why the last file or hash was refused. */
  fault: string | null;
  /** What to drop. */
  what?: string;
  /** What to do first. */
  before?: ComponentChildren;
  /** Shown below. */
  children?: ComponentChildren;
  onFiles(files: readonly File[]): void;
}) {
  return (
    <section class="door" aria-labelledby="files">
      <h2 id="files">{title}</h2>
      {before}
      <div class="dropzone">
        <FilesButton isPrimary onFiles={onFiles}>
          Drop files here, or choose them
        </FilesButton>
        {fault !== null && (
          <p class="fault" role="alert">
            {fault}
          </p>
        )}
        <p>
          {what} <span class="hint">Your files stay in your browser.</span>
        </p>
      </div>
      {children}
    </section>
  );
}

/** The scenario that is shown if the address names none. */
export function shownFirst(labs: readonly FirstLab[]): Subject {
  const lab = labs.find(({ example }) => example !== null) ?? labs[0];
  const scenario = lab?.scenarios[0]?.id ?? null;
  return { lab: lab?.id ?? "", scenario, parameters: {}, after: null };
}

/** The scenario of the example. */
export function exampleOf(labs: readonly FirstLab[]): Subject {
  const first = shownFirst(labs);
  return { ...first, scenario: labs.find(({ id }) => id === first.lab)?.example ?? first.scenario };
}
