package report

import "fmt"

// Phases are the parts of a swarm's run. Only steady play has the configured load.
type Phases struct {
	RampUp   RampUp `json:"ramp_up"`
	Steady   Phase  `json:"steady"`
	WindDown Phase  `json:"wind_down"`
}

// RampUp is the phase in which the players log in.
type RampUp struct {
	DurationS   float64 `json:"duration_s"`
	Logins      int     `json:"logins"`
	LoginMS     Millis  `json:"login_latency_ms"`
	RateLimited int     `json:"rate_limited"` // attempts that the gateways refused with TOO_OFTEN
	// BehindS is the longest time by which a login started later than the arrival or spawn rate had scheduled it.
	BehindS float64 `json:"behind_s,omitempty"`
	// Play is what the players did during the ramp-up; zero = they waited for each other.
	Play Phase `json:"play,omitzero"`
}

// RampedUp reports whether the players logged in during the ramp-up. With stages or in a search, only the first one does.
func (s Summary) RampedUp() bool {
	if s.Phases == nil || len(s.Stages) > 0 {
		return false
	}
	return s.Phases.RampUp.Logins != 1 || s.Players <= 1
}

// String gives the count, duration and rate.
func (r RampUp) String() string {
	text := throughput(r.Logins, "logins", r.DurationS)
	if r.RateLimited > 0 {
		text += fmt.Sprintf("; %d attempts hit a rate limit", r.RateLimited)
	}
	return text
}

// Phase is a phase in which the players move.
type Phase struct {
	DurationS     float64 `json:"duration_s"`
	MovesAcked    int     `json:"moves_acked"`
	MovesPerS     float64 `json:"moves_per_s"`
	MoveLatencyMS Millis  `json:"move_latency_ms"` // covers the moves sent in this phase
	Outages       Outages `json:"outages"`         // an outage that spans two phases counts in both
	// LagMS is how late the load generator read a message that was ready; zero = not measured.
	LagMS Millis `json:"generator_lag_ms,omitzero"`
	// Effort is measured only in steady play.
	Effort Effort `json:"generator_effort,omitzero"`
}

// String gives the count, duration and rate.
func (p Phase) String() string { return throughput(p.MovesAcked, "moves", p.DurationS) }

func throughput(n int, what string, seconds float64) string {
	if seconds <= 0 {
		return fmt.Sprintf("%d %s", n, what)
	}
	return fmt.Sprintf("%d %s in %s s, %s/s", n, what, Number(seconds), Number(float64(n)/seconds))
}
