package swarm

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"teahouse/bench/harness/outage"
	"teahouse/bench/harness/target"
	"teahouse/bench/report"
)

// Progress is the current status of a run.
type Progress struct {
	Players     int
	Tables      int     // the number of full tables that the taken seats amount to
	MovesPerS   float64 // since the previous Progress
	Hands       int
	GapMS       float64 // longest wait for a move's reply since the last Swarm.Lap or ForgetGap
	OutageMS    float64 // longest outage of a player since the last Swarm.Lap or ForgetGap, including open ones
	Out         int     // players in an outage that has lasted at least a second
	Disconnects int
	Left        time.Duration // remaining time of steady play
	Playing     bool          // false until all are logged in
	Over        bool          // the wind-down has begun: only the open rounds are finished
	Last        report.Point  // the last step; zero before the play
	Marks       []report.Mark // what has happened since the last Progress
}

// step is how often the timeline gets a point.
const step = 500 * time.Millisecond

// observer samples the swarm and the cluster while the swarm plays.
type observer struct {
	s     *Swarm
	terms atomicCounter

	// owned by run
	at     time.Time // time of the last step; zero = play has not begun
	moves  int
	hands  int
	lost   int
	marked int
	said   time.Time
	before int // acknowledged moves at the last report
}

type atomicCounter struct {
	mu sync.Mutex
	n  int
}

func (c *atomicCounter) add(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.n += n
}

func (c *atomicCounter) take() (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	n, c.n = c.n, 0
	return n
}

// observe records the timeline, and reports progress about once a second, until end is called. end is idempotent.
func (s *Swarm) observe(ctx context.Context) (end func()) {
	ctx, cancel := context.WithCancel(ctx)
	_, before := s.cfg.Timeline.Newest(0) // marks of an earlier swarm, which has already reported them
	o := &observer{s: s, said: time.Now(), marked: len(before)}
	var done sync.WaitGroup
	done.Go(func() { o.run(ctx) })
	if s.target.Visible() {
		done.Go(func() {
			select {
			case <-s.begun:
				leaders(ctx, s.target, s.cfg.Timeline, o.terms.add)
			case <-ctx.Done():
			}
		})
	}
	return sync.OnceFunc(func() {
		cancel()
		done.Wait()
	})
}

func (o *observer) run(ctx context.Context) {
	select {
	case <-o.s.begun:
	default: // progress of the logins
		tick := time.NewTicker(time.Second)
		defer tick.Stop()
		for logins := true; logins; {
			select {
			case <-ctx.Done():
				return
			case now := <-tick.C:
				o.report(now)
			case <-o.s.begun:
				logins = false
			}
		}
	}
	o.at = time.Now()
	tick := time.NewTicker(step)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		now := time.Now()
		if !o.s.over() {
			o.step(now)
		}
		if closed(o.s.playing) && !o.s.over() {
			o.s.turnout.add(o.s.line(now))
		}
		if now.Sub(o.said) >= time.Second-step/2 {
			o.report(now)
		}
	}
}

// step adds a point to the timeline.
func (o *observer) step(now time.Time) {
	s := o.s
	moves, hands, lost := s.meter.acked(), s.handsSeen(), int(s.meter.disconnects.Load())
	next := report.Step{
		End: now, Length: now.Sub(o.at), Took: s.meter.since(), Moves: moves - o.moves, Hands: hands - o.hands, Disconnects: lost - o.lost,
		Terms: o.terms.take(), Players: int(s.meter.players.Load()),
		Stage: s.stageAt(o.at.Add(now.Sub(o.at) / 2)), Wanted: s.crew.size(), Waiting: s.waiting(now),
	}
	_, next.Tables = s.seats()
	s.pacer.note(next.Moves, next.Length)
	next.Outage, next.Cluster, next.Out = s.recent(now)
	next.Lag = s.lag.recent()
	next.Cores, next.Memory = s.cpu.now()
	s.cfg.Timeline.Add(next)
	o.at, o.moves, o.hands, o.lost = now, moves, hands, lost
}

// report calls Config.Progress.
func (o *observer) report(now time.Time) {
	s, acked := o.s, o.s.meter.acked()
	if s.cfg.Progress == nil {
		return
	}
	p := Progress{
		Players: int(s.meter.players.Load()), Hands: s.handsSeen(),
		MovesPerS: float64(acked-o.before) / now.Sub(o.said).Seconds(),
		GapMS:     float64(s.meter.gap.Load()) / 1e6, Disconnects: int(s.meter.disconnects.Load()),
		Left: s.cfg.Duration, Playing: closed(s.playing), Over: s.over(),
	}
	_, p.Tables = s.seats()
	longest, out := s.standing(now)
	p.OutageMS, p.Out = float64(longest.Microseconds())/1000, out
	if p.Playing {
		p.Left = max(0, s.cfg.Duration-now.Sub(s.steadySince))
		p.Last, p.Marks = s.cfg.Timeline.Newest(o.marked)
		o.marked += len(p.Marks)
	}
	o.said, o.before = now, acked
	s.cfg.Progress(p)
}

// recent returns the longest outage since the last call, the same without the load generator's lag, and the number of players in an
// ongoing outage of at least 1 s. Only lag at the end of an outage is subtracted: earlier lag overlapped with the wait for the cluster.
func (s *Swarm) recent(now time.Time) (longest, cluster time.Duration, out int) {
	for _, p := range s.players {
		p.watch.sample(timelineSampler, func(k *outage.Keeper) bool {
			span := k.Recent(now)
			longest = max(longest, span.Length())
			if span.Length() > cluster {
				cluster = max(cluster, span.Length()-s.lag.at(span.To))
			}
			open, lasts := k.Open(now)
			if lasts && open.Length() >= felt {
				out++
			}
			return lasts
		})
	}
	return longest, cluster, out
}

// leaders polls the nodes once a second, and marks each new leader on the timeline.
func leaders(ctx context.Context, of target.Target, to *report.Recorder, terms func(int)) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	play := time.Now().UnixMicro()
	since := make(map[uint32]int64) // when the newest leader of a group began to serve
	for {
		asked, cancel := context.WithTimeout(ctx, lookTimeout)
		statuses := of.Statuses(asked)
		cancel()
		for _, name := range slices.Sorted(maps.Keys(statuses)) {
			var groups []uint32
			began := int64(0)
			for _, g := range statuses[name].Replicas {
				if g.ServingSince <= max(play, since[g.Group]) {
					continue
				}
				since[g.Group] = g.ServingSince
				groups = append(groups, g.Group)
				if began == 0 || g.ServingSince < began {
					began = g.ServingSince
				}
			}
			if len(groups) > 0 {
				terms(len(groups))
				to.Mark(time.UnixMicro(began), report.Term, name+" leads "+groupNames(groups))
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// groupNames formats groups as in "the coordinator and shards 2, 5".
func groupNames(groups []uint32) string {
	slices.Sort(groups)
	var names []string
	for _, g := range groups {
		if g != 0 {
			names = append(names, fmt.Sprint(g))
		}
	}
	text := "shard " + strings.Join(names, ", ")
	if len(names) > 1 {
		text = "shards " + strings.Join(names, ", ")
	}
	switch {
	case len(names) == 0:
		return "the coordinator"
	case len(names) < len(groups):
		return "the coordinator and " + text
	}
	return text
}

// watchProcesses returns a function that marks on the timeline which processes have stopped, stalled or returned.
func watchProcesses(to *report.Recorder) func([]target.Look) {
	type process struct {
		last target.Look
		gone bool
	}
	var known map[string]*process
	before := time.Time{} // time of the previous poll; faults are marked at this time, so that they precede the elections they caused
	return func(looks []target.Look) {
		now, here := time.Now(), make(map[string]bool)
		defer func() { before = now }()
		first := known == nil
		if first {
			known = make(map[string]*process)
		}
		for _, l := range looks {
			here[l.Name] = true
			p := known[l.Name]
			switch {
			case p == nil:
				known[l.Name] = &process{last: l}
				if !first {
					to.Mark(now, report.Back, l.Name+" joined")
				}
				continue
			case p.gone:
				to.Mark(now, report.Back, l.Name+" is up again")
			case p.last.Key != l.Key:
				to.Mark(before, report.Fault, l.Name+" restarted")
			case l.Stopped && !p.last.Stopped:
				to.Mark(before, report.Fault, l.Name+report.Stalled)
			case !l.Stopped && p.last.Stopped:
				to.Mark(now, report.Back, l.Name+report.Resumed)
			}
			*p = process{last: l}
		}
		for _, name := range slices.Sorted(maps.Keys(known)) {
			if p := known[name]; !here[name] && !p.gone {
				p.gone = true
				to.Mark(before, report.Fault, name+" "+p.last.Fate(looks))
			}
		}
	}
}

// lookTimeout bounds asking the processes for their status.
const lookTimeout = 2 * time.Second
