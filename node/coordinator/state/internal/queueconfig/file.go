package queueconfig

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/policy"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/base/value"
)

// queueFile is a queues.json.
type queueFile struct {
	Queues []queueEntry `json:"queues"`
}

type queueEntry struct {
	Name   string      `json:"name"`
	Modes  []modeEntry `json:"modes"`
	Stakes []uint32    `json:"stakes,omitempty"`
	Hands  []uint32    `json:"hands,omitempty"`

	BotsAfter      string  `json:"bots_after,omitempty"` // a duration, in the format that value.Duration reads
	Window         *uint32 `json:"window,omitempty"`
	WidenPerSecond uint32  `json:"widen_per_second,omitempty"`
	MaxWindow      uint32  `json:"max_window,omitempty"`
	Alone          bool    `json:"alone,omitempty"`
	Untimed        bool    `json:"untimed,omitempty"`
	Rated          *bool   `json:"rated,omitempty"`
	OpenToBots     bool    `json:"open_to_bots,omitempty"`
	AbandonAfter   int     `json:"abandon_after,omitempty"`
	AbandonWait    string  `json:"abandon_wait,omitempty"` // a duration, like BotsAfter
	Conceal        *bool   `json:"conceal,omitempty"`
	DesertedAfter  string  `json:"deserted_after,omitempty"` // a duration, like BotsAfter

	StartAfter    string `json:"start_after,omitempty"` // a duration, like BotsAfter; so are the next four fields
	TurnLimit     string `json:"turn_limit,omitempty"`
	Reserve       string `json:"reserve,omitempty"`
	Increment     string `json:"increment,omitempty"`
	AutoPlayDelay string `json:"auto_play_delay,omitempty"`
	AutoPlay      *bool  `json:"auto_play,omitempty"`
	AutoPlayAfter *int   `json:"auto_play_after,omitempty"`
	Spectators    *bool  `json:"spectators,omitempty"`
	TimeCredit    *bool  `json:"time_credit,omitempty"`

	OpenSeats  *bool  `json:"open_seats,omitempty"`
	CloseAfter string `json:"close_after,omitempty"` // a duration, like BotsAfter

	Correspondence  bool `json:"correspondence,omitempty"`
	RatedChallenges int  `json:"rated_challenges,omitempty"`
}

type modeEntry struct {
	Name  string          `json:"name"`
	Game  string          `json:"game"`
	Rules json.RawMessage `json:"rules,omitempty"`

	MinSeats int    `json:"min_seats,omitempty"`
	MaxSeats int    `json:"max_seats,omitempty"`
	Hands    uint32 `json:"hands,omitempty"`

	Rating *string `json:"rating,omitempty"`
}

// MaxQueueFile limits a queues.json, which has to fit into a link's frame and a log entry.
const MaxQueueFile = 256 << 10

// ReadQueues parses a queues.json. complete fills in each mode's full rules and seats from its game. An error names
// the line and the field.
func ReadQueues(file []byte, complete func(*Mode) error) ([]Queue, error) {
	if len(file) > MaxQueueFile {
		return nil, fmt.Errorf("queues.json has %d bytes, and the limit is %d", len(file), MaxQueueFile)
	}
	file, err := textfile.Decode("", file)
	if err != nil {
		return nil, err
	}
	var in queueFile
	if err := textfile.JSON("", file, &in, textfile.JSONOptions{}); err != nil {
		return nil, err
	}
	r := &fieldReader{file: file, in: json.NewDecoder(bytes.NewReader(file)), offsets: make(map[string]int64)}
	if err := r.value("", ""); err != nil {
		return nil, err
	}
	if len(in.Queues) == 0 {
		return nil, errors.New("line 1: queues: at least one queue is required")
	}
	var queues []Queue
	names := make(map[string]bool)
	for i, e := range in.Queues {
		at := fmt.Sprintf("queues[%d]", i)
		q := Queue{
			Name: e.Name, Stakes: e.Stakes, Hands: e.Hands,
			WidenPerSecond: e.WidenPerSecond, MaxWindow: e.MaxWindow, Alone: e.Alone, Untimed: e.Untimed, OpenToBots: e.OpenToBots,
			AbandonAfter: e.AbandonAfter, Conceal: e.Conceal, RatedChallenges: e.RatedChallenges,
		}
		if e.Window != nil {
			q.Window, q.ZeroWindow = *e.Window, *e.Window == 0
		}
		for _, d := range []struct {
			field, text string
			to          *time.Duration
		}{{".bots_after", e.BotsAfter, &q.BotsAfter}, {".abandon_wait", e.AbandonWait, &q.AbandonWait}, {".deserted_after", e.DesertedAfter, &q.DesertedAfter}} {
			*d.to, err = value.Duration(cmp.Or(d.text, "0"))
			if err != nil {
				return nil, r.wrong(at+d.field, "%v", err)
			}
			if d.text != "" && *d.to < time.Millisecond { // it would be stored as 0, which means that the key is absent
				return nil, r.wrong(at+d.field, "%v is too short; for the default, omit the key", *d.to)
			}
		}
		if field, problem := e.windowProblem(); problem != "" {
			return nil, r.wrong(at+field, "%s", problem)
		}
		if field, err := e.readTimers(&q); err != nil {
			return nil, r.wrong(at+field, "%v", err)
		}
		for j, m := range e.Modes {
			mode := Mode{Name: m.Name, Game: m.Game, Rules: string(m.Rules)}
			if m.Rating != nil {
				mode.RatingPool = *m.Rating
				if mode.RatingPool == "" {
					return nil, r.wrong(fmt.Sprintf("%s.modes[%d].rating", at, j), "%s", wantPool)
				}
			}
			if err := complete(&mode); err != nil {
				return nil, r.wrong(fmt.Sprintf("%s.modes[%d]", at, j), "%v", err)
			}
			if field, err := m.narrow(&mode); err != nil {
				return nil, r.wrong(fmt.Sprintf("%s.modes[%d]%s", at, j, field), "%v", err)
			}
			if m.Hands != 0 || len(e.Hands) > 0 { // a round length in the file overrides the game's default
				mode.Hands, mode.declared.defaultHands = m.Hands, false
			}
			q.Modes = append(q.Modes, mode)
		}
		q = q.complete()
		if err := e.readRated(&q); err != nil {
			return nil, r.wrong(at+".rated", "%v", err)
		}
		if field, problem := q.problem(); problem != "" {
			return nil, r.wrong(at+field, "%s", problem)
		}
		if names[q.Name] {
			return nil, r.wrong(at+".name", "%q is given twice", q.Name)
		}
		names[q.Name] = true
		queues = append(queues, q)
	}
	if path, problem := sharedPool(queues); path != "" {
		return nil, r.wrong(path, "%s", problem)
	}
	return queues, nil
}

// QueuesFile writes queues as a queues.json.
func QueuesFile(queues []*coordpb.Queue) ([]byte, error) {
	out := queueFile{}
	for _, q := range queues {
		e := queueEntry{
			Name: q.GetName(), Stakes: q.GetStakes(), Hands: q.GetHands(),
			WidenPerSecond: q.GetWidenPerSecond(), MaxWindow: q.GetMaxWindow(),
			Alone: q.GetAlone(), Untimed: q.GetUntimed(), OpenToBots: q.GetOpenToBots(), Conceal: q.Conceal, RatedChallenges: int(q.GetRatedChallenges()),
		}
		if q.GetWindow() != 0 || q.GetZeroWindow() {
			e.Window = new(q.GetWindow())
		}
		if q.GetUnrated() {
			e.Rated = new(false)
		}
		if ms := q.GetDesertedMs(); ms > 0 {
			e.DesertedAfter = (time.Duration(ms) * time.Millisecond).String()
		}
		if ms := q.GetBotsAfterMs(); ms > 0 {
			e.BotsAfter = (time.Duration(ms) * time.Millisecond).String()
		}
		if ms := q.GetAbandonWaitMs(); ms > 0 {
			e.AbandonAfter, e.AbandonWait = int(q.GetAbandonAfter()), (time.Duration(ms) * time.Millisecond).String()
		}
		for _, m := range q.GetModes() {
			mode := modeEntry{Name: m.GetName(), Game: m.GetGame(), Rules: m.GetRules(), Hands: m.GetHands()}
			if m.GetMinSeats() != 0 {
				mode.MinSeats, mode.MaxSeats = int(m.GetMinSeats()), int(m.GetSeats())
			}
			if m.GetRatingPool() != "" {
				mode.Rating = new(m.GetRatingPool())
			}
			e.Modes = append(e.Modes, mode)
		}
		e.writeTimers(q)
		out.Queues = append(out.Queues, e)
	}
	data, err := json.MarshalIndent(out, "", "  ")
	return append(data, '\n'), err
}

// windowProblem names a key of the rating window that would have no effect.
func (e *queueEntry) windowProblem() (field, text string) {
	switch {
	case e.Window == nil: // the defaults complete the other keys
	case e.MaxWindow != 0 && e.MaxWindow < *e.Window:
		return ".max_window", fmt.Sprintf("%d is below window, %d", e.MaxWindow, *e.Window)
	case e.MaxWindow == 0 && e.WidenPerSecond != 0:
		return ".widen_per_second", "the window cannot grow without max_window"
	case e.MaxWindow > *e.Window && e.WidenPerSecond == 0:
		return ".max_window", "the window cannot grow without widen_per_second"
	}
	return "", ""
}

// readRated applies the JSON key "rated" to q, whose other fields must already be filled in.
func (e *queueEntry) readRated(q *Queue) error {
	switch {
	case e.Rated == nil:
	case !*e.Rated:
		q.Unrated = true
	case q.Untimed, slices.ContainsFunc(q.Modes, q.opens):
		return errors.New("untimed and open tables cannot be rated; set untimed and open_seats to false")
	}
	return nil
}

// readTimers reads the overrides and start_after into q, or names the one that is wrong.
func (e *queueEntry) readTimers(q *Queue) (field string, err error) {
	var start, turn, closeAfter *time.Duration
	for _, d := range []struct {
		field, text string
		to          **time.Duration
	}{
		{".start_after", e.StartAfter, &start}, {".turn_limit", e.TurnLimit, &turn}, {".close_after", e.CloseAfter, &closeAfter},
		{".reserve", e.Reserve, &q.Timers.Reserve}, {".increment", e.Increment, &q.Timers.Increment}, {".auto_play_delay", e.AutoPlayDelay, &q.Timers.AutoPlayDelay},
	} {
		if d.text == "" {
			continue
		}
		v, err := value.Duration(d.text)
		if err != nil {
			return d.field, err
		}
		*d.to = &v
	}
	if start != nil {
		q.StartAfter = cmp.Or(*start, time.Millisecond) // a Queue takes 0 to mean the default, so "0s" becomes 1 ms
	}
	if closeAfter != nil {
		q.Timers.CloseAfter = cmp.Or(*closeAfter, time.Millisecond)
	}
	q.Timers.Spectators, q.Timers.Correspondence, q.Timers.OpenSeats = e.Spectators, e.Correspondence, e.OpenSeats
	q.Timers.TimeCredit = e.TimeCredit
	if turn != nil {
		if p := (*policy.Overrides)(&q.Timers).SetTurnLimit(*turn); p != nil {
			return ".turn_limit", errors.New(p.Text)
		}
	}
	if n := e.AutoPlayAfter; n != nil {
		q.Timers.AutoPlayAfter = *n
		if *n == 0 {
			return ".auto_play_after", errors.New("want 1 to 1000 timeouts; for never, set auto_play to false")
		}
	}
	if e.AutoPlay != nil {
		q.Timers.AutoPlay, q.Timers.NoAutoPlay = *e.AutoPlay, !*e.AutoPlay
	}
	return "", nil
}

// writeTimers is the inverse of readTimers.
func (e *queueEntry) writeTimers(q *coordpb.Queue) {
	text := func(ms uint32, set bool) string {
		if !set {
			return ""
		}
		return (time.Duration(ms) * time.Millisecond).String()
	}
	e.StartAfter = text(q.GetStartAfterMs(), q.GetStartAfterMs() != 0)
	t := q.GetTimers()
	if t == nil {
		return
	}
	e.TurnLimit, e.Reserve, e.AutoPlayDelay = text(t.TurnMs, t.TurnMs != 0 || t.NoTurnLimit), text(t.GetReserveMs(), t.ReserveMs != nil), text(t.GetAutoMs(), t.AutoMs != nil)
	e.Increment, e.Spectators = text(t.GetIncrementMs(), t.IncrementMs != nil), t.Spectators
	e.Correspondence, e.OpenSeats, e.CloseAfter = t.Correspondence, t.OpenSeats, text(t.CloseAfterMs, t.CloseAfterMs != 0)
	if t.NoAuto || t.Auto {
		e.AutoPlay = new(!t.NoAuto)
	}
	if t.NoTimeCredit {
		e.TimeCredit = new(false)
	}
	if t.AutoAfter != 0 {
		e.AutoPlayAfter = new(int(t.AutoAfter))
	}
}

// narrow applies the entry's min_seats and max_seats to a mode that already has its game's seat range, or names the invalid field.
func (e *modeEntry) narrow(m *Mode) (field string, err error) {
	if e.MinSeats == 0 && e.MaxSeats == 0 {
		return "", nil
	}
	least := cmp.Or(m.MinSeats, m.Seats)
	from, to := cmp.Or(e.MinSeats, least), cmp.Or(e.MaxSeats, m.Seats)
	switch {
	case to < least || to > m.Seats:
		return ".max_seats", fmt.Errorf("%d: %s has %d to %d seats", to, m.Game, least, m.Seats)
	case from < least || from > to:
		return ".min_seats", fmt.Errorf("%d: want %d to %d", from, least, to)
	case m.MinSeats != 0:
		m.MinSeats, m.Seats = from, to
	}
	return "", nil
}

// fieldReader finds the line of each field in a file that is known to be valid.
type fieldReader struct {
	file    []byte
	in      *json.Decoder
	offsets map[string]int64 // byte offsets by field path, such as queues[0].modes[1].game
}

// wrong returns an error with a field's path and line. For a missing field, the line is that of the enclosing object.
func (r *fieldReader) wrong(path, format string, args ...any) error {
	for at := path; ; at = at[:max(0, strings.LastIndexAny(at, ".["))] {
		if offset, ok := r.offsets[at]; ok || at == "" {
			return fmt.Errorf("line %d: %s: %s", 1+bytes.Count(r.file[:offset], []byte{'\n'}), path, fmt.Sprintf(format, args...))
		}
	}
}

// value reads the value of a field. What is below "rules" belongs to the game, and is skipped.
func (r *fieldReader) value(path, field string) error {
	if field != "" && field != "queues" && field != "modes" {
		return r.in.Decode(new(json.RawMessage))
	}
	token, err := r.in.Token()
	if _, nested := token.(json.Delim); err != nil || !nested {
		return err
	}
	if field == "" {
		r.offsets[path] = r.in.InputOffset()
	}
	for i := 0; r.in.More(); i++ {
		at, name := fmt.Sprintf("%s[%d]", path, i), ""
		if token == json.Delim('{') {
			key, err := r.in.Token()
			if err != nil {
				return err
			}
			name = fmt.Sprint(key)
			at = strings.TrimPrefix(path+"."+name, ".")
			r.offsets[at] = r.in.InputOffset()
			if name != strings.ToLower(name) { // encoding/json ignores the case of names, but other tools do not
				return r.wrong(at, "there is no such field; names are in lower case")
			}
		}
		if err := r.value(at, name); err != nil {
			return err
		}
	}
	_, err = r.in.Token() // the closing bracket
	return err
}
