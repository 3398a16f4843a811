package paxos

import (
	"assay.example/ports/internal/cluster"
	"assay.example/ports/internal/kernel"
)

// Observe sets the observer of the node's events.
func (n *Node) Observe(observer cluster.Observer) {
	n.observer = observer
}

// describe returns a message's type and contents for the event log.
func describe(message Message) (name string, contents kernel.Object) {
	switch m := message.(type) {
	case Prepare:
		return "Prepare", kernel.Object{"ballot", m.Ballot.object()}
	case Promise:
		return "Promise", kernel.Object{"ballot", m.Ballot.object(), "accepts", kernel.Object{
			"accepts_len", m.Accepts.Len(), "end_slot", m.Accepts.End()}}
	case Accept:
		return "Accept", kernel.Object{"proposal", kernel.Object{
			"ballot", m.Ballot.object(), "slot", m.Slot, "value", m.Value}}
	case Accepted:
		return "Accepted", kernel.Object{"proposal", kernel.Object{
			"ballot", m.Ballot.object(), "slot", m.Slot}}
	case Decided:
		return "Decided", kernel.Object{"decision", kernel.Object{"slot", m.Slot, "value", m.Value}}
	case Heartbeat:
		return "Heartbeat", kernel.Object{
			"ballot", m.Ballot.object(), "first_unlearned", m.FirstUnlearned}
	case CatchUp:
		return "CatchUp", kernel.Object{"first_unlearned", m.FirstUnlearned}
	case Nack:
		return "Nack", kernel.Object{"ballot", m.Ballot.object(), "promised", m.Promised.object()}
	default:
		panic("a message of another type")
	}
}

func (b Ballot) object() kernel.Object {
	return kernel.Object{"round", b.Round(), "proposer", b.Proposer()}
}
