import { compareDottedNumbers } from "../../base/text/dotted_numbers.ts";
import { nounWithIdsOrCount } from "../../base/text/lists.ts";
import { capitalise } from "../../base/text/sentences.ts";
import { LONGEST_DELAY } from "../kernel/message_queue.ts";
import type { Episode } from "../parts/narration.ts";
import type { ElectionContext } from "./cluster_narration.ts";

export interface CandidacyTexts {
  /** The word for an election's number: `term` or `ballot`. */
  readonly noun: string;
  /** The lab's word for a node's support of a candidate: `vote` or `promise`. */
  readonly support: string;
}

/** One node's attempt to become the leader in one term or ballot. */
export interface Candidacy {
  readonly node: number;
  readonly number: string;
  readonly from: number;
  /** The tick in which the candidacy ends, or the run's length if it never does. */
  until: number;
  readonly supporters: Set<number>;
  /** The number of granted votes that the network lost. */
  lostSupport: number;
  refusals: number;
  lostRequests: number;
  end: "won" | "timer" | "stepped down" | "run over";
  /** The term or ballot that made the candidate step down, if it did. */
  reported: string | null;
}

/** All candidacies in the same term or ballot. */
interface Election {
  readonly number: string;
  readonly candidacies: readonly Candidacy[];
  readonly winner: Candidacy | null;
  /** Why the election has no winner; null if it has one. */
  readonly failure: { readonly kind: string; readonly words: string } | null;
}

/** This many consecutive elections that fail for the same reason are merged into one episode. */
const MIN_FOLDED_ELECTIONS = 3;
/** The longest time for a request and its reply, in ticks. */
const ROUND_TRIP_TICKS = 2 * LONGEST_DELAY + 1;

/** Turns candidacies into election episodes, ordered by term or ballot. */
export function describeElections(
  texts: CandidacyTexts,
  context: ElectionContext,
  candidacies: readonly Candidacy[],
): Episode[] {
  const describer = new ElectionDescriber(texts, context);
  const byNumber = Map.groupBy(candidacies, ({ number }) => number);
  const elections = [...byNumber]
    .sort(([a], [b]) => compareDottedNumbers(a, b))
    .map(([number, rivals]) => describer.electionOf(number, rivals));
  const episodes: Episode[] = [];
  for (let i = 0; i < elections.length;) {
    const { failure } = elections[i] as Election;
    let end = i + 1;
    while (failure !== null && elections[end]?.failure?.kind === failure.kind) end++;
    const streak = elections.slice(i, end);
    if (streak.length >= MIN_FOLDED_ELECTIONS) episodes.push(describer.foldedEpisode(streak));
    else episodes.push(...streak.map((election) => describer.episode(election)));
    i = end;
  }
  return episodes;
}

class ElectionDescriber {
  private readonly texts: CandidacyTexts;
  private readonly context: ElectionContext;

  constructor(texts: CandidacyTexts, context: ElectionContext) {
    this.texts = texts;
    this.context = context;
  }

  electionOf(number: string, candidacies: readonly Candidacy[]): Election {
    const winner = candidacies.find(({ end }) => end === "won") ?? null;
    const failure = winner === null ? this.failureOf(candidacies) : null;
    return { number, candidacies, winner, failure };
  }

  private failureOf(candidacies: readonly Candidacy[]): NonNullable<Election["failure"]> {
    const { nodes } = this.context;
    const { noun, support } = this.texts;
    const [first] = candidacies as readonly [Candidacy];
    const majority = Math.floor(nodes / 2) + 1;
    if (
      candidacies.some(
        ({ end, from, until }) => end === "run over" && until - from < ROUND_TRIP_TICKS,
      )
    ) {
      return { kind: "run over", words: "the run ends first" };
    }
    if (candidacies.every(({ lostRequests }) => lostRequests === nodes - 1)) {
      const isIsolated = candidacies.length === 1 && this.isIsolated(candidacies);
      return {
        kind: "requests",
        words: isIsolated ? `node ${first.node} is cut off` : `all ${support} requests are lost`,
      };
    }
    if (candidacies.every(({ refusals }) => nodes - refusals < majority)) {
      return candidacies.length > 1
        ? { kind: "split", words: `the ${support}s are split` }
        : { kind: "refused", words: `too many nodes reject node ${first.node}` };
    }
    const last = candidacies.findLast(({ reported }) => reported !== null);
    const learns = last?.reported != null && {
      kind: "told",
      words: `node ${last.node} learns of ${noun} ${last.reported}`,
    };
    // Blame the higher term or ballot only if it came before the replies could have arrived.
    if (learns && last.until - last.from < ROUND_TRIP_TICKS) return learns;
    const unheard = candidacies.find((candidacy) => candidacy.lostSupport > 0);
    if (unheard !== undefined) {
      return { kind: "answers", words: `${support}s for node ${unheard.node} are lost` };
    }
    const { refusals, supporters } = first;
    // Blame the rejections if those votes would have completed a majority.
    if (candidacies.length === 1 && 1 + supporters.size + refusals >= majority) {
      return { kind: "refused", words: `too many nodes reject node ${first.node}` };
    }
    if (candidacies.some(({ lostRequests }) => lostRequests > 0)) {
      return { kind: "requests", words: `${support} requests are lost` };
    }
    if (learns) return learns;
    return { kind: "few", words: `node ${first.node} gets too few ${support}s` };
  }

  episode({ number, candidacies, winner, failure }: Election): Episode {
    const { noun, support } = this.texts;
    const name = `${capitalise(noun)} ${number}`;
    if (winner === null) {
      return {
        kind: "election",
        from: Math.min(...candidacies.map(({ from }) => from)),
        until: endTickOf(candidacies),
        nodes: nodesOf(candidacies),
        title: `${name}: no winner, because ${failure?.words}`,
        sentences: [describeStart(candidacies)],
      };
    }
    // Keep only candidacies that overlap the winner's: an isolated node may reach the same term or
    // ballot much earlier or later.
    const together = candidacies.filter(
      ({ from, until }) => from <= winner.until && until >= winner.from,
    );
    const { node, until, supporters } = winner;
    const has = `${1 + supporters.size} of ${this.context.nodes} ${support}s`;
    return {
      kind: "election",
      from: Math.min(...together.map(({ from }) => from)),
      until: until + 1,
      nodes: nodesOf(candidacies),
      title: `${name}: node ${node} is elected`,
      sentences: [
        describeStart(together),
        `Node ${node} has ${has} in tick ${until} and becomes leader.`,
      ],
    };
  }

  /** Merges consecutive failed elections into one episode. */
  foldedEpisode(streak: readonly Election[]): Episode {
    const { noun } = this.texts;
    const all = streak.flatMap(({ candidacies }) => candidacies).sort((a, b) => a.from - b.from);
    const first = all[0] as Candidacy;
    const nodes = nodesOf(all);
    const numbers = `${noun}s ${streak[0]?.number} to ${streak.at(-1)?.number}`;
    const who = nounWithIdsOrCount("node", nodes);
    const [starts, wins] = nodes.length === 1 ? ["starts", "wins"] : ["start", "win"];
    const isIsolated = nodes.length === 1 && this.isIsolated(all);
    const title = isIsolated
      ? `${who} is cut off and starts ${all.length} elections`
      : `${who} ${starts} ${all.length} elections and never ${wins}`;
    return {
      kind: "election",
      from: first.from,
      until: endTickOf(all),
      nodes,
      title: `${capitalise(numbers)}: ${title}`,
      sentences: [
        describeStart(all),
        `${capitalise(noun)} ${streak[0]?.number} has no winner: ${streak[0]?.failure?.words}.`,
      ],
    };
  }

  /** Whether the node is cut off from the first to the last of its candidacies. */
  private isIsolated(candidacies: readonly Candidacy[]): boolean {
    const [first, last] = [candidacies[0] as Candidacy, candidacies.at(-1) as Candidacy];
    const { cuts, nodes } = this.context;
    return cuts.isIsolated(first.node, nodes, first.from + 1, last.from + 2);
  }
}

/** Describes the timeout that starts the earliest candidacy. */
function describeStart(candidacies: readonly Candidacy[]): string {
  const { node, from } = candidacies.reduce((first, candidacy) =>
    candidacy.from < first.from ? candidacy : first,
  );
  return `Node ${node}'s election timer expires in tick ${from}.`;
}

function nodesOf(candidacies: readonly Candidacy[]): number[] {
  return [...new Set(candidacies.map(({ node }) => node))].sort((a, b) => a - b);
}

/** Returns the tick after the last candidacy ends, counting the tick in which a node steps down. */
function endTickOf(candidacies: readonly Candidacy[]): number {
  return Math.max(
    ...candidacies.map(({ until, end }) => (end === "stepped down" ? until + 1 : until)),
  );
}
