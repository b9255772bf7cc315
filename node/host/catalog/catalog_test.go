package catalog

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// sample is a game of four seats that panics where its rules or data say so.
type sample struct {
	tabletest.Game
	name   string
	traits game.Traits
}

func (g sample) Name() string        { return g.name }
func (g sample) Traits() game.Traits { return g.traits }
func (sample) Risk([]byte) uint32    { return 7 }
func (sample) Mode([]byte) string    { return "mode" }

func (sample) Rules(overrides []byte) ([]byte, error) {
	if string(overrides) == "panic" {
		panic("a secret")
	}
	return []byte("{}"), nil
}

func (sample) Validate(s game.Setup) error {
	if string(s.Data) == "panic" {
		panic("a secret")
	}
	return nil
}

func gamesOf(disabled []string, all ...game.Game) Games {
	c := Games{All: make(map[string]game.Game), Disabled: disabled, Logger: slog.New(slog.DiscardHandler)}
	for _, g := range all {
		c.All[g.Name()] = g
	}
	return c
}

var (
	builtIn = []string{"mahjong", "gomoku"}
	own     = sample{name: "own", traits: game.Traits{MinSeats: 2, Scoring: game.ZeroSum}}
)

func TestDefaultQueuesOfferOnlyEnabledGames(t *testing.T) {
	c := gamesOf(builtIn, own, sample{name: "mahjong"})
	if _, err := c.Queues("", nil, 0); err == nil || !strings.Contains(err.Error(), "no game to play") {
		t.Errorf("without any game: %v", err)
	}
	queues, err := c.Queues("", []game.Game{own}, time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	for _, q := range queues {
		m := q.Modes[0]
		if len(q.Modes) != 1 || m.Game != "own" || m.Rules != "{}" || m.Seats != 4 || m.MinSeats != 2 || m.Floor != 7 {
			t.Errorf("queue %s has the modes %+v", q.Name, q.Modes)
		}
		if q.Name == "own" && q.BotsAfter != time.Minute || q.Alone && q.BotsAfter != 0 {
			t.Errorf("queue %s seats bots after %v", q.Name, q.BotsAfter)
		}
	}
	if _, _, err := c.Play("mahjong", nil); err == nil || c.Complete(&state.Mode{Game: "mahjong"}) == nil {
		t.Error("a disabled game is offered")
	}
}

func TestQueueFileNamesAMissingGame(t *testing.T) {
	for name, want := range map[string]string{"own": "", "lost": "add the game"} {
		path := filepath.Join(t.TempDir(), "queues.json")
		if err := os.WriteFile(path, []byte(`{"queues":[{"name":"q","modes":[{"name":"m","game":"`+name+`"}]}]}`), 0o600); err != nil {
			t.Fatal(err)
		}
		queues, err := gamesOf(nil, own).Queues(path, nil, 0)
		if want == "" && len(queues) != 1 || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %+v, %v", name, queues, err)
		}
	}
}

func TestModeCannotWriteIntoTheRatingOfAGameWithoutAQueue(t *testing.T) {
	c := gamesOf(nil, own, sample{name: "other"})
	for pool, allowed := range map[string]bool{"cup": true, "own": true, "other": false, "xuezhan": false, "xueliu": false} {
		file := `{"queues":[{"name":"q","modes":[{"name":"m","game":"own","rating":"` + pool + `"}]}]}`
		if _, err := state.ReadQueues([]byte(file), c.Complete); (err == nil) != allowed {
			t.Errorf("%q: %v", pool, err)
		}
	}
}

type pool struct{ full error }

func (p pool) Submit(f func()) error {
	if p.full == nil {
		f()
	}
	return p.full
}

func TestPlayerNeverSeesAGamesPanic(t *testing.T) {
	c := gamesOf(nil, own)
	validate := func(p pool, name, data string) (err error) {
		c.Validate(p, name, game.Setup{Data: []byte(data)}, func(verdict error) { err = verdict })
		return err
	}
	_, _, ofRules := c.Play("own", []byte("panic"))
	for _, err := range []error{ofRules, validate(pool{}, "own", "panic")} {
		if err == nil || !strings.HasPrefix(err.Error(), "the game failed to") {
			t.Errorf("the player gets %v", err)
		}
	}
	if err := validate(pool{}, "lost", ""); !errors.Is(err, game.ErrNoValidation) {
		t.Errorf("a game that validates nothing: %v", err)
	}
	if err := validate(pool{errors.New("full")}, "own", ""); game.CodeOf(err, 0) != wirepb.Code_BUSY {
		t.Errorf("a full pool: %v", err)
	}
	if got := []string{c.Mode("own", nil), c.Mode("lost", nil)}; !slices.Equal(got, []string{"mode", "lost"}) {
		t.Errorf("the modes are %v", got)
	}
}

type resigning struct{ sample }

func (resigning) Resigns() bool { return true }

func TestAdviceNamesGamesThatCannotPassASeat(t *testing.T) {
	noTimeout := game.Traits{MinSeats: 4, NoTimeout: true}
	all := []game.Game{own, sample{name: "stuck", traits: noTimeout}, resigning{sample{name: "resigning", traits: noTimeout}}}
	c := gamesOf(nil, all...)
	live := state.Queue{Modes: []state.Mode{{Game: own.Name()}, {Game: "stuck"}, {Game: "resigning"}}}
	matches := live
	matches.Timers.Correspondence = true
	otherMatches := matches
	otherMatches.Modes = live.Modes[:1]
	c.AdviseAuthor(all, []state.Queue{matches}, nil)
	var notices []string
	note := func(text string) { notices = append(notices, text) }
	c.AdviseAuthor(all, []state.Queue{live, otherMatches}, note)
	if len(notices) > 0 {
		t.Errorf("without a queue for its matches, the author reads %q", notices)
	}
	c.AdviseAuthor(all, []state.Queue{live, matches}, note)
	if len(notices) != 1 || !strings.Contains(notices[0], `"stuck"`) {
		t.Errorf("the author reads %q", notices)
	}
}
