package report

import (
	"math"
	"slices"
	"sync"
	"time"
)

// Timeline is a run's time series: the figures of players and processes for each step, and marks for events such as faults.
type Timeline struct {
	// Zero is the time at which t is 0. Results up to release 0.4.0 lack it.
	Zero   time.Time `json:"zero,omitzero"`
	Points []Point   `json:"points"` // in order
	Marks  []Mark    `json:"marks"`  // in order
	// Unmarked counts the marks beyond those that are kept.
	Unmarked int `json:"marks_left_out,omitempty"`
}

// Point is one step of a timeline. Rates cover the step; Players, Tables and Out are sampled at its end. Merged steps keep the highest Out.
type Point struct {
	At          float64 `json:"t"`      // seconds since the first step began, or since Recorder.SetZero
	Length      float64 `json:"step_s"` // seconds
	MovesPerS   float64 `json:"moves_per_s"`
	HandsPerS   float64 `json:"hands_per_s"`
	P50         float64 `json:"p50_ms"` // latency of the moves answered in the step
	P90         float64 `json:"p90_ms"`
	P99         float64 `json:"p99_ms"`
	Max         float64 `json:"max_ms"`
	OutageMS    float64 `json:"outage_ms"` // longest outage that ended in the step or was open at its end; see package outage
	Out         int     `json:"players_out"`
	Players     int     `json:"players"`
	Tables      int     `json:"tables"`
	Disconnects int     `json:"disconnects"`
	Terms       int     `json:"terms"` // leadership terms that began, in any group
	GatewayCPU  float64 `json:"gateway_cores"`
	NodesCPU    float64 `json:"nodes_cores"`
	SwarmCPU    float64 `json:"swarm_cores"`
	GatewayMB   float64 `json:"gateway_mb"` // memory that the gateways hold from the OS
	NodesMB     float64 `json:"nodes_mb"`
	SwarmMB     float64 `json:"swarm_mb"`
	SwarmLagMS  float64 `json:"swarm_lag_ms"` // the load generator's longest lag; see Phase.LagMS
	// ClusterMS is OutageMS without the load generator's own lag at the end of each wait; 0 = not measured.
	ClusterMS float64 `json:"cluster_wait_ms"`
	Stage     int     `json:"stage"` // from 1; 0 = the run has no stages
	Wanted    int     `json:"players_wanted"`
	Waiting   int     `json:"players_waiting"` // for a table
}

// Mark is an event on the timeline.
type Mark struct {
	At   float64 `json:"t"`
	Kind string  `json:"kind"` // Fault, Back or Term
	Text string  `json:"text"`
}

// The kinds of marks.
const (
	Fault = "fault" // a process has stopped or stalled, or the network was disrupted
	Back  = "back"  // a process or the network has recovered
	Term  = "term"  // a group has another leader
)

// Step holds the measurements of one interval. Its counts cover only that interval.
type Step struct {
	End         time.Time
	Length      time.Duration
	Took        *Latency // move latencies; the recorder takes ownership
	Moves       int
	Hands       int
	Disconnects int
	Terms       int
	Outage      time.Duration
	Cluster     time.Duration // Outage without the load generator's own lag
	Lag         time.Duration
	Out         int
	Players     int
	Tables      int
	Stage       int
	Wanted      int
	Waiting     int
	Cores       CPU // CPU cores in use
	Memory      CPU // memory in use by role, in MB
}

const (
	// firstStep is the initial length of a step. It doubles whenever maxPoints is reached.
	firstStep = 500 * time.Millisecond
	// maxPoints limits the stored steps. At the limit, adjacent steps are merged in pairs, so a long run has at least half this
	// many. Each step holds a histogram of 24 KB until the end.
	maxPoints = 600
	// maxMarks bounds the marks. The first ones stay, and the others are counted.
	maxMarks = 500
)

// Recorder builds a timeline. Several swarms may use it in sequence. The zero value is ready.
type Recorder struct {
	mu       sync.Mutex
	began    time.Time
	zero     time.Duration // origin of the time axis, as an offset from began
	step     time.Duration // current target length of a point
	steps    []Step
	marks    []Mark
	unmarked int
}

// Add records the next step.
func (r *Recorder) Add(s Step) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.begin(s.End.Add(-s.Length))
	if n := len(r.steps); n > 0 {
		last := &r.steps[n-1]
		pause := s.End.Add(-s.Length).Sub(last.End) // between two swarms
		if pause < firstStep && last.Length+s.Length/2 < r.step {
			last.join(s)
			return
		}
	}
	if len(r.steps) == maxPoints {
		for i := range maxPoints / 2 {
			r.steps[i] = r.steps[2*i]
			r.steps[i].join(r.steps[2*i+1])
		}
		clear(r.steps[maxPoints/2:])
		r.steps, r.step = r.steps[:maxPoints/2], 2*r.step
	}
	r.steps = append(r.steps, s)
}

// SetZero makes at the origin of the time axis. Earlier points and marks get negative times.
func (r *Recorder) SetZero(at time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.begin(at)
	before := r.since(at)
	r.zero = at.Sub(r.began)
	for i := range r.marks {
		r.marks[i].At = round(r.marks[i].At - before)
	}
}

// PlayedOut adds to the last point an outage between that point and the end of steady play.
func (r *Recorder) PlayedOut(outage time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if n := len(r.steps); n > 0 {
		r.steps[n-1].Outage = max(r.steps[n-1].Outage, outage)
	}
}

func (r *Recorder) begin(at time.Time) {
	if r.began.IsZero() {
		r.began, r.step = at, firstStep
	}
}

// join adds the step that comes after s.
func (s *Step) join(next Step) {
	share := 0.0
	if both := s.Length + next.Length; both > 0 {
		share = float64(next.Length) / float64(both)
	}
	s.Cores = CPU{
		Gateway: s.Cores.Gateway + share*(next.Cores.Gateway-s.Cores.Gateway),
		Nodes:   s.Cores.Nodes + share*(next.Cores.Nodes-s.Cores.Nodes),
		Swarm:   s.Cores.Swarm + share*(next.Cores.Swarm-s.Cores.Swarm),
	}
	s.Memory = CPU{
		Gateway: max(s.Memory.Gateway, next.Memory.Gateway), Nodes: max(s.Memory.Nodes, next.Memory.Nodes), Swarm: max(s.Memory.Swarm, next.Memory.Swarm),
	}
	s.End, s.Length = next.End, s.Length+next.Length
	if s.Took == nil {
		s.Took = next.Took
	} else if next.Took != nil {
		s.Took.Merge(next.Took)
	}
	s.Moves, s.Hands, s.Disconnects, s.Terms = s.Moves+next.Moves, s.Hands+next.Hands, s.Disconnects+next.Disconnects, s.Terms+next.Terms
	s.Lag, s.Cluster = max(s.Lag, next.Lag), max(s.Cluster, next.Cluster)
	s.Outage, s.Out, s.Players, s.Tables = max(s.Outage, next.Outage), max(s.Out, next.Out), next.Players, next.Tables
	s.Stage, s.Wanted, s.Waiting = next.Stage, next.Wanted, next.Waiting
}

// Mark records an event.
func (r *Recorder) Mark(at time.Time, kind, text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.begin(at)
	if len(r.marks) == maxMarks {
		r.unmarked++
		return
	}
	r.marks = append(r.marks, Mark{At: r.since(at), Kind: kind, Text: text})
}

func (r *Recorder) since(at time.Time) float64 {
	return round((at.Sub(r.began) - r.zero).Seconds())
}

// Timeline returns the points and marks recorded so far.
func (r *Recorder) Timeline() *Timeline {
	r.mu.Lock()
	defer r.mu.Unlock()
	t := &Timeline{Zero: r.began.Add(r.zero).UTC(), Points: make([]Point, len(r.steps)), Marks: slices.Clone(r.marks), Unmarked: r.unmarked}
	for i, s := range r.steps {
		t.Points[i] = r.point(s)
	}
	slices.SortStableFunc(t.Marks, func(a, b Mark) int {
		if a.At < b.At {
			return -1
		} else if a.At > b.At {
			return 1
		}
		return 0
	})
	return t
}

// Latency returns the quantiles of all recorded moves, at a resolution of 1 %.
func (r *Recorder) Latency() Millis {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := Coarse()
	for _, s := range r.steps {
		if s.Took != nil {
			all.Merge(s.Took)
		}
	}
	return all.Millis()
}

// Newest returns the last point, and the marks from index from on, for progress displays.
func (r *Recorder) Newest(from int) (Point, []Mark) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var p Point
	if n := len(r.steps); n > 0 {
		p = r.point(r.steps[n-1])
	}
	return p, slices.Clone(r.marks[min(from, len(r.marks)):])
}

func (r *Recorder) point(s Step) Point {
	p := Point{
		At: r.since(s.End), Length: round(s.Length.Seconds()), OutageMS: float64(s.Outage.Microseconds()) / 1000, Out: s.Out, Players: s.Players, Tables: s.Tables,
		Disconnects: s.Disconnects, Terms: s.Terms, SwarmLagMS: float64(s.Lag.Microseconds()) / 1000, ClusterMS: float64(s.Cluster.Microseconds()) / 1000,
		GatewayCPU: round(s.Cores.Gateway), NodesCPU: round(s.Cores.Nodes), SwarmCPU: round(s.Cores.Swarm),
		GatewayMB: round(s.Memory.Gateway), NodesMB: round(s.Memory.Nodes), SwarmMB: round(s.Memory.Swarm),
		Stage: s.Stage, Wanted: s.Wanted, Waiting: s.Waiting,
	}
	if seconds := s.Length.Seconds(); seconds > 0 {
		p.MovesPerS, p.HandsPerS = round(float64(s.Moves)/seconds), round(float64(s.Hands)/seconds)
	}
	if s.Took != nil {
		m := s.Took.Millis()
		p.P50, p.P90, p.P99, p.Max = m.P50, m.P90, m.P99, m.Max
	}
	return p
}

// round keeps three decimals, so that files are short.
func round(v float64) float64 { return math.Round(v*1000) / 1000 }
