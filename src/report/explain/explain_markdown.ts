import type { Lab } from "../../labs/lab.ts";
import { fenced } from "../formats/markdown.ts";
import { visible } from "../words/visible.ts";
import type { ExplainAnswer, ExplainReport } from "./explain_schema.ts";
import { screenSections } from "./explain_screen.ts";
import { answerSections, explainSections, type Section } from "./explain_text.ts";

/** The page of `assay explain` as GitHub-flavoured Markdown: for a job summary. */
export function renderExplainMarkdown(lab: Lab, report: ExplainReport, isWhole: boolean): string {
  return markdown(isWhole ? explainSections(lab, report) : screenSections(lab, report));
}

/** The page of an answer alone. */
export function renderAnswerMarkdown(lab: Lab, answer: ExplainAnswer): string {
  return markdown(answerSections(lab, answer));
}

/** What a program printed stands in fences, longer than any run of backticks in it, and is no markup there. */
function markdown(sections: readonly Section[]): string {
  const blocks = sections.map(({ title, lines }, i) => {
    const text = lines.map(visible).join("\n");
    const heading = `${i === 0 ? "##" : "###"} ${escaped(visible(title))}`;
    return text === "" ? heading : `${heading}\n\n${fenced(text, "")}`;
  });
  return `${blocks.join("\n\n")}\n`;
}

function escaped(text: string): string {
  return text.replace(/[\\`*_{}[\]<>#|~]/g, "\\$&");
}
