/**
 * Model-written bugs of the kinds that a language invites, and that Assay's own simulation can't
 * have as mutations. Each replaces strings in one file under the Go port's internal/.
 */

export interface PortingBug {
  readonly lab: string;
  readonly title: string;
  readonly file: string;
  readonly edits: Readonly<Record<string, string>>;
}

type Row = readonly [title: string, file: string, edits: PortingBug["edits"]];

const LOOP = "cluster/cluster.go";
const IS_IN_OUTAGE = "f.from <= c.t && c.t < f.until";

/** Makes the cluster confuse links for which `key`, a Go expression of `l`, is equal. */
function withLinkKey(key: string): PortingBug["edits"] {
  return {
    "for _, f := range c.faults[link] {": `key := func(l Link) any { return ${key} }
      var faults []fault
      for other, some := range c.faults { if key(other) == key(link) { faults = append(faults, some...) } }
      for _, f := range faults {`,
  };
}

const ZAB: readonly Row[] = [
  [
    "epochs are compared as strings",
    "zab/messages.go",
    {
      '"slices"': '"fmt"; "slices"',
      "return a.CurrentEpoch > b.CurrentEpoch":
        "return fmt.Sprint(a.CurrentEpoch) > fmt.Sprint(b.CurrentEpoch)",
    },
  ],
  [
    "a Heartbeat subtracts unsigned counters",
    "zab/node.go",
    { "if m.LastZxid > n.lastZxid() {": "if m.LastZxid.Counter()-n.lastZxid().Counter() > 0 {" },
  ],
  [
    "a Vote for node 0 is taken for none",
    "zab/node.go",
    {
      "n.voteView.record(from, m.Leader)": "if m.Leader != 0 { n.voteView.record(from, m.Leader) }",
    },
  ],
  [
    "freshness is compared by halves",
    "zab/messages.go",
    { "if a.CurrentEpoch != b.CurrentEpoch {": "if a.CurrentEpoch > b.CurrentEpoch {" },
  ],
  [
    "acked compares only counters",
    "zab/node.go",
    {
      "l.acked[from] = max(l.acked[from], z)":
        "if z.Counter() > l.acked[from].Counter() { l.acked[from] = z }",
    },
  ],
  [
    "the commit point needs both halves to grow",
    "zab/node.go",
    {
      "n.lastCommitted = max(n.lastCommitted, min(z, n.lastZxid()))":
        "if z = min(z, n.lastZxid()); z.Epoch() >= n.lastCommitted.Epoch() && z.Counter() >= n.lastCommitted.Counter() { n.lastCommitted = z }",
    },
  ],
  [
    "a set of peers is a 32-bit mask",
    "zab/node.go",
    { "if !s.member[p] {": "if p < 32 && !s.member[p] {" },
  ],
  [
    "NewLeader goes out in the order of the ids as strings",
    "zab/node.go",
    {
      '"iter"': '"fmt"; "iter"; "strings"',
      "for p := range l.epochAcks.ascending() {":
        "for _, p := range slices.SortedFunc(l.epochAcks.ascending(), func(a, b ID) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) }) {",
    },
  ],
  [
    "two sets of peers share a slice",
    "zab/node.go",
    {
      "n.acceptedEpoch = n.lead.newEpoch":
        "n.acceptedEpoch = n.lead.newEpoch; n.lead.heard.member = n.lead.epochAcks.member",
    },
  ],
  ["a link's key is 10 * src + dst", LOOP, withLinkKey("10*l.Src + l.Dst")],
  [
    "a run has at least one tick",
    "kernel/program.go",
    { "var b []byte": "var b []byte; output.Steps = max(output.Steps, 1)" },
  ],
];

const RAFT: readonly Row[] = [
  [
    "a conflict overwrites entries that messages share",
    "raft/messages.go",
    { "l[:kept:kept]": "l[:kept]" },
  ],
  [
    "a vote for node 0 is taken for none",
    "raft/node.go",
    { "n.votedFor == nobody ||": "n.votedFor == nobody || n.votedFor == 0 ||" },
  ],
  [
    "logs are compared by halves",
    "raft/node.go",
    { "last != m.LastTerm {": "last > m.LastTerm {" },
  ],
  [
    "the votes are a 32-bit mask",
    "raft/node.go",
    { "n.votes[from] = true": "n.votes[from%32] = true" },
  ],
  [
    "the votes survive an election",
    "raft/node.go",
    {
      "n.votes = map[ID]bool{n.id: true}":
        "if n.votes == nil { n.votes = map[ID]bool{n.id: true} }",
    },
  ],
  [
    "a match of 0 is taken for none",
    "raft/node.go",
    { "if m.Length > m.Match {": "if m.Match > 0 && m.Length > m.Match {" },
  ],
  [
    "an outage until 0 lasts forever",
    LOOP,
    { [IS_IN_OUTAGE]: "f.from <= c.t && (f.until == 0 || c.t < f.until)" },
  ],
  [
    "a link's key joins the ids' digits",
    LOOP,
    withLinkKey("strconv.Itoa(int(l.Src)) + strconv.Itoa(int(l.Dst))"),
  ],
];

const PAXOS: readonly Row[] = [
  [
    "a candidate merges into its own accepts",
    "paxos/node.go",
    { "n.merged = n.accepts.Share()": "n.merged = &n.accepts" },
  ],
  [
    "a Promise shares its sender's accepts",
    "paxos/node.go",
    { "Promise{m.Ballot, n.accepts.Share()}": "Promise{m.Ballot, &n.accepts}" },
  ],
  [
    "a merged no-op is taken for none",
    "paxos/node.go",
    { "if !ok || accepted": 'if !ok || known.Value == "" || accepted' },
  ],
  [
    "a learned no-op is taken for none",
    "paxos/node.go",
    {
      "if !n.learned.Has(slot) {\n\t\t\tn.broadcast":
        'if value, _ := n.learned.Get(slot); value == "" {\nn.broadcast',
    },
  ],
  [
    "a Nack compares only rounds",
    "paxos/node.go",
    {
      "n.promised = max(n.promised, m.Promised)":
        "if m.Promised.Round() > n.promised.Round() { n.promised = m.Promised }",
    },
  ],
  [
    "a CatchUp from slot 0 is taken for none",
    "paxos/node.go",
    { "case CatchUp:": "case CatchUp: if m.FirstUnlearned == 0 { return }" },
  ],
  [
    "the acceptors are a 32-bit mask",
    "paxos/node.go",
    {
      "if !slices.Contains(p.acceptors, from) {":
        "if !slices.ContainsFunc(p.acceptors, func(id ID) bool { return id%32 == from%32 }) {",
    },
  ],
  [
    "ballots are compared as 16 * round + id",
    "paxos/node.go",
    {
      "if b < n.promised {":
        "if 16*b.Round()+b.Proposer() < 16*n.promised.Round()+n.promised.Proposer() {",
    },
  ],
  ["until - 1 underflows", LOOP, { [IS_IN_OUTAGE]: "f.from <= c.t && c.t <= f.until-1" }],
  ["a node's cut links are a 32-bit mask", LOOP, withLinkKey("Link{l.Src, l.Dst % 32}")],
];

const KV: readonly Row[] = [
  [
    "the value 0 is taken for none",
    "kv/replica.go",
    {
      "case Put:":
        "case Put: if string(op.Value) == string(make([]byte, 8)) { delete(r.stateMachine, op.Key); return }",
    },
  ],
  [
    "a commit index of 0 replays the whole log",
    "kv/replica.go",
    { "r.commitTo(commit)": "if commit == 0 { commit = r.lastIdx() }; r.commitTo(commit)" },
  ],
  [
    "--cut-until 0 is taken for the default",
    "kv/parameters.go",
    {
      "if p.Scenario != Default &&":
        "if p.CutUntil == 0 { p.CutUntil = ops * 3 / 4 }; if p.Scenario != Default &&",
    },
  ],
  [
    "--cut-from 0 is taken for the default",
    "kv/parameters.go",
    {
      "if p.Scenario != Default &&":
        "if p.CutFrom == 0 { p.CutFrom = min(ops/4, p.CutUntil) }; if p.Scenario != Default &&",
    },
  ],
  [
    "a cut that ends where it begins never heals",
    "kv/cluster.go",
    { "}\n\t\tif c.op == c.parameters.CutUntil {": "} else if c.op == c.parameters.CutUntil {" },
  ],
  [
    "a replay keeps the keys that the log deletes",
    "kv/replica.go",
    {
      "r.commitTo(commit)":
        "for _, e := range log[:commit] { if e.Op.Kind == Put { r.apply(e.Op) } }; r.commitIndex = commit",
    },
  ],
];

export const PORTING_BUGS: readonly PortingBug[] = Object.entries({
  zab: ZAB,
  raft: RAFT,
  paxos: PAXOS,
  kv: KV,
}).flatMap(([lab, rows]) =>
  rows.map(([title, file, edits]) => ({ lab, title, file: `internal/${file}`, edits })),
);
