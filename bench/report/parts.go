package report

// Interval holds the figures of a part of steady play. A move or a wait that has not ended counts with its length so far.
type Interval struct {
	DurationS float64 `json:"duration_s"`
	// The players at its end: those asked for, logged in, at a table, and waiting for one.
	Wanted  int `json:"players_wanted"`
	Players int `json:"players"`
	Playing int `json:"players_playing"`
	Waiting int `json:"players_waiting"`

	MovesAcked    int     `json:"moves_acked"`
	MovesPerS     float64 `json:"moves_per_s"`
	MoveLatencyMS Millis  `json:"move_latency_ms"`
	MatchWaitMS   Millis  `json:"match_wait_ms"`
	LoginMS       Millis  `json:"login_latency_ms,omitzero"`
	Hands         int     `json:"hands"`   // hands that ended with one of the swarm's players in seat 0
	Refused       int     `json:"refused"` // rejected calls, other than PROMPT_GONE
	LagMS         Millis  `json:"generator_lag_ms,omitzero"`
	Cores         CPU     `json:"cores"` // mean CPU cores in use; 0 = not measured

	InLine float64 `json:"players_in_line"` // as in Turnout: the mean of the interval, or of its last 30 s
	Spare  int     `json:"players_spare"`   // as in Turnout
	Effort Effort  `json:"generator_effort,omitzero"`

	// Slowdown is the share of the asked pace that the players lost while they waited for their moves to be chosen and answered.
	Slowdown float64 `json:"slowdown,omitempty"`
	Signals  Signals `json:"signals,omitzero"`
}

// Unplayed returns an error if the wanted players did not play.
func (i Interval) Unplayed() error {
	return Turnout{Asked: i.Wanted, InLine: i.InLine, Spare: i.Spare}.Shortfall()
}

// Phase returns the figures by which the load generator is judged.
func (i Interval) Phase() Phase {
	return i.Signals.Slowest(Phase{MoveLatencyMS: i.MoveLatencyMS, LagMS: i.LagMS, Effort: i.Effort})
}

// GeneratorShare is as for a Phase.
func (i Interval) GeneratorShare() float64 { return i.Phase().GeneratorShare() }

// Starved is as for a Phase.
func (i Interval) Starved() bool { return i.GeneratorShare() >= shortShare }

// Stage is the result of a stage, which ramps the wanted players linearly between two numbers.
type Stage struct {
	From int `json:"from_players"`
	To   int `json:"to_players"`
	Interval
}

// Queue is the result of one of several queues. Its moves are those of steady play; the rest covers the whole run.
type Queue struct {
	Name          string  `json:"name"` // QUEUE/MODE
	Weight        float64 `json:"weight"`
	Players       int     `json:"players"`
	MovesAcked    int     `json:"moves_acked"`
	MovesPerS     float64 `json:"moves_per_s"`
	MoveLatencyMS Millis  `json:"move_latency_ms"`
	MatchWaitMS   Millis  `json:"match_wait_ms"`
	HandsFinished int     `json:"hands_finished"`
	HandsShared   int     `json:"hands_shared,omitempty"` // as in Summary
	Audit         Audit   `json:"audit"`
	Idle          bool    `json:"idle,omitempty"` // no player made a move or received a signal
}

// Drops are the connections that the swarm dropped on purpose. They are not among Summary.Disconnects or Summary.Resumes.
type Drops struct {
	Count   int `json:"count"`
	Resumed int `json:"resumed"`
	// ResumeMS is the time until the player was logged in again and, if seated, attached. It includes the client's backoff.
	ResumeMS Millis `json:"resume_ms"`
}
