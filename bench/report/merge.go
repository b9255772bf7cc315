package report

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Merge combines the results of swarms that played on one cluster, by the names of their files. Counts are added, and quantiles
// are computed from the merged histograms. A phase lasts while any swarm is in it, by the clocks of their machines.
// It refuses a run that is given twice, also within a merged result, runs that share no steady play, and runs on different clusters.
func Merge(results map[string]Summary) (Summary, error) {
	if len(results) == 0 {
		return Summary{}, errors.New("no results to merge")
	}
	names := slices.Sorted(maps.Keys(results))
	var parts []Summary
	for _, name := range names {
		s := results[name]
		if err := s.mergeable(); err != nil {
			return Summary{}, fmt.Errorf("cannot merge %s: %w", name, err)
		}
		for i, earlier := range parts {
			refused, other := name, names[i]
			a, b := s, earlier
			if len(b.swarms()) > len(a.swarms()) { // blame the file with more swarms: it is probably an earlier merge that a shell glob matched
				refused, other, a, b = other, refused, b, a
			}
			if err := a.checkTogether(b, other); err != nil {
				return Summary{}, fmt.Errorf("cannot merge %s: %w", refused, err)
			}
		}
		parts = append(parts, s)
	}
	all := Summary{Phases: new(Phases), Errors: map[string]int{}, LostBy: map[string]int{}, NotAudited: []string{}, Timeline: mergeTimelines(parts)}
	var failures []string
	for i, s := range parts {
		all.add(s)
		if s.MixedLoops || (s.Open == nil) != (parts[0].Open == nil) {
			all.MixedLoops = true
		}
		if s.Error != "" {
			failures = append(failures, names[i]+": "+s.Error)
		}
	}
	all.Error = strings.Join(failures, "; ")
	all.LoadKept = !slices.ContainsFunc(parts, func(p Summary) bool { return p.GeneratorShort && !p.LoadKept })
	all.countHands(parts)
	all.mergeRates(parts)
	all.mergeParts(parts)
	all.mergeHistograms(parts)
	all.setOverlap(parts)
	if all.partlyOverlaps() { // the cluster's CPU time cannot be matched with the moves that caused it
		all.CPUPerMove.Gateway, all.CPUPerMove.Nodes = 0, 0
	}
	if all.Elections != nil { // one swarm's view of the cluster is enough
		all.NotAudited = slices.DeleteFunc(all.NotAudited, func(what string) bool { return what == NoStatus })
	}
	all.Warning = strings.Join(all.Warnings(), "; ")
	return all, nil
}

// quantiles lists the sets of quantiles that have a histogram, by JSON path. Phases must be set.
func (s *Summary) quantiles() map[string]*Millis {
	p := s.Phases
	all := map[string]*Millis{
		"move_latency_ms":                          &s.MoveLatencyMS,
		"match_wait_ms":                            &s.MatchWaitMS,
		"turnout.time_to_be_seated_ms":             &s.Turnout.SeatedMS,
		"hand_wait_ms":                             &s.HandWaitMS,
		"outages.by_player_ms":                     &s.Outages.ByPlayerMS,
		"phases.ramp_up.login_latency_ms":          &p.RampUp.LoginMS,
		"phases.ramp_up.play.move_latency_ms":      &p.RampUp.Play.MoveLatencyMS,
		"phases.ramp_up.play.outages.by_player_ms": &p.RampUp.Play.Outages.ByPlayerMS,
		"phases.steady.outages.by_player_ms":       &p.Steady.Outages.ByPlayerMS,
		"phases.wind_down.move_latency_ms":         &p.WindDown.MoveLatencyMS,
		"phases.wind_down.outages.by_player_ms":    &p.WindDown.Outages.ByPlayerMS,
	}
	if s.Signals.Any() {
		all["signals.delay_ms"] = &s.Signals.DelayMS
	}
	if s.Open != nil {
		all["open_loop.latency_ms"] = &s.Open.LatencyMS
	}
	if r := s.Returns; r != nil {
		all["returns.connect_ms"], all["returns.resume_ms"], all["returns.attach_ms"] = &r.ConnectMS, &r.ResumeMS, &r.AttachMS
	}
	s.partQuantiles(all)
	return all
}

// maxSamples bounds the count of a histogram's bucket, so that sums cannot overflow.
const maxSamples = 1 << 40

func (s Summary) mergeable() error {
	switch {
	case s.DurationS <= 0:
		return errors.New("its play did not start")
	case s.Histograms == nil || s.Phases == nil || s.Timeline == nil || s.Timeline.Zero.IsZero():
		return errors.New("it has no histograms; repeat the run with this version of bench swarm")
	}
	for path, m := range s.quantiles() {
		if *m != (Millis{}) && len(s.Histograms[path]) == 0 {
			return fmt.Errorf("the histogram of %s is missing", path)
		}
		for micros, n := range s.Histograms[path] {
			if micros < 0 || micros > maxLatency.Microseconds() || n < 1 || n > maxSamples {
				return fmt.Errorf("the histogram of %s is invalid: %d samples of %d µs", path, n, micros)
			}
		}
	}
	if s.Overlap != nil {
		return s.Overlap.validate()
	}
	return nil
}

func (s *Summary) mergeHistograms(parts []Summary) {
	s.Histograms = make(map[string]map[int64]int64)
	for path, m := range s.quantiles() {
		var all Latency
		for _, p := range parts {
			if p.quantiles()[path] == nil {
				continue // the part lacks this figure, so any histogram that it has for it is unvalidated
			}
			for micros, n := range p.Histograms[path] {
				all.record(micros, n)
			}
		}
		*m, s.Histograms[path] = all.Millis(), all.Histogram()
	}
	s.Phases.Steady.MoveLatencyMS = s.MoveLatencyMS
}

// add merges the counts and maxima of another result into s.
func (s *Summary) add(o Summary) {
	s.Cluster = cmp.Or(s.Cluster, o.Cluster)
	s.Players += o.Players
	s.HandsUnfinished += o.HandsUnfinished
	s.RoundsVoided += o.RoundsVoided
	s.Vanished += o.Vanished
	s.MovesAcked += o.MovesAcked
	s.Disconnects += o.Disconnects
	s.Resumes += o.Resumes
	s.Departures += o.Departures
	s.Diverted += o.Diverted
	s.Notices.Waiting += o.Notices.Waiting
	s.Notices.Moving += o.Notices.Moving
	s.PromptsUnreachable += o.PromptsUnreachable
	s.PromptsAutoPlayed += o.PromptsAutoPlayed
	s.PromptsPassed += o.PromptsPassed
	s.Chats += o.Chats
	s.Signals.Add(o.Signals)
	s.Records.Add(o.Records)
	s.Slowdown, s.ScriptLimit = max(s.Slowdown, o.Slowdown), cmp.Or(s.ScriptLimit, o.ScriptLimit)
	s.MovesUnanswered += o.MovesUnanswered
	s.Unseated.Players += o.Unseated.Players
	s.Unseated.LongestMS = max(s.Unseated.LongestMS, o.Unseated.LongestMS)
	s.LongestGapMS = max(s.LongestGapMS, o.LongestGapMS)
	s.LongestOutageMS = max(s.LongestOutageMS, o.LongestOutageMS)
	s.StoppedEarly = s.StoppedEarly || o.StoppedEarly
	s.Turnout.add(o.turnout())
	s.GeneratorShare = max(s.GeneratorShare, o.GeneratorShare)
	s.GeneratorShort = s.GeneratorShort || o.GeneratorShort
	s.Audit.Add(o.Audit)
	s.Outages.add(o.Outages)
	s.Phases.RampUp.Logins += o.Phases.RampUp.Logins
	s.Phases.RampUp.RateLimited += o.Phases.RampUp.RateLimited
	s.Phases.RampUp.BehindS = max(s.Phases.RampUp.BehindS, o.Phases.RampUp.BehindS)
	s.Phases.RampUp.Play.add(o.Phases.RampUp.Play)
	s.Phases.Steady.add(o.Phases.Steady)
	s.Phases.WindDown.add(o.Phases.WindDown)
	for code, n := range o.Errors {
		s.Errors[code] += n
	}
	for cause, n := range o.LostBy {
		s.LostBy[cause] += n
	}
	for _, what := range o.NotAudited {
		if !slices.Contains(s.NotAudited, what) {
			s.NotAudited = append(s.NotAudited, what)
		}
	}
	if o.Elections != nil { // all swarms see the same elections
		s.Elections = new(max(*o.Elections, *cmp.Or(s.Elections, new(0))))
	}
	if o.Open != nil {
		s.Open = cmp.Or(s.Open, new(OpenLoop))
		s.Open.Rate += o.Open.Rate
		s.Open.Early += o.Open.Early
		s.Open.Missing += o.Open.Missing
	}
	if o.Returns != nil {
		s.Returns = cmp.Or(s.Returns, new(Returns))
		s.Returns.Count += o.Returns.Count
	}
	if o.Run != nil {
		s.Run = cmp.Or(s.Run, &Run{Version: o.Run.Version, Began: o.Run.Began})
		s.Run.add(*o.Run)
	}
}

func (r *Run) add(o Run) {
	r.Command = strings.TrimSpace(r.Command + "\n" + o.Command)
	if !strings.Contains(r.Machine, o.Machine) {
		r.Machine = strings.TrimPrefix(r.Machine+"; "+o.Machine, "; ")
	}
	if o.Began.Before(r.Began) {
		r.Began = o.Began
	}
}

func (o *Outages) add(b Outages) {
	if b.LongestMS >= o.LongestMS {
		o.LongestMS, o.Cause = b.LongestMS, b.Cause
	}
	o.Felt += b.Felt
	o.Open += b.Open
}

// add merges another swarm's phase into p. It keeps the worse of each lag quantile: one slow load generator distorts the whole
// result, and a merged histogram would hide it.
func (p *Phase) add(o Phase) {
	p.MovesAcked += o.MovesAcked
	p.Outages.add(o.Outages)
	a, b := p.Effort, o.Effort
	p.Effort = Effort{max(a.Busy, b.Busy), max(a.Deciding, b.Deciding), max(a.Script, b.Script), max(a.Late, b.Late), cmp.Or(a.Stack, b.Stack)}
	p.LagMS = worse(p.LagMS, o.LagMS)
}

func worse(a, b Millis) Millis {
	return Millis{max(a.P50, b.P50), max(a.P90, b.P90), max(a.P99, b.P99), max(a.P999, b.P999), max(a.Max, b.Max)}
}

// countHands sums the finished hands. A hand that several swarms shared counts only for the swarm of its first player. That swarm
// may be missing from parts, so the total is raised to at least the largest part's count.
func (s *Summary) countHands(parts []Summary) {
	own, most := 0, 0
	for _, p := range parts {
		own += p.HandsFinished - p.HandsShared
		most = max(most, p.HandsFinished)
	}
	s.HandsFinished = max(own, most)
	s.HandsShared = s.HandsFinished - own
}

// mergeRates sets the durations, and the figures that depend on them.
func (s *Summary) mergeRates(parts []Summary) {
	var rampUp, steady, windDown [][2]float64
	var gateway, nodes, swarm mean
	var sent, received float64 // signals in steady play
	for _, p := range parts {
		begin := p.Timeline.Zero.Sub(s.Timeline.Zero).Seconds()
		end := begin + p.DurationS
		rampUp = append(rampUp, [2]float64{begin - p.Phases.RampUp.DurationS, begin})
		steady = append(steady, [2]float64{begin, end})
		windDown = append(windDown, [2]float64{end, end + p.Phases.WindDown.DurationS})
		sent, received = sent+p.Signals.SentPerS*p.DurationS, received+p.Signals.ReceivedPerS*p.DurationS
		// Each swarm has divided the whole cluster's CPU time by its own moves.
		gateway.add(p.CPUPerMove.Gateway*p.MovesPerS, p.DurationS)
		nodes.add(p.CPUPerMove.Nodes*p.MovesPerS, p.DurationS)
		swarm.add(p.CPUPerMove.Swarm, float64(p.Phases.Steady.MovesAcked))
	}
	p := s.Phases
	p.RampUp.DurationS = covered(rampUp)
	if p.RampUp.Play != (Phase{}) {
		p.RampUp.Play.setDuration(p.RampUp.DurationS)
	}
	p.Steady.setDuration(covered(steady))
	p.WindDown.setDuration(covered(windDown))
	s.DurationS, s.MovesPerS = p.Steady.DurationS, p.Steady.MovesPerS
	s.Signals.SentPerS, s.Signals.ReceivedPerS = sent/s.DurationS, received/s.DurationS
	if s.MovesPerS > 0 {
		s.CPUPerMove = CPU{Gateway: gateway.value() / s.MovesPerS, Nodes: nodes.value() / s.MovesPerS, Swarm: swarm.value()}
	}
}

func (p *Phase) setDuration(seconds float64) {
	p.DurationS = seconds
	if seconds > 0 {
		p.MovesPerS = float64(p.MovesAcked) / seconds
	}
}

// covered returns the length of the union of some intervals.
func covered(intervals [][2]float64) (seconds float64) {
	slices.SortFunc(intervals, func(a, b [2]float64) int { return cmp.Compare(a[0], b[0]) })
	reached := intervals[0][0]
	for _, in := range intervals {
		seconds += max(0, in[1]-max(reached, in[0]))
		reached = max(reached, in[1])
	}
	return seconds
}

// mean is a weighted mean of measured values; 0 means that a value was not measured.
type mean struct{ sum, weight float64 }

func (m *mean) add(v, weight float64) {
	if v > 0 {
		m.sum += v * weight
		m.weight += weight
	}
}

func (m mean) value() float64 {
	if m.weight == 0 {
		return 0
	}
	return m.sum / m.weight
}
