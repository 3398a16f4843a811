package oracle

import (
	"bytes"
	"cmp"
	"encoding/json"
	"net/http"
	"os"
	"testing"
)

func TestScenarioA(t *testing.T) {
	dump, err := os.ReadFile("dump.bin") // Or call your simulation.
	if err != nil {
		t.Fatal(err)
	}
	oracle := cmp.Or(os.Getenv("ORACLE"), "http://127.0.0.1:8787")
	url := oracle + "/v1/labs/zab/verify?scenario=A&fail=0"
	response, err := http.Post(url, "application/octet-stream", bytes.NewReader(dump))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var reply struct{ Verdict, Answer, Detail string }
	if err := json.NewDecoder(response.Body).Decode(&reply); err != nil {
		t.Fatal(response.Status, err)
	}
	if reply.Verdict != "match" {
		// An error response has a `detail` field instead of `answer`.
		t.Fatal(cmp.Or(reply.Answer, reply.Detail, response.Status))
	}
}
