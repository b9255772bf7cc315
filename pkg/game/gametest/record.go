package gametest

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/bits"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/gamecase"
)

const (
	recordingFormat = 1
	recordingSuffix = ".json.gz"
	// recordedHands is the number of hands for each table size.
	recordedHands = 8
	recordingSalt = 99
)

// recording is the content of one file: hands as one version of a game played them.
type recording struct {
	Format  int            `json:"format"`
	Version uint32         `json:"version"`
	Scoring game.Scoring   `json:"scoring"`
	Hands   []recordedHand `json:"hands"`
}

type recordedHand struct {
	Rules   string         `json:"rules"`
	Seed    [32]byte       `json:"seed"`
	Seats   int            `json:"seats"`
	Dealer  int            `json:"dealer"`
	Totals  []int64        `json:"totals,omitempty"`
	Players []game.Player  `json:"players,omitempty"`
	Data    []byte         `json:"data,omitempty"`
	Steps   []recordedStep `json:"steps"` // the first is the deal

	Hand      int    `json:"hand,omitempty"`
	Carried   []byte `json:"carried,omitempty"`
	OpenSeats bool   `json:"open_seats,omitempty"`
	Endings   bool   `json:"endings,omitempty"`
	Carry     []byte `json:"carry,omitempty"` // the value that the hand passes to the next

	Origin      game.Origin `json:"origin,omitempty"`
	StrictMoves bool        `json:"strict_moves,omitempty"`
}

// setup returns the start of the hand, without its rules and version.
func (h *recordedHand) setup() game.Setup {
	return game.Setup{
		Seed: h.Seed, Seats: h.Seats, Dealer: h.Dealer, Totals: h.Totals, Players: h.Players, Data: h.Data,
		Hand: h.Hand, Carried: h.Carried, OpenSeats: h.OpenSeats, Endings: h.Endings, Origin: h.Origin, StrictMoves: h.StrictMoves,
	}
}

type recordedStep struct {
	Kind    byte          `json:"kind"` // as in act
	Seat    int           `json:"seat"`
	Move    []byte        `json:"move,omitempty"`
	Elapsed time.Duration `json:"elapsed,omitempty"`
	Seats   []int         `json:"seats,omitempty"`
	Flow    string        `json:"flow"` // the step's effects, as the function flow describes them

	// Set for the steps 0, 1, 2, 4, 8 and so on, and for the last one.
	Snapshot []byte   `json:"snapshot,omitempty"`
	Views    [][]byte `json:"views,omitempty"` // the public view and that of Seat; see viewers
}

func viewers(seat int) []int { return []int{game.Public, seat} }

// Record plays seeded hands and writes them to dir/NAME.vVERSION.json.gz, for Replay. It never replaces a file, and returns the
// path of a new one, or "". Of cfg it needs only Legal and Setup.
func Record(g game.Game, cfg Config, dir string) (written string, err error) {
	file := filepath.Join(dir, fmt.Sprintf("%s.v%d%s", g.Name(), g.Version(), recordingSuffix))
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	cfg.Bounds = cfg.Bounds.withDefaults()
	traits := game.TraitsOf(g)
	r := recording{Format: recordingFormat, Version: g.Version(), Scoring: traits.Scoring}
	for _, seats := range slices.Compact([]int{traits.MinSeats, (traits.MinSeats + g.Seats()) / 2, g.Seats()}) {
		s := &suite{g: sized{g, seats}, cfg: cfg}
		for n := range recordedHands {
			var hand recordedHand
			if err := guarded(func() (err error) { hand, err = s.record(n); return err }); err != nil {
				return "", fmt.Errorf("recording hand %d with %d seats: %w", n, seats, err)
			}
			r.Hands = append(r.Hands, hand)
		}
	}
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	if err := errors.Join(json.NewEncoder(w).Encode(r), w.Close(), os.MkdirAll(dir, 0o755)); err != nil {
		return "", err
	}
	return file, os.WriteFile(file, packed.Bytes(), 0o644)
}

// dealLater deals hand n as the second or third hand of a round, if the round lasts that long.
func (s *suite) dealLater(n int) (*walk, error) {
	var last walk
	err := s.playRound(n, recordingSalt, 2+n/2%2, func(w *walk, _ *gamecase.Round) error {
		last = *w
		return nil
	})
	if err != nil {
		return nil, err
	}
	return &last, last.start(n)
}

// record plays hand n. Besides legal answers it tries earlier moves, which the game may reject, and in some hands a resignation.
func (s *suite) record(n int) (recordedHand, error) {
	w, err := s.deal(n, recordingSalt, nil)
	if err == nil && n%2 == 1 && s.remembers() {
		w, err = s.dealLater(n)
	}
	if err != nil {
		return recordedHand{}, err
	}
	hand := recordedHand{Rules: string(w.rules), Seed: w.setup.Seed, Seats: w.setup.Seats, Dealer: w.setup.Dealer, Totals: w.setup.Totals}
	hand.Players, hand.Data, hand.Origin, hand.StrictMoves = w.setup.Players, w.setup.Data, w.setup.Origin, w.setup.StrictMoves
	hand.Hand, hand.Carried, hand.OpenSeats, hand.Endings = w.setup.Hand, w.setup.Carried, w.setup.OpenSeats, w.setup.Endings
	_, resigns := w.h.(game.Resigner)
	step := recordedStep{Flow: flow(s.g, w.h, w.setup, game.Step{Events: w.events}, nil)}
	for at := 0; at <= 2*s.cfg.Bounds.Acts; at++ {
		_, over := w.h.Result()
		if over || bits.OnesCount(uint(at)) <= 1 {
			step.Snapshot = w.h.Snapshot()
			for _, viewer := range viewers(step.Seat) {
				step.Views = append(step.Views, w.h.View(viewer))
			}
		}
		if hand.Steps = append(hand.Steps, step); over {
			o, err := outcome(s.g, w.h, w.setup)
			hand.Carry = o.Carried
			return hand, err
		}
		a, err := w.next()
		if err != nil {
			return hand, err
		}
		if earlier := hand.Steps[w.rng.IntN(len(hand.Steps))]; resigns && n%4 == 3 && at == n/2 {
			a = act{kind: 'q', seat: a.seat}
		} else if a.kind == 'm' && earlier.Kind == 'm' && w.rng.IntN(5) == 0 {
			a.move = earlier.Move
		}
		done, err := a.do(w.h)
		step = recordedStep{Kind: a.kind, Seat: a.seat, Move: a.move, Elapsed: a.elapsed, Seats: a.seats, Flow: flow(s.g, w.h, w.setup, done, err)}
	}
	return hand, fmt.Errorf("the hand is not over after %d steps", len(hand.Steps))
}

// flow describes the effects of a step on which the replicas of a table must agree. Recordings hold its text.
func flow(g game.Game, h game.Hand, setup game.Setup, step game.Step, rejected error) string {
	if rejected != nil {
		return "rejected"
	}
	counts := make([]int, setup.Seats)
	for _, e := range step.Events {
		for seat, payload := range e.Seats {
			if payload != nil {
				counts[seat]++
			}
		}
	}
	parts := []string{fmt.Sprint("events by seat ", counts)}
	for seat := range setup.Seats {
		switch p := h.Prompt(seat); {
		case p.Serial == 0:
		case game.TraitsOf(g).JSON && len(g.Limits()) == 1 && !p.Secret && !p.OwnLimit: // a table keeps this time limit itself, so do not record it
			payload, _ := leadingJSON(p.Payload).(map[string]any)
			moves, _ := payload["moves"].([]any)
			parts = append(parts, fmt.Sprintf("seat %d has prompt %d with %d listed moves (%.4x)", seat, p.Serial, len(moves), sha256.Sum256(encode(moves))))
		default:
			parts = append(parts, fmt.Sprintf("seat %d has prompt %d for %v (secret: %t)", seat, p.Serial, p.Limit, p.Secret))
		}
		if h.Prompt(seat).Optional {
			parts = append(parts, "it is optional")
		}
	}
	if p := phaseOf(h); p.Serial != 0 {
		parts = append(parts, fmt.Sprintf("phase %d for %v", p.Serial, p.Limit))
	}
	if hold := h.Hold(); hold > 0 {
		parts = append(parts, fmt.Sprint("pause of ", hold))
	}
	if r, over := h.Result(); over {
		parts = append(parts, fmt.Sprintf("scores %v, next dealer %d", r.Scores, r.NextDealer))
	}
	if step.NoIncrement {
		parts = append(parts, "no increment")
	}
	return strings.Join(append(parts, standing(g, h, setup)...), "; ")
}
