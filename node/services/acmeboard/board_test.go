package acmeboard

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestOneChallengePerDomain(t *testing.T) {
	b := New()
	for _, step := range []struct {
		name        string
		second      int64
		domain, key string
		withdraw    bool
		want        string
	}{
		{"read of nothing", 0, "a.test", "", false, ""},
		{"offer", 0, "a.test", "one", false, "one"},
		{"competing offer", 1, "a.test", "two", false, "one"},
		{"competitor's withdrawal", 1, "a.test", "two", true, "one"},
		{"other domain", 1, "b.test", "two", false, "two"},
		{"repeated offer", 9, "a.test", "one", false, "one"},
		{"read within the new lease", 18, "a.test", "", false, "one"},
		{"offer after the lease", 19, "a.test", "two", false, "two"},
		{"withdrawal", 19, "a.test", "two", true, ""},
	} {
		r := b.apply(&linkpb.AcmeChallenge{Domain: step.domain, KeyAuthorization: step.key, Withdraw: step.withdraw}, time.Unix(step.second, 0))
		got := new(linkpb.AcmeChallenge)
		if err := proto.Unmarshal(r.Payload, got); err != nil || r.Code != wirepb.Code_OK || got.KeyAuthorization != step.want {
			t.Errorf("%s: got %v, %v, %v; want %q", step.name, r.Code, got, err, step.want)
		}
	}
}

func TestLimits(t *testing.T) {
	b, now := New(), time.Unix(0, 0)
	offer := func(domain, key string, want wirepb.Code) {
		t.Helper()
		if got := b.apply(&linkpb.AcmeChallenge{Domain: domain, KeyAuthorization: key}, now).Code; got != want {
			t.Fatalf("offer for %q: got %v, want %v", domain, got, want)
		}
	}
	offer("", "key", wirepb.Code_BAD_REQUEST)
	offer("a.test", strings.Repeat("k", maxBytes), wirepb.Code_BAD_REQUEST)
	for i := range maxDomains {
		offer(strconv.Itoa(i), "key", wirepb.Code_OK)
	}
	offer("a.test", "key", wirepb.Code_BUSY)
	offer("0", "key", wirepb.Code_OK)
	now = now.Add(lease)
	offer("a.test", "key", wirepb.Code_OK)
}
