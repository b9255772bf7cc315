package report

import (
	"cmp"
	"math"
	"slices"
)

// sameMark is the most seconds between two marks with the same text that count as one event.
const sameMark = 2

// mergeTimelines puts the points of several swarms on one axis, whose zero is the earliest of theirs.
func mergeTimelines(parts []Summary) *Timeline {
	all := &Timeline{Zero: slices.MinFunc(parts, func(a, b Summary) int { return a.Timeline.Zero.Compare(b.Timeline.Zero) }).Timeline.Zero}
	var series [][]Point
	first, last, width := 0.0, 0.0, firstStep.Seconds()
	for _, s := range parts {
		shift := s.Timeline.Zero.Sub(all.Zero).Seconds()
		points := slices.Clone(s.Timeline.Points)
		for i := range points {
			points[i].At += shift
			first, last = min(first, points[i].At-points[i].Length), max(last, points[i].At)
		}
		series = append(series, points)
		all.addMarks(s.Timeline, shift)
	}
	width = max(width, (last-first)/maxPoints)
	for i := range maxPoints + 1 {
		from := first + float64(i)*width
		to := min(from+width, last)
		p, covered := Point{At: round(to), Length: round(to - from)}, false
		for _, points := range series {
			if part, ok := resample(points, from, to); ok {
				p.add(part)
				covered = true
			}
		}
		if covered {
			all.Points = append(all.Points, p)
		}
	}
	slices.SortStableFunc(all.Marks, func(a, b Mark) int { return cmp.Compare(a.At, b.At) })
	return all
}

func (t *Timeline) addMarks(o *Timeline, shift float64) {
	known := t.Marks
	for _, m := range o.Marks[:min(len(o.Marks), maxMarks)] {
		m.At = round(m.At + shift)
		if !slices.ContainsFunc(known, func(k Mark) bool { return k.Text == m.Text && math.Abs(k.At-m.At) <= sameMark }) {
			t.Marks = append(t.Marks, m)
		}
	}
	t.Unmarked = max(t.Unmarked, o.Unmarked)
}

// resample returns one swarm's figures between two times, and whether it has any.
func resample(points []Point, from, to float64) (r Point, ok bool) {
	for _, p := range points {
		overlap := min(to, p.At) - max(from, p.At-p.Length)
		if overlap <= 0 {
			continue
		}
		ok = true
		share := overlap / (to - from)
		r.MovesPerS += share * p.MovesPerS
		r.HandsPerS += share * p.HandsPerS
		r.SwarmCPU += share * p.SwarmCPU
		r.GatewayCPU += share * p.GatewayCPU
		r.NodesCPU += share * p.NodesCPU
		r.Players, r.Tables, r.Out, r.SwarmMB = p.Players, p.Tables, max(r.Out, p.Out), max(r.SwarmMB, p.SwarmMB)
		r.Stage, r.Wanted, r.Waiting = p.Stage, p.Wanted, p.Waiting
		r.takeWorst(p)
		if p.At <= to { // a count belongs to the step in which its point ends
			r.Disconnects += p.Disconnects
			r.Terms += p.Terms
		}
	}
	return r, ok
}

// add merges another swarm's figures for the same time. The cluster's figures are not summed, because every swarm reports them in full.
func (p *Point) add(o Point) {
	p.MovesPerS = round(p.MovesPerS + o.MovesPerS)
	p.HandsPerS = round(p.HandsPerS + o.HandsPerS)
	p.SwarmCPU = round(p.SwarmCPU + o.SwarmCPU)
	p.SwarmMB = round(p.SwarmMB + o.SwarmMB)
	p.Players += o.Players
	p.Tables += o.Tables
	p.Wanted += o.Wanted
	p.Waiting += o.Waiting
	p.Stage = max(p.Stage, o.Stage)
	p.Out += o.Out
	p.Disconnects += o.Disconnects
	p.Terms, p.GatewayCPU, p.NodesCPU = max(p.Terms, o.Terms), round(max(p.GatewayCPU, o.GatewayCPU)), round(max(p.NodesCPU, o.NodesCPU))
	p.takeWorst(o)
}

// takeWorst keeps the higher of two values. Points have no histograms, so a merged quantile is an upper bound.
func (p *Point) takeWorst(o Point) {
	p.P50, p.P90, p.P99, p.Max = max(p.P50, o.P50), max(p.P90, o.P90), max(p.P99, o.P99), max(p.Max, o.Max)
	p.OutageMS, p.ClusterMS, p.SwarmLagMS = max(p.OutageMS, o.OutageMS), max(p.ClusterMS, o.ClusterMS), max(p.SwarmLagMS, o.SwarmLagMS)
	p.GatewayMB, p.NodesMB = max(p.GatewayMB, o.GatewayMB), max(p.NodesMB, o.NodesMB)
}
