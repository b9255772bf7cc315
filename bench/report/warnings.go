package report

import "fmt"

// NoStatus is the entry of Summary.NotAudited for a swarm that could not read the status endpoints.
const NoStatus = "elections, CPU of nodes and gateways (need --status URL,…)"

// lateLogin is the delay, in seconds, from which a ramp-up has missed its rate.
const lateLogin = 0.25

// lateJoiners is the number of players that may still be logging in at the end of a stage, in even the smallest swarm.
const lateJoiners = 5

// Warnings lists the reasons why the figures may not be those of the requested load.
func (s Summary) Warnings() (all []string) {
	if _, warning := s.Together(); warning != "" {
		all = append(all, warning)
	}
	if s.MixedLoops {
		all = append(all, "only some swarms ran with --rate: the scheduled latency covers only their moves, and the other figures cover all")
	}
	if s.Phases != nil && s.Phases.RampUp.BehindS >= lateLogin {
		all = append(all, fmt.Sprintf("the ramp-up missed the requested rate: logins started up to %s s late, which the login latency omits; "+
			"a swarm limits its logins in flight, so run more swarms for a higher rate", Number(s.Phases.RampUp.BehindS)))
	}
	for i, stage := range s.Stages {
		if late := stage.Wanted - stage.Players; stage.DurationS >= 1 && late > max(lateJoiners, stage.Wanted/10) {
			all = append(all, fmt.Sprintf("stage %d missed its load: %d of its %d players had not logged in by its end", i+1, late, stage.Wanted))
		}
	}
	if s.Open != nil && s.Open.Missing > 0 {
		all = append(all, fmt.Sprintf("the swarm missed --rate by %d moves; add players", s.Open.Missing))
	}
	if s.Slowdown >= MaxSlowdown {
		all = append(all, fmt.Sprintf("the players kept only %.0f %% of their pace, because they waited for their moves", 100*(1-s.Slowdown)))
	}
	if err := s.Unplayed(); err != nil {
		all = append(all, err.Error())
	}
	if warning := s.generatorWarning(); warning != "" {
		all = append(all, warning)
	}
	return all
}
