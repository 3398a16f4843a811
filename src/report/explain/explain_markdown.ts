import type { Lab } from "../../labs/lab.ts";
import { fenced } from "../formats/markdown.ts";
import { renderBlocks } from "../words/block.ts";
import { paragraphs } from "../words/labelled.ts";
import { visible } from "../words/visible.ts";
import type { ExplainReport, ExplainResponse } from "./explain_schema.ts";
import { explainScreen, responseScreen, type Screen } from "./explain_text.ts";

/** The report of `assay explain` as GitHub-flavoured Markdown: for a job summary. */
export function renderExplainMarkdown(lab: Lab, report: ExplainReport, isDetailed = false): string {
  return markdown(explainScreen(lab, report), isDetailed);
}

/** The API's `explain` response as Markdown. */
export function renderResponseMarkdown(
  lab: Lab,
  answer: ExplainResponse,
  isDetailed = false,
  origin?: string,
): string {
  return markdown(responseScreen(lab, answer, origin), isDetailed);
}

/** Puts the body in a code fence, so that a program's output is never read as markup. */
function markdown({ title, groups }: Screen, isDetailed: boolean): string {
  const text = paragraphs(groups.map((blocks) => renderBlocks(blocks, { isDetailed }))).trimEnd();
  const heading = `## ${escaped(visible(title))}\n`;
  return text === "" ? heading : `${heading}\n${fenced(text, "")}\n`;
}

function escaped(text: string): string {
  return text.replace(/[\\`*_{}[\]<>#|~]/g, "\\$&");
}
