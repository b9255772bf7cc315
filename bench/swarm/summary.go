package swarm

import (
	"time"

	"teahouse/bench/outage"
	"teahouse/bench/report"
)

// summary collects the measurements of all phases. The clients are still connected.
func (s *Swarm) summary(phases *report.Phases) report.Summary {
	sum := report.Summary{Players: phases.RampUp.Logins, DurationS: phases.Steady.DurationS, Phases: phases, Elections: s.elections, Timeline: s.cfg.Timeline.Timeline()}
	sum.GeneratorShort = phases.RampUp.Play.Starved() || phases.Steady.Starved()
	if s.rate != nil {
		sum.Open = s.meter.open(s.cfg.Rate)
	}
	sum.Outages = s.keptOutages("", time.Now(), (*outage.Keeper).Ever)
	s.meter.into(&sum)
	sum.LongestOutageMS = sum.Outages.LongestMS
	for _, p := range s.players {
		stats := p.clientStats()
		sum.Disconnects += int(stats.Disconnects)
		sum.Resumes += int(stats.Resumes)
		sum.Departures += int(stats.Departures)
	}
	sum.Diverted = int(s.meter.diverted.Load())
	sum.Disconnects -= sum.Diverted
	sum.CPUPerMove = s.cpu.perMove(s.meter.inPlay())
	return sum
}

// judge adds the audit, once the auditors have ended.
func (s *Swarm) judge(sum *report.Summary) {
	s.book.mu.Lock()
	defer s.book.mu.Unlock()
	r := s.book.result
	sum.Audit, sum.NotAudited = r.Audit, s.notAudited(r)
	sum.HandsFinished, sum.HandsUnfinished, sum.RoundsVoided = r.HandsFinished, r.HandsUnfinished, r.RoundsVoided
	sum.HandsShared = r.HandsShared
	sum.Unreachable, sum.PromptsUnreachable = r.Unreachable, s.book.unreachable
	for _, note := range r.Notes {
		s.cfg.Logger.Warn("audit", "found", note)
	}
}

// keptOutages returns the outages for the object at a JSON path of the summary, and keeps their histogram.
func (s *Swarm) keptOutages(path string, now time.Time, longestOf reading) report.Outages {
	r, each := s.outages(now, longestOf)
	s.meter.keep(path+"outages.by_player_ms", each)
	return r
}

// unsampled returns the outages since the timeline's last point or the last call, and adds the longest to that point. The
// last call is for the wind-down.
func (s *Swarm) unsampled(now time.Time) report.Outages {
	outages := s.keptOutages("phases.wind_down.", now, (*outage.Keeper).Recent)
	s.cfg.Timeline.PlayedOut(fromMillis(outages.LongestMS))
	return outages
}

func fromMillis(ms float64) time.Duration { return time.Duration(ms * float64(time.Millisecond)) }
