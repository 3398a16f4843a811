import type { Course, FixedLesson, LessonEvent } from "../parts/fixed_lesson.ts";
import { listed } from "../parts/narration.ts";
import { partsOf } from "../parts/reasons.ts";

/** This node is cut off in the ticks FROM <= tick < UNTIL. */
const [STALE, FROM, UNTIL] = [2, 380, 890];

/** A follower misses two entries, and stands for election before the leader reaches it again. */
export const lesson: FixedLesson = {
  title: "a vote refused and a log repaired",
  parameters: {
    seed: "4",
    nodes: "3",
    rounds: "1200",
    proposals: "0",
    outage: [0, 1]
      .flatMap((other) => [FROM, UNTIL, STALE, other, FROM, UNTIL, other, STALE])
      .join(),
    request: "300,400,450",
  },
  tick: 302,
  chapters: ["Cut off", "Refused vote", "New leader", "Log repair"],
  courseOf,
};

interface Sent {
  readonly from: number;
  readonly to: number;
  readonly term: number;
  readonly last_index: number;
  readonly last_term: number;
  readonly match: number;
  readonly entries: number;
  readonly prev: { readonly index: number };
}

function courseOf(events: readonly LessonEvent[]): Course {
  /** The indexes of the events of a kind after the one at `after`; with a node, only its own. */
  const all = (kind: string, after: number, node?: number) =>
    events.flatMap((one, i) =>
      i > after && one.kind === kind && (node === undefined || one.nodes[0] === node) ? i : [],
    );
  const first = (...wanted: Parameters<typeof all>) => all(...wanted)[0] as number;
  const sent = (at: number) => partsOf<Sent>(events[at]?.messages[0] ?? null);
  const stored = first("AppendReply", 0);
  const lost = events.findIndex(({ messages }) => messages[0]?.kind === "lost");
  const alone = first("timer", lost, STALE);
  const commit = all("AppendReply", lost).findLast((at) => at < alone) as number;
  const asks = all("RequestVote", alone, STALE).at(-1) as number;
  const timer = first("timer", asks);
  const refusals = all("RequestVoteReply", asks).filter((at) => at < timer);
  const elected = first("elected", timer);
  const answers = all("AppendReply", elected, STALE);
  const tries = all("AppendEntries", elected)
    .filter((at) => sent(at).to === STALE)
    .slice(0, answers.length);
  const indexes = tries.map((at) => sent(at).prev.index);
  const [old, request, repair] = [sent(stored), sent(asks), sent(tries.at(-1) as number)];
  const [longest, common] = [sent(commit).match, repair.prev.index];
  const chapters: (readonly [at: number, note?: string, next?: number | undefined])[][] = [
    [
      [stored, `Node ${old.to} leads term ${old.term}.`],
      [lost, `Node ${STALE} has been cut off since tick ${FROM}.`],
      [commit, `Node ${STALE} falls further behind.`],
      [alone, "Its term rises with each try, but its log doesn't grow."],
    ],
    [
      [asks, `Its links have worked again since tick ${UNTIL}.`],
      [first("Follower", asks)],
      ...refusals.map((at) => [at] as const),
    ],
    [
      [timer],
      [
        elected,
        `It assumes that all have its log: next_index is ${indexes[0]} for each follower. Here it counts entries, so it is one less than nextIndex in the Raft paper.`,
        indexes[0],
      ],
    ],
    tries.flatMap((at, i) => {
      const [index, next] = [indexes[i], indexes[i + 1]];
      const asked = `With next_index ${index}, node ${STALE} must have entry ${index} to accept it`;
      if (next === undefined) return [[at, `${asked}. It does, and catches up.`, index]];
      const lowers = `Node ${repair.from} lowers next_index from ${index} to ${next}, and tries again.`;
      return [
        [at, `${asked}.`, index],
        [answers[i] as number, lowers, next],
      ];
    }),
  ];
  const voters = listed(refusals.map((at) => sent(at).from).sort());
  return {
    beats: chapters.flatMap((own, chapter) =>
      own.map(([at, note = "", place]) => ({
        at,
        chapter,
        note,
        pointer: place === undefined ? undefined : { name: "next_index", node: STALE, place },
      })),
    ),
    recap: [
      `Node ${STALE} was cut off while the others committed up to entry ${longest}. Its log still ended with entry ${request.last_index} when it came back in term ${request.term}.`,
      `Its higher term made node ${old.to} step down, but won no vote: nodes ${voters} refused, because their logs were newer. A voter compares the terms of the last entries first, then the lengths.`,
      "That rule protects committed entries: a quorum has them, and every winner needs a vote from that quorum.",
      `Node ${repair.from} won term ${repair.term}. Its AppendEntries was refused ${tries.length - 1} times, so it lowered next_index from ${indexes[0]} to ${common}.`,
      `Both logs had entry ${common} with the same term, so node ${STALE} took the ${repair.entries} entries after it and caught up.`,
    ],
  };
}
