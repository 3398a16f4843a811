import type { Lab } from "../../labs/lab.ts";
import { renderBlocks } from "../../report/text_parts/block.ts";
import { paragraphs } from "../../report/text_parts/labelled.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { ExplainResponse } from "../explain_schema.ts";
import { fenced } from "../formats/markdown.ts";
import { layOutResponse } from "./response_text.ts";

export function renderResponseMarkdown(
  lab: Lab,
  answer: ExplainResponse,
  isDetailed = false,
  origin?: string,
): string {
  const { title, groups } = layOutResponse(lab, answer, origin);
  const text = paragraphs(groups.map((blocks) => renderBlocks(blocks, { isDetailed })));
  return renderExplainMarkdown({ title, text });
}

/** Puts the text in a code fence, so that a program's output is never read as markup. */
export function renderExplainMarkdown({ title, text }: { title: string; text: string }): string {
  const escaped = visible(title).replace(/[\\`*_{}[\]<>#|~]/g, "\\$&");
  const heading = `## ${escaped}\n`;
  return text === "" ? heading : `${heading}\n${fenced(text.trimEnd(), "")}\n`;
}
