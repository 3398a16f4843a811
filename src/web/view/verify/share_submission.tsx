import type { ComponentChildren } from "preact";
import { ruleOfSection } from "../../../labs/parts/rule_id.ts";
import { renderVerdict } from "../../../report/dump/verdict_text.ts";
import { linkedFinding, pageUrl } from "../../../report/links/page_link.ts";
import type { PageState } from "../../../report/links/page_url.ts";
import { describeGuess } from "../../../report/runs/scenario_messages.ts";
import type { Report } from "../../../report/schema.ts";
import {
  describeParameters,
  submissionBlocks,
  summarizeWithNextStep,
} from "../../../report/text.ts";
import { type Block, block, renderParagraphs } from "../../../report/text_parts/block.ts";
import type { RunLogFile, RunLogReport, VerifyResult } from "../../engine/protocol.ts";
import { addressOf, IS_LOCAL } from "../parts/copy.tsx";
import { useRun, useSession } from "../parts/session.ts";
import { Share, withLink } from "../parts/share.tsx";

/** The most characters of a run's parameters to put in a file name. */
const MAX_NAME_LENGTH = 60;

/** Builds a link to the verdict on a dump or hash. `holds` says what it contains. */
export function useVerdictLink({ actual: { sha256 }, first_divergence }: Report) {
  const { subject } = useRun();
  const { page, check } = useSession();
  const { dump, files, at, guess, beside } = page;
  if ((dump ?? files) !== null) {
    const url = addressOf({ subject, dump, files, at, guess, beside });
    return { url, holds: "your dump" };
  }
  const finding = linkedFinding(first_divergence);
  return {
    url: pageUrl(location.origin, subject, { sha256, dump, finding, at, guess, beside }),
    holds: `only the hash${check.dump !== null && finding !== null ? " and the first difference" : ""}`,
  };
}

export function ShareDump({
  report,
  sides,
  expected,
  children,
}: VerifyResult & { children: ComponentChildren }) {
  const { page, check } = useSession();
  const held = check.dump;
  const { dumpSetNote, isDiagnosing } = check.ofDump;
  const link = useVerdictLink(report);
  const { lab, scenario } = report;
  const run = scenario ?? describeParameters(report);
  const { guess } = page;
  const named = guess === null ? scenario : `${guess.id} (guessed)`;
  const sharedReport = withLink(report, link.url);
  const beside = [guessBlock(page), block("note", dumpSetNote)];
  const summarize = () => summarizeWithNextStep(report, { isWeb: true });
  const text = () => {
    const answer = summarize();
    const below = renderParagraphs([
      beside,
      ...submissionBlocks(sharedReport, answer, { isWeb: true }),
    ]);
    // The scenario's name already marks a guess.
    return renderVerdict({ ...sharedReport, scenario: named, guess: undefined }) + below;
  };
  const html = async () => {
    const answer = summarize();
    const [{ htmlOfReport }, { savedDumps }, { quoteOfCause }] = await Promise.all([
      import("../../../exam/formats/html.ts"),
      import("../../model/saved_dumps.ts"),
      import("../../../report/diagnosis/rule_quote.ts"),
    ]);
    const files = [{ name: "expected.bin", bytes: expected }, ...(held === null ? [] : [held])];
    const title = named === null ? `${lab}, ${run}` : `${lab}/${named}`;
    const finding = answer.isAmbiguous ? undefined : answer.causes[0]?.findings[0];
    const rule = finding === undefined ? null : quoteOfCause(lab, finding);
    const dumps = savedDumps(files, sides, { notes: beside, embedsFiles: true });
    return htmlOfReport({ ...sharedReport, scenario: named }, title, dumps, { ...answer, rule });
  };
  return (
    <Share
      link={link.url}
      holds={link.holds}
      name={`${lab}-${run.slice(0, MAX_NAME_LENGTH).replace(/[^\w=-]+/g, "-")}-report`}
      report={html}
      {...{ text, isDiagnosing }}
    >
      {children}
    </Share>
  );
}

function guessBlock({ guess }: PageState): Block {
  return block("scenario", guess && describeGuess(guess));
}

export function ShareRunLog({ runLog, reported }: { runLog: RunLogFile; reported: RunLogReport }) {
  const { verdict, sentence, report, blocks, answer } = reported;
  const { subject } = useRun();
  const { page: state, check } = useSession();
  const { guess, files } = state;
  const beside = renderParagraphs([[guessBlock(state)]]);
  const below = report.indexOf("\n") + 1;
  const text = report.slice(0, below) + beside + report.slice(below);
  const link = files === null ? null : addressOf({ subject, files, guess });
  const html = async () => {
    const { htmlOfRunLog } = await import("../../../exam/formats/html.ts");
    const page = IS_LOCAL ? null : link;
    const eventSection = blocks.find(({ label }) => label === "rule")?.lines[0] ?? "";
    const rules = [ruleOfSection(eventSection), answer.causes[0]?.rule ?? null];
    return htmlOfRunLog({ verdict, sentence, text, page, rules }, runLog.name);
  };
  return (
    <Share
      link={link}
      holds={link === null ? "Your file is too large for a link." : "your file"}
      name={`${subject.lab}-${runLog.of}-report`}
      report={html}
      text={() => text}
      isDiagnosing={check.ofLog.isDiagnosing}
    />
  );
}
