package kernel

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
)

// The output flags, which every program supports.
const (
	dumpFlag      = "--dump"
	dumpAfterFlag = "--dump-after"
	digestsFlag   = "--digests"

	eventsFlag      = "--events"
	eventsFromFlag  = "--events-from"
	eventsUntilFlag = "--events-until"
)

// Flags is a parsed command line. The standard flag package is too lenient for the
// contract: it accepts "-seed", "--seed=7", 0x7 and repeated flags.
//
// The getters record the first invalid value and continue, so a caller can read all
// its flags and then check Err once.
type Flags struct {
	values map[string]string
	err    error
}

// ParseFlags parses args. Each flag but --dump, --digests and --events is
// followed by its value as the next word.
func ParseFlags(args, required, optional []string) (*Flags, error) {
	switches := []string{dumpFlag, digestsFlag, eventsFlag}
	valued := slices.Concat(required, optional, []string{dumpAfterFlag, eventsFromFlag, eventsUntilFlag})
	values := map[string]string{}
	for i := 0; i < len(args); i++ {
		name := args[i]
		isSwitch := slices.Contains(switches, name)
		if !isSwitch && !slices.Contains(valued, name) {
			what := "stray word"
			if strings.HasPrefix(name, "-") {
				what = "unknown flag"
			}
			expected := strings.Join(slices.Concat(valued, switches), " ")
			return nil, fmt.Errorf("%q: %s; expected one of %s", name, what, expected)
		}
		if _, repeated := values[name]; repeated {
			return nil, fmt.Errorf("%s: repeated; expected at most once", name)
		}
		if isSwitch {
			values[name] = ""
			continue
		}
		i++
		if i == len(args) {
			return nil, fmt.Errorf("%s: expected a value after it", name)
		}
		values[name] = args[i]
	}
	for _, name := range required {
		if _, ok := values[name]; !ok {
			return nil, fmt.Errorf("%s: missing; expected it and a value", name)
		}
	}
	return &Flags{values: values}, nil
}

// Err returns the error of the first invalid value.
func (f *Flags) Err() error {
	return f.err
}

// Refuse records that the flag's value is invalid.
func (f *Flags) Refuse(name, expected string) {
	if f.err == nil {
		f.err = fmt.Errorf("%s: expected %s, got %q", name, expected, f.values[name])
	}
}

// Has reports whether the flag was given.
func (f *Flags) Has(name string) bool {
	_, ok := f.values[name]
	return ok
}

// String returns the flag's value as it was given.
func (f *Flags) String(name string) string {
	return f.values[name]
}

// Uint64 returns the flag's value, which may be any 64-bit number.
func (f *Flags) Uint64(name string) uint64 {
	return f.number(name, 0, math.MaxUint64)
}

// Uint32 returns the flag's value, which must lie in low .. high.
func (f *Flags) Uint32(name string, low, high uint32) uint32 {
	return uint32(f.number(name, uint64(low), uint64(high)))
}

// Uint32Or is like Uint32, but returns fallback if the flag is absent.
func (f *Flags) Uint32Or(name string, low, high, fallback uint32) uint32 {
	if !f.Has(name) {
		return fallback
	}
	return f.Uint32(name, low, high)
}

// In base 10, strconv.ParseUint accepts just what the labs do: one or more
// ASCII digits, with any number of leading zeros, and no sign, space or "_".
func (f *Flags) number(name string, low, high uint64) uint64 {
	n, err := strconv.ParseUint(f.values[name], 10, 64)
	if err != nil || n < low || n > high {
		f.Refuse(name, fmt.Sprintf("a decimal number in %d .. %d", low, high))
		return low
	}
	return n
}

// Tuples parses the flag's value as comma-separated 32-bit numbers, and splits them
// into tuples of the given size. It returns nil if the flag is absent or invalid.
func (f *Flags) Tuples(name string, size int, expected string) [][]uint32 {
	if !f.Has(name) {
		return nil
	}
	var numbers []uint32
	for word := range strings.SplitSeq(f.values[name], ",") {
		n, err := strconv.ParseUint(word, 10, 32)
		if err != nil {
			f.Refuse(name, expected)
			return nil
		}
		numbers = append(numbers, uint32(n))
	}
	if len(numbers)%size != 0 {
		f.Refuse(name, expected)
		return nil
	}
	return slices.Collect(slices.Chunk(numbers, size))
}

// Format is what a program prints.
type Format int

const (
	Hash    Format = iota // the SHA-256 of a dump, in hex
	Dump                  // the dump itself
	Digests               // one line per step
	Events                // one line per event
)

// Output says what to print, and how far to run.
type Output struct {
	Format Format
	Steps  uint32 // how many ticks (operations) to run
	From   uint32 // the first step whose events are printed
}

// Output parses the output flags. steps is the length of the whole run.
func (f *Flags) Output(steps uint32) Output {
	var given []string
	for _, name := range slices.Sorted(maps.Keys(f.values)) {
		if name == dumpFlag || name == dumpAfterFlag || name == digestsFlag || name == eventsFlag {
			given = append(given, name)
		}
	}
	if len(given) > 1 {
		f.Refuse(given[1], "at most one of "+strings.Join(given, " "))
	}
	for _, name := range []string{eventsFromFlag, eventsUntilFlag} {
		if f.Has(name) && !f.Has(eventsFlag) {
			f.Refuse(name, eventsFlag+" with it")
		}
	}
	switch {
	case f.Has(dumpFlag):
		return Output{Format: Dump, Steps: steps}
	case f.Has(digestsFlag):
		return Output{Format: Digests, Steps: steps}
	case f.Has(eventsFlag):
		until := f.Uint32Or(eventsUntilFlag, 0, steps, steps)
		return Output{Events, until, f.Uint32Or(eventsFromFlag, 0, until, 0)}
	case f.Has(dumpAfterFlag):
		after := f.Uint32(dumpAfterFlag, 0, math.MaxUint32)
		if after >= steps {
			f.Refuse(dumpAfterFlag, fmt.Sprintf("a number below %d", steps))
		}
		return Output{Format: Dump, Steps: after + 1}
	default:
		return Output{Format: Hash, Steps: steps}
	}
}
