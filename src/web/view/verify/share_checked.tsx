import type { ComponentChildren } from "preact";
import { LIMITS } from "../../../base/limits.ts";
import { answerOf, isExplained, NO_ANSWER } from "../../../report/answer.ts";
import { blocksOf, nextBlocks, whyBlocks } from "../../../report/blocks.ts";
import { circumstanceBlocks, scenarioAsKnown } from "../../../report/diagnosis/dump_answer.ts";
import { renderVerdict } from "../../../report/exam/verdict_text.ts";
import { linkedFinding, pageUrl } from "../../../report/page_link.ts";
import {
  EMPTY_STATE,
  fragmentOf,
  guessIn,
  type PageState,
  type Subject,
} from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import { parametersInWords, reportBlocks } from "../../../report/text.ts";
import { type Block, block, textOf } from "../../../report/words/block.ts";
import type { Explained, HeldListing, ToldListing, Verified } from "../../engine/protocol.ts";
import { IS_LOCAL } from "../parts/copy.tsx";
import type { HeldDump } from "../parts/props.ts";
import { ruleOfCause } from "../parts/read_rule.tsx";
import { Share, withLink } from "../parts/share.tsx";
import { type Diagnosed, nextOf } from "./next_step.tsx";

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
  { subject, state: { files, at, guess, beside } }: Pick<Checked, "subject" | "state">,
  held: HeldDump | null,
  report: Report,
): string {
  if (files !== null) return addressOf({ ...EMPTY_STATE, subject, files, at, guess, beside });
  if (subject === null) {
    const dump = held !== null && isShort(held) ? held.dump : null;
    return addressOf({ ...EMPTY_STATE, sha256: report.actual.sha256, dump });
  }
  return pageUrl(location.origin, subject, {
    sha256: report.actual.sha256,
    dump: held?.dump ?? null,
    finding: linkedFinding(report.first_divergence),
    at,
    guess,
    beside,
  });
}

export function ShareDump({
  held,
  verified: { report, sides, expected, isImpossible },
  lab: summary,
  link,
  explained,
  together,
  children,
  ...checked
}: Checked &
  Pick<Diagnosed, "lab" | "together"> & {
    held: HeldDump | null;
    verified: Verified;
    link: string;
    /** The report after the search for causes. */
    explained: Promise<Explained>;
    /** More buttons. */
    children?: ComponentChildren;
  }) {
  const holds = heldInWords(held, checked);
  const { lab, scenario } = report;
  const run = scenario ?? parametersInWords(report);
  const guess = guessIn(checked.state);
  const named = scenarioAsKnown(scenario, guess);
  const complete = async () => withLink((await explained).report, link);
  const circumstances = async () => ({ guess, ofSet: (await explained).ofSet });
  const answerTo = async (found: Report) => {
    const [{ subject }, { elsewhere }] = [checked, await explained];
    if (subject === null || found.verdict === "match") return null;
    return shownBlocks({ report: found, subject, lab: summary, elsewhere, together }, isImpossible);
  };
  const text = async () => {
    const found = await complete();
    const answer = await answerTo(found);
    const groups =
      answer === null ? reportBlocks(found) : [answer, ...reportBlocks(found, NO_ANSWER)];
    const below = textOf([circumstanceBlocks(await circumstances()), ...groups]);
    return renderVerdict({ ...found, scenario: named }) + below;
  };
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
    const title = named === null ? `${lab}, ${run}` : `${lab}/${named}`;
    const dumps = savedDumps(files, sides, await answerTo(found));
    return htmlOfReport(found, title, dumps, await circumstances());
  };
  return (
    <Share
      link={holds === null ? null : link}
      holds={holds ?? ""}
      name={`${lab}-${run.slice(0, NAME_LENGTH).replace(/[^\w=-]+/g, "-")}-report`}
      // Without a known run, the report may be for the wrong scenario.
      report={checked.subject === null ? null : html}
      text={text}
    >
      {children}
    </Share>
  );
}

/** All that the page says below the verdict. */
async function shownBlocks(all: Diagnosed, isImpossible: boolean): Promise<Block[]> {
  const answer = answerOf(all.report, isImpossible);
  if (isImpossible && !isExplained(answer)) return whyBlocks(answer);
  const finding = answer.causes[0]?.findings[0];
  const rule = finding && (await ruleOfCause(all.lab.id, finding));
  const quote = rule?.paragraphs.map(({ text }) => text) ?? [];
  return [
    ...whyBlocks(answer),
    { ...block("rule", rule?.section, rule?.lead, ...quote), isDetail: true },
    ...nextBlocks(nextOf(all)),
  ];
}

/** What the link holds; null until that is known. */
function heldInWords(held: HeldDump | null, { state, isTooLarge }: Checked): string | null {
  if (held === null) return "only the hash";
  if (isShort(held) || state.files !== null) return "your dump";
  return isTooLarge ? "only the hash and the first difference" : null;
}

export function ShareListing({
  listing,
  told: { verdict, sentence, report, rows, causes },
  ...checked
}: Checked & { listing: HeldListing; told: ToldListing }) {
  const { subject, state, isTooLarge } = checked;
  const guess = guessIn(state);
  // The report on digests has its causes already.
  const isListed = listing.of === "events" || !isExplained({ causes });
  const beside = textOf([
    circumstanceBlocks({ guess, ofSet: null }),
    isListed ? blocksOf({ ...NO_ANSWER, causes }) : [],
  ]);
  const below = report.indexOf("\n") + 1;
  const text = report.slice(0, below) + beside + report.slice(below);
  const { files } = state;
  const link = files === null ? null : addressOf({ ...EMPTY_STATE, subject, files, guess });
  const html = async () => {
    const { htmlOfListing } = await import("../../../report/formats/html.ts");
    const page = IS_LOCAL ? null : link;
    const ofEvent = rows.filter((row) => row.isSection).map((row) => row.text);
    const sections = [...ofEvent, causes[0]?.findings[0]?.changes[0]?.section ?? null];
    return htmlOfListing({ verdict, sentence, text, page, sections }, listing.name);
  };
  return (
    <Share
      link={link}
      holds={isTooLarge ? "Your listing is too large for a link." : "your listing"}
      name={`${subject?.lab}-listing-report`}
      report={html}
      text={async () => text}
    />
  );
}

function isShort({ dump }: HeldDump): boolean {
  return dump.length <= LIMITS.linked_dump_bytes;
}

function addressOf(state: PageState): string {
  return `${location.origin}/${fragmentOf(state)}`;
}
