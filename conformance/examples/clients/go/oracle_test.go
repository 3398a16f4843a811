// Run with: PROGRAM=/path/to/zabctl go test -count=1
// If your program has no --dump, remove that flag: the oracle also accepts the hash that it prints.
package main

import (
	"bytes"
	"cmp"
	"io"
	"mime/multipart"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// REPLACE THIS to call your simulation directly. It returns the dump for one scenario's flags.
func dumpOf(flags []string) ([]byte, error) {
	words := []string{cmp.Or(os.Getenv("PROGRAM"), "./zabctl")}
	if _, err := os.Stat(words[0]); err != nil { // Not a file, so maybe "./clusterctl workload".
		words = strings.Fields(words[0])
	}
	program := exec.Command(words[0], slices.Concat(words[1:], flags, []string{"--dump"})...)
	program.Stderr = os.Stderr
	return program.Output()
}

func TestPublishedSuite(t *testing.T) {
	oracle := cmp.Or(os.Getenv("ORACLE"), "http://127.0.0.1:8787")
	suite := oracle + "/v1/labs/" + cmp.Or(os.Getenv("LAB"), "zab") + "/suites/published"
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	textOf := func(response *http.Response, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode != 200 {
			t.Fatalf("HTTP %d\n%s", response.StatusCode, cmp.Or[any](err, string(text)))
		}
		return string(text)
	}

	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	scenarios := textOf(client.Get(suite + "?format=text"))
	for _, line := range strings.FieldsFunc(scenarios, func(c rune) bool { return c == '\n' }) {
		columns := strings.Split(strings.TrimSpace(line), "\t") // flags, size, hash, id
		if len(columns) != 4 {
			t.Fatalf("not a scenario: %q", line)
		}
		dump, err := dumpOf(strings.Fields(columns[0]))
		if err != nil {
			t.Fatalf("PROGRAM failed in scenario %s: %v", columns[3], err)
		}
		part, _ := form.CreateFormFile(columns[3], "dump.bin") // Writing to a buffer can't fail.
		part.Write(dump)
	}
	if body.Len() == 0 {
		t.Fatal("the oracle listed no scenarios")
	}
	form.Close()
	t.Log(textOf(client.Post(suite+"/verify?format=text", form.FormDataContentType(), &body)))
}
