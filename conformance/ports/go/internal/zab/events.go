package zab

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
	case LookForLeader:
		return "LookForLeader", kernel.Object{
			"epoch", m.CurrentEpoch, "zxid", m.LastZxid.object(), "candidate", m.Candidate}
	case Vote:
		return "Vote", kernel.Object{"leader", m.Leader}
	case NewEpoch:
		return "NewEpoch", kernel.Object{
			"epoch", m.Epoch, "current_epoch", m.CurrentEpoch, "last_zxid", m.LastZxid.object()}
	case AckEpoch:
		return "AckEpoch", kernel.Object{
			"epoch", m.Epoch, "current_epoch", m.CurrentEpoch, "last_zxid", m.LastZxid.object()}
	case RejectEpoch:
		return "RejectEpoch", kernel.Object{"accepted_epoch", m.AcceptedEpoch}
	case NewLeader:
		return "NewLeader", kernel.Object{"epoch", m.Epoch, "history", kernel.Object{
			"history_len", m.History.length, "last_zxid", m.History.LastZxid().object()}}
	case AckLeader:
		return "AckLeader", kernel.Object{"epoch", m.Epoch, "last_zxid", m.LastZxid.object()}
	case Propose:
		return "Propose", kernel.Object{"transaction", kernel.Object{
			"zxid", m.Transaction.Zxid.object(), "payload", m.Transaction.Payload}}
	case Ack:
		return "Ack", kernel.Object{"zxid", m.Zxid.object()}
	case Commit:
		return "Commit", kernel.Object{"epoch", m.Epoch, "zxid", m.Zxid.object()}
	case Heartbeat:
		return "Heartbeat", kernel.Object{"epoch", m.Epoch,
			"last_zxid", m.LastZxid.object(), "last_committed", m.LastCommitted.object()}
	case HeartbeatAck:
		return "HeartbeatAck", kernel.Object{"epoch", m.Epoch, "last_zxid", m.LastZxid.object()}
	default:
		panic("a message of another type")
	}
}

func (z Zxid) object() kernel.Object {
	return kernel.Object{"epoch", z.Epoch(), "counter", z.Counter()}
}
