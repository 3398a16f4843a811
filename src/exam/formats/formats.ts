import { chooseAnswer } from "../answer/choose_answer.ts";
import type { Exam } from "../exam.ts";
import { renderExamText } from "../text/exam_text.ts";
import { withExamAnswer } from "../text/with_exam_answer.ts";
import { renderGithub } from "./github.ts";
import { renderJunit } from "./junit.ts";
import { renderMarkdown } from "./markdown.ts";
import { MEDIA_TYPES, type ReportFormatName } from "./media_types.ts";
import { renderSarif } from "./sarif.ts";
import { renderTap } from "./tap.ts";

export interface ReportFormat {
  readonly mediaType: string;
  /** The result ends with a newline. */
  render(exam: Exam): string;
}

export const REPORT_FORMATS = {
  text: { mediaType: MEDIA_TYPES.text, render: renderExamText },
  json: {
    mediaType: MEDIA_TYPES.json,
    render: (exam) => `${JSON.stringify(withExamAnswer(exam), null, 2)}\n`,
  },
  markdown: {
    mediaType: MEDIA_TYPES.markdown,
    render: (exam) => renderMarkdown([chooseAnswer(exam)]),
  },
  junit: { mediaType: MEDIA_TYPES.junit, render: (exam) => renderJunit([chooseAnswer(exam)]) },
  sarif: { mediaType: MEDIA_TYPES.sarif, render: (exam) => renderSarif([chooseAnswer(exam)]) },
  github: { mediaType: MEDIA_TYPES.github, render: (exam) => renderGithub([chooseAnswer(exam)]) },
  tap: { mediaType: MEDIA_TYPES.tap, render: (exam) => renderTap([chooseAnswer(exam)]) },
} as const satisfies Readonly<Record<ReportFormatName, ReportFormat>>;
