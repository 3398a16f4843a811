import { EMPTY_STATE, fragmentOf } from "../../../report/page_url.ts";
import { recapOf } from "../../../report/runs/recap.ts";
import { CHAPTERS, type Lesson } from "../../model/lesson.ts";

/** Shows where the user is in the lesson. */
export function Chapters({ chapter, onLeave }: { chapter: number; onLeave(): void }) {
  return (
    <nav class="lesson" aria-label="The lesson">
      <ol>
        {CHAPTERS.map((name, i) => (
          <li key={name} aria-current={i === chapter ? "step" : undefined}>
            <b>{i + 1}</b> <span>{name}</span>
          </li>
        ))}
      </ol>
      <button type="button" class="quiet" onClick={onLeave}>
        Leave<span> the lesson</span>
      </button>
    </nav>
  );
}

export function Recap({ lesson }: { lesson: Lesson }) {
  return (
    <div class="recap">
      <ul>
        {recapOf(lesson.facts()).map((words) => (
          <li key={words}>{words}</li>
        ))}
      </ul>
      <p>
        Press <b>Play</b> to go on with this run, and cut any link you like. Or{" "}
        <a href={fragmentOf({ ...EMPTY_STATE, tab: "verify" })}>check your own dump</a>.
      </p>
    </div>
  );
}
