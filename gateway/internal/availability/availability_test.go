package availability

import (
	"fmt"
	"strings"
	"testing"
)

func TestWhichChecksAConditionFails(t *testing.T) {
	const unready = "[200 503 503 404]"
	for state, want := range map[State]string{
		0: "[200 200 200 200]", Full: "[200 200 200 404]", CertificateExpired: "[200 200 503 404]", OutOfDescriptors: "[200 200 503 404]",
		Leaving: unready, Drained: unready, Surpassed: unready, Starting: unready, Isolated: "[200 503 200 404]",
	} {
		var got []int
		for _, check := range []Check{Live, Ready, Serving, Accepting} {
			status, _ := check.Answer(state)
			got = append(got, status)
		}
		if fmt.Sprint(got) != want || len(state.Reasons()) != int(min(state, 1)) {
			t.Errorf("%q: %v, want %s", state.Reasons(), got, want)
		}
	}
}

func TestFlagsReportChanges(t *testing.T) {
	var f Flags
	changes := fmt.Sprint(f.Set(Leaving, true), f.Set(Full, true), f.Set(Full, true), f.Set(Full, false), f.Set(Full, false))
	if changes != "true true false true false" || f.Load() != Leaving {
		t.Errorf("changes: %s; state: %q", changes, f.Load().Reasons())
	}
}

func TestReadRequest(t *testing.T) {
	for request, want := range map[string]Check{
		"GET /livez HTTP/1.0": Live, "HEAD /acceptz HTTP/1.1": Accepting, "GET /readyz?x HTTP/1.1": Ready, "GET /servez HTTP/1.1": Serving,
		"HEAD /acceptzz HTTP/1.1": {}, "GET /livez/x HTTP/1.1": {}, "POST /livez HTTP/1.1": {}, "GET /livez": {}, "GET_/livez_HTTP/1.1": {}, "": {},
	} {
		if got, _, ok := ReadRequest(strings.NewReader(request)); got != want || ok != (want != Check{}) {
			t.Errorf("%q: %q, %v", request, got.Path, ok)
		}
	}
}
