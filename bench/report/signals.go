package report

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Signals are the figures of the signals that a player script has sent. The counts cover the whole run, or an Interval. The rates
// and the delay of a run are those of steady play.
type Signals struct {
	Sent         int     `json:"sent"`     // including Unsent
	Received     int     `json:"received"` // once for each listener
	SentPerS     float64 `json:"sent_per_s"`
	ReceivedPerS float64 `json:"received_per_s"`
	// DelayMS is the time from the sender's client to a listener's. It leaves out the Untimed ones: replays of kept signals, those of
	// other swarms, and those that have the value of a later one.
	DelayMS Millis `json:"delay_ms"`
	Untimed int    `json:"untimed"`

	Unsent  int            `json:"unsent"`            // the sender's client was reconnecting or congested
	Missed  int            `json:"missed"`            // a listener got later signals, but not these
	Dropped map[string]int `json:"dropped,omitempty"` // as the cluster has told the senders, by reason
}

// notAllowed is the reason for dropping a signal that the rules let nobody hear, which is no loss.
const notAllowed = "NOT_ALLOWED"

// Lost returns the number of signals that did not reach all of their listeners. One may be both missed and dropped, so it takes the
// larger of the two counts.
func (s Signals) Lost() int {
	dropped := -s.Dropped[notAllowed]
	for _, n := range s.Dropped {
		dropped += n
	}
	return min(s.Sent, s.Unsent+max(s.Missed, dropped))
}

// LostPercent returns Lost as a share of the sent signals.
func (s Signals) LostPercent() float64 { return 100 * float64(s.Lost()) / float64(max(1, s.Sent)) }

// Add adds the counts and rates of other signals.
func (s *Signals) Add(o Signals) {
	s.Sent += o.Sent
	s.Received += o.Received
	s.SentPerS += o.SentPerS
	s.ReceivedPerS += o.ReceivedPerS
	s.Untimed += o.Untimed
	s.Unsent += o.Unsent
	s.Missed += o.Missed
	for reason, n := range o.Dropped {
		if s.Dropped == nil {
			s.Dropped = make(map[string]int)
		}
		s.Dropped[reason] += n
	}
}

// Any reports whether a signal was sent or received.
func (s Signals) Any() bool { return s.Sent+s.Received > 0 }

// Rows returns a name and a text for the rates, the delay and the losses, or nil without any signal.
func (s Signals) Rows() [][]string {
	if !s.Any() {
		return nil
	}
	delay := s.DelayMS.String()
	if s.Untimed > 0 {
		delay += fmt.Sprintf("; without %d that were replayed, of other swarms or not unique", s.Untimed)
	}
	losses := []string{fmt.Sprintf("%d (%.2f %%): %d not sent, %d missed by a listener", s.Lost(), s.LostPercent(), s.Unsent, s.Missed)}
	for _, reason := range slices.Sorted(maps.Keys(s.Dropped)) {
		if reason != notAllowed {
			losses = append(losses, fmt.Sprintf("%d dropped as %s", s.Dropped[reason], printable(reason)))
		}
	}
	rates := fmt.Sprintf("%s/s sent and %s/s received in steady play; %d and %d in all", Number(s.SentPerS), Number(s.ReceivedPerS), s.Sent, s.Received)
	if n := s.Dropped[notAllowed]; n > 0 {
		rates += fmt.Sprintf("; the rules let nobody hear %d", n)
	}
	return [][]string{{"signals", rates}, {"signal delay", delay}, {"signals lost", strings.Join(losses, ", ")}}
}

// Slowest returns the phase with the signals' delay in place of the move latency, wherever that is longer.
func (s Signals) Slowest(p Phase) Phase {
	p.MoveLatencyMS = worse(p.MoveLatencyMS, s.DelayMS)
	return p
}
