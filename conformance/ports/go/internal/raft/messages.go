package raft

import (
	"sort"

	"assay.example/ports/internal/cluster"
)

// ID is the id of a node, 0 .. nodes-1.
type ID = cluster.ID

// Entry is an entry of a log. In a no-op the payload is empty.
type Entry struct {
	Term    uint64
	Payload string
}

// Log holds the entries 1, 2, ...; its length is also the last index.
//
// Messages refer to slices of a log instead of copying them, so an entry must never
// be overwritten in place. See Take.
type Log []Entry

// TermAt returns the term of the entry at an index, 0 for the index 0.
func (l Log) TermAt(index int) uint64 {
	if index == 0 {
		return 0
	}
	return l[index-1].Term
}

// LastTerm is 0 when the log is empty.
func (l Log) LastTerm() uint64 {
	return l.TermAt(len(l))
}

// After returns the entries after index. Later appends don't affect the result.
func (l Log) After(index int) []Entry {
	return l[index:len(l):len(l)]
}

// Take merges entries, which follow index prev, into the log and returns the
// result. A conflict replaces the log's tail. The result then uses a new array,
// because messages in flight may refer to the old one.
func (l Log) Take(prev int, entries []Entry) Log {
	own := l[prev:]
	same := agreement(own, entries)
	switch {
	case same == len(entries):
		return l
	case same == len(own):
		return append(l, entries[same:]...)
	default:
		kept := prev + same
		return append(l[:kept:kept], entries[same:]...)
	}
}

// agreement returns the length of the common prefix of a and b. Logs with the same
// term at an index agree up to that index (invariant 3), so a binary search on the
// terms is enough.
func agreement(a, b []Entry) int {
	overlap := min(len(a), len(b))
	if overlap == 0 || a[overlap-1].Term == b[overlap-1].Term {
		return overlap
	}
	return sort.Search(overlap, func(i int) bool { return a[i].Term != b[i].Term })
}

// Message is one of the types below; node.go has a handler for each
// ("Handlers").
type Message interface {
	term() uint64
}

// Term is the current_term of a message's sender.
type Term uint64

func (t Term) term() uint64 { return uint64(t) }

type (
	// RequestVote carries the index and term of the candidate's last entry.
	RequestVote struct {
		Term
		LastIndex int
		LastTerm  uint64
	}
	RequestVoteReply struct {
		Term
		Granted bool
	}
	// AppendEntries carries the entries that follow PrevIndex.
	AppendEntries struct {
		Term
		PrevIndex int
		PrevTerm  uint64
		Entries   []Entry
		Commit    int
	}
	// AppendReply carries the last index known to match the leader's log, and the
	// length of the follower's log.
	AppendReply struct {
		Term
		OK     bool
		Match  int
		Length int
	}
)
