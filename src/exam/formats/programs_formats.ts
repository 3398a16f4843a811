import { chooseAnswers } from "../answer/choose_answer.ts";
import type { ProgramsExam } from "../exam.ts";
import { withExamAnswer } from "../text/with_exam_answer.ts";
import { renderGithub } from "./github.ts";
import { renderJunit } from "./junit.ts";
import { renderMarkdown } from "./markdown.ts";
import type { ReportFormatName } from "./media_types.ts";
import { renderProgramsHtml } from "./programs_html.ts";
import { renderProgramsText } from "./programs_text.ts";
import { renderSarif } from "./sarif.ts";
import { renderTap } from "./tap.ts";

export const PROGRAMS_FORMATS: Readonly<
  Record<ReportFormatName | "html", (value: ProgramsExam) => string>
> = {
  text: (value) => renderProgramsText(value),
  json(value) {
    const programs = value.programs.map((program) => ({
      ...program,
      exam: withExamAnswer(program.exam, value.programs),
    }));
    return `${JSON.stringify({ ...value, programs }, null, 2)}\n`;
  },
  markdown: (value) => renderMarkdown(chooseAnswers(value)),
  html: (value) => renderProgramsHtml(chooseAnswers(value)),
  junit: (value) => renderJunit(chooseAnswers(value)),
  sarif: (value) => renderSarif(chooseAnswers(value)),
  github: (value) => renderGithub(chooseAnswers(value)),
  tap: (value) => renderTap(chooseAnswers(value)),
};
