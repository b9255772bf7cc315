// Package report holds what the bench tool measures and how it prints it: the
// summary of a swarm, its audit, and latencies.
//
//	var l report.Latency
//	l.Record(took)
//	s.MoveLatencyMS = l.Millis()
//
// It measures nothing itself. Only bench and tests import it.
package report

import (
	"cmp"
	"fmt"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// Summary is what a swarm prints with --json. Its duration, rate, latencies, elections and CPU times are those of steady play.
// Its other counts, the gap and the outages include the wind-down.
type Summary struct {
	Players         int            `json:"players"`
	DurationS       float64        `json:"duration_s"`
	HandsFinished   int            `json:"hands_finished"`
	HandsUnfinished int            `json:"hands_unfinished"`
	MovesAcked      int            `json:"moves_acked"`
	MovesPerS       float64        `json:"moves_per_s"`
	MoveLatencyMS   Millis         `json:"move_latency_ms"`
	MatchWaitMS     Millis         `json:"match_wait_ms"`
	LongestGapMS    float64        `json:"longest_gap_ms"` // the slowest move
	LongestOutageMS float64        `json:"longest_outage_ms"`
	Outages         Outages        `json:"outages"`
	Disconnects     int            `json:"disconnects"`
	LostBy          map[string]int `json:"lost_by,omitempty"` // the Disconnects by cause: a Bye's code, or the client's error
	Resumes         int            `json:"resumes"`
	Departures      int            `json:"departures"`         // planned moves to another gateway; not lost connections
	Diverted        int            `json:"diverted,omitempty"` // clients redirected by an isolated gateway; not among Disconnects
	Notices         Notices        `json:"notices"`
	Snapshots       int            `json:"-"`         // snapshots received instead of single events
	Elections       *int           `json:"elections"` // Raft terms that began in any group; null = unknown
	Errors          map[string]int `json:"errors"`    // rejected calls, by code
	CPUPerMove      CPU            `json:"cpu_us_per_move"`
	Audit           Audit          `json:"audit"`
	// PromptsUnreachable counts the prompts that timed out while their client could not
	// answer. That alone violates no guarantee.
	PromptsUnreachable int `json:"prompts_unreachable"`
	// Unreachable has the period of each prompt in PromptsUnreachable.
	Unreachable []Period `json:"-"`
	// PromptsAutoPlayed counts the prompts that auto-play answered although their player had not asked for it.
	PromptsAutoPlayed int `json:"prompts_auto_played,omitempty"`
	// PromptsPassed counts the prompts that timed out because the player script made no legal move.
	PromptsPassed int `json:"prompts_passed,omitempty"`
	// Signals and Chats are those of a player script.
	Signals Signals `json:"signals,omitzero"`
	Chats   int     `json:"chat_messages,omitempty"`
	// Slowdown is as in Interval, for steady play.
	Slowdown float64 `json:"slowdown,omitempty"`
	// Records has the sizes of the hands that the audit has replayed from the database.
	Records Records `json:"records,omitzero"`
	// Unseated are the players who had no table yet when the play ended. MatchWaitMS includes their waits up to then.
	Unseated Unseated `json:"still_waiting,omitzero"`
	// MovesUnanswered counts the moves that never got a reply. The latencies and the gap include their waits.
	MovesUnanswered int `json:"moves_unanswered,omitempty"`
	// Returns is nil unless a seated player lost a connection.
	Returns *Returns `json:"returns,omitempty"`
	// RecoveryMS is the time after an overload until the move rate regained 90 % of its earlier value; 0 = no overload.
	RecoveryMS float64 `json:"recovery_ms,omitempty"`
	// NotAudited lists the checks that could not be made.
	NotAudited []string `json:"not_audited"`
	// Open holds the figures of an open loop; null = the players ran in closed loops, in which
	// a slow answer delays the next request.
	Open *OpenLoop `json:"open_loop"`
	// Phases separates ramp-up, steady play and wind-down; nil in the results of release 0.3.0 and earlier.
	Phases *Phases `json:"phases,omitempty"`
	// Stages divides steady play, if it had stages. Players is then the number of accounts, which is the peak.
	Stages []Stage `json:"stages,omitempty"`
	// Queues has each queue's part, if there were several.
	Queues []Queue `json:"queues,omitempty"`
	// Drops is nil unless some players were to drop their connections.
	Drops *Drops `json:"drops,omitempty"`
	// RoundsVoided counts the rounds that the cluster aborted. Each is among HandsUnfinished.
	RoundsVoided int `json:"rounds_voided,omitempty"`
	// HandWaitMS is how long connected players waited for each hand at open tables, from joining the queue or from their last hand.
	HandWaitMS Millis `json:"hand_wait_ms,omitzero"`
	// Vanished counts the times that a player disconnected from an open table without leaving it. They are not among Disconnects.
	Vanished int `json:"vanished,omitempty"`
	// HandsShared counts the finished hands at tables whose first player is not of this swarm. Merge leaves them to that player's swarm.
	HandsShared int `json:"hands_shared,omitempty"`
	// Turnout says whether the requested players played; zero up to release 0.9.0.
	Turnout Turnout `json:"turnout,omitzero"`
	// GeneratorShare is Phase.GeneratorShare of steady play, and GeneratorShort its Phase.Starved. A merge keeps the worst swarm's.
	GeneratorShare float64 `json:"generator_share,omitempty"`
	GeneratorShort bool    `json:"generator_short_of_cpu,omitempty"`
	// ScriptLimit is Effort.ScriptLimit of steady play or of a stage.
	ScriptLimit string `json:"script_limit,omitempty"`
	// LoadKept says that the load generator has played at the requested pace, even if its lag is much of the latencies.
	LoadKept bool `json:"load_kept,omitempty"`
	// Histograms has the samples behind each set of quantiles, by its JSON path, for Merge; nil up to release 0.4.0.
	Histograms map[string]map[int64]int64 `json:"histograms,omitempty"`
	// Cluster identifies the cluster; "" = the swarm had no access to its database.
	Cluster string `json:"cluster,omitempty"`
	// Overlap is set in a merged result, and MixedLoops if only some of its swarms had an open loop.
	Overlap    *overlap `json:"overlap,omitempty"`
	MixedLoops bool     `json:"mixed_loops,omitempty"`
	// StoppedEarly means that the play was shorter than requested, as after Ctrl-C.
	StoppedEarly bool `json:"stopped_early,omitempty"`
	// Warning repeats Warnings for readers of the JSON.
	Warning string `json:"warning,omitempty"`
	// Error is why the run or its audit is incomplete. Audit then covers only the tables that were checked.
	Error string `json:"error,omitempty"`
	// Run describes the run, and Timeline its course; nil = not recorded.
	Run      *Run      `json:"run,omitempty"`
	Timeline *Timeline `json:"timeline,omitempty"`
}

// Records sums the sizes of some hands.
type Records struct {
	Hands      int `json:"hands"`
	Moves      int `json:"moves"`
	Bytes      int `json:"bytes"`
	StateBytes int `json:"state_bytes"` // each hand's last state, with its views
}

// Add adds other hands.
func (r *Records) Add(o Records) {
	*r = Records{r.Hands + o.Hands, r.Moves + o.Moves, r.Bytes + o.Bytes, r.StateBytes + o.StateBytes}
}

// Unseated counts the waits for a table that had not ended.
type Unseated struct {
	Players   int     `json:"players"`
	LongestMS float64 `json:"longest_ms"`
}

// Add counts one wait.
func (u *Unseated) Add(wait time.Duration) {
	u.Players++
	u.LongestMS = max(u.LongestMS, float64(wait.Microseconds())/1000)
}

// String gives the count and the longest wait.
func (u Unseated) String() string {
	return fmt.Sprintf("%d players still waiting for a table at the end, for up to %.1f ms", u.Players, u.LongestMS)
}

// Returns breaks down the time from a seated player's connection loss to the table's next reply. Unfinished reconnects count too.
type Returns struct {
	Count     int    `json:"count"`
	ConnectMS Millis `json:"connect_ms"` // the client's backoff, dialing and the handshake
	ResumeMS  Millis `json:"resume_ms"`  // logging in again, through admission control and the coordinator; includes rejected attempts
	AttachMS  Millis `json:"attach_ms"`  // reattaching at the table's shard
}

// Notices counts the notices that players received about their tables.
type Notices struct {
	Waiting int `json:"waiting"` // the table has had no leader for a while
	Moving  int `json:"moving"`  // the table is moving to another node, as planned
}

// OpenLoop holds the figures of requests that are sent at a fixed rate, regardless of their latency.
type OpenLoop struct {
	Rate      float64 `json:"rate"`       // requests per second
	LatencyMS Millis  `json:"latency_ms"` // from the scheduled send time to the reply
	Early     int     `json:"early"`      // requests sent ahead of schedule, because a prompt would have timed out
	Missing   int     `json:"missing"`    // requests that were due but not sent; LatencyMS includes their waits until the end
}

// String formats the latency, and the counts of early and missed requests.
func (o OpenLoop) String() string {
	text := fmt.Sprintf("%v (open loop, from the scheduled time, %g/s)", o.LatencyMS, o.Rate)
	if o.Early > 0 {
		text += fmt.Sprintf("; %d early", o.Early)
	}
	if o.Missing > 0 {
		text += fmt.Sprintf("; %d SCHEDULED MOVES MISSED: no player was free to make them", o.Missing)
	}
	return text
}

// Outages summarizes the periods in which players could not act or receive events; see package outage. It includes
// outages that were still open at the end.
type Outages struct {
	LongestMS  float64 `json:"longest_ms"`
	Cause      string  `json:"cause"`        // the cause of the longest outage
	ByPlayerMS Millis  `json:"by_player_ms"` // quantiles of each player's longest outage
	Felt       int     `json:"players_1s"`   // players with an outage of 1 s or more
	Open       int     `json:"players_open"` // players in an outage of 1 s or more at the end
}

// Awaited describes what the longest wait was for. It rewords Cause, whose JSON values suggest a fault even if there was none.
func (o Outages) Awaited() string {
	return cmp.Or(map[string]string{
		"unanswered send": "for a reply", "lost connection": "after a lost connection", "event that others had": "for an event",
	}[o.Cause], o.Cause)
}

// String gives the longest wait, and how many players had a long one.
func (o Outages) String() string {
	text := fmt.Sprintf("%.1f ms", o.LongestMS)
	if o.LongestMS > 0 {
		text += fmt.Sprintf(" (%s)", o.Awaited())
	}
	text += fmt.Sprintf("; p50 of players %.1f ms", min(o.ByPlayerMS.P50, o.LongestMS))
	if o.Felt > 0 {
		text += fmt.Sprintf("; %d players for 1 s or more", o.Felt)
	}
	if o.Open > 0 {
		text += fmt.Sprintf("; %d STILL OUT at the end", o.Open)
	}
	return text
}

// CPU is user and system time per acknowledged move, in microseconds. Step reuses the type for cores and memory by role.
type CPU struct {
	Gateway float64 `json:"gateway"`
	Nodes   float64 `json:"nodes"`
	Swarm   float64 `json:"swarm"`
}

// Period is a time interval. A zero From or To leaves that end unbounded.
type Period struct{ From, To time.Time }

// Overlaps reports whether p and q have a moment in common.
func (p Period) Overlaps(q Period) bool {
	return (p.To.IsZero() || !q.From.After(p.To)) && (q.To.IsZero() || !p.From.After(q.To))
}

// Millis are quantiles in milliseconds.
type Millis struct {
	P50  float64 `json:"p50"`
	P90  float64 `json:"p90"`
	P99  float64 `json:"p99"`
	P999 float64 `json:"p999"`
	Max  float64 `json:"max"`
}

// maxLatency is the longest duration that a Latency records. Longer ones count as this.
const maxLatency = 10 * time.Minute

// Coarse returns a Latency with a resolution of 1 %, which takes 24 KB instead of 170 KB.
func Coarse() *Latency { return &Latency{h: hdrhistogram.New(1, maxLatency.Microseconds(), 2)} }

// Latency collects durations. It is not safe for concurrent use.
type Latency struct {
	h    *hdrhistogram.Histogram
	most int64 // the exact maximum in microseconds; the histogram rounds up
}

// Record adds one duration, at a resolution of 0.1 %, or 1 % if l came from Coarse.
func (l *Latency) Record(d time.Duration) { l.record(min(d, maxLatency).Microseconds(), 1) }

// RecordBacklog adds the waits so far of n tasks that have fallen due at a steady rate per second, and have not begun.
func (l *Latency) RecordBacklog(n int, rate float64) {
	batch := n/1000 + 1 // bounds the work
	for ; n > 0; n -= batch {
		seconds := min(float64(n-1)/rate, maxLatency.Seconds())
		l.record(int64(seconds*1e6), int64(min(batch, n)))
	}
}

func (l *Latency) record(micros, samples int64) {
	if l.h == nil {
		l.h = hdrhistogram.New(1, maxLatency.Microseconds(), 3)
	}
	l.h.RecordValues(micros, samples)
	l.most = max(l.most, micros)
}

// Merge adds what other has collected.
func (l *Latency) Merge(other *Latency) {
	if other.h == nil {
		return
	}
	if l.h == nil {
		l.h = hdrhistogram.New(1, maxLatency.Microseconds(), 3)
	}
	l.h.Merge(other.h)
	l.most = max(l.most, other.most)
}

// Histogram returns the number of samples by their value in microseconds.
func (l *Latency) Histogram() map[int64]int64 {
	counts := make(map[int64]int64)
	if l.h == nil {
		return counts
	}
	for _, bar := range l.h.Distribution() {
		if bar.Count > 0 {
			counts[min(bar.To, l.most)] += bar.Count
		}
	}
	return counts
}

// Millis returns the quantiles so far; all zero when nothing was recorded.
func (l *Latency) Millis() Millis {
	if l.h == nil {
		return Millis{}
	}
	at := func(q float64) float64 { return float64(min(l.h.ValueAtQuantile(q), l.most)) / 1000 }
	return Millis{P50: at(50), P90: at(90), P99: at(99), P999: at(99.9), Max: float64(l.most) / 1000}
}
