import { capital, listed } from "../../labs/parts/narration.ts";

export interface Election {
  readonly node: number;
  /** For example `term 2`. */
  readonly reign: string;
  readonly votes: number;
}

/** What becomes of a command, and in which step. If it stays `open`, the step is the last one that is known. */
export interface Fate {
  readonly command: string;
  readonly kind: "dropped" | "committed" | "open" | "unknown";
  readonly step: number;
}

/** A run in which a leader is unplugged in the steps from <= step < until. */
export interface Unplugging {
  readonly nodes: number;
  /** `votes` or `promises`. */
  readonly support: string;
  readonly from: number;
  readonly until: number;
  readonly old: Election;
  /** The first election of another node while the leader is unplugged; null if there is none. */
  readonly next: Election | null;
  /** The step in which the old leader steps down; null if it doesn't. */
  readonly down: number | null;
  /** The commands that it takes while it is unplugged. */
  readonly fates: readonly Fate[];
}

/** Sums up the run, with a paragraph for each thing to remember. */
export function recapOf(run: Unplugging): string[] {
  const { nodes, support, from, until, old, next, down, fates } = run;
  const won = ({ node, reign, votes }: Election) =>
    `node ${node} was elected for ${reign} with ${votes} of ${nodes} ${support}`;
  const quorum = `${Math.floor(nodes / 2) + 1} of the ${nodes} nodes`;
  const back = `You plugged node ${old.node} in again in tick ${until}`;
  const end =
    down === null
      ? `${back}, and it went on leading.`
      : down < until
        ? `Node ${old.node} stepped down by itself in tick ${down}.`
        : `${back}, and it stepped down in tick ${down}.`;
  // A new leader of ZAB picks a number above all that it knows of.
  const unheard =
    next?.reign === old.reign ? ` It hadn't heard of node ${old.node}'s ${old.reign}.` : "";
  const others = next
    ? `The others went on without it: ${won(next)}.${unheard}`
    : "The others elected nobody while it was unplugged.";
  return [
    `${capital(won(old))}.`,
    `You unplugged it in tick ${from}. Alone, it could commit nothing: that takes ${quorum}.`,
    others,
    end,
    fatesInWords(old.node, fates),
  ];
}

function fatesInWords(node: number, fates: readonly Fate[]): string {
  if (fates.length === 0) return `Node ${node} got no command while it was unplugged.`;
  const groups = [...Map.groupBy(fates, ({ kind }) => kind)].map(([kind, own]) => {
    const [it, was] = own.length === 1 ? ["it", "was"] : ["them", "were"];
    const steps = own.map(({ step }) => step);
    const last = Math.max(...steps);
    const when = `${Math.min(...steps) === last ? "in" : "by"} tick ${last}`;
    const fate = {
      dropped: `It dropped ${it} uncommitted ${when}, so a client must send ${it} again.`,
      committed: `${own.length === 1 ? "That" : "They"} ${was} committed ${when}.`,
      open: `It still had ${it} uncommitted ${when}.`,
      unknown: "",
    }[kind];
    return `took ${namesOf(own)}. ${fate}`.trim();
  });
  return `While unplugged, node ${node} ${groups.join(" It also ")}`;
}

function namesOf(fates: readonly Fate[]): string {
  const names = fates.map(({ command }) => command);
  return listed(names.length > 5 ? [...names.slice(0, 4), `${names.length - 4} more`] : names);
}
