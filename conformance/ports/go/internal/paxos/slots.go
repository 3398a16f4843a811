package paxos

import (
	"iter"
	"slices"
)

// Slots maps slots to values. It uses slices, because gaps are rare.
//
// Use Share to get a copy-on-write snapshot.
type Slots[V any] struct {
	values   []V
	has      []bool
	count    int
	firstGap int
	shared   bool // a snapshot uses the same slices, so copy them before writing
}

// Len is the number of slots that have a value.
func (s *Slots[V]) Len() int { return s.count }

// End is one more than the highest slot that has a value, 0 when none has.
func (s *Slots[V]) End() int { return len(s.values) }

// FirstGap is the lowest slot that has no value.
func (s *Slots[V]) FirstGap() int { return s.firstGap }

// Has reports whether the slot has a value.
func (s *Slots[V]) Has(slot int) bool {
	return slot < len(s.has) && s.has[slot]
}

// Get returns the slot's value, and whether it has one.
func (s *Slots[V]) Get(slot int) (value V, ok bool) {
	if !s.Has(slot) {
		return value, false
	}
	return s.values[slot], true
}

// Set gives the slot a value, replacing the old one.
func (s *Slots[V]) Set(slot int, value V) {
	if s.shared {
		s.values = slices.Clone(s.values)
		s.has = slices.Clone(s.has)
		s.shared = false
	}
	for len(s.values) <= slot {
		var none V
		s.values = append(s.values, none)
		s.has = append(s.has, false)
	}
	s.values[slot] = value
	if s.has[slot] {
		return
	}
	s.has[slot] = true
	s.count++
	for s.Has(s.firstGap) {
		s.firstGap++
	}
}

// Share returns a snapshot. It and the original are independent, but their slices
// are copied only when one of them is modified.
func (s *Slots[V]) Share() *Slots[V] {
	s.shared = true
	snapshot := *s
	return &snapshot
}

// From iterates in ascending order over the filled slots, starting at first.
func (s *Slots[V]) From(first int) iter.Seq2[int, V] {
	return func(yield func(int, V) bool) {
		for slot := first; slot < len(s.values); slot++ {
			if s.has[slot] && !yield(slot, s.values[slot]) {
				return
			}
		}
	}
}
