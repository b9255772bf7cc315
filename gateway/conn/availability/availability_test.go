package availability

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"testing/iotest"
)

func TestWhichChecksAConditionFails(t *testing.T) {
	const unready = "[200 503 503 404]"
	for state, want := range map[State]string{
		0: "[200 200 200 200]", Full: "[200 200 200 404]", CertificateExpired: "[200 200 503 404]", OutOfDescriptors: "[200 200 503 404]",
		Leaving: unready, Drained: unready, Surpassed: unready, Starting: unready, WrongKey: unready, Isolated: "[200 503 200 404]",
		Rebalancing: "[200 200 200 404]",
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

func FuzzReadRequest(f *testing.F) {
	for _, seed := range []string{"GET /livez", "HEAD /acceptz", "GET /readyz?x", "GET /servez/", "POST /livez", ""} {
		f.Add(seed)
	}
	checks := regexp.MustCompile(`^(GET|HEAD) (/(?:live|ready|serve|accept)z)[ ?]`)
	f.Fuzz(func(t *testing.T, start string) {
		request := start + " HTTP/1.1"
		want := checks.FindStringSubmatch(request)
		check, method, ok := ReadRequest(iotest.OneByteReader(strings.NewReader(request)))
		if ok != (want != nil) {
			t.Fatalf("%q: taken for a check: %v", request, ok)
		}
		if ok && method+check.Path != want[1]+want[2] {
			t.Errorf("%q: read as %s %s", request, method, check.Path)
		}
	})
}

func TestOnlyTheChecksOfBalancersSkipTheRateLimit(t *testing.T) {
	if Live.ForBalancers() || Ready.ForBalancers() || !Serving.ForBalancers() || !Accepting.ForBalancers() {
		t.Error("want /servez and /acceptz only")
	}
}
