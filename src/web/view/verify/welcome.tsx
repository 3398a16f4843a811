import type { ComponentChildren, ComponentProps } from "preact";
import { SPECIFICATION } from "../../../report/diagnosis/specification_address.ts";
import type { FirstLab } from "../../../report/exam/first_labs.ts";
import { EMPTY_STATE, fragmentOf, type Subject } from "../../../report/page_url.ts";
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
}: Pick<ComponentProps<typeof FileDoor>, "labs" | "fault" | "onFiles"> & {
  /** The election that plays. */
  election: ComponentChildren;
  onExample(): void;
}) {
  const subject = shownFirst(labs);
  const name = labs.find(({ id }) => id === subject.lab)?.name;
  return (
    <div class="welcome">
      <h1>Find your program's bug, or learn how {name} works</h1>
      <p>
        Assay names the first wrong value in a program's output. It also plays a correct cluster,
        step by step.
      </p>
      <div class="doors">
        <FileDoor {...{ labs, fault, onFiles }} title="Check what your program wrote">
          <button type="button" class="example" onClick={onExample}>
            <span class="certainty">Example</span>{" "}
            <span>
              A {name} dump with a bug: <b>{EXAMPLE}</b>
            </span>
          </button>
          <button type="button" class="example" onClick={() => exampleOfFiles().then(onFiles)}>
            <span class="certainty">Example</span>{" "}
            <span>
              Two files of a game, with a layout: <b>cars[1].fuel is 386, expected 387</b>
            </span>
          </button>
        </FileDoor>
        <section class="door" aria-labelledby="election">
          <h2 id="election">See how {name} elects a leader</h2>
          {election}
          <a
            class="button primary"
            href={fragmentOf({ ...EMPTY_STATE, tab: "explore", subject, play: true })}
          >
            Play it, and unplug the leader
          </a>
        </section>
      </div>
    </div>
  );
}

/** Takes dumps, listings, layouts and hashes alike. */
export function FileDoor({
  labs,
  title,
  fault,
  before = null,
  children = null,
  onFiles,
}: {
  labs: readonly FirstLab[];
  title: string;
  /** Why the last file or hash was refused. */
  fault: string | null;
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
          <b>Two files of any program</b>
          <br />
          See where they first differ: text, JSON or binary. A Kaitai layout (.ksy) names binary
          fields.
        </p>
        <p>
          <b>One dump of {listOf(labs.map(nameInSentence))}</b>
          <br />A dump is your program's final state, saved as{" "}
          <a href={SPECIFICATION}>the specification</a> says. See what is wrong, and why.
        </p>
        <p class="hint">Folders and pasted links work too. Your files stay in your browser.</p>
      </div>
      {children}
    </section>
  );
}

/** The example of Compare, as if the user had dropped its files. */
async function exampleOfFiles(): Promise<File[]> {
  const { files, layouts } = (await import("../../model/example_files.ts")).exampleFiles();
  return [
    ...files.flatMap((file) =>
      file === null ? [] : new File([file.bytes as BlobPart], file.name),
    ),
    ...layouts.map(({ name, text }) => new File([text], name)),
  ];
}

/** The first difference in the example. A test compares it with the verdict. */
const EXAMPLE = "node 2, commit_index is 2, expected 3";

function listOf(names: readonly string[]): string {
  return `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
}

/** The name within a sentence: "Raft", but "a key/value store". */
function nameInSentence({ name }: FirstLab): string {
  const isWord = /^[A-Z][a-z]+\W[a-z]/.test(name);
  return isWord ? `a ${name.charAt(0).toLowerCase()}${name.slice(1)}` : name;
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
