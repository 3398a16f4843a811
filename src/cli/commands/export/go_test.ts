import { readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { capitalise } from "../../../base/text/sentences.ts";
import { HINTS, NO_HINT } from "../../lab_folder/offsets/test_messages.ts";
import { goSetup } from "./go_setup.ts";
import { BODY_MARK, type TestLanguage } from "./test_language.ts";

/** Finds the package name that a folder's Go files use, since the test must share it. */
function packageIn(folder: string): string {
  const names = globSync("*.go", { cwd: folder }).flatMap(
    (file) => packageOf(readFileSync(join(folder, file), "utf8")) ?? [],
  );
  return names[0] ?? "conformance";
}

/** Reads a Go file's package name; undefined for a file marked `//go:build ignore`. */
function packageOf(source: string): string | undefined {
  const code = source.replaceAll(/\/\/.*|\/\*[\s\S]*?\*\//g, (comment) =>
    comment.startsWith("//go:build ignore") ? comment : " ",
  );
  return /^\s*package\s+([^\s;]+)/.exec(code)?.[1]?.replace(/_test$/, "");
}

export const go: TestLanguage = {
  file: "assay_test.go",
  projectFile: "go.mod",
  stub: "assayDump",
  setup: goSetup,
  qualify: (text, name) =>
    text.replaceAll(/\b(assay(?=[A-Z])|TestAssay)/g, `$&${capitalise(name)}`),
  head: (folder, lab) => `package ${packageIn(folder)}

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// assayDump returns your program's dump for a case's flags.
// If cases are input files, the only flag is the file's path. Return an error to reject the file.
func assayDump(flags []string) ([]byte, error) {
	panic("fill in assayDump")
}

// The lab's folder is relative to this file.
func TestAssay(t *testing.T) { assayCheck(t, ${lab}, assayDump) }

`,
  body: String.raw`${BODY_MARK}

func assayCheck(t *testing.T, lab string, dump func([]string) ([]byte, error)) {
	if _, err := os.Stat(lab + "/golden/offsets.tsv"); err != nil {
		t.Fatalf("can't read %s/golden/offsets.tsv: %v; run assay export --lab %[1]s", lab, err)
	}
	var rows [][]string
	for _, line := range strings.Split(string(assayRead(t, lab+"/golden/offsets.tsv")), "\n") {
		rows = append(rows, strings.Split(strings.TrimSuffix(line, "\r"), "\t"))
	}
	rowsOf := func(kind string) [][]string {
		return slices.DeleteFunc(slices.Clone(rows), func(row []string) bool { return row[0] != kind })
	}
	has := func(row ...string) bool {
		return slices.ContainsFunc(rows, func(other []string) bool { return slices.Equal(row, other) })
	}
	cases, missing := rowsOf("case"), rowsOf("missing")
	// A merge can add cases without raising the total.
	isComplete := slices.ContainsFunc(rowsOf("total"), func(row []string) bool {
		total, err := strconv.Atoi(row[len(row)-1])
		return err == nil && total <= len(cases)+len(missing)
	})
	if len(cases) == 0 {
		t.Fatalf("%s/golden/offsets.tsv has no cases %s", lab, rows[0][0])
	} else if !isComplete {
		t.Fatalf("%s/golden/offsets.tsv is incomplete; run assay export --lab %[1]s", lab)
	}
	assayRequireCurrent(t, lab, rows)
	for _, row := range rowsOf("note") {
		t.Log(row[1])
	}
	run := func(row []string) (actual []byte, isCrash bool, err error) {
		defer func() {
			if reason := recover(); reason != nil {
				// A Go program that panics exits with code 2.
				isCrash, err = !has("rejection-code", "2"), fmt.Errorf("panicked: %v\n%s", reason, debug.Stack())
			}
		}()
		flags := slices.Clone(row[5:])
		written := ""
		for i, flag := range flags {
			if written == "" && strings.Contains(flag, "{dump}") {
				written = t.TempDir() + "/dump.bin"
			}
			flags[i] = strings.ReplaceAll(flag, "{dump}", written)
		}
		if row[3] != "" {
			flags = append(flags, lab+"/"+row[3])
		}
		if actual, err = dump(flags); err == nil && written != "" {
			actual, err = os.ReadFile(written)
		}
		return actual, false, err
	}
	// Detect a program that rejects everything, even if -run skips the valid inputs.
	rejectsAll := sync.OnceValue(func() bool {
		valid := slices.DeleteFunc(cases, func(row []string) bool { return row[2] == "" })
		return len(valid) > 0 && !slices.ContainsFunc(valid, func(row []string) bool { _, _, err := run(row); return err == nil })
	})
	mayFollowCourse := true
	for i, row := range rows {
		if row[0] != "case" {
			continue
		}
		name, file, isWellFormed := row[1], row[2], false
		passed := t.Run(name, func(t *testing.T) {
			actual, isCrash, err := run(row)
			if file == "" && err != nil && !isCrash {
				t.Logf("%s: rejected: %v", name, err)
				if rejectsAll() {
					t.Error("but no valid input is accepted")
				}
				return
			} else if file == "" && err == nil {
				t.Fatalf("%s: accepted, but it must be rejected", name)
			} else if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if expected := assayRead(t, lab+"/"+file); !slices.Equal(actual, expected) {
				isWellFormed = assayDescribe(t, lab, rows, i, actual, expected)
			}
		})
		mayFollowCourse = mayFollowCourse && (passed || isWellFormed && has("beyond-course", name))
	}
	if course := rowsOf("course"); t.Failed() && mayFollowCourse && len(course) > 0 {
		t.Log("course", course[0][1])
	}
	for _, row := range missing {
		t.Error(row[1])
	}
}

// assayDescribe fails the case in row i. It returns false if the difference points to an encoding bug.
func assayDescribe(t *testing.T, lab string, rows [][]string, i int, actual, expected []byte) bool {
	number := func(text string) int { n, _ := strconv.Atoi(text); return n }
	fieldAt := func(at int) []string {
		return rows[i+1+slices.IndexFunc(rows[i+1:], func(f []string) bool { return number(f[1]) <= at && at < number(f[2]) })]
	}
	at := 0
	for at < min(len(actual), len(expected)) && actual[at] == expected[at] {
		at++
	}
	field, magic := fieldAt(at), fieldAt(0)
	fieldStart, magicEnd := number(field[1]), number(magic[2])
	start, end := max(fieldStart, at-16), min(number(field[2]), at+16)
	// One dump is the other with bytes inserted in a single place.
	rest := min(len(actual), len(expected)) - at
	isSpliced := slices.Equal(actual[len(actual)-rest:], expected[len(expected)-rest:])
	got, want := assayValue(actual, start, end, field[3]), assayValue(expected, start, end, field[3])
	// The field is a list's count, and the dump grew or shrank by at least that many elements.
	more := number(got) - number(want)
	isCounted := len(field) > 6 && end <= len(actual) && more != 0 && (len(actual)-len(expected))/more >= number(field[6])
	hint, isWellFormed := rows[number(field[5])][1], magicEnd <= at && !isSpliced
	if len(actual) == len(expected) {
		reversed := slices.Clone(actual[start:end])
		slices.Reverse(reversed)
		if strings.ContainsAny(field[3][:1], "us") && slices.Equal(reversed, expected[start:end]) {
			hint, isWellFormed = "${HINTS.reversed}", false
		}
	} else if magic[3] == "text" && magicEnd <= at && strings.HasPrefix(string(actual[magicEnd:]), "\x00"+string(expected[magicEnd:min(at+1, len(expected))])) {
		hint, isWellFormed = "${HINTS.nul} "+magic[4]+".", false
	} else if at < len(expected) && !isCounted {
		words := "${HINTS.moved}"
		if at == len(actual) {
			words = "${HINTS.short}"
		}
		if fieldStart > 0 {
			words += " ${HINTS.widths} " + fieldAt(fieldStart - 1)[4] + "."
		}
		if at < len(actual) && hint != "${NO_HINT}" {
			words += " ${HINTS.otherwise} " + hint
		}
		hint = words
	}
	saved := fmt.Sprintf("%s/assay-%d.bin", os.TempDir(), assayChecksum(actual))
	options := rows[i-1][1]
	if folder, _ := filepath.Abs(lab); !strings.HasPrefix(options, "--lab ") {
		options = "--lab '" + folder + "' " + options
	}
	t.Errorf("%s: first divergence at 0x%x, %s is %s, expected %s\nsize   %d bytes, expected %d\nhint   %s\ncause  assay verify %s '%s'",
		rows[i][1], at, field[4], got, want, len(actual), len(expected), hint, options, saved)
	if err := os.WriteFile(saved, actual, 0o600); err != nil {
		t.Error(err)
	}
	return isWellFormed
}

// assayRequireCurrent fails if the lab has changed since its table was written.
func assayRequireCurrent(t *testing.T, lab string, rows [][]string) {
	known := map[string]bool{}
	for _, row := range rows {
		switch row[0] {
		case "file", "unused":
			known[lab+"/"+row[1]] = true
			if row[0] == "file" && fmt.Sprint(assayChecksum(assayRead(t, lab+"/"+row[1]))) != row[2] {
				t.Fatalf("%s/%s has changed; restore it, or %s", lab, row[1], row[3])
			}
		case "pattern":
			for _, path := range assayFind(t, lab, strings.Split(row[1], "/"), nil) {
				if !known[path] {
					t.Fatalf("%s is new; %s", path, row[2])
				}
			}
		}
	}
}

// assayFind lists the files that match a glob's segments. It skips symlink cycles.
func assayFind(t *testing.T, path string, parts, above []string) (found []string) {
	info, err := os.Stat(path)
	isFolder := err == nil && info.IsDir()
	if !isFolder && len(parts) == 0 {
		return []string{path}
	}
	target, _ := filepath.EvalSymlinks(path)
	if !isFolder || len(parts) == 0 || slices.Contains(above, target) {
		return nil
	}
	part, rest := parts[0], parts[1:]
	if part == "**" {
		found, part, rest = assayFind(t, path, rest, above), "*", parts
	}
	assayWatch(path)
	entries, err := os.ReadDir(path)
	if err != nil {
		t.Fatalf("can't read %s: %v", path, err)
	}
	for _, entry := range entries {
		name := entry.Name()
		// macOS stores the attributes of NAME in ._NAME.
		if len(rest) == 0 && strings.HasPrefix(name, "._") && !strings.HasPrefix(part, "._") &&
			slices.ContainsFunc(entries, func(other os.DirEntry) bool { return other.Name() == name[2:] }) {
			continue
		}
		if assayMatches(part, name) && (part != "*" || name[0] != '.') {
			found = append(found, assayFind(t, path+"/"+name, rest, append(above, target))...)
		}
	}
	return found
}

func assayMatches(part, name string) bool {
	if strings.HasPrefix(part, "*") {
		return assayMatches(part[1:], name) || name != "" && assayMatches(part, name[1:])
	}
	return part == name || part != "" && name != "" && part[0] == name[0] && assayMatches(part[1:], name[1:])
}

// assayWatch keeps go test from repeating a cached pass after a file has changed. Go only watches
// paths that begin with the module's folder, so the ".." in this one must stay.
func assayWatch(path string) {
	folder, _ := os.Getwd()
	if relative, err := filepath.Rel(folder, path); err == nil {
		path = relative
	}
	if file, err := os.Open(folder + "/" + path); err == nil {
		file.Close()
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
	assayWatch(path)
	bytes, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("can't read %s: %v", path, err)
	}
	return bytes
}
`,
};
