package vectors

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// Script is a conformance test: a sequence of inputs to a client, with the reactions that it must show.
type Script struct {
	Name  string   `json:"name"`
	Rules []string `json:"rules"`           // the rules in ../protocol/client-rules.md that it tests
	Needs []string `json:"needs,omitempty"` // optional client features that it requires, from those that func Needs lists
	Start Start    `json:"start"`
	Steps []Step   `json:"steps"`

	file string
}

// Needs lists the optional client features that a Script may require: a heartbeat timer, a limit on buffered events, a second
// connection alongside the first, switching between tables, open tables, and signals.
func Needs() []string { return []string{"heartbeat", "keeps", "leaves", "switches", "open", "signals"} }

// Start is what a client knows before its first connection.
type Start struct {
	Name  string `json:"name,omitempty"`  // the name of a new guest
	Token string `json:"token,omitempty"` // the token of a session to resume
	Keeps int    `json:"keeps,omitempty"` // maximum events that it buffers for its user; 0 = many
}

// Step is one input (exactly one of the fields from Connect to Seated), the time that passes after it, and
// everything that the client must do until then.
type Step struct {
	About string `json:"about,omitempty"`

	Connect *Connect        `json:"connect,omitempty"`
	Receive []Envelope      `json:"receive,omitempty"`
	Lose    *Nothing        `json:"lose,omitempty"`
	User    *Op             `json:"user,omitempty"`
	Wait    *Nothing        `json:"wait,omitempty"`
	Online  json.RawMessage `json:"online,omitempty"` // shorthand for connect, Welcome and login; holds the LoginReply
	Seated  *Seated         `json:"seated,omitempty"` // shorthand for the user sitting down and the reply to the attach

	Old    bool `json:"old,omitempty"` // Receive and Lose apply to the previous connection
	PassMS int  `json:"pass_ms,omitempty"`

	Sends  []Envelope `json:"sends,omitempty"`
	Pings  bool       `json:"pings,omitempty"`
	Tells  []Told     `json:"tells,omitempty"`
	Events []Event    `json:"events,omitempty"`
	Then   *State     `json:"then,omitempty"`
}

// Nothing is an input without details.
type Nothing struct{}

// Connect opens a connection, because the client has asked for one.
type Connect struct {
	NotBeforeMS int `json:"not_before_ms,omitempty"` // minimum time since the client lost its previous connection
}

// Seated is a shorthand step: the user sits at Table, and the client's attach is answered with Reply.
type Seated struct {
	Table uint64          `json:"table"`
	Reply json.RawMessage `json:"reply"`
}

// Envelope is a message on the connection: a Call, Reply or Push with its payload in ProtoJSON, or any
// other body.
type Envelope struct {
	Call  *Call  `json:"call,omitempty"`
	Reply *Reply `json:"reply,omitempty"`
	Push  *Push  `json:"push,omitempty"`

	Hello     json.RawMessage `json:"hello,omitempty"`
	Welcome   json.RawMessage `json:"welcome,omitempty"`
	Ping      json.RawMessage `json:"ping,omitempty"`
	Pong      json.RawMessage `json:"pong,omitempty"`
	Bye       json.RawMessage `json:"bye,omitempty"`
	GoingAway json.RawMessage `json:"goingAway,omitempty"`
	Signal    json.RawMessage `json:"signal,omitempty"`
}

type Call struct {
	As      string          `json:"as"` // the label by which replies refer to it
	Method  string          `json:"method"`
	Table   uint64          `json:"table,omitempty"`
	Payload json.RawMessage `json:"payload,omitempty"` // the method's request in ProtoJSON; absent = empty
}

type Reply struct {
	To      string          `json:"to"`             // the Call.As label of the call that is answered
	Code    string          `json:"code,omitempty"` // absent = OK
	Payload json.RawMessage `json:"payload,omitempty"`
}

type Push struct {
	Kind    string          `json:"kind"`
	Table   uint64          `json:"table,omitempty"`
	Number  uint64          `json:"number,omitempty"`
	Numbers []uint64        `json:"numbers,omitempty"` // instead of Number: one push each
	Payload json.RawMessage `json:"payload,omitempty"`
}

// Op is a user's action. Exactly one field other than As and Table is set.
type Op struct {
	As    string `json:"as,omitempty"`    // the label under which the client reports the answer
	Table uint64 `json:"table,omitempty"` // the table of Sit, Move, Signal, Leave and Detach

	Join   json.RawMessage `json:"join,omitempty"`   // JoinRequest without its sequence number
	Cancel json.RawMessage `json:"cancel,omitempty"` // CancelRequest without its sequence number
	Sit    *Nothing        `json:"sit,omitempty"`
	Move   json.RawMessage `json:"move,omitempty"`   // MoveRequest without its sequence number
	Signal json.RawMessage `json:"signal,omitempty"` // Signal without after
	Leave  *Nothing        `json:"leave,omitempty"`
	Detach *Nothing        `json:"detach,omitempty"`
	Call   *Asked          `json:"call,omitempty"`
	GiveUp string          `json:"give_up,omitempty"` // the As of an action that the user stops waiting for
	Read   *bool           `json:"read,omitempty"`    // whether the user reads events as they arrive; initially true
}

// Asked is a generic call, for which the client has no special handling.
type Asked struct {
	Method  string          `json:"method"`
	Payload json.RawMessage `json:"payload,omitempty"`
	Repeat  bool            `json:"repeat,omitempty"` // resend it until the answer is definite
}

// Told is something that a client reports to its user. Exactly one of Answer, Over, Offline and Ended is set.
type Told struct {
	Answer string `json:"answer,omitempty"` // the Op.As of the action that is answered
	Number uint64 `json:"number,omitempty"` // the number under which a move was sent
	Ticket uint64 `json:"ticket,omitempty"` // the ticket that a join has got

	Over    uint64 `json:"over,omitempty"`    // a table whose event stream has ended
	Offline bool   `json:"offline,omitempty"` // a logged-in connection was lost
	Ended   bool   `json:"ended,omitempty"`   // the session has ended permanently

	Code string `json:"code,omitempty"` // the code that comes with Answer, Over or Ended; absent = OK
}

// Event identifies a table event or snapshot that the user has read, by its event number, or a signal.
type Event struct {
	Number   uint64
	Snapshot bool
	Signal   string // from SignalEvent
}

// SignalEvent returns the Event for a signal that the user has read. A clear has no value.
func SignalEvent(seat int, value []byte, kept bool) Event {
	switch {
	case len(value) == 0:
		return Event{Signal: fmt.Sprintf("%d clear", seat)}
	case kept:
		return Event{Signal: fmt.Sprintf("%d kept %s", seat, value)}
	}
	return Event{Signal: fmt.Sprintf("%d live %s", seat, value)}
}

// State is the client's expected state. Absent fields are not compared.
type State struct {
	Online   *bool   `json:"online,omitempty"`   // logged in on a connection
	Table    *uint64 `json:"table,omitempty"`    // the table that the player is bound to; 0 = none
	Ticket   *uint64 `json:"ticket,omitempty"`   // the player's ticket; 0 = none
	Unqueued *bool   `json:"unqueued,omitempty"` // the ticket has ended without a table, which the user must be told
	Seat     *uint64 `json:"seat,omitempty"`     // the player's seat at the current table
	Watching *bool   `json:"watching,omitempty"` // at an open table, without a seat in this hand
	Attached *bool   `json:"attached,omitempty"` // attached to that table, on this connection
	ClockMS  *int64  `json:"clock_ms,omitempty"` // the estimate of the gateway's clock, Unix time; 0 = unknown
}

func (e *Event) UnmarshalJSON(raw []byte) error {
	if err := json.Unmarshal(raw, &e.Number); err == nil {
		return nil
	}
	var s struct {
		Snapshot *uint64 `json:"snapshot"`
		Signal   string  `json:"signal"`
	}
	if err := strict(raw, &s); err != nil {
		return err
	}
	if s.Signal != "" {
		e.Signal = s.Signal
		return nil
	}
	if s.Snapshot == nil {
		return fmt.Errorf("%s is neither a number nor a snapshot", raw)
	}
	e.Number, e.Snapshot = *s.Snapshot, true
	return nil
}

func (e Event) String() string {
	if e.Signal != "" {
		return e.Signal
	}
	if e.Snapshot {
		return fmt.Sprintf("snapshot %d", e.Number)
	}
	return fmt.Sprint(e.Number)
}

// ReadScripts reads all scripts in a directory, in order of file and position. It refuses a script that no client could
// run: one with an unknown member, code, method or label, or with a message that does not match the protocol.
func ReadScripts(dir string) ([]Script, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.json"))
	if err != nil {
		return nil, err
	}
	var all []Script
	for _, path := range files {
		raw, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		scripts, err := parseScripts(raw)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		for _, s := range scripts {
			s.file = filepath.Base(path)
			if slices.ContainsFunc(all, func(o Script) bool { return o.Name == s.Name }) {
				return nil, fmt.Errorf("%s: two scripts are called %q", path, s.Name)
			}
			all = append(all, s)
		}
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("%s has no scripts", dir)
	}
	return all, nil
}

// File returns the name of the file that contains the script.
func (s *Script) File() string { return s.file }

func parseScripts(raw []byte) ([]Script, error) {
	var file struct {
		Scripts []Script `json:"scripts"`
	}
	if err := strict(raw, &file); err != nil {
		return nil, err
	}
	for _, s := range file.Scripts {
		if _, err := compile(&s); err != nil {
			return nil, fmt.Errorf("%q: %w", s.Name, err)
		}
	}
	return file.Scripts, nil
}
