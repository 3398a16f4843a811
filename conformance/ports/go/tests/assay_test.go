package tests

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"assay.example/ports/internal/kv"
	"assay.example/ports/internal/paxos"
	"assay.example/ports/internal/raft"
	"assay.example/ports/internal/zab"
)

func clusterDump(run func(args []string, stdout, stderr io.Writer) int) func([]string) ([]byte, error) {
	return func(flags []string) ([]byte, error) {
		var stdout, stderr strings.Builder
		if run(append(flags, "--dump"), &stdout, &stderr) != 0 {
			return nil, errors.New(stderr.String())
		}
		return []byte(stdout.String()), nil
	}
}

func kvDump(flags []string) ([]byte, error) {
	parameters, output, err := kv.ParseParameters(flags)
	if err != nil {
		return nil, err
	}
	cluster := kv.NewCluster(parameters)
	for range output.Steps {
		cluster.Step()
	}
	return cluster.AppendDump(nil), nil
}

func TestZab(t *testing.T)   { assayCheck(t, "../../testdata/zab", clusterDump(zab.Lab.Run)) }
func TestRaft(t *testing.T)  { assayCheck(t, "../../testdata/raft", clusterDump(raft.Lab.Run)) }
func TestPaxos(t *testing.T) { assayCheck(t, "../../testdata/paxos", clusterDump(paxos.Lab.Run)) }
func TestKv(t *testing.T)    { assayCheck(t, "../../testdata/kv", kvDump) }

// Written by assay export --test. Nothing below needs editing.

func assayCheck(t *testing.T, lab string, dump func([]string) ([]byte, error)) {
	var rows [][]string
	for _, line := range strings.Split(string(assayRead(t, lab+"/golden/offsets.tsv")), "\n") {
		rows = append(rows, strings.Split(strings.TrimSuffix(line, "\r"), "\t"))
	}
	if !slices.ContainsFunc(rows, func(row []string) bool { return row[0] == "case" }) {
		t.Fatalf("%s/golden/offsets.tsv has no cases %s", lab, rows[0][0])
	}
	number := func(text string) int { n, _ := strconv.Atoi(text); return n }
	for i, row := range rows {
		if row[0] == "file" && fmt.Sprint(assayChecksum(assayRead(t, lab+"/"+row[1]))) != row[2] {
			t.Fatalf("%s/%s has changed; restore it, or %s", lab, row[1], row[3])
		} else if row[0] != "case" {
			continue
		}
		name, file, input, url, flags := row[1], row[2], row[3], row[4], row[5:]
		if input != "" {
			flags = append(flags, lab+"/"+input)
		}
		t.Run(name, func(t *testing.T) {
			actual, err := dump(flags)
			if file == "" && err != nil {
				return
			} else if file == "" {
				t.Fatalf("%s: accepted, but it must be rejected", name)
			} else if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			expected, at := assayRead(t, lab+"/"+file), 0
			if slices.Equal(actual, expected) {
				return
			}
			for at < min(len(actual), len(expected)) && actual[at] == expected[at] {
				at++
			}
			field := rows[i+1+slices.IndexFunc(rows[i+1:], func(f []string) bool { return number(f[1]) <= at && at < number(f[2]) })]
			start, end := max(number(field[1]), at-16), min(number(field[2]), at+16)
			saved := fmt.Sprintf("%s/assay-%d.bin", os.TempDir(), assayChecksum(actual))
			t.Errorf("%s: first divergence at 0x%x, %s is %s, expected %s\nsize   %d bytes, expected %d\nhint   %s\ncause  curl -sS --data-binary '@%s' %s",
				name, at, field[4], assayValue(actual, start, end, field[3]), assayValue(expected, start, end, field[3]),
				len(actual), len(expected), rows[number(field[5])][1], saved, url)
			if err := os.WriteFile(saved, actual, 0o600); err != nil {
				t.Error(err)
			}
		})
	}
}

func assayValue(dump []byte, start, end int, kind string) string {
	bytes := slices.Clone(dump[start:min(end, len(dump))])
	switch {
	case kind == "text":
		return fmt.Sprintf("%q", bytes)
	case kind == "hex" || end > len(dump):
		return fmt.Sprintf("[%x]", bytes)
	case kind[1:] == "le":
		slices.Reverse(bytes)
	}
	value, _ := strconv.ParseUint(fmt.Sprintf("%x", bytes), 16, 64)
	if unused := 64 - 8*len(bytes); kind[0] == 's' {
		return fmt.Sprint(int64(value) << unused >> unused)
	}
	return fmt.Sprint(value)
}

func assayChecksum(bytes []byte) uint32 {
	sum := uint32(1)
	for _, b := range []byte(strings.ReplaceAll(string(bytes), "\r", "")) {
		sum = sum*65599 + uint32(b)
	}
	return sum
}

func assayRead(t *testing.T, path string) []byte {
	bytes, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("can't read %s: %v", path, err)
	}
	return bytes
}
