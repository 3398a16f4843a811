package paxos

import "assay.example/ports/internal/cluster"

// ID is the id of a node, 0 .. nodes-1.
type ID = cluster.ID

// Ballot packs (round, proposer) into one integer, with the round in the upper
// half, so <, min and max compare ballots lexicographically. The zero value is
// ZERO. A dump writes the halves separately, round first.
type Ballot uint64

// NewBallot returns the ballot (round, proposer).
func NewBallot(round uint32, proposer ID) Ballot {
	return Ballot(round)<<32 | Ballot(proposer)
}

// Round is the first half of the pair.
func (b Ballot) Round() uint32 { return uint32(b >> 32) }

// Proposer is the second half of the pair.
func (b Ballot) Proposer() ID { return ID(b) }

// AcceptedValue is a slot's value and the ballot in which it was accepted.
type AcceptedValue struct {
	Ballot Ballot
	Value  string
}

// noOp is proposed for a slot that has no value in any promise.
const noOp = ""

// Message is one of the types below; node.go has a handler for each
// ("Handlers").
type Message any

// The messages of phase 1.
type (
	Prepare struct {
		Ballot Ballot
	}
	// Promise carries everything that its sender has accepted.
	Promise struct {
		Ballot  Ballot
		Accepts *Slots[AcceptedValue]
	}
)

// The messages of phase 2.
type (
	Accept struct {
		Ballot Ballot
		Slot   int
		Value  string
	}
	Accepted struct {
		Ballot Ballot
		Slot   int
	}
	Decided struct {
		Slot  int
		Value string
	}
)

// Nack rejects a ballot, because a higher one was promised.
type Nack struct {
	Ballot, Promised Ballot
}

// The messages for catching up. FirstUnlearned is the sender's lowest unlearned
// slot.
type (
	Heartbeat struct {
		Ballot         Ballot
		FirstUnlearned int
	}
	CatchUp struct {
		FirstUnlearned int
	}
)
