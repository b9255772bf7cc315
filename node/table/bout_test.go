package table_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
)

// bout is a game that uses most of the contract, as a Go game and as a script. A hand has four stages: two turns, a stage in which all
// seats move, and another turn. TestReleasedHistories depends on these rules, so they must not change.
type bout struct {
	Stage, Turn     int
	Scores          []int64
	Moved, Finished []bool
	Given           string // describes the input that the table has passed to the rules
}

// boutStyle selects the optional parts of the rules.
type boutStyle struct {
	phases  bool // the third stage is secret and timed, and waiting seats have optional prompts
	timeout bool
	resign  bool
}

const boutStages = 4

func newBout(seats, dealer int, given ...any) bout {
	return bout{Turn: dealer, Scores: make([]int64, seats), Moved: make([]bool, seats), Finished: make([]bool, seats), Given: fmt.Sprint(given...)}
}

func (b *bout) over() bool { return b.Stage >= boutStages || !slices.Contains(b.Finished, false) }

func (b *bout) awaits(seat int) bool {
	if b.Stage == 2 {
		return !b.Moved[seat] && !b.Finished[seat]
	}
	return seat == b.Turn
}

func (b *bout) advance() {
	b.Stage++
	for range b.Scores {
		if b.Turn = (b.Turn + 1) % len(b.Scores); !b.Finished[b.Turn] {
			return
		}
	}
}

func (b *bout) moves(seat int) []string {
	if b.awaits(seat) {
		return []string{"play", "ask", "finish"}
	}
	return []string{"ask"}
}

// move applies a move. The move "ask" changes only the view, and earns no time increment.
func (b *bout) move(seat int, move string, elapsed time.Duration) {
	if move == "ask" {
		b.Given = fmt.Sprint("asked after ", elapsed)
		return
	}
	if !b.awaits(seat) {
		return
	}
	b.Scores[seat] += int64(b.Stage + 1)
	b.Finished[seat], b.Moved[seat] = move == "finish", b.Stage == 2
	for other := range b.Scores {
		if b.Stage == 2 && b.awaits(other) {
			return
		}
	}
	b.advance()
}

// resign ends the hand if the seat leaves it in the last stage.
func (b *bout) resign(seat int) {
	b.Scores[seat] = -1
	if b.Stage == boutStages-1 {
		b.advance()
	}
}

func (s boutStyle) active(b *bout, seat int) bool {
	mayAsk := s.phases && b.Stage == 1 && !b.Finished[seat]
	return b.awaits(seat) || mayAsk
}

func (s boutStyle) prompt(b *bout, seat int) typed.Prompt {
	return typed.Prompt{Optional: !b.awaits(seat), Secret: s.phases && b.Stage == 2}
}

func (s boutStyle) phase(b *bout) typed.Phase {
	if s.phases && b.Stage == 2 {
		return typed.Phase{Key: "night", Limit: 4 * time.Second}
	}
	return typed.Phase{}
}

func (s boutStyle) rules() typed.Game[bout, string, bout] {
	g := typed.Game[bout, string, bout]{
		Name: "bout", Title: "Bout", MinSeats: 2, MaxSeats: 4, Limit: 5 * time.Second, OpenSeats: true, DrawOffers: true,
		Setup: func(t typed.Table) bout {
			return newBout(t.Seats, t.Dealer, t.Hand, t.Totals, string(t.Carried), t.Untimed, t.OpenSeats)
		},
		Active: s.active, Prompt: s.prompt, Moves: (*bout).moves,
		Move: func(t typed.Table, b *bout, seat int, move string) error {
			if move == "ask" {
				t.NoIncrement()
			}
			b.move(seat, move, t.Elapsed)
			return nil
		},
		View:     func(b *bout, _ int) bout { return *b },
		Result:   func(b *bout) ([]int64, bool) { return b.Scores, b.over() },
		Carry:    func(_ typed.Table, b *bout) any { return b.Turn },
		Finished: func(b *bout, seat int) bool { return b.Finished[seat] },
	}
	if s.phases {
		g.Phase, g.Expire = s.phase, func(_ typed.Table, b *bout) { b.advance() }
	}
	if s.timeout {
		g.Timeout = func(_ typed.Table, b *bout, seat int) { b.move(seat, "play", 0) }
	}
	if s.resign {
		g.Resign = func(_ typed.Table, b *bout, seat int) { b.resign(seat) }
	}
	return g
}

// Describe and Call make a style a script.Worker.
func (s boutStyle) Describe() *script.Description {
	return &script.Description{
		Protocol: 1, Name: "bout", MinSeats: 2, MaxSeats: 4, LimitMS: 5000, Moves: true, Timeout: s.timeout, Resign: s.resign, Build: "first",
		Declaration: script.Declaration{Carries: true, OpenSeats: true, DrawOffers: true},
	}
}

func (s boutStyle) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	b := newBout(r.Seats, r.Dealer, r.Hand, string(r.Totals), string(r.Carried), r.Untimed, r.OpenSeats)
	if r.Op != script.Setup {
		if err := json.Unmarshal(r.State, &b); err != nil {
			return nil, err
		}
	}
	var move string
	switch r.Op {
	case script.Move:
		_ = json.Unmarshal(r.Move, &move)
		b.move(r.Seat, move, 0)
	case script.Timeout:
		b.move(r.Seat, "play", 0)
	case script.Resign:
		b.resign(r.Seat)
	case script.Expire:
		b.advance()
	}
	reply := &script.Reply{Position: s.position(&b), Carry: asJSON(b.Turn)}
	reply.NoIncrement = move == "ask"
	return reply, nil
}

func (s boutStyle) position(b *bout) script.Position {
	p := script.Position{State: asJSON(b), Public: asJSON(b)}
	for seat := range b.Scores {
		terms := s.prompt(b, seat)
		p.Moves = append(p.Moves, asJSON(b.moves(seat)))
		p.Prompts = append(p.Prompts, script.Prompt{Optional: terms.Optional, Secret: terms.Secret})
		if s.active(b, seat) {
			p.Active = append(p.Active, seat)
		}
		if b.Finished[seat] {
			p.Finished = append(p.Finished, seat)
		}
	}
	if phase := s.phase(b); phase.Key != "" {
		p.Phase = &script.Phase{Key: phase.Key, LimitMS: phase.Limit.Milliseconds()}
	}
	if b.over() {
		p.Result = b.Scores
	}
	return p
}

func asJSON(v any) []byte {
	encoded, _ := json.Marshal(v)
	return encoded
}
