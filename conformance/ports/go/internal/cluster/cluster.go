// Package cluster holds the code that zab, raft and paxos share: their flags and
// the cluster loop.
package cluster

import (
	"encoding/binary"
	"io"
	"math"
	"strconv"

	"assay.example/ports/internal/kernel"
)

// ID is the id of a node, 0 .. nodes-1.
type ID = uint32

// Node is the cluster's interface to a protocol. A node's messages enter the
// network immediately, in the current tick.
type Node[M any] interface {
	// Leads reports whether the node accepts commands now, and its rank as a leader.
	// Commands go to the leader with the highest rank.
	Leads() (rank uint64, leads bool)
	// Propose submits a client command. The node must be a leader.
	Propose(payload string)
	// Handle processes one message that arrives at tick t ("Handlers").
	Handle(from ID, message M, t uint64)
	// Tick runs the node's timers for tick t ("on_tick").
	Tick(t uint64)
	// Observe sets the observer of the node's events.
	Observe(observer Observer)
	// AppendDump appends the node's part of the "Canonical dump".
	AppendDump(b []byte) []byte
}

// Observer receives a node's events, with their fields as alternating names and
// values. It is nil unless the run is observed.
type Observer func(kind string, members ...any)

// Timer emits the event for an expired timer. It isn't inlined, which keeps idle
// ticks cheap.
//
//go:noinline
func (observer Observer) Timer(name string) {
	if observer != nil {
		observer("timer", "timer", name)
	}
}

// Lab describes one protocol. N is its node type, and M its message type.
type Lab[N Node[M], M any] struct {
	Program string
	Links   kernel.Links
	Magic   string
	Command string // payload prefix; the command's number follows in decimal
	NewNode func(p Parameters, id ID, send func(to ID, m M)) N
	// Describe returns a message's type and contents for the event log.
	Describe func(m M) (name string, contents kernel.Object)
}

// Run runs the lab's command-line program, and returns the exit code.
func (l Lab[N, M]) Run(args []string, stdout, stderr io.Writer) int {
	return kernel.Run(l.Program, l.parse, args, stdout, stderr)
}

func (l Lab[N, M]) parse(args []string) (kernel.Simulation, kernel.Output, error) {
	parameters, output, err := ParseParameters(args)
	if err != nil {
		return nil, output, err
	}
	return NewCluster(l, parameters), output, nil
}

// Cluster is a simulation of all nodes and the network between them.
type Cluster[N Node[M], M any] struct {
	lab          Lab[N, M]
	parameters   Parameters
	nodes        []N
	network      *kernel.MessageQueue[M]
	faults       map[Link][]fault
	t            uint64           // the current tick; between steps, the next one
	nextProposal uint64           // number of --proposals commands scheduled so far
	nextRequest  int              // number of --request commands scheduled so far
	pending      []string         // payloads that wait for a leader
	events       *kernel.EventLog // nil unless the run is observed
}

// fault drops a link's messages that arrive at a tick t with from <= t < until.
type fault struct {
	from, until uint64
}

// NewCluster returns the cluster before tick 0.
func NewCluster[N Node[M], M any](lab Lab[N, M], p Parameters) *Cluster[N, M] {
	c := &Cluster[N, M]{
		lab:        lab,
		parameters: p,
		network:    kernel.NewMessageQueue[M](p.Seed, p.Nodes, lab.Links),
		faults:     map[Link][]fault{},
	}
	for _, link := range p.Partition {
		c.faults[link] = append(c.faults[link], fault{0, math.MaxUint64})
	}
	for _, o := range p.Outages {
		c.faults[o.Link] = append(c.faults[o.Link], fault{uint64(o.From), uint64(o.Until)})
	}
	for id := range p.Nodes {
		c.nodes = append(c.nodes, lab.NewNode(p, id, func(to ID, m M) {
			if c.events != nil {
				c.emitMessage("sent", c.network.Seq(), Link{id, to}, m)
			}
			c.network.Send(c.t, id, to, m)
		}))
	}
	return c
}

// Nodes returns the nodes by id.
func (c *Cluster[N, M]) Nodes() []N {
	return c.nodes
}

// Observe logs all events from now on.
func (c *Cluster[N, M]) Observe(log *kernel.EventLog) {
	c.events = log
	for id, n := range c.nodes {
		n.Observe(func(kind string, members ...any) {
			log.Emit(c.t, kind, append([]any{"node", id}, members...)...)
		})
	}
}

func (c *Cluster[N, M]) emitArrival(lost bool, seq uint32, link Link, m M) {
	kind := "delivered"
	if lost {
		kind = "lost"
	}
	c.emitMessage(kind, seq, link, m)
}

func (c *Cluster[N, M]) emitMessage(kind string, seq uint32, link Link, m M) {
	name, contents := c.lab.Describe(m)
	c.events.Emit(c.t, kind,
		"seq", seq, "from", link.Src, "to", link.Dst, "type", name, "contents", contents)
}

// Step runs one tick ("Cluster loop").
func (c *Cluster[N, M]) Step() {
	c.schedule()
	c.inject()
	c.network.Deliver(c.t, func(seq, src, dst ID, m M) {
		lost := c.loses(Link{src, dst})
		if c.events != nil {
			c.emitArrival(lost, seq, Link{src, dst}, m)
		}
		if !lost {
			c.nodes[dst].Handle(src, m, c.t)
		}
	})
	for _, n := range c.nodes {
		n.Tick(c.t)
	}
	c.t++
}

// schedule queues the commands that are due in this tick. Commands fall due in
// order, so only the next one needs checking.
func (c *Cluster[N, M]) schedule() {
	rounds, proposals := uint64(c.parameters.Rounds), uint64(c.parameters.Proposals)
	for c.nextProposal < proposals && (c.nextProposal+1)*rounds/(proposals+1) == c.t {
		c.appendPayload()
		c.nextProposal++
	}
	requests := c.parameters.Requests
	for c.nextRequest < len(requests) && uint64(requests[c.nextRequest]) == c.t {
		c.appendPayload()
		c.nextRequest++
	}
}

// appendPayload queues the next command. Proposals and requests share one
// numbering.
func (c *Cluster[N, M]) appendPayload() {
	number := c.nextProposal + uint64(c.nextRequest)
	c.pending = append(c.pending, c.lab.Command+strconv.FormatUint(number, 10))
}

func (c *Cluster[N, M]) inject() {
	if len(c.pending) == 0 {
		return
	}
	leader, ok := c.leader()
	if !ok {
		return
	}
	for _, payload := range c.pending {
		c.nodes[leader].Propose(payload)
	}
	c.pending = nil
}

// leader returns the leader with the highest rank; on a tie, the one with the
// lowest id.
func (c *Cluster[N, M]) leader() (leader int, ok bool) {
	var highest uint64
	for id, n := range c.nodes {
		rank, leads := n.Leads()
		if leads && (!ok || rank > highest) {
			leader, highest, ok = id, rank, true
		}
	}
	return leader, ok
}

func (c *Cluster[N, M]) loses(link Link) bool {
	for _, f := range c.faults[link] {
		if f.from <= c.t && c.t < f.until {
			return true
		}
	}
	return false
}

// AppendDump appends the canonical dump of the cluster to b ("Canonical dump").
func (c *Cluster[N, M]) AppendDump(b []byte) []byte {
	b = append(b, c.lab.Magic...)
	b = binary.LittleEndian.AppendUint32(b, uint32(len(c.nodes)))
	for _, n := range c.nodes {
		b = n.AppendDump(b)
	}
	return b
}

// AppendDigestInput appends the bytes that a digest hashes: the canonical dump.
func (c *Cluster[N, M]) AppendDigestInput(b []byte) []byte {
	return c.AppendDump(b)
}
