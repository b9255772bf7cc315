package swarm

import (
	"strings"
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
	sum.Warning = strings.Join(sum.Warnings(), "; ")
	return sum
}

// judge adds the audit's result to the summary, once the auditors have finished.
func (s *Swarm) judge(sum *report.Summary) {
	s.book.mu.Lock()
	defer s.book.mu.Unlock()
	r := s.book.result
	sum.Audit, sum.NotAudited = r.Audit, s.notAudited(r)
	sum.HandsFinished, sum.HandsUnfinished, sum.RoundsVoided = r.HandsFinished, r.HandsUnfinished, r.RoundsVoided
	sum.HandsShared = r.HandsShared
	if l, hasDatabase := s.book.ledger.(*ledger); hasDatabase {
		sum.Cluster = l.cluster
	} else if s.churns() { // no hand was audited, so count those that the players saw end
		sum.HandsFinished = int(s.meter.hands.Load())
	}
	sum.Unreachable, sum.PromptsUnreachable = r.Unreachable, s.book.unreachable
	sum.PromptsAutoPlayed = r.AutoPlayed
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

// endTimeline runs at the end of steady play. It adds the longest outage that has not been sampled yet to the timeline's last point.
func (s *Swarm) endTimeline(now time.Time) {
	outages, _ := s.outages(now, (*outage.Keeper).Recent)
	s.cfg.Timeline.PlayedOut(fromMillis(outages.LongestMS))
}

// windDownOutages returns the outages since the end of steady play.
func (s *Swarm) windDownOutages(now time.Time) report.Outages {
	return s.keptOutages("phases.wind_down.", now, (*outage.Keeper).Recent)
}

func fromMillis(ms float64) time.Duration { return time.Duration(ms * float64(time.Millisecond)) }
