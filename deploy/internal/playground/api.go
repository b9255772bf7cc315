package playground

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/base/textfile"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/gamecase"
	"teahouse/pkg/wire/wirepb"
)

const (
	pollTimeout = 25 * time.Second
	maxCommand  = 256 << 10
)

// overview is all that the page shows outside the frames. page/playground.js has the same types.
type overview struct {
	Revision int           `json:"revision"`
	Games    []gameInfo    `json:"games"`
	OwnPage  bool          `json:"ownPage"`
	Setup    gamecase.Case `json:"setup"`
	Table    uint64        `json:"table"`   // changes with each run; 0 = there is none
	Failure  string        `json:"failure"` // why no hand could be dealt
	Seats    []seatInfo    `json:"seats"`
	Enforced bool          `json:"enforced"`
	Moves    []moveInfo    `json:"moves"`
	Position int           `json:"position"` // how many moves are played
	Over     bool          `json:"over"`
	Last     bool          `json:"last"`   // no hand can follow
	Ending   string        `json:"ending"` // how the hand has ended, once it is over
	Guests   []guestInfo   `json:"guests"` // nil unless the table is open
	// JSON in strings, so that the page can read large integers exactly.
	State   string `json:"state"`
	Before  string `json:"before"`
	Console []line `json:"console"`
}

type gameInfo struct {
	Name     string `json:"name"`
	MinSeats int    `json:"minSeats"`
	MaxSeats int    `json:"maxSeats"`
	Bots     bool   `json:"bots"`
	Options  string `json:"options"` // the defaults, as JSON
}

type seatInfo struct {
	Player uint64 `json:"player"`
	Name   string `json:"name"`
	Bot    bool   `json:"bot"`
	Status string `json:"status"`
	// Who gets its signals and its chat, in words; empty = the rules have no such list now.
	SignalTo string `json:"signalTo"`
	ChatTo   string `json:"chatTo"`
}

type moveInfo struct {
	Text    string `json:"text"`
	Bot     bool   `json:"bot,omitempty"`
	Failure string `json:"failure,omitempty"`
	Faulty  bool   `json:"faulty,omitempty"`
}

// poll answers with the overview once its revision differs from the one in the request, or after pollTimeout.
func (s *session) poll(w http.ResponseWriter, r *http.Request, ownPage bool) {
	s.mu.Lock()
	known, changed := strconv.Itoa(s.revision) == r.URL.Query().Get("after"), s.changed
	s.mu.Unlock()
	if known {
		select {
		case <-changed:
		case <-time.After(pollTimeout):
		case <-r.Context().Done():
			return
		}
	}
	o := s.overview()
	o.OwnPage = ownPage
	respond(w, http.StatusOK, o)
}

func (s *session) overview() overview {
	s.mu.Lock()
	defer s.mu.Unlock()
	o := overview{
		Revision: s.revision, Setup: s.setup, Failure: s.failure, Enforced: s.enforced, Console: s.log.since(0),
		Guests: s.guestsLocked(), Games: []gameInfo{}, Moves: []moveInfo{},
	}
	for _, g := range s.offers {
		traits := game.TraitsOf(g.Game)
		o.Games = append(o.Games, gameInfo{g.Name(), traits.MinSeats, g.Seats(), !traits.NoBots, string(g.defaults)})
	}
	for _, e := range s.history {
		o.Moves = append(o.Moves, moveInfo{e.text(o.Guests != nil), e.bot, e.failure, e.faulty})
	}
	for seat := range s.setup.Seats {
		p := s.run.playerAt(seat)
		signalTo, chatTo := s.run.describeAudiences(seat)
		o.Seats = append(o.Seats, seatInfo{uint64(p.ID), p.Name, s.bots[seat], statusOf(s.run, seat), signalTo, chatTo})
	}
	if r := s.run; r != nil {
		o.Table, o.Position, o.Over = s.tables, r.played, r.table.Over()
		o.State, o.Before = string(gamecase.State(r.hand.Hand)), string(r.before)
		ended := r.hand.outcome != nil && r.hand.outcome.Over
		declared := r.hands() == r.hand.round.Hands() // if the game declares no round length, the author may play further hands, as a room can
		o.Last = r.roundOver() && (ended || declared)
		o.Ending = describe(r.hand.outcome, o.Last)
	}
	return o
}

// describe says how a hand has ended, or returns "".
func describe(o *ending.Outcome, last bool) string {
	if o == nil {
		return ""
	}
	text := fmt.Sprintf("Ending: %s. Totals %v, places %v.", o.Reason, o.Totals, o.Places)
	if last {
		text += " The round is over."
	}
	return text
}

func (e *entry) text(openTable bool) string {
	if e.op == gamecase.Resign && openTable {
		return fmt.Sprintf("seat %d leaves", e.seat)
	}
	if e.op != gamecase.Timeout {
		return gamecase.Step{Op: e.op, Seat: &e.seat, Move: e.move}.String()
	}
	var calls []string
	for _, step := range e.steps {
		calls = append(calls, step.String())
	}
	return cmp.Or(strings.Join(calls, ", "), "the deadline passes")
}

// statusOf describes a seat with what only the author may know.
func statusOf(r *run, seat int) string {
	if r == nil {
		return ""
	}
	prompt := r.hand.Prompt(seat)
	switch {
	case r.hand.outcome != nil && r.hand.Finished(seat):
		return fmt.Sprint("finished, score ", r.hand.outcome.Earned[seat])
	case r.hand.outcome != nil:
		return fmt.Sprint("score ", r.hand.outcome.Earned[seat])
	case r.hand.Finished(seat):
		return "finished"
	case r.resigned(seat) && r.setup.OpenSeats:
		return "left"
	case r.resigned(seat):
		return "resigned"
	case prompt.Serial == 0:
		return ""
	}
	text := "to move"
	if prompt.Optional {
		text = "may move"
	}
	if prompt.Secret {
		text += ", in secret"
	}
	return text
}

// command is a request from the playground's page. Do names the operation, which determines the other fields that are read.
type command struct {
	Do       string          `json:"do"`
	Setup    gamecase.Case   `json:"setup"`
	Position int             `json:"position"`
	Seat     int             `json:"seat"`
	Player   uint64          `json:"player"`
	Data     json.RawMessage `json:"data"` // seat data of an arriving player
	On       bool            `json:"on"`
	Name     string          `json:"name"`
	Signal   string          `json:"signal"` // JSON text
}

type outcome struct {
	Error string `json:"error,omitempty"`
	Path  string `json:"path,omitempty"` // file of the saved test case
}

// execute carries out a command. The new table outlives the request, so ctx is that of the playground.
func (s *session) execute(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	var c command
	var result outcome
	body, err := textfile.ReadAll("", r.Body, maxCommand)
	if err == nil {
		err = textfile.JSON("", body, &c, textfile.JSONOptions{Required: []string{"do"}})
	}
	if err == nil {
		result.Path, err = s.do(ctx, c)
	}
	if err != nil {
		respond(w, http.StatusBadRequest, outcome{Error: err.Error()})
		return
	}
	respond(w, http.StatusOK, result)
}

func (s *session) do(ctx context.Context, c command) (path string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch c.Do {
	case "new":
		return "", s.newRoundLocked(ctx, c.Setup)
	case "next":
		return "", s.nextHandLocked(ctx)
	case "save":
		return s.saveLocked(c.Name)
	case "timeout":
		if err := s.playLocked(ctx, action{op: gamecase.Timeout}, false); err != nil && !errors.Is(err, errFault) { // the page's move list already shows a fault of the rules
			return "", errors.New(detailOf(err))
		}
		return "", nil
	case "go":
		if c.Position < 0 || c.Position > len(s.history) {
			return "", fmt.Errorf("there is no move %d", c.Position)
		}
		s.target = c.Position
		s.replayLocked(ctx)
		return "", nil
	case "continue":
		if s.run != nil {
			s.history, s.target = s.history[:s.run.played], s.run.played
		}
	case "arrive":
		err = s.arriveLocked(c.Data)
	case "leave":
		err = s.leaveLocked(ctx, game.PlayerID(c.Player))
	case "sit_out":
		return "", s.sitOutLocked(game.PlayerID(c.Player), c.On)
	case "signal":
		return "", dropped(s.signalLocked(c.Seat, &wirepb.Signal{Value: []byte(c.Signal)}))
	case "enforce":
		s.enforced = c.On
	case "bot":
		if c.Seat < 0 || c.Seat >= s.setup.Seats {
			return "", fmt.Errorf("there is no seat %d", c.Seat)
		}
		if o, err := s.offerLocked(s.setup.Game); err == nil && c.On && game.TraitsOf(o.Game).NoBots {
			return "", errors.New("the game has no bot; it needs a list of moves or a bot function")
		}
		s.bots[c.Seat], s.resting[c.Seat] = c.On, false
	default:
		return "", fmt.Errorf("there is no command %.40q", c.Do)
	}
	s.publishLocked(nil)
	return "", err
}

func respond(w http.ResponseWriter, code int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(body) // an error means that the browser has disconnected
}
