package scripttest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

func scripted(interpreter, file string) func(*testing.T, variant) game.Game {
	return func(t *testing.T, v variant) game.Game {
		cfg := worker(t, interpreter, file, v.settings, string(encoded(append([]string{}, v.functions...))))
		cfg.Notice = func(text string) {
			if strings.Contains(text, "warning") {
				t.Error(text)
			}
		}
		pool, err := scriptpool.Start(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { pool.Close() })
		g, err := script.New(pool)
		if err != nil {
			t.Fatal(err)
		}
		return g
	}
}

// The three libraries must give the same result in every case, also if the hand is restored before each step.
func TestConformance(t *testing.T) {
	for language, start := range map[string]func(*testing.T, variant) game.Game{
		"Go":         func(_ *testing.T, v variant) game.Game { return puppet(v) },
		"JavaScript": scripted("node", "./testdata/puppet.js"),
		"Python":     scripted("python3", "testdata/puppet.py"),
	} {
		for name, v := range variants {
			t.Run(language+"/"+name, func(t *testing.T) {
				g := start(t, v)
				if got := describe(g); got != v.traits {
					t.Errorf("the game is %s, want %s", got, v.traits)
				}
				for name, story := range v.cases {
					for _, restores := range []bool{false, true} {
						table := &table{t: t, g: g, restores: restores}
						for step := range slices.Chunk(story, 2) {
							if got := table.perform(step[0]); got != step[1] {
								t.Errorf("%s: %s\n got %s\nwant %s", name, step[0], got, step[1])
								break
							}
						}
					}
				}
				if slices.Contains(v.functions, "timeout") {
					checkOrderOfTimeouts(t, g)
				}
			})
		}
	}
}

func checkOrderOfTimeouts(t *testing.T, g game.Game) {
	seen := make(map[string]bool)
	for seed := range 100 {
		table := &table{t: t, g: g, seed: byte(seed)}
		table.perform(`deal 4 {"active":[0,1,3],"on_timeout":{"active":[2]}}`)
		seen[table.perform("timeout 0 1 3")] = true
	}
	for _, seat := range []int{0, 1, 3} {
		if !seen[fmt.Sprintf("2#4 told 0 1 2 3 public seat %d first of 0,1,3 after 9000", seat)] || len(seen) != 3 {
			t.Errorf("seat %d is never first, or another outcome occurs: %v", seat, seen)
		}
	}
}

func describe(g game.Game) string {
	traits := game.TraitsOf(g)
	var declared []string
	for field, value := range reflect.ValueOf(*traits.Policy).Fields() {
		if !value.IsZero() {
			declared = append(declared, fmt.Sprintf("%s:%v", field.Name, value))
		}
	}
	slices.Sort(declared)
	return fmt.Sprintf("%s, limit %v, reserve %v, no bots %t, forfeits %t, {%s}",
		traits.Scoring, g.Limits()[0].Limit, *traits.Reserve, traits.NoBots, traits.Forfeits, strings.Join(declared, " "))
}

// table plays a story.
type table struct {
	t        *testing.T
	g        game.Game
	seed     byte
	restores bool

	setup game.Setup
	h     interface {
		game.Hand
		game.Phased
		game.Timed
		game.Forfeiter
		game.Resigner
		game.Finisher
		game.Lister
	}
}

func (tb *table) adopt(h game.Hand, err error) {
	if err != nil {
		tb.t.Fatal(err)
	}
	if s, is := h.(*script.Hand); is {
		h = &hand{Hand: s, ctx: tb.t.Context(), worker: tb.g.(*script.Game).Worker()}
	}
	reflect.ValueOf(&tb.h).Elem().Set(reflect.ValueOf(h))
}

// perform carries out "VERB NUMBER… JSON" and returns a summary of the outcome.
func (tb *table) perform(action string) string {
	words := strings.SplitN(action, " ", 3)
	var number int
	if len(words) > 1 {
		number, _ = strconv.Atoi(words[1])
	}
	if verb := words[0]; slices.Contains([]string{"deal", "old", "first", "later", "fixed", "open", "strict", "validate"}, verb) {
		return tb.start(verb, number, words[2])
	}
	before := tb.h.Snapshot()
	if tb.restores {
		if tb.adopt(tb.g.Restore(before)); !bytes.Equal(tb.h.Snapshot(), before) {
			return "the snapshot is not exact"
		}
	}
	var step game.Step
	var err error
	switch words[0] {
	case "lists":
		return fmt.Sprint(tb.h.Lists(tb.h.Prompt(number).Payload, []byte(words[2])))
	case "look":
	case "move":
		tb.h.Elapsed(1500 * time.Millisecond)
		step, err = tb.h.Move(number, []byte(words[2]))
	case "timeout":
		var seats []int
		for _, word := range strings.Fields(action)[1:] {
			seats = append(seats, int(word[0]-'0'))
		}
		step, err = tb.h.Timeouts(seats)
	case "auto":
		step, err = tb.h.Auto(number)
	case "resign":
		step, err = tb.h.Resign(number)
	case "expire":
		step, err = tb.h.Expire()
	}
	switch code := game.CodeOf(err, wirepb.Code_INTERNAL); {
	case err == nil:
		return tb.summary(step)
	case strings.Contains(err.Error(), "waits for a seat that has no legal move"): // a script's timeout stays pending
		return "the game has failed"
	case !bytes.Equal(tb.h.Snapshot(), before):
		return "an error has changed the hand"
	case code == wirepb.Code_INTERNAL:
		return "fails"
	}
	return err.Error()
}

func (tb *table) start(verb string, seats int, data string) string {
	tb.setup = game.Setup{Rules: []byte("{}"), Seats: seats, Data: []byte(data), Seed: [32]byte{tb.seed}, Untimed: true}
	if verb != "old" {
		tb.setup.Players = make([]game.Player, seats)
		for seat := 1; seat < seats; seat++ {
			tb.setup.Players[seat] = game.Player{ID: game.PlayerID(1<<53 + seat), Name: fmt.Sprint("茶", seat), Data: fmt.Appendf(nil, "{\"deck\":\n%d}", seat)}
		}
	}
	switch verb { // "deal" has no case: it sets only what a table of release 0.4.0 does
	case "first":
		tb.setup.Hand = 1
		tb.setup.Totals = make([]int64, seats)
	case "later":
		tb.setup.Hand, tb.setup.Totals, tb.setup.Carried, tb.setup.OpenSeats = 7, []int64{10, 20, 30, 40}[:seats], []byte(`{"bag":"茶"}`), true
		for seat := range seats {
			tb.setup.Players[seat].Chair = 2*seat + 2
		}
	case "fixed", "open": // the other verbs set up tables below cluster level 13
		tb.setup.Hand, tb.setup.Endings, tb.setup.OpenSeats = 1, true, verb == "open"
	case "strict": // the other verbs set up tables below cluster level 17
		tb.setup.Hand, tb.setup.Endings, tb.setup.StrictMoves = 1, true, true
	case "deal":
		tb.setup.Totals = slices.Repeat([]int64{5}, seats)
	}
	if verb == "validate" {
		switch err := tb.g.(game.Validator).Validate(tb.setup); {
		case errors.Is(err, game.ErrNoValidation):
			return "no validation"
		case err != nil:
			return err.Error()
		}
		return "valid"
	}
	if g, is := tb.g.(*script.Game); is {
		tb.adopt(deal(tb.t.Context(), g, tb.setup))
	} else {
		tb.adopt(tb.g.Deal(tb.setup))
	}
	return tb.summary(game.Step{})
}

// summary lists the prompts as SEAT#SERIAL with their terms, the phase, the receivers of the event, and the result.
func (tb *table) summary(step game.Step) string {
	var words []string
	add := func(applies bool, format string, args ...any) {
		if applies {
			words = append(words, fmt.Sprintf(format, args...))
		}
	}
	for seat := range tb.setup.Seats {
		p := tb.h.Prompt(seat)
		add(p.Serial != 0, "%d#%d", seat, p.Serial)
		add(p.Turn != 0, "turn %d", p.Turn)
		add(p.OwnLimit, "%v", p.Limit)
		add(p.Optional, "optional")
		add(p.Blocked, "blocked %s", get[json.RawMessage](parsed(p.Payload), "moves"))
		add(p.Secret, "secret")
		add(p.Forfeits, "waits")
		add(tb.h.Finished(seat), "%d finished", seat)
	}
	phase := tb.h.Phase()
	add(phase.Serial != 0, "phase %d %v", phase.Serial, phase.Limit)
	for _, e := range step.Events {
		add(true, "told")
		for seat, view := range e.Seats {
			add(view != nil, "%d", seat)
		}
		add(e.Public != nil, "public %s", get[string](parsed(e.Public), "note"))
	}
	r, over := tb.h.Result()
	add(over, "result %v", r.Scores)
	add(r.TimedOut && tb.setup.Players != nil, "by timeout")
	add(r.Unrated, "unrated")
	add(r.Carry != nil, "carry %.40s", r.Carry)
	add(r.EndsRound, "round over")
	add(step.NoIncrement, "no increment")
	return strings.Join(words, " ")
}
