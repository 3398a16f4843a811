import type { ComponentChildren } from "preact";
import { joinList } from "../../../base/text/lists.ts";
import type { LabPreview, ServedPreview } from "../../../report/links/lab_previews.ts";
import { defaultSubject, type Subject } from "../../../report/links/page_url.ts";
import { ExampleLink, TwoFilesExample } from "../parts/example_link.tsx";
import { CiSection, HashesSection, LocalSection, type RenderCopy } from "./welcome_sections.tsx";

/**
 * The home page: one area for all input, then examples, hashes, and commands for CI and local
 * tests. It is stateless, because the build prerenders it.
 */
export function Welcome({
  labs,
  served,
  chosen,
  origin,
  Copy,
  pasteBox,
  onLab,
  onExample,
  onScript,
  onTwoFiles,
}: {
  labs: readonly LabPreview[];
  served: readonly ServedPreview[];
  /** The id of the lab whose scenarios are shown. */
  chosen: string;
  /** The oracle's origin, for the curl commands. */
  origin: string;
  Copy: RenderCopy;
  /** Renders the input area. It is a prop because it has state. */
  pasteBox(lab: LabPreview | ServedPreview): ComponentChildren;
  onLab(id: string): void;
  onExample(): void;
  /** Saves the script that writes the dumps of all scenarios of the chosen lab. */
  onScript(): void;
  onTwoFiles(): void;
}) {
  const customLab = served.find(({ id }) => id === chosen);
  const lab = customLab ?? (labs.find(({ id }) => id === chosen) as LabPreview);
  const labNames = joinList(
    labs.map(({ name }) => formatInSentence(name)),
    "or",
  );
  return (
    <div class="welcome home">
      <h1>Find where your program goes wrong</h1>
      <p class="lead">
        Assay checks your {labNames} implementation against its own simulation, and reports the
        first wrong byte, its field and often the bug.
      </p>
      <p class="labs">
        {[...served, ...labs].map(({ id, name }) => (
          <button key={id} type="button" aria-pressed={id === chosen} onClick={() => onLab(id)}>
            {name}
          </button>
        ))}
      </p>
      {pasteBox(lab)}
      <p class="examples hint">
        Try an example: <ExampleLink onClick={onExample}>a ZAB with a bug</ExampleLink>, or{" "}
        <TwoFilesExample onClick={onTwoFiles} />.
      </p>
      <HashesSection {...{ lab, Copy }} />
      <CiSection {...{ lab, origin, Copy }} />
      <LocalSection {...{ lab, Copy, onScript }} />
    </div>
  );
}

/** A name in sentence case is a common noun, so it loses its capital letter in mid-sentence. */
function formatInSentence(labName: string): string {
  return /^[A-Z][^A-Z]* [^A-Z]+$/.test(labName) ? labName.toLowerCase() : labName;
}

/**
 * Returns the scenario to show if the URL has none: the first one in the `chosen` lab, or else in
 * the example's lab.
 */
export function initialSubject(labs: readonly LabPreview[], chosen?: string): Subject {
  const lab =
    labs.find(({ id, example }) => (chosen ? id === chosen : example !== null)) ?? labs[0];
  return defaultSubject(lab?.id ?? "", lab?.scenarios[0]?.id);
}

export function exampleOf(labs: readonly LabPreview[]): Subject {
  const first = initialSubject(labs);
  return { ...first, scenario: labs.find(({ id }) => id === first.lab)?.example ?? first.scenario };
}
