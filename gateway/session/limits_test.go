package session

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wiretest"
)

func TestLimitsAreSaid(t *testing.T) {
	cfg, err := Config{Verifier: &token.Verifier{}}.withDefaults()
	if err != nil {
		t.Fatal(err)
	}
	wiretest.Bounded(t, "table.attach", int64(cfg.Attaches.Burst), 1000/int64(cfg.Attaches.PerSecond))
	wiretest.Bounded(t, "table.hints", int64(cfg.Hints.Burst), 1000/int64(cfg.Hints.PerSecond))
	wiretest.Bounded(t, "challenge.send", int64(challengeRate.Burst))
	wiretest.Bounded(t, "auth.resume", int64(token.Lifetime/time.Hour))
}
