import type { MessageArrival } from "./events.ts";

/** The members of an event that a lesson reads. */
export interface LessonEvent {
  readonly step: number;
  readonly kind: string;
  readonly nodes: readonly number[];
  readonly messages: readonly MessageArrival[];
}

/** A named mark at a place of a node's log. */
export interface Pointer {
  readonly name: string;
  readonly node: number;
  readonly place: number;
}

/** The events that a lesson shows, in their order, and what to remember of them. */
export interface Course {
  /** `at` is the index of an event, and `note` follows its sentence. */
  readonly beats: readonly {
    at: number;
    chapter: number;
    note: string;
    pointer?: Pointer | undefined;
  }[];
  readonly recap: readonly string[];
}

/** A lesson that plays a fixed run by itself. */
export interface FixedLesson {
  /** What it shows, to follow "See". */
  readonly title: string;
  /** As in `Scenario.query`. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The step of its first event. */
  readonly tick: number;
  /** Without the recap. */
  readonly chapters: readonly string[];
  courseOf(events: readonly LessonEvent[]): Course;
}

/** Whether these are the parameters of a lesson's run, and no others. */
export function isRunOf(
  { parameters }: Pick<FixedLesson, "parameters">,
  given: readonly (readonly [name: string, text: string])[],
): boolean {
  const isSame = given.every(([name, text]) => parameters[name] === text);
  return isSame && given.length === Object.keys(parameters).length;
}
