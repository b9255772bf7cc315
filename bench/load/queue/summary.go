package queue

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"text/tabwriter"
	"time"

	"teahouse/bench/audit/history"
	"teahouse/bench/load/proxy"
	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Summary is what queue prints with --json.
type Summary struct {
	Players    int           `json:"players"`
	DurationS  float64       `json:"duration_s"` // from the first join until all players were answered
	played     int64         // end of the period that DurationS covers, on the clock of history.Op
	LoginsPerS float64       `json:"logins_per_s"`
	LoginMS    report.Millis `json:"login_ms"`

	Commands     int           `json:"commands"` // joins, cancels and reads that were answered
	CommandsPerS float64       `json:"commands_per_s"`
	Joins        int           `json:"joins"` // joins that got a ticket
	JoinsPerS    float64       `json:"joins_per_s"`
	CommandMS    report.Millis `json:"command_ms"`
	MatchWaitMS  report.Millis `json:"match_wait_ms"`  // from the join to the match notice
	LongestGapMS float64       `json:"longest_gap_ms"` // the longest answered command
	// Unseated are the players who had no table yet when the play ended. MatchWaitMS includes their waits up to then.
	Unseated report.Unseated `json:"still_waiting,omitzero"`

	LongestOutageMS float64          `json:"longest_outage_ms"`
	Outages         report.Outages   `json:"outages"`
	Open            *report.OpenLoop `json:"open_loop"`   // null = the players joined at random
	NotAudited      []string         `json:"not_audited"` // checks that could not be made

	Kill        *Kill          `json:"kill"` // null = this run killed no process
	Disconnects int            `json:"disconnects"`
	Resumes     int            `json:"resumes"`
	Resends     int            `json:"resends"`
	GivenUp     int            `json:"given_up"` // commands whose players did not wait for the answer
	Refusals    map[string]int `json:"refusals"` // by command and code
	Faults      *proxy.Counts  `json:"faults"`   // null = no proxy
	LeaderCPU   float64        `json:"leader_cpu_cores"`
	CheckS      float64        `json:"check_s"`

	// Run describes the run, and Timeline its course. In the timeline a command counts as a move, and a table as a hand.
	Run      *report.Run      `json:"run,omitempty"`
	Timeline *report.Timeline `json:"timeline,omitempty"`

	// StoppedEarly means that the joining was cut short, as by Ctrl-C.
	StoppedEarly bool `json:"stopped_early,omitempty"`

	Tickets history.Result `json:"tickets"`
	Stuck   int            `json:"tickets_stuck"` // tickets still waiting at the end despite enough players for a table
}

// Held reports whether every guarantee held.
func (s Summary) Held() bool { return s.Tickets.Audit.Clean() && s.Stuck == 0 }

// Incomplete returns an error if the run has not put the requested load on the queues, so that Held proves little.
func (s Summary) Incomplete() error {
	switch {
	case s.Tickets.Tickets == 0:
		return errors.New("no player got a ticket; see why the joins were refused, or raise --rate or --duration")
	case s.StoppedEarly:
		return errors.New("the run was stopped before the end of --duration")
	}
	return nil
}

// summarize measures and checks the history.
func (b *Bench) summarize(s *Summary, cfg history.Config) {
	var ops []history.Op
	var logins report.Latency
	for _, p := range b.players {
		ops = append(ops, p.history()...)
		logins.Record(p.loginFor)
		stats := p.client.Stats()
		s.Disconnects += int(stats.Disconnects)
		s.Resumes += int(stats.Resumes)
		s.Resends += int(stats.Resends)
	}
	s.Players, s.LoginMS = len(b.players), logins.Millis()
	if b.proxy != nil {
		counts := b.proxy.Counts()
		s.Faults = &counts
	}
	s.measure(ops)
	s.NotAudited = []string{}
	if !b.target.Visible() {
		s.NotAudited = append(s.NotAudited, "the coordinator's leader and its CPU (needs --status URL,…)")
	}
	began := time.Now()
	s.Tickets = history.Check(ops, cfg)
	s.CheckS = time.Since(began).Seconds()
	for _, note := range s.Tickets.Notes {
		b.cfg.Logger.Warn("check", "found", note)
	}
}

// measure takes the figures from the history.
func (s *Summary) measure(ops []history.Op) {
	slices.SortStableFunc(ops, func(a, b history.Op) int { return cmp.Compare(a.Call, b.Call) })
	s.Refusals = make(map[string]int)
	var took, waits report.Latency
	joined := make(map[uint64]int64)
	first, last := int64(math.MaxInt64), int64(0) // start of the first join, and end of the last
	for _, o := range ops {
		switch {
		case o.Return == history.Open:
			s.GivenUp++
			continue
		case o.Kind >= history.Told || o.Call > s.played: // a notice, or a call made for the final check
			continue
		}
		gap := o.Return - o.Call
		took.Record(time.Duration(gap))
		s.Commands++
		s.LongestGapMS = max(s.LongestGapMS, float64(gap)/1e6)
		if k := s.Kill; k != nil && o.Return > k.at && o.Call < k.at+int64(time.Second) {
			k.GapMS = max(k.GapMS, float64(gap)/1e6)
		}
		if o.Code != wirepb.Code_OK {
			s.Refusals[name(o.Kind)+" "+o.Code.String()]++
		} else if o.Kind == history.Join && o.Got != 0 {
			s.Joins++
			joined[o.Got] = o.Call
			first, last = min(first, o.Call), max(last, o.Return)
		}
	}
	for _, o := range ops {
		if at, ok := joined[o.Got]; ok && o.Kind == history.Told {
			waits.Record(time.Duration(o.Return - at))
			delete(joined, o.Got) // later notices only repeat the first
		}
	}
	for _, since := range s.openWaits(ops, joined) {
		waits.Record(time.Duration(s.played - since))
		s.Unseated.Add(time.Duration(s.played - since))
	}
	s.CommandMS, s.MatchWaitMS = took.Millis(), waits.Millis()
	if s.DurationS > 0 {
		s.CommandsPerS = float64(s.Commands) / s.DurationS
	}
	if last > first {
		s.JoinsPerS = float64(s.Joins) / time.Duration(last-first).Seconds()
	}
}

// openWaits returns the start of the wait of each player that ends with an unmatched ticket or a refused join. ops must be sorted
// by call time. joined has the join times of the tickets for which no match was reported.
func (s *Summary) openWaits(ops []history.Op, joined map[uint64]int64) map[game.PlayerID]int64 {
	since := make(map[game.PlayerID]int64)
	for _, o := range ops {
		at, unmatched := joined[o.Got]
		_, waiting := since[o.Player]
		switch {
		case o.Return == history.Open:
		case o.Table != 0:
			delete(since, o.Player)
		case o.Kind == history.Read && o.Call > s.played && unmatched: // the final reading
			since[o.Player] = at
		case o.Kind != history.Join:
		case o.Code == wirepb.Code_OK, o.Code == wirepb.Code_AT_TABLE, o.Code == wirepb.Code_ALREADY_QUEUED:
			delete(since, o.Player)
		case !waiting:
			since[o.Player] = o.Call
		}
	}
	return since
}

func name(k history.Kind) string {
	return map[history.Kind]string{history.Join: "join", history.Cancel: "cancel", history.Read: "read"}[k]
}

// Print writes the summary as text.
func (s Summary) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintf(w, "\nplayers\t%d, %.0f logins/s (%v)\n", s.Players, s.LoginsPerS, s.LoginMS)
	fmt.Fprintf(w, "commands\t%d in %.1f s, %.0f/s; %d joins, %.0f/s from the first to the last; %d abandoned\n",
		s.Commands, s.DurationS, s.CommandsPerS, s.Joins, s.JoinsPerS, s.GivenUp)
	fmt.Fprintf(w, "latency\t%v (closed loop)\n", s.CommandMS)
	if s.Open != nil {
		fmt.Fprintf(w, "joins\t%v\n", *s.Open)
	}
	fmt.Fprintf(w, "match wait\t%v (from the join)\n", s.MatchWaitMS)
	if s.Unseated.Players > 0 {
		fmt.Fprintf(w, "match wait\tincludes %v\n", s.Unseated)
	}
	fmt.Fprintf(w, "longest gap\t%.1f ms (answered commands)\n", s.LongestGapMS)
	fmt.Fprintf(w, "longest wait\t%v\n", s.Outages)
	if k := s.Kill; k != nil {
		fmt.Fprintf(w, "killed\t%s; new leader after %.1f ms, maximum latency %.1f ms\n", k.Victim, k.LeaderMS, k.GapMS)
	}
	fmt.Fprintf(w, "connections\t%d lost, %d resumed, %d commands retried\n", s.Disconnects, s.Resumes, s.Resends)
	if f := s.Faults; f != nil {
		fmt.Fprintf(w, "faults\t%d commands: %d delayed, %d reordered, %d duplicated, %d cut off\n",
			f.Commands, f.Delayed, f.Reordered, f.Repeated, f.Cut)
	}
	for _, what := range slices.Sorted(maps.Keys(s.Refusals)) {
		fmt.Fprintf(w, "refused\t%d %s\n", s.Refusals[what], what)
	}
	if len(s.NotAudited) == 0 {
		fmt.Fprintf(w, "leader\t%.0f %% of a core\n", 100*s.LeaderCPU)
	}
	for _, what := range s.NotAudited {
		fmt.Fprintf(w, "not audited\t%s\n", what)
	}
	t := s.Tickets
	fmt.Fprintf(w, "tickets\t%d: %d matched at %d tables, %d cancelled, %d ended, %d still queued\n", t.Tickets, t.Matched, t.Tables, t.Cancelled, t.Ended, t.Queued)
	verdict := "clean"
	if err := s.Incomplete(); err != nil {
		verdict = "INCOMPLETE: " + err.Error()
	}
	if !s.Held() {
		verdict = fmt.Sprintf("BROKEN: %d stuck, %+v", s.Stuck, t.Audit)
	}
	fmt.Fprintf(w, "check\t%s (%.1f s)\n", verdict, s.CheckS)
	return w.Flush()
}
