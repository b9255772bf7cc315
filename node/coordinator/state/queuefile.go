package state

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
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

	BotsAfter      string `json:"bots_after,omitempty"` // as time.ParseDuration reads it
	Window         uint32 `json:"window,omitempty"`
	WidenPerSecond uint32 `json:"widen_per_second,omitempty"`
	MaxWindow      uint32 `json:"max_window,omitempty"`
	Alone          bool   `json:"alone,omitempty"`
	Untimed        bool   `json:"untimed,omitempty"`
	OpenToBots     bool   `json:"open_to_bots,omitempty"`
	AbandonAfter   int    `json:"abandon_after,omitempty"`
	AbandonWait    string `json:"abandon_wait,omitempty"` // as BotsAfter
	Conceal        *bool  `json:"conceal,omitempty"`
	DesertedAfter  string `json:"deserted_after,omitempty"` // as BotsAfter
}

type modeEntry struct {
	Name  string          `json:"name"`
	Game  string          `json:"game"`
	Rules json.RawMessage `json:"rules,omitempty"`
}

// fields are those of a queues.json by the path of their object. What is below "rules" belongs to the game.
var fields = map[string][]string{
	"":                 {"queues"},
	"queues[]":         {"name", "modes", "stakes", "hands", "bots_after", "window", "widen_per_second", "max_window", "alone", "untimed", "open_to_bots", "abandon_after", "abandon_wait", "conceal", "deserted_after"},
	"queues[].modes[]": {"name", "game", "rules"},
}

// maxQueueFile bounds a queues.json, which has to fit into a link's frame and a log entry.
const maxQueueFile = 256 << 10

// ReadQueues reads a queues.json. complete fills in what a mode's game says: the whole rules and the seats. An error names
// the line and the field.
func ReadQueues(file []byte, complete func(*Mode) error) ([]Queue, error) {
	if len(file) > maxQueueFile {
		return nil, fmt.Errorf("queues.json has %d bytes, %d at most", len(file), maxQueueFile)
	}
	r := &fieldReader{file: file, in: json.NewDecoder(bytes.NewReader(file)), lines: make(map[string]int)}
	r.in.UseNumber() // else one that no float holds is refused here, without its line
	if err := r.read(); err != nil {
		return nil, err
	}
	var in queueFile
	if err := json.Unmarshal(file, &in); err != nil {
		if wrong := (*json.UnmarshalTypeError)(nil); errors.As(err, &wrong) {
			return nil, fmt.Errorf("line %d: %s: %s where %v belongs", r.line(wrong.Offset), wrong.Field, wrong.Value, wrong.Type)
		}
		return nil, err
	}
	if len(in.Queues) == 0 {
		return nil, errors.New("line 1: queues: there must be one at least")
	}
	var queues []Queue
	names := make(map[string]bool)
	for i, e := range in.Queues {
		at := fmt.Sprintf("queues[%d]", i)
		q := Queue{
			Name: e.Name, Stakes: e.Stakes, Hands: e.Hands,
			Window: e.Window, WidenPerSecond: e.WidenPerSecond, MaxWindow: e.MaxWindow, Alone: e.Alone, Untimed: e.Untimed, OpenToBots: e.OpenToBots,
			AbandonAfter: e.AbandonAfter, Conceal: e.Conceal,
		}
		for _, d := range []struct {
			field, text string
			to          *time.Duration
		}{{".bots_after", e.BotsAfter, &q.BotsAfter}, {".abandon_wait", e.AbandonWait, &q.AbandonWait}, {".deserted_after", e.DesertedAfter, &q.DesertedAfter}} {
			var err error
			if *d.to, err = time.ParseDuration(cmp.Or(d.text, "0")); err != nil {
				return nil, r.wrong(at+d.field, "%q is no duration such as 10s", d.text)
			}
		}
		for j, m := range e.Modes {
			mode := Mode{Name: m.Name, Game: m.Game, Rules: string(m.Rules)}
			if err := complete(&mode); err != nil {
				return nil, r.wrong(fmt.Sprintf("%s.modes[%d]", at, j), "%v", err)
			}
			q.Modes = append(q.Modes, mode)
		}
		q = q.complete()
		if field, problem := q.problem(); problem != "" {
			return nil, r.wrong(at+field, "%s", problem)
		}
		if names[q.Name] {
			return nil, r.wrong(at+".name", "%q is there twice", q.Name)
		}
		names[q.Name] = true
		queues = append(queues, q)
	}
	return queues, nil
}

// QueuesFile writes queues as a queues.json.
func QueuesFile(queues []*coordpb.Queue) ([]byte, error) {
	out := queueFile{}
	for _, q := range queues {
		e := queueEntry{
			Name: q.GetName(), Stakes: q.GetStakes(), Hands: q.GetHands(),
			Window: q.GetWindow(), WidenPerSecond: q.GetWidenPerSecond(), MaxWindow: q.GetMaxWindow(),
			Alone: q.GetAlone(), Untimed: q.GetUntimed(), OpenToBots: q.GetOpenToBots(), Conceal: q.Conceal,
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
			e.Modes = append(e.Modes, modeEntry{Name: m.GetName(), Game: m.GetGame(), Rules: m.GetRules()})
		}
		out.Queues = append(out.Queues, e)
	}
	data, err := json.MarshalIndent(out, "", "  ")
	return append(data, '\n'), err
}

// fieldReader finds the line of each field, and fields that do not belong there or are there twice: encoding/json says
// neither.
type fieldReader struct {
	file  []byte
	in    *json.Decoder
	lines map[string]int // by path, as queues[0].modes[1].game
}

func (r *fieldReader) line(offset int64) int {
	return 1 + bytes.Count(r.file[:min(offset, int64(len(r.file)))], []byte{'\n'})
}

// wrong says what is wrong with a field, or with the object where it is missing.
func (r *fieldReader) wrong(path, format string, args ...any) error {
	for at := path; ; at = at[:max(0, bytes.LastIndexAny([]byte(at), ".["))] {
		if line, ok := r.lines[at]; ok || at == "" {
			return fmt.Errorf("line %d: %s: %s", max(1, line), path, fmt.Sprintf(format, args...))
		}
	}
}

func (r *fieldReader) read() error {
	err := r.value("", "")
	if err == nil {
		if _, more := r.in.Token(); !errors.Is(more, io.EOF) {
			return fmt.Errorf("line %d: there is something behind the end", r.line(r.in.InputOffset()))
		}
		return nil
	}
	if syntax := (*json.SyntaxError)(nil); errors.As(err, &syntax) {
		return fmt.Errorf("line %d: %w", r.line(syntax.Offset), err)
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("line %d: it ends in the middle", r.line(int64(len(r.file))))
	}
	return err
}

// value reads one value; kind is its path without the numbers.
func (r *fieldReader) value(path, kind string) error {
	token, err := r.in.Token()
	if err != nil {
		return err
	}
	r.lines[path] = r.line(r.in.InputOffset())
	switch token {
	case json.Delim('['):
		for i := 0; r.in.More(); i++ {
			if err := r.value(fmt.Sprintf("%s[%d]", path, i), kind+"[]"); err != nil {
				return err
			}
		}
	case json.Delim('{'):
		for r.in.More() {
			key, err := r.in.Token()
			if err != nil {
				return err
			}
			line := r.line(r.in.InputOffset())
			at, below := fmt.Sprint(path, ".", key), fmt.Sprint(kind, ".", key)
			if path == "" {
				at, below = fmt.Sprint(key), fmt.Sprint(key)
			}
			if known := fields[kind]; known != nil && !slices.Contains(known, fmt.Sprint(key)) {
				return fmt.Errorf("line %d: %s: there is no such field; known are %v", line, at, known)
			}
			if _, twice := r.lines[at]; twice {
				return fmt.Errorf("line %d: %s: it is there twice", line, at)
			}
			if err := r.value(at, below); err != nil {
				return err
			}
			r.lines[at] = line
		}
	default:
		return nil
	}
	_, err = r.in.Token() // the closing bracket
	return err
}
