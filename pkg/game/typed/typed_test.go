package typed_test

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"math/big"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/wire/wirepb"
)

func TestQuiz(t *testing.T) {
	g := typedtest.Quiz()
	h := deal(t, g, 12, `{"questions":1}`)
	for seat := range 12 {
		if _, err := h.Move(seat, fmt.Append(nil, 1+seat%10)); err != nil {
			t.Fatal(err)
		}
	}
	r, over := h.Result()
	var answer int
	fmt.Sscanf(string(r.Summary), `{"answer":%d`, &answer)
	want := make([]int64, 12)
	for seat := range want {
		if 1+seat%10 == answer {
			want[seat] = 1
		}
	}
	if !over || answer == 0 || !slices.Equal(r.Scores, want) {
		t.Fatalf("over %v, scores %v, summary %s", over, r.Scores, r.Summary)
	}
}

type race struct {
	Cards []int // secret, by seat
	Sum   int
	Out   []int
	Ratio float64
}

type add struct {
	N int `json:"n"`
}

// racing has all seats add to a sum until it reaches 5. Its functions are as careless as the adapter allows.
func racing() typed.Game[race, add, race] {
	return typed.Game[race, add, race]{
		Name: "race", MinSeats: 2, MaxSeats: 3,
		Options: []game.Option{typed.Bool("fast_start", false), typed.Choice("deck", "small", "large")},
		Setup: func(t typed.Table) race {
			s := race{Cards: t.Rand.Perm(t.Seats)}
			if t.Bool("fast_start") && t.Choice("deck") == "large" {
				s.Sum = 2
			}
			return s
		},
		Active: func(s *race, seat int) bool { return !slices.Contains(s.Out, seat) },
		Move: func(_ typed.Table, s *race, _ int, m add) error {
			if s.Sum += m.N; m.N == 123456 {
				s.Ratio = math.NaN()
			} else if m.N < 1 || m.N > 2 {
				return errors.New("add 1 or 2")
			}
			return nil
		},
		View: func(s *race, seat int) race {
			for i := range s.Cards {
				if i != seat {
					s.Cards[i] = -1
				}
			}
			return *s
		},
		Result: func(s *race) ([]int64, bool) { return make([]int64, len(s.Cards)), s.Sum >= 5 },
	}
}

func deal(t *testing.T, g game.Game, seats int, rules string) game.Hand {
	t.Helper()
	h, err := g.Deal(game.Setup{Rules: []byte(rules), Seats: seats, Seed: [32]byte{1}})
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func TestContract(t *testing.T) {
	t.Run("without moves", func(t *testing.T) { typedtest.Run(t, typed.New(racing()), add{1}, add{2}) })
	def := racing()
	def.Moves = func(s *race, _ int) []add { return []add{{1}, {2}}[:1+s.Sum%2] }
	t.Run("with moves", func(t *testing.T) { typedtest.Run(t, typed.New(def)) })
}

func TestRejectedMovesChangeNothing(t *testing.T) {
	h := deal(t, typed.New(racing()), 2, "")
	before := h.Snapshot()
	for move, want := range map[string]game.Code{
		`{"n":3}`: wirepb.Code_NOT_OFFERED, `{"m":1}`: wirepb.Code_MOVE_MALFORMED, `null`: wirepb.Code_MOVE_MALFORMED,
		`{"n":1} 1`: wirepb.Code_MOVE_MALFORMED, ``: wirepb.Code_MOVE_MALFORMED, `{"n":123456}`: wirepb.Code_INTERNAL,
	} {
		_, err := h.Move(0, []byte(move))
		if err == nil || game.CodeOf(err, wirepb.Code_INTERNAL) != want || !bytes.Equal(h.Snapshot(), before) {
			t.Errorf("%s: %v, want %v and no change", move, err, want)
		}
	}
	if _, err := deal(t, typedtest.Quiz(), 2, "").Move(0, []byte("11")); game.CodeOf(err, 0) != wirepb.Code_NOT_OFFERED {
		t.Errorf("a move that is not listed: %v", err)
	}
}

func TestViewMayRedactInPlace(t *testing.T) {
	h := deal(t, typed.New(racing()), 3, `{"fast_start":true,"deck":"large"}`)
	for seat, hidden := range map[int]int{0: 2, 1: 2, 2: 2, game.Public: 3} {
		if v := string(h.View(seat)); strings.Count(v, "-1") != hidden || !strings.Contains(v, `"Sum":2`) {
			t.Errorf("seat %d sees %s", seat, v)
		}
	}
}

func TestPromptsOutliveOtherMovesUntilTheStageChanges(t *testing.T) {
	def := racing()
	def.Stage = func(s *race) int { return s.Sum / 2 }
	h := deal(t, typed.New(def), 2, "")
	for _, renewed := range []bool{false, true} {
		own, other := h.Prompt(0).Serial, h.Prompt(1).Serial
		if _, err := h.Move(0, []byte(`{"n":1}`)); err != nil || h.Prompt(0).Serial == own || (h.Prompt(1).Serial != other) != renewed {
			t.Fatalf("%v: serials %d, %d became %d, %d", err, own, other, h.Prompt(0).Serial, h.Prompt(1).Serial)
		}
	}
}

func TestTimeoutAndResign(t *testing.T) {
	def := racing()
	g := typed.New(def)
	h := deal(t, g, 3, "")
	h.Timeout(1)
	if r, over := h.Result(); !over || !slices.Equal(r.Scores, []int64{1, 0, 1}) || !game.TraitsOf(g).NoBots {
		t.Errorf("a timeout without a move: over %v, %v", over, r.Scores)
	}
	def.Timeout = func(_ typed.Table, s *race, _ int) { s.Sum++ }
	def.Resign = func(_ typed.Table, s *race, seat int) { s.Out = append(s.Out, seat) }
	h = deal(t, typed.New(def), 3, "")
	h.Timeout(1)
	h.(game.Resigner).Resign(2)
	if v := string(h.View(0)); !strings.Contains(v, `"Sum":1,"Out":[2]`) || h.Prompt(2).Serial != 0 {
		t.Errorf("view %s, prompt %+v", v, h.Prompt(2))
	}
}

func TestBadDefinitions(t *testing.T) {
	type hidden struct{ Inner []struct{ secret int } }
	edited := func(edit func(*typed.Game[race, add, race])) func() {
		return func() { def := racing(); edit(&def); typed.New(def) }
	}
	r := racing()
	for want, build := range map[string]func(){
		"are required":    edited(func(d *typed.Game[race, add, race]) { d.View = nil }),
		"Reserve is 30ns": edited(func(d *typed.Game[race, add, race]) { d.Reserve = 30 }),
		"within 1 to 16":  edited(func(d *typed.Game[race, add, race]) { d.MaxSeats = 17 }),
		"default of":      edited(func(d *typed.Game[race, add, race]) { d.Options = []game.Option{typed.Number("n", 0, 1, 2)} }),
		"field secret": func() {
			typed.New(typed.Game[race, add, hidden]{Name: "x", MinSeats: 2, Setup: r.Setup, Active: r.Active, Move: r.Move, Result: r.Result,
				View: func(*race, int) hidden { return hidden{Inner: []struct{ secret int }{{secret: 1}}} }})
		},
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("got %q, want %q in it", got, want)
				}
			}()
			build()
		}()
	}
}

// card encodes itself and cannot be decoded.
type card int

func (card) MarshalText() ([]byte, error) { return []byte("ace"), nil }

// complaint returns why New rejects the state S or the view V.
func complaint[S, V any]() (why string) {
	defer func() {
		if r := recover(); r != nil {
			why = fmt.Sprint(r)
		}
	}()
	typed.New(typed.Game[S, int, V]{
		Name: "x", MinSeats: 2, Setup: func(typed.Table) (s S) { return s }, Active: func(*S, int) bool { return true },
		Move: func(typed.Table, *S, int, int) error { return nil }, View: func(*S, int) (v V) { return v },
		Result: func(*S) ([]int64, bool) { return nil, false },
	})
	return ""
}

func TestStateMustSurviveJSON(t *testing.T) {
	type point struct{ X, Y int }
	type twice struct {
		A int `json:"B"`
		B int
	}
	type fine struct {
		point
		Next  *fine
		At    *time.Time
		Big   big.Int
		ByInt map[uint8]any
		ByKey map[netip.Addr]bool
	}
	for i, c := range [][2]string{
		{complaint[map[point]int, any](), "its keys"},
		{complaint[[]map[float64]int, any](), "its keys"},
		{complaint[int, map[bool]int](), "its keys"},
		{complaint[[]card, any](), "no UnmarshalText"},
		{complaint[map[card]bool, any](), "its keys"},
		{complaint[struct{ Piece fmt.Stringer }, any](), "the interface fmt.Stringer"},
		{complaint[twice, any](), `JSON name "B"`},
		{complaint[fine, map[string]card](), ""},
		{complaint[int, struct{ Piece fmt.Stringer }](), ""},
	} {
		if got, want := c[0], c[1]; !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("case %d: got %q, want %q", i, got, want)
		}
	}
}

type ballot struct {
	Day   int
	Night bool
	Votes []int
}

func TestPhasesAndSetupDataMeetTheContract(t *testing.T) {
	typedtest.Run(t, typed.New(typed.Game[ballot, int, any]{
		Name: "ballot", MinSeats: 2, MaxSeats: 4, Teams: [][]int{{0, 2}, {1, 3}}, Reserve: time.Minute, Increment: time.Second,
		Setup: func(t typed.Table) ballot {
			if string(t.Data) != `"map"` || string(t.Players[1].Data) != "2" {
				panic("the setup data is missing")
			}
			return ballot{Votes: make([]int, t.Seats)}
		},
		Active: func(s *ballot, seat int) bool { return s.Day != 1 && (!s.Night || s.Votes[seat] >= 0) },
		Prompt: func(s *ballot, seat int) typed.Prompt {
			return typed.Prompt{Optional: !s.Night, Secret: s.Night, Limit: time.Duration(seat) * time.Second}
		},
		Moves: func(*ballot, int) []int { return []int{1, 2} },
		Move: func(_ typed.Table, s *ballot, seat, vote int) error {
			if s.Votes[seat] = vote; s.Night {
				s.Votes[seat] = -1
			}
			return nil
		},
		Phase:  func(s *ballot) typed.Phase { return typed.Phase{Key: fmt.Sprint(s.Day), Limit: time.Minute} },
		Expire: func(_ typed.Table, s *ballot) { s.Day, s.Night = s.Day+1, s.Day == 1 },
		View:   func(s *ballot, _ int) any { return map[string]int{"day": s.Day} },
		Result: func(s *ballot) ([]int64, bool) { return make([]int64, len(s.Votes)), s.Day == 3 },
	}), typedtest.Data{Table: "map", Seats: []any{1, 2}})
}

func TestAudienceOutsideTheTableFailsLikeAView(t *testing.T) {
	for name, declare := range map[string]func(*typed.Game[race, add, race], func(*race, int) []int){
		"SignalTo": func(def *typed.Game[race, add, race], f func(*race, int) []int) { def.SignalTo = f },
		"ChatTo":   func(def *typed.Game[race, add, race], f func(*race, int) []int) { def.ChatTo = f },
	} {
		def := racing()
		declare(&def, func(_ *race, seat int) []int { return []int{game.Public, seat + 1} })
		g := typed.New(def)
		_, err := g.Deal(game.Setup{Seats: 2})
		if err == nil || !strings.Contains(err.Error(), name+" of seat 1 lists seat 2 at a table of 2") || !game.TraitsOf(g).Policy.Audiences {
			t.Errorf("%s: %v", name, err)
		}
	}
}
