// Tests the client that main.ts generates into a copy of this folder.
package client

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"testing"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func expectEqual[T comparable](t *testing.T, name string, actual, expected T) {
	t.Helper()
	if actual != expected {
		t.Errorf("%s is %v, expected %v", name, actual, expected)
	}
}

func TestScenarioA(t *testing.T) {
	client := must(NewClientWithResponses(os.Getenv("ORACLE")))
	dump := must(os.ReadFile("dump.bin"))
	verify := func() *Report {
		params := &VerifyZabParams{Scenario: new(VerifyZabParamsScenario("A")), Fail: new(VerifyZabParamsFail("0"))}
		response := must(client.VerifyZabWithBodyWithResponse(t.Context(), params, "application/octet-stream", bytes.NewReader(dump)))
		if response.JSON200 == nil {
			t.Fatalf("verify: %s: %s", response.Status(), response.Body)
		}
		return response.JSON200
	}

	params := &GetExpectedZabParams{Scenario: new(GetExpectedZabParamsScenario("A"))}
	expected := must(client.GetExpectedZabWithResponse(t.Context(), params))
	if expected.JSON200 == nil {
		t.Fatalf("expected: %s: %s", expected.Status(), expected.Body)
	}
	expectEqual(t, "the hash", expected.JSON200.Sha256, fmt.Sprintf("%x", sha256.Sum256(dump)))
	expectEqual(t, "the right dump's verdict", verify().Verdict, "match")

	// The largest u32 doesn't fit in a float32.
	copy(dump[21:], "\xff\xff\xff\xff")
	report := verify()
	expectEqual(t, "the wrong dump's verdict", report.Verdict, "mismatch")
	first := report.FirstDivergence
	expectEqual(t, "the offset", first.Offset, 21)
	expectEqual(t, "the field", first.Field, "nodes[0].accepted_epoch")
	expectEqual(t, "the expected value", int64(must(first.ExpectedValue.AsDivergenceExpectedValue0())), 1)
	expectEqual(t, "the actual value", int64(must(first.ActualValue.AsDivergenceActualValue0())), 4294967295)
}
