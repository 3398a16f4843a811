import { LONGEST_DELAY } from "../kernel/message_queue.ts";
import {
  capital,
  compareNumbers,
  counted,
  type Episode,
  inOrder,
  type Passage,
} from "../parts/narration.ts";
import type { ElectionContext } from "./cluster_narration.ts";

/** A phrase for one node and for several: `votes for it`, `vote for it`. */
export type Words = readonly [one: string, several: string];

/** A lab's words for elections. */
export interface CandidacyTexts {
  /** The word for an election's number: `term` or `ballot`. */
  readonly noun: string;
  /** The preposition before it: `in` term 2, `under` ballot 2.0. */
  readonly under: string;
  /** What a candidate needs: `vote` or `promise`. */
  readonly support: string;
  readonly supports: Words;
}

interface Refusal {
  readonly node: number;
  readonly tick: number;
  /** For example `it has voted for node 1`; null if unknown. */
  readonly why: Words | null;
  /** Whether the refusal never reaches the candidate. */
  readonly isLost: boolean;
}

/** One node's attempt to become the leader, with one number. */
export interface Candidacy {
  readonly node: number;
  readonly number: string;
  readonly from: number;
  /** The tick in which it ends; the length of the run if it doesn't. */
  until: number;
  /** Why the node became a candidate, in whole sentences. */
  readonly why: string[];
  readonly supporters: number[];
  /** Nodes whose support was lost on its way. */
  readonly unheard: number[];
  readonly refusals: Refusal[];
  lostRequests: number;
  end: "won" | "timer" | "stepped down" | "run over";
  /** If it stepped down: the higher number and the node that sent it. */
  told: { readonly from: number; readonly number: string } | null;
}

/** All candidacies with the same number. */
interface Election {
  readonly number: string;
  readonly candidacies: readonly Candidacy[];
  readonly winner: Candidacy | null;
  /** Why nobody wins; null if somebody does. */
  readonly failure: { readonly kind: string; readonly words: string } | null;
}

/** This many consecutive elections that fail for the same reason become one episode. */
const FOLDED = 3;
/** Such an episode tells the first candidacy of this many nodes. */
const TOLD = 3;
/** The longest time for a request and its answer, in ticks. */
const ANSWERED = 2 * LONGEST_DELAY + 1;

/** An episode for each election, in the order of their numbers. */
export function electionsInWords(
  texts: CandidacyTexts,
  context: ElectionContext,
  candidacies: readonly Candidacy[],
): Episode[] {
  const teller = new ElectionTeller(texts, context);
  const byNumber = Map.groupBy(candidacies, ({ number }) => number);
  const elections = [...byNumber]
    .sort(([a], [b]) => compareNumbers(a, b))
    .map(([number, own]) => teller.electionOf(number, own));
  const episodes: Episode[] = [];
  for (let i = 0; i < elections.length; ) {
    const { failure } = elections[i] as Election;
    let end = i + 1;
    while (failure !== null && elections[end]?.failure?.kind === failure.kind) end++;
    const row = elections.slice(i, end);
    if (row.length >= FOLDED) episodes.push(teller.foldedEpisode(row));
    else episodes.push(...row.map((election) => teller.episode(election)));
    i = end;
  }
  return episodes;
}

class ElectionTeller {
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
    if (candidacies.some(({ end, from, until }) => end === "run over" && until - from < ANSWERED)) {
      return { kind: "run over", words: "the run ends before that" };
    }
    if (candidacies.every(({ lostRequests }) => lostRequests === nodes - 1)) {
      const isAlone = candidacies.length === 1 && this.isAlone(candidacies);
      return {
        kind: "requests",
        words: isAlone ? `node ${first.node} is cut off` : `all requests for a ${support} are lost`,
      };
    }
    if (candidacies.every(({ refusals }) => nodes - refusals.length < majority)) {
      return candidacies.length > 1
        ? { kind: "split", words: `the ${support}s are split` }
        : { kind: "refused", words: `too many refuse node ${first.node}` };
    }
    const last = candidacies.findLast(({ told }) => told !== null);
    const learns = last?.told != null && {
      kind: "told",
      words: `node ${last.node} learns of ${noun} ${last.told.number}`,
    };
    // If it stood for longer, it lost for another reason.
    if (learns && last.until - last.from < ANSWERED) return learns;
    const unheard = candidacies.find((one) => one.unheard.length > 0);
    if (unheard !== undefined) {
      return { kind: "answers", words: `${support}s for node ${unheard.node} are lost` };
    }
    const { refusals, supporters } = first;
    // Those that refuse would have been enough; nobody knows what the others would have answered.
    if (candidacies.length === 1 && 1 + supporters.length + refusals.length >= majority) {
      return { kind: "refused", words: refusalsInWords(refusals) };
    }
    if (candidacies.some(({ lostRequests }) => lostRequests > 0)) {
      return { kind: "requests", words: `requests for a ${support} are lost` };
    }
    if (learns) return learns;
    return { kind: "few", words: `too few ${support}s for node ${first.node}` };
  }

  episode({ number, candidacies, winner, failure }: Election): Episode {
    const { noun } = this.texts;
    const name = `${capital(noun)} ${number}`;
    if (winner === null) {
      return {
        kind: "election",
        from: Math.min(...candidacies.map(({ from }) => from)),
        until: untilOf(candidacies),
        nodes: nodesOf(candidacies),
        title: `${name}: nobody wins, ${failure?.words}`,
        ...inOrder(candidacies.flatMap((one) => [this.beginOf(one), this.endOf(one)])),
      };
    }
    // Isolated nodes may use the same number much earlier or later.
    const together = candidacies.filter(
      ({ from, until }) => from <= winner.until && until >= winner.from,
    );
    const apart = candidacies.filter((one) => !together.includes(one));
    return {
      kind: "election",
      from: Math.min(...together.map(({ from }) => from)),
      until: winner.until + 1,
      nodes: nodesOf(candidacies),
      title: `${name}: node ${winner.node} is elected`,
      ...inOrder([
        ...together.flatMap((one) => [this.beginOf(one), this.endOf(one)]),
        ...apart.map(
          (one): Passage => [
            one.from,
            ...one.why,
            one.from > winner.until
              ? `That is too late: node ${winner.node} has won ${noun} ${number} already.`
              : `Node ${one.node} does not win.`,
          ],
        ),
      ]),
    };
  }

  /** One episode for several failed elections. */
  foldedEpisode(row: readonly Election[]): Episode {
    const { noun } = this.texts;
    const all = row.flatMap(({ candidacies }) => candidacies).sort((a, b) => a.from - b.from);
    const first = all[0] as Candidacy;
    const nodes = nodesOf(all);
    const numbers = `${noun}s ${row[0]?.number} to ${row.at(-1)?.number}`;
    const who = counted("node", nodes);
    const [stands, wins] = nodes.length === 1 ? ["stands", "wins"] : ["stand", "win"];
    const isAlone = nodes.length === 1 && this.isAlone(all);
    const title = isAlone
      ? `${who} is cut off and stands ${all.length} times`
      : `${who} ${stands} ${all.length} times and never ${wins}`;
    const firsts = all.filter((one) => one === all.find(({ node }) => node === one.node));
    const others = firsts.slice(TOLD);
    const passages = firsts.slice(0, TOLD).flatMap((one) => {
      const isEndTold = one.end === "run over" || one === all.at(-1);
      return isEndTold ? [this.beginOf(one)] : [this.beginOf(one), this.endOf(one)];
    });
    if (others[0] !== undefined) {
      const { from } = others[0];
      passages.push([
        from,
        `From tick ${from} on, ${does(nodesOf(others), ["stands", "stand"]).toLowerCase()} too.`,
      ]);
    }
    if (all.length > firsts.length) {
      const again = all.filter((one) => !firsts.includes(one));
      const { from } = again.at(-1) as Candidacy;
      const stand = does(nodesOf(again), [
        "stands again when its timer runs",
        "stand again when their timers run",
      ]);
      passages.push([from, `${stand} out, the last time in tick ${from}.`]);
    }
    return {
      kind: "election",
      from: first.from,
      until: untilOf(all),
      nodes,
      title: `${capital(numbers)}: ${title}`,
      ...inOrder([...passages, this.endOfAll(all)]),
    };
  }

  /** Whether the node is cut off from the first to the last of its candidacies. */
  private isAlone(candidacies: readonly Candidacy[]): boolean {
    const [first, last] = [candidacies[0] as Candidacy, candidacies.at(-1) as Candidacy];
    const { cuts, nodes } = this.context;
    return cuts.isAlone(first.node, nodes, first.from + 1, last.from + 2);
  }

  /** How the last of failed candidacies end: earlier ones end because the node begins the next one. */
  private endOfAll(all: readonly Candidacy[]): Passage {
    const open = all.filter(({ end }) => end === "run over");
    if (open[0] === undefined) return this.endOf(all.at(-1) as Candidacy);
    const stand = open.length === 1 ? "stands" : "stand";
    const who = counted("node", nodesOf(open));
    return [open[0].until - 1, `When the run ends, ${who} still ${stand} for election.`];
  }

  /** Why a node stands, and the answers that it gets. */
  private beginOf(candidacy: Candidacy): Passage {
    const { node, from, until, why, supporters, lostRequests, end, told } = candidacy;
    const { support, supports } = this.texts;
    const { nodes } = this.context;
    if (end === "won")
      return [from, ...why, ...(nodes > 1 ? [`${does(supporters, supports)}.`] : [])];
    // If a refusal ends the candidacy, the sentence about the end mentions it.
    const refusals = candidacy.refusals.filter(
      (one) => one.isLost || one.node !== told?.from || one.tick !== until,
    );
    const sentences = this.answersTo({ ...candidacy, refusals });
    if (end !== "stepped down" && lostRequests < nodes - 1) {
      const own = 1 + supporters.length;
      const has = own === 1 ? `only its own ${support}` : `${own} ${support}s with its own`;
      sentences.push(`Node ${node} has ${has}, and needs ${Math.floor(nodes / 2) + 1}.`);
    }
    return [from, ...why, ...sentences];
  }

  /** How a candidacy ends. Has no sentence if the node only begins its next one. */
  private endOf(candidacy: Candidacy): Passage {
    const { node, number, until, supporters, end, told } = candidacy;
    const { noun, support } = this.texts;
    const { nodes } = this.context;
    if (end === "timer") return [until];
    if (end === "run over") return this.endOfAll([candidacy]);
    if (end === "won") {
      const leads = `leads from tick ${until} on`;
      if (nodes === 1) return [until, `Its own ${support} is a majority, and it ${leads}.`];
      const has = `${1 + supporters.length} of ${nodes} ${support}s`;
      return [until, `Node ${node} now has ${has}, including its own, so it ${leads}.`];
    }
    const what =
      told === null
        ? "gives up"
        : told.number === number
          ? `hears that node ${told.from} leads ${noun} ${number}, and follows it`
          : `learns of ${noun} ${told.number} from node ${told.from}, and gives up`;
    return [until, `In tick ${until} node ${node} ${what}.`];
  }

  /** Describes the answers to a candidate that doesn't win. */
  private answersTo({ supporters, unheard, refusals, lostRequests }: Candidacy): string[] {
    const { support, supports } = this.texts;
    const peers = this.context.nodes - 1;
    if (lostRequests > 0 && lostRequests === peers) {
      return [peers === 1 ? "Its request is lost." : `All its requests for a ${support} are lost.`];
    }
    const told: string[] = [];
    if (lostRequests > 0) {
      const are = lostRequests === 1 ? "is" : "are";
      told.push(`${lostRequests} of its ${peers} requests for a ${support} ${are} lost.`);
    }
    if (supporters.length > 0) told.push(`${does(supporters, supports)}.`);
    if (unheard.length > 0) {
      const answers = unheard.length === 1 ? "the answer is" : "the answers are";
      told.push(`${does(unheard, supports)}, but ${answers} lost.`);
    }
    for (const [, own] of Map.groupBy(refusals, ({ why, isLost }) => `${isLost} ${why?.[0]}`)) {
      const nodes = own.map(({ node }) => node);
      const isOne = nodes.length === 1;
      const why = own[0]?.why?.[isOne ? 0 : 1];
      told.push(`${does(nodes, ["refuses", "refuse"])}${why === undefined ? "" : `: ${why}`}.`);
      if (own[0]?.isLost) told.push(isOne ? "This answer is lost." : "These answers are lost.");
    }
    return told;
  }
}

/** For example `node 2 refuses: its log is newer`. Without a reason if there are several. */
function refusalsInWords(refusals: readonly Refusal[]): string {
  const nodes = refusals.map(({ node }) => node).sort((a, b) => a - b);
  const isOne = nodes.length === 1;
  const reasons = new Set(refusals.map(({ why }) => why?.[isOne ? 0 : 1]));
  const [why] = reasons.size === 1 ? reasons : [];
  const who = `${counted("node", nodes)} ${isOne ? "refuses" : "refuse"}`;
  return why === undefined ? who : `${who}: ${why}`;
}

/** For example `Node 0 votes for it` or `Nodes 0 and 2 vote for it`. */
function does(nodes: readonly number[], [one, several]: Words): string {
  const who = counted(
    "node",
    nodes.toSorted((a, b) => a - b),
  );
  return `${capital(who)} ${nodes.length === 1 ? one : several}`;
}

function nodesOf(candidacies: readonly Candidacy[]): number[] {
  return [...new Set(candidacies.map(({ node }) => node))].sort((a, b) => a - b);
}

/** The first tick after these candidacies. The tick in which a node steps down belongs to them. */
function untilOf(candidacies: readonly Candidacy[]): number {
  return Math.max(
    ...candidacies.map(({ until, end }) => (end === "stepped down" ? until + 1 : until)),
  );
}
