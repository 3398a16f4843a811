package raft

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
	case RequestVote:
		return "RequestVote", kernel.Object{
			"term", m.term(), "last_index", m.LastIndex, "last_term", m.LastTerm}
	case RequestVoteReply:
		return "RequestVoteReply", kernel.Object{"term", m.term(), "granted", m.Granted}
	case AppendEntries:
		return "AppendEntries", kernel.Object{
			"term", m.term(), "prev", kernel.Object{"index", m.PrevIndex, "term", m.PrevTerm},
			"entries", len(m.Entries), "commit", m.Commit}
	case AppendReply:
		return "AppendReply", kernel.Object{
			"term", m.term(), "ok", m.OK, "match", m.Match, "log_len", m.Length}
	default:
		panic("a message of another type")
	}
}
