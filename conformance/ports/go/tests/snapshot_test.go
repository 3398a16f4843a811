package tests

import (
	"bytes"
	"encoding/binary"
	"strings"
	"testing"
)

// Pins every offset of "Snapshot" in kv.md.
func Test_snapshot_byte_format(t *testing.T) {
	dump, err := kvDump(strings.Fields("--seed 42 --ops 4 --keys 16 --scenario default"))
	if err != nil || len(dump) != 0x55 {
		t.Fatalf("%d bytes, expected 85; error: %v", len(dump), err)
	}
	pin := func(offset int, field string, expected []byte) {
		if actual := dump[offset:][:len(expected)]; !bytes.Equal(actual, expected) {
			t.Errorf("%s at %#x is %x, expected %x", field, offset, actual, expected)
		}
	}
	le := binary.LittleEndian
	pin(0x00, "magic", []byte("DSEDKV20"))
	pin(0x08, "commit_index", le.AppendUint64(nil, 4))
	pin(0x10, "current_term", le.AppendUint64(nil, 1))
	pin(0x18, "live_keys", le.AppendUint32(nil, 3))
	pin(0x1c, "entries[0].key_len", le.AppendUint32(nil, 3))
	pin(0x20, "entries[0].key", []byte("k12"))
	pin(0x23, "entries[0].value_len", le.AppendUint32(nil, 8))
	pin(0x27, "entries[0].value", le.AppendUint64(nil, 2334))
	pin(0x2f, "entries[1].key_len", le.AppendUint32(nil, 3))
	pin(0x33, "entries[1].key", []byte("k13"))
	pin(0x36, "entries[1].value_len", le.AppendUint32(nil, 8))
	pin(0x3a, "entries[1].value", le.AppendUint64(nil, 9769))
	pin(0x42, "entries[2].key_len", le.AppendUint32(nil, 3))
	pin(0x46, "entries[2].key", []byte("k15"))
	pin(0x49, "entries[2].value_len", le.AppendUint32(nil, 8))
	pin(0x4d, "entries[2].value", le.AppendUint64(nil, 310))
}
