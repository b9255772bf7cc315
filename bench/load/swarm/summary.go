package swarm

import (
	"fmt"
	"strings"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/harness/outage"
	"teahouse/bench/report"
)

// summary collects the measurements of all phases. The clients are still connected.
func (s *Swarm) summary(phases *report.Phases) report.Summary {
	sum := report.Summary{Stages: s.stages, DurationS: phases.Steady.DurationS, Phases: phases, Elections: s.elections, Timeline: s.cfg.Timeline.Timeline()}
	if s.rate != nil {
		sum.Open = s.meter.open(s.cfg.Rate)
	}
	sum.Outages = s.keptOutages("", time.Now(), (*outage.Keeper).Ever)
	sum.Queues = s.queues(sum.DurationS)
	if s.cfg.Drop > 0 {
		sum.Drops = s.meter.drops()
		sum.Disconnects, sum.Resumes = -sum.Drops.Count, -sum.Drops.Resumed
	}
	s.meter.into(&sum)
	s.signals.into(&sum)
	sum.LongestOutageMS = sum.Outages.LongestMS
	for _, p := range s.players {
		if !p.absent.Load() {
			sum.Players++
		}
		stats := p.clientStats()
		sum.Disconnects += int(stats.Disconnects)
		sum.Resumes += int(stats.Resumes)
		sum.Departures += int(stats.Departures)
	}
	sum.Diverted = int(s.meter.diverted.Load())
	sum.Disconnects -= sum.Diverted
	sum.CPUPerMove = s.cpu.perMove(s.meter.inPlay())
	s.countTurnout(&sum)
	s.judgeGenerator(&sum)
	sum.Warning = strings.Join(sum.Warnings(), "; ")
	return sum
}

// judge adds the audit's result to the summary, once the auditors have finished.
func (s *Swarm) judge(sum *report.Summary) {
	s.book.mu.Lock()
	defer s.book.mu.Unlock()
	r := s.book.result
	sum.Audit, sum.NotAudited = r.Audit, s.notAudited(r)
	if s.failure.Load() == nil { // else that is why rounds were given up
		sum.NotAudited = append(sum.NotAudited, s.book.spared.notAudited()...)
	}
	sum.HandsFinished, sum.HandsUnfinished, sum.RoundsVoided = r.HandsFinished, r.HandsUnfinished+s.book.spared.hands, r.RoundsVoided
	sum.HandsShared, sum.Records, sum.PromptsPassed = r.HandsShared, r.Records, r.Passed
	judgeSignals(sum, r)
	db, hasDatabase := s.book.ledger.(*ledger)
	if hasDatabase {
		sum.Cluster = db.cluster
	}
	for i, l := range s.lanes {
		unaudited := 0
		if l.churns() && !hasDatabase { // no hand was audited, so count those that the players saw end
			unaudited = int(l.handsSeen.Load())
		}
		sum.HandsFinished += unaudited
		if sum.Queues != nil {
			q := &sum.Queues[i]
			q.Audit, q.HandsFinished, q.HandsShared = l.audited.Audit, l.audited.HandsFinished+unaudited, l.audited.HandsShared
		}
	}
	sum.Unreachable, sum.PromptsUnreachable = r.Unreachable, s.book.unreachable
	sum.PromptsAutoPlayed = r.AutoPlayed
	for _, note := range r.Notes {
		s.cfg.Logger.Warn("audit", "found", note)
	}
}

// judgeSignals says which of the received signals the audit could not check.
func judgeSignals(sum *report.Summary, r audit.Result) {
	sum.Audit.Signals = sum.Signals.Any()
	if r.SignalsUnknown > 0 {
		sum.NotAudited = append(sum.NotAudited, fmt.Sprintf("duplicates and order of %d received signals whose senders were not in this swarm, or had left", r.SignalsUnknown))
	}
	if n := r.SignalsReceived - r.SignalsConfirmed; n > 0 {
		sum.NotAudited = append(sum.NotAudited, fmt.Sprintf("the audience of %d of %d received signals (needs a replay of their hand, and values that differ)", n, r.SignalsReceived))
	}
	if r.SignalsUnknown == r.SignalsReceived && sum.Audit.Signals {
		sum.Audit.Skipped |= report.CheckSignalOrder
	}
	if r.SignalsConfirmed == 0 && sum.Audit.Signals {
		sum.Audit.Skipped |= report.CheckAudience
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
