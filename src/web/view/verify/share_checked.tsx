import type { ComponentChildren } from "preact";
import { LIMITS } from "../../../limits.ts";
import { linkedFinding } from "../../../report/diagnosis/linked_finding.ts";
import { pageUrl } from "../../../report/page_link.ts";
import { EMPTY_STATE, fragmentOf, type PageState, type Subject } from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import { parametersInWords, renderText } from "../../../report/text.ts";
import { ask } from "../../engine/client.ts";
import type { HeldListing, ToldListing, Verified } from "../../engine/protocol.ts";
import { dumpCauses, runnableIn } from "../../model/dump_causes.ts";
import { IS_LOCAL } from "../parts/copy.tsx";
import type { HeldDump } from "../parts/props.ts";
import { Share } from "../parts/share.tsx";

/** How many characters of the parameters a file name may have. */
const NAME_LENGTH = 60;

/** The subject and the address of a checked submission. */
interface Checked {
  /** Null if it is unknown which run the submission is from. */
  readonly subject: Subject | null;
  readonly state: PageState;
  /** Whether the submission doesn't fit into a link. */
  readonly isTooLarge: boolean;
}

/** The link to a verdict on a dump or a hash. */
export function linkOfChecked(
  { subject, state: { files, at } }: Pick<Checked, "subject" | "state">,
  held: HeldDump | null,
  report: Report,
): string {
  if (files !== null) return addressOf({ ...EMPTY_STATE, subject, files, at });
  if (subject === null) {
    const dump = held !== null && isShort(held) ? held.dump : null;
    return addressOf({ ...EMPTY_STATE, sha256: report.actual.sha256, dump });
  }
  return pageUrl(location.origin, subject, {
    sha256: report.actual.sha256,
    dump: held?.dump ?? null,
    finding: linkedFinding(report.first_divergence),
    at,
  });
}

export function ShareDump({
  held,
  verified: { report, sides, expected },
  link,
  complete,
  children,
  ...checked
}: Checked & {
  held: HeldDump | null;
  verified: Verified;
  link: string;
  /** The report after the search for causes. */
  complete(): Promise<Report>;
  /** More buttons. */
  children?: ComponentChildren;
}) {
  const holds = heldInWords(held, checked);
  const { lab, scenario } = report;
  const run = scenario ?? parametersInWords(report);
  const html = async () => {
    const [found, { htmlOfReport }, { savedDumps }] = await Promise.all([
      complete(),
      import("../../../report/formats/html.ts"),
      import("../../model/saved_dumps.ts"),
    ]);
    const files = [
      { name: "expected.bin", bytes: expected },
      ...(held === null ? [] : [{ name: held.name, bytes: held.dump }]),
    ];
    const title = scenario === null ? `${lab}, ${run}` : `${lab}/${scenario}`;
    const departure = await departureInWords(found, checked.subject);
    return htmlOfReport(found, title, savedDumps(files, sides, departure));
  };
  return (
    <Share
      link={holds === null ? null : link}
      holds={holds ?? ""}
      name={`${lab}-${run.slice(0, NAME_LENGTH).replace(/[^\w=-]+/g, "-")}-report`}
      // Without a known run, the report may be for the wrong scenario.
      report={checked.subject === null ? null : html}
      text={async () => renderText(await complete())}
    >
      {children}
    </Share>
  );
}

/** Where the run with the likeliest cause first goes wrong: `Tick 360: Node 1 …`; null if that can't be shown. */
async function departureInWords(
  { diagnosis, actual, step_name = "step" }: Report,
  subject: Subject | null,
): Promise<string | null> {
  const [cause] = diagnosis === null ? [] : dumpCauses(diagnosis);
  const bug = cause === undefined ? null : runnableIn(cause.finding);
  if (bug === null || subject === null) return null;
  const { step, sentence } = await ask("departure", { subject, bug, sha256: actual.sha256 });
  return step === null || sentence === null ? null : `${step_name} ${step}: ${sentence}`;
}

/** What the link holds; null until that is known. */
function heldInWords(held: HeldDump | null, { state, isTooLarge }: Checked): string | null {
  if (held === null) return "only the hash";
  if (isShort(held) || state.files !== null) return "your dump";
  return isTooLarge ? "only the hash and the first difference" : null;
}

export function ShareListing({
  listing,
  told: { verdict, sentence, report },
  ...checked
}: Checked & { listing: HeldListing; told: ToldListing }) {
  const { subject, state, isTooLarge } = checked;
  const { files } = state;
  const link = files === null ? null : addressOf({ ...EMPTY_STATE, subject, files });
  const html = async () => {
    const { htmlOfListing } = await import("../../../report/formats/html.ts");
    const page = IS_LOCAL ? null : link;
    return htmlOfListing({ verdict, sentence, text: report, page }, listing.name);
  };
  return (
    <Share
      link={link}
      holds={isTooLarge ? "Your listing is too large for a link." : "your listing"}
      name={`${subject?.lab}-listing-report`}
      report={html}
      text={async () => report}
    />
  );
}

function isShort({ dump }: HeldDump): boolean {
  return dump.length <= LIMITS.linked_dump_bytes;
}

function addressOf(state: PageState): string {
  return `${location.origin}/${fragmentOf(state)}`;
}
