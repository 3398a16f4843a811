package tests

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
)

// No proposal follows heal(), so only heal() can have caught up replicas 3 and 4.
func Test_stop_at_heal(t *testing.T) {
	const flags = "--seed 7 --ops 2000 --keys 128 --scenario partition --stop heal"
	const expected = "0b1a11b8dde7f5a5ec0fe0be218c0e1f155b89b192a17011ae1cc8a23ac8f9f7"
	for replica := range 5 {
		dump, err := kvDump(strings.Fields(fmt.Sprint(flags, " --replica ", replica)))
		if actual := fmt.Sprintf("%x", sha256.Sum256(dump)); err != nil || actual != expected {
			t.Errorf("replica %d has the hash %s, expected %s; error: %v", replica, actual, expected, err)
		}
	}
	if _, err := kvDump(strings.Fields(flags + " --dump-after 1501")); err == nil {
		t.Error("the run has a step after that of heal()")
	}
}
