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
  const lab = labs.find(({ id }) => id === subject.lab);
  const name = lab?.name ?? "";
  const lesson = fragmentOf({ ...EMPTY_STATE, tab: "explore", subject, play: true });
  const what = (
    <dl>
      <dt>Your {name}</dt>
      <dd>
        <ol>
          <li>
            Write it by <a href={specificationOf(subject.lab)}>our specification</a>.
          </li>
          <li>
            <button type="button" class="quiet" onClick={onScript}>
              Save dumps.sh
            </button>{" "}
            and run <code>sh dumps.sh ./your-program</code>
          </li>
          <li>Drop the dumps: your nodes' final state in each test run.</li>
        </ol>
        <p class="hint">
          One wrong hash? Drop what that run prints with <code>--dump</code>. Also for{" "}
          {labs
            .filter((one) => one !== lab)
            .map(({ id, name }, i) => [
              i > 0 && ", ",
              <a key={id} href={fragmentOf({ ...EMPTY_STATE, subject: firstOf(id) })}>
                {name}
              </a>,
            ])}
          .
        </p>
      </dd>
      <dt>Any two files</dt>
      <dd>
        Binary, JSON or logs: see where they differ.{" "}
        <button type="button" class="quiet" onClick={onTwoFiles}>
          Example<span class="unseen"> Two files</span>
        </button>
      </dd>
    </dl>
  );
  return (
    <div class="welcome">
      <h1>Find where your program goes wrong</h1>
      <p>
        Assay names the first value in which two outputs differ. In your {name}, it can often name
        the bug and replay it.
      </p>
      <a class="to-lesson" href={lesson}>
        New to {name}? See how it works
      </a>
      <div class="doors">
        <FileDoor {...{ fault, onFiles, what }} title="Check what your program wrote">
          <Example onClick={onExample}>
            A {name} dump with a bug: <b>node 2, commit_index is 2, expected 3</b>
            Cause: <span>An empty AppendEntries does not commit</span>
            <span class="replayed" aria-hidden="true">
              <ExampleLog run="Right run" last="committed" />
              <ExampleLog run="With the bug" last="pending" />
            </span>
          </Example>
        </FileDoor>
        <section class="door" aria-labelledby="election">
          <h2 id="election">See how {name} elects a leader</h2>
          <p>
            {name} keeps the same data on several computers, even if some fail. Assay compares your
            dump with a right run like this one.
          </p>
          {election}
          <a class="button primary" href={lesson}>
            Play it, and unplug the leader
          </a>
        </section>
      </div>
    </div>
  );
}

/** The log of the example's node 2, as its replay shows it. */
function ExampleLog({ run, last }: { run: string; last: "committed" | "pending" }) {
  return (
    <>
      {run}
      <i>cmd-0</i>
      <i>cmd-1</i>
      <i class={last}>cmd-2 {last}</i>
    </>
  );
}

/** Opens an example. Tests compare the difference that it names with the verdict. */
export function Example({ onClick, children }: { onClick(): void; children: ComponentChildren }) {
  return (
    <button type="button" class="example" onClick={onClick}>
      <span class="certainty">Example</span>{" "}
      <span>
        <span class="opens" aria-hidden="true">
          Open ›
        </span>
        {children}
      </span>
    </button>
  );
}

/** Takes dumps, listings, layouts and hashes alike. */
export function FileDoor({
  title,
  fault,
  what = null,
  before = null,
  children = null,
  onFiles,
}: {
  title: string;
  /** Why the last file or hash was refused. */
  fault: string | null;
  /** What to drop. */
  what?: ComponentChildren;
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
        {what}
      </div>
      <p class="hint">Your files stay in your browser.</p>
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
