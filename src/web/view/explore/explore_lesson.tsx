import { EMPTY_STATE, fragmentOf } from "../../../report/page_url.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import type { Lesson, Start } from "../../model/lesson.ts";

/** Shows where the user is in the lesson, and leads to the chapters that can be reached. */
export function Chapters(props: {
  lesson: Lesson;
  chapter: number;
  onStart(start: Start, isRecap: boolean): void;
  onLeave(): void;
}) {
  const {
    lesson: { chapters, starts },
    chapter,
    onStart,
    onLeave,
  } = props;
  return (
    <nav class="lesson" aria-label="The lesson">
      <ol>
        {[...chapters, "Recap"].map((name, i) => (
          <li key={name} aria-current={i === chapter ? "step" : undefined}>
            <button
              type="button"
              disabled={starts[i] === undefined}
              onClick={() => onStart(starts[i] as Start, i === chapters.length)}
            >
              <b>{i + 1}</b> <span>{name}</span>
            </button>
          </li>
        ))}
      </ol>
      <button type="button" class="quiet" onClick={onLeave}>
        Leave<span> the lesson</span>
      </button>
    </nav>
  );
}

/** Starts the lab's fixed lesson, if it has one. */
export function NextLesson({ lab: { id, lesson }, lead }: { lab: LabSummary; lead: string }) {
  if (lesson === null) return null;
  const { parameters, tick, title } = lesson;
  const subject = { lab: id, scenario: null, parameters, after: null };
  return (
    <p class="next-lesson">
      {lead}:{" "}
      <a href={fragmentOf({ ...EMPTY_STATE, tab: "explore", subject, tick, play: true })}>
        See {title}
      </a>
    </p>
  );
}

export function Recap({ lesson, lab }: { lesson: Lesson; lab: LabSummary }) {
  return (
    <div class="recap">
      <ul>
        {lesson.recap().map((words) => (
          <li key={words}>{words}</li>
        ))}
      </ul>
      {lesson.old !== null && <NextLesson lab={lab} lead="Next lesson" />}
      <p>
        Press <b>Play</b> to go on with this run, and cut any link you like. Or{" "}
        <a href={fragmentOf({ ...EMPTY_STATE, tab: "verify" })}>check your own dump</a>.
      </p>
    </div>
  );
}
