import type { ComponentChild } from "preact";
import { runnableBugId } from "../../../report/diagnosis/findings.ts";
import { fragmentOf } from "../../../report/links/page_url.ts";
import { isExplained } from "../../../report/report_summary.ts";
import { CHECK_COMMAND, suggestDigestsUpload } from "../../../report/suggested_steps.ts";
import { selectBlocks } from "../../../report/text_parts/block.ts";
import type { RunLogFile, RunLogReport } from "../../engine/protocol.ts";
import { withPlaceholder } from "../../model/dump_script.ts";
import { scenarioNamed } from "../../model/named_scenario.ts";
import { RuleQuote } from "../parts/read_rule.tsx";
import { SectionLink } from "../parts/rule_text.tsx";
import { useRun, useSession } from "../parts/session.ts";
import { CauseReplay } from "./cause_replay.tsx";
import { Causes } from "./causes.tsx";
import { NextStep } from "./next_step.tsx";
import { Rows, VerdictHeading } from "./report.tsx";
import { DumpScriptHint, useDumpSet } from "./several_dumps.tsx";
import { ShareRunLog } from "./share_submission.tsx";

/** Shows the result for digests or an event log: the first wrong line, its cause and details. */
export function RunLogResult({
  runLog,
  reported,
  question,
}: {
  runLog: RunLogFile;
  reported: RunLogReport;
  question: ComponentChild;
}) {
  const { lab, subject } = useRun();
  const { isDiagnosing } = useSession().check.ofLog;
  const isDumpWrong = useDumpSet().shown?.isCorrect === false;
  const { verdict, sentence, tick, answer, blocks, divergence = null } = reported;
  const finding = answer.causes[0]?.findings[0] ?? null;
  const bug = finding && runnableBugId(finding);
  const isUnexplained = !isDiagnosing && !isExplained(answer);
  const rows = selectBlocks(blocks, true).flatMap(({ label, lines }) =>
    lines.map(
      (line, i) =>
        [
          i === 0 ? label : "",
          label === "rule" || label === "shows in" ? (
            <SectionLink key={line} section={line} />
          ) : (
            line
          ),
        ] as const,
    ),
  );
  const rest = <Rows kind="note events" rows={rows} />;
  const command = scenarioNamed(lab, subject.scenario)?.command;
  // The next step if the log matches but the dump is wrong. Events don't show every value, so
  // suggest digests. If the digests match too, only the dump file can be wrong.
  const afterMatch =
    runLog.of === "events" && command
      ? suggestDigestsUpload(withPlaceholder(lab, command), lab.step_name)
      : CHECK_COMMAND;
  return (
    <>
      <VerdictHeading verdict={verdict}>{sentence}</VerdictHeading>
      <div class="note meaning">
        {divergence !== null && <p>{divergence.sentence}</p>}
        {question}
      </div>
      {tick === null ? (
        rest
      ) : (
        <div class="why" aria-busy={isDiagnosing}>
          <div>
            <Causes answer={answer} isWorking={isDiagnosing} />
            {isUnexplained &&
              divergence?.rules.map((rule) => (
                <details key={rule.id} class="read-rule" open>
                  <summary>The rule</summary>
                  <RuleQuote rule={rule} />
                </details>
              ))}
          </div>
          <div>
            <NextStep next={answer.next}>
              {answer.next?.scenario !== undefined && <DumpScriptHint />}
            </NextStep>
            {bug === null && !isDiagnosing && (
              <p>
                <a class="button primary" href={fragmentOf({ tab: "explore", subject, tick })}>
                  See the correct run at {lab.step_name} {tick}
                </a>
              </p>
            )}
          </div>
        </div>
      )}
      {tick !== null && (
        <details class="note" open={isUnexplained && divergence === null}>
          <summary>The wrong lines, compared with the correct run</summary>
          {rest}
        </details>
      )}
      {bug !== null && <CauseReplay key={bug} input={{ subject, bug, sha256: null }} />}
      {verdict === "match" && isDumpWrong && <NextStep next={afterMatch} />}
      <ShareRunLog {...{ runLog, reported }} />
    </>
  );
}
