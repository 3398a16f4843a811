package kernel

// Links holds the network rules that differ between labs.
type Links struct {
	DelayKey DelayKey
	FIFO     bool // a message never overtakes an earlier one on its link
}

// DelayKey selects the value that is hashed with the seed and the link to get a
// message's delay.
type DelayKey int

const (
	SeqKey  DelayKey = iota // the message's sequence number
	TickKey                 // the tick in which it is sent
)

// A message takes 1 to maxDelay ticks. The FIFO rule never exceeds this bound,
// because the earlier message on the link also arrives within maxDelay ticks from
// now.
const maxDelay = 3

// MessageQueue holds the messages in flight between the nodes of a cluster
// ("Ticks and messages").
//
// Delays are short, so it uses a timing wheel instead of a heap: one slot per
// arrival tick, with one bucket per source. Buckets fill in sending order, so
// walking them yields the required (src, seq) order.
type MessageQueue[M any] struct {
	seed   uint64
	links  Links
	seq    uint64
	lastAt [][]uint64                    // [src][dst]: arrival of the link's latest message
	wheel  [maxDelay + 1][][]envelope[M] // [arrival % len(wheel)][src]
}

type envelope[M any] struct {
	dst     uint32
	seq     uint32 // only used in events; the low 32 bits of the sequence number
	message M
}

// NewMessageQueue returns an empty queue for nodes 0 .. nodes-1.
func NewMessageQueue[M any](seed uint64, nodes uint32, links Links) *MessageQueue[M] {
	q := &MessageQueue[M]{seed: seed, links: links, lastAt: make([][]uint64, nodes)}
	for i := range q.wheel {
		q.wheel[i] = make([][]envelope[M], nodes)
	}
	return q
}

// Seq returns the sequence number of the next message to be sent.
func (q *MessageQueue[M]) Seq() uint32 {
	return uint32(q.seq)
}

// Send puts a message on the link from src to dst at tick t.
func (q *MessageQueue[M]) Send(t uint64, src, dst uint32, message M) {
	last := q.seq
	if q.links.DelayKey == TickKey {
		last = t
	}
	key := q.seed ^ uint64(src) ^ uint64(dst) ^ last
	seq := q.seq
	q.seq++
	at := t + 1 + SplitMix64(key)%maxDelay
	if q.links.FIFO {
		at = q.afterPrevious(src, dst, at)
	}
	bucket := &q.wheel[at%uint64(len(q.wheel))][src]
	*bucket = append(*bucket, envelope[M]{dst, uint32(seq), message})
}

// afterPrevious applies the FIFO rule: it delays the arrival tick at until the
// link's previous message has arrived.
func (q *MessageQueue[M]) afterPrevious(src, dst uint32, at uint64) uint64 {
	if q.lastAt[src] == nil {
		q.lastAt[src] = make([]uint64, len(q.lastAt))
	}
	at = max(at, q.lastAt[src][dst])
	q.lastAt[src][dst] = at
	return at
}

// Deliver removes the messages that arrive at tick t, and passes them to handle in
// (src, seq) order. Call it for every tick, in order. handle may call Send.
func (q *MessageQueue[M]) Deliver(t uint64, handle func(seq, src, dst uint32, message M)) {
	slot := q.wheel[t%uint64(len(q.wheel))]
	for src, bucket := range slot {
		if len(bucket) == 0 {
			continue
		}
		for _, e := range bucket {
			handle(e.seq, uint32(src), e.dst, e.message)
		}
		clear(bucket)
		slot[src] = bucket[:0]
	}
}
