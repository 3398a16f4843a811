package kv

import (
	"encoding/binary"
	"strconv"

	"assay.example/ports/internal/kernel"
)

// Observe logs all events from now on.
func (c *Cluster) Observe(log *kernel.EventLog) {
	c.events = log
}

// emitProposed logs an operation, and whether it was committed.
func (c *Cluster) emitProposed(op Op, committed bool) {
	name, value := "Del", any(nil)
	if op.Kind == Put {
		name, value = "Put", strconv.FormatUint(binary.LittleEndian.Uint64(op.Value), 10)
	}
	c.events.Emit(uint64(c.op), "proposed",
		"node", leaderID, "operation", name, "key", op.Key, "value", value, "committed", committed)
}
