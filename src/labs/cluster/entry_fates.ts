import { listed, named, type Passage } from "../parts/narration.ts";

/** A command that a leader has proposed and not committed yet. */
interface OpenProposal {
  readonly command: string;
  readonly by: number;
  /** Who has it now, and which others ever had it. */
  readonly holders: Set<number>;
  readonly reached: Set<number>;
  /** The leader elected last, and which nodes had it then, but for the one that proposed it. */
  elected: { readonly node: number; readonly reached: readonly number[] } | null;
}

/** What becomes of a proposal that its leader doesn't commit. */
interface Fate {
  readonly command: string;
  readonly kind: "committed" | "dropped" | "open";
  /** Other nodes that had it, as far as it matters: when the leader was elected that commits it. */
  readonly reached: readonly number[];
  /** Who commits or drops it, and the first and the last tick of that. */
  readonly nodes: readonly number[];
  readonly from: number;
  readonly until: number;
}

/** The verb for a node that loses a command, in singular and plural. */
export type Dropping = readonly [one: string, several: string];

/** Follows the commands of leaders that don't commit them: another leader may do so, or they are dropped. Each is proposed once. */
export class EntryFates {
  private readonly open = new Map<string, OpenProposal>();
  private readonly drops = new Map<string, { readonly node: number; readonly step: number }[]>();
  private readonly committed = new Map<string, Fate>();
  /** By node: what it has committed of others. */
  private readonly taken = new Map<number, (Fate & { readonly by: number })[]>();

  propose(node: number, command: string): void {
    const made = { command, by: node, holders: new Set<number>(), reached: new Set<number>() };
    this.open.set(command, { ...made, elected: null });
  }

  /** In which tick up to `until` the node that has proposed a command commits it; null if it doesn't. */
  committedBy(node: number, command: string, until: number): number | null {
    const fate = this.committed.get(command);
    return fate?.nodes[0] === node && fate.from <= until ? fate.from : null;
  }

  isOpen(command: string): boolean {
    return this.open.has(command);
  }

  elected(node: number): void {
    for (const proposal of this.open.values()) {
      const { by, holders } = proposal;
      if (by === node) continue;
      const reached = [...holders].filter((id) => id !== by).sort((a, b) => a - b);
      proposal.elected = { node, reached };
    }
  }

  gain(node: number, command: string): void {
    const proposal = this.open.get(command);
    proposal?.holders.add(node);
    if (node !== proposal?.by) proposal?.reached.add(node);
  }

  lose(node: number, command: string, step: number): void {
    if (this.open.get(command)?.holders.delete(node) !== true) return;
    const drops = this.drops.get(command) ?? [];
    this.drops.set(command, drops);
    drops.push({ node, step });
  }

  commit(node: number, command: string, step: number): void {
    const proposal = this.open.get(command);
    if (proposal === undefined) return;
    this.open.delete(command);
    const { by, elected } = proposal;
    const reached = elected?.node === node ? elected.reached : [];
    const fate = { command, reached, nodes: [node], from: step, until: step };
    this.committed.set(command, { kind: "committed", ...fate });
    if (by === node) return;
    const taken = this.taken.get(node) ?? [];
    this.taken.set(node, taken);
    taken.push({ kind: "committed", ...fate, by });
  }

  /** Sentences on the commands that a leader has proposed and not committed, in their order. `end` is the last tick of the run. */
  passagesOf(
    commands: readonly string[],
    end: number,
    dropping: Dropping = ["drops", "drop"],
  ): Passage[] {
    return grouped(commands.map((command) => this.fateOf(command))).map((group) => [
      group[0].kind === "open" ? end : beginOf(group),
      fateInWords(group, dropping),
    ]);
  }

  /** Tells the commands of other leaders that a node commits in the ticks `from` to `until`. */
  takenBy(node: number, from: number, until: number): Passage[] {
    const taken =
      this.taken.get(node)?.filter((one) => from <= one.from && one.from <= until) ?? [];
    const byProposer = Map.groupBy(taken, ({ by }) => by);
    return [...byProposer].flatMap(([by, own]) =>
      grouped(own).map(
        (group): Passage => [
          beginOf(group),
          `Node ${node} commits ${namesOf(group)}, which node ${by} had proposed, ${whenOf(group)}.`,
        ],
      ),
    );
  }

  private fateOf(command: string): Fate {
    const committed = this.committed.get(command);
    if (committed !== undefined) return committed;
    const proposal = this.open.get(command);
    const reached = [...(proposal?.reached ?? [])].sort((a, b) => a - b);
    const drops = this.drops.get(command) ?? [];
    const isDropped = proposal?.holders.size === 0 && drops.length > 0;
    if (!isDropped) return { command, kind: "open", reached, nodes: [], from: 0, until: 0 };
    const steps = drops.map(({ step }) => step);
    const nodes = [...new Set(drops.map(({ node }) => node))].sort((a, b) => a - b);
    const [from, until] = [Math.min(...steps), Math.max(...steps)];
    return { command, kind: "dropped", reached, nodes, from, until };
  }
}

type Group = readonly [Fate, ...Fate[]];

/** Commands in a row that fare alike. */
function grouped(fates: readonly Fate[]): Group[] {
  const groups: [Fate, ...Fate[]][] = [];
  const likeness = ({ kind, reached, nodes }: Fate): string => `${kind} ${reached} ${nodes}`;
  for (const fate of fates) {
    const group = groups.at(-1);
    if (group !== undefined && likeness(group[0]) === likeness(fate)) group.push(fate);
    else groups.push([fate]);
  }
  return groups;
}

/** `cmd-1`, `cmd-1 and cmd-2`, `cmd-1 to cmd-5`. */
function namesOf(group: Group): string {
  const names = group.map(({ command }) => command);
  return names.length < 3 ? listed(names) : `${names[0]} to ${names.at(-1)}`;
}

const beginOf = (group: Group): number => Math.min(...group.map((fate) => fate.from));

function whenOf(group: Group): string {
  const from = beginOf(group);
  const until = Math.max(...group.map((fate) => fate.until));
  return from === until ? `in tick ${from}` : `in ticks ${from} to ${until}`;
}

function fateInWords(group: Group, [drops, drop]: Dropping): string {
  const [{ kind, reached, nodes }] = group;
  const names = namesOf(group);
  const isOne = group.length === 1;
  const it = isOne ? "it" : "them";
  const who = reached.length === 0 ? "no other node" : named("node", reached);
  const had = `${names} had reached ${who}`;
  if (kind === "open")
    return `${had}, and ${isOne ? "is" : "are"} not committed when the run ends.`;
  const doers = named("node", nodes);
  if (kind === "dropped") {
    return `${had}: ${doers} ${nodes.length === 1 ? drops : drop} ${it} ${whenOf(group)}.`;
  }
  const commits = `commits ${it} ${whenOf(group)}.`;
  if (reached.length === 0) return `Node ${nodes[0]} commits ${names} ${whenOf(group)}.`;
  return String(reached) === String(nodes)
    ? `${had}, which ${commits}`
    : `${had}: ${doers} ${commits}`;
}
