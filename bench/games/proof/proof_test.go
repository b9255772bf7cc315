package proof

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	table = game.TableID(1<<40 | 9)
	seat  = 2
	stake = 5
)

// round is a round of one hand, which bots play. Its table is honest unless stack changes the deal.
type round struct {
	seat   int // the witness's seat
	seed   byte
	nonces [][]byte
	rules  string
	totals []int64 // scores from earlier hands, divided by the stake
	stack  func(*mahjong.Deal)
}

// played returns the record of an honest round, as seen from the tests' default seat.
func played(t testing.TB) *Record {
	t.Helper()
	return round{seat: seat, seed: 1, nonces: [][]byte{[]byte("zero"), nil, []byte("mine"), []byte("three")}}.record(t)
}

func (p round) record(t testing.TB) *Record {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	if p.nonces == nil {
		p.nonces = make([][]byte, mahjong.Seats)
	}
	g, err := tablegame.New(tablegame.Config{})
	check(err)
	rules, err := g.Rules([]byte(p.rules))
	check(err)
	const dealer = 3
	seed := [fair.SeedLen]byte{p.seed, 2, 3}
	commitment := fair.Commitment(seed, uint64(table), 1)
	setup := game.Setup{Rules: rules, Seed: fair.Mix(seed, p.nonces), Dealer: dealer, Version: g.Version(), Totals: p.totals}
	h, err := g.Deal(setup)
	check(err)
	if p.stack != nil {
		parsed, err := mahjong.ParseRules(rules)
		check(err)
		deal := mahjong.DealFromSeed(setup.Seed, dealer)
		p.stack(&deal)
		stacked, err := mahjong.New(parsed, deal)
		check(err)
		snapshot, err := stacked.MarshalBinary()
		check(err)
		h, err = g.Restore(snapshot)
		check(err)
	}

	w := NewWitness(table, p.seat)
	w.Told(&wirepb.TableEvent{Body: &wirepb.TableEvent_Opened{Opened: &wirepb.Opened{
		Game: g.Name(), Rules: rules, Seats: []*wirepb.SeatInfo{{Player: 5}, {}, {Player: 6}, {Player: 7}}, Stake: stake,
	}}})
	var totals []int64
	for _, total := range p.totals {
		totals = append(totals, total*stake)
	}
	w.Told(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{Totals: totals}}})
	w.Told(&wirepb.TableEvent{Body: &wirepb.TableEvent_Committed{Committed: &wirepb.Committed{Hand: 1, Commitment: commitment[:]}}})
	w.Contributed(1, p.nonces[p.seat])
	w.Told(startedEvent(1, dealer))
	see := func(events []game.Event) {
		for _, e := range events {
			if told := e.Seats[p.seat]; told != nil {
				w.Told(&wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: told}})
			}
		}
	}
	see(h.Opening())
	rng := rand.New(rand.NewPCG(uint64(p.seed), 1))
	for over := false; !over; _, over = h.Result() {
		var asked []int
		for s := range g.Seats() {
			if h.Prompt(s).Serial != 0 {
				asked = append(asked, s)
			}
		}
		var step game.Step
		if len(asked) == 0 {
			step, err = h.Release()
		} else {
			s := asked[rng.IntN(len(asked))]
			move, thought := g.Think(rules, h.View(s), h.Prompt(s).Payload, game.Weak)
			check(thought)
			step, err = h.Move(s, move)
		}
		check(err)
		see(step.Events)
	}
	if w.Records() != nil {
		t.Error("a record before the reveal")
	}
	w.Told(endedEvent(&wirepb.Revealed{Hand: 1, Seed: seed[:], Nonces: p.nonces, Dealer: dealer}))
	records := w.Records()
	if len(records) != 1 {
		t.Fatalf("%d records", len(records))
	}
	return records[0]
}

// changed returns an encoded event after lie has modified it.
func changed(t testing.TB, payload []byte, lie func(*mahjongpb.Event)) []byte {
	t.Helper()
	e := new(mahjongpb.Event)
	err := proto.Unmarshal(payload, e)
	if err == nil {
		lie(e)
		payload, err = proto.Marshal(e)
	}
	if err != nil {
		t.Fatal(err)
	}
	return payload
}

// reread is the record after writing and reading it.
func reread(t testing.TB, r *Record) *Record {
	t.Helper()
	text, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	again := new(Record)
	if err := json.Unmarshal(text, again); err != nil {
		t.Fatal(err)
	}
	return again
}

func TestFairHand(t *testing.T) {
	v := reread(t, played(t)).Check()
	if v.Problems != nil || len(v.Wall) != 108 || len(v.Unproven) != 1 || !strings.Contains(v.Unproven[0], "chose their nonces") {
		t.Errorf("%d tiles, %q, %q", len(v.Wall), v.Problems, v.Unproven)
	}
}

// Honest hands pass the check under various rules, for every swap direction and from every seat.
func TestFairHands(t *testing.T) {
	directions := make(map[uint32]bool)
	for _, rules := range []string{
		`{}`, `{"mode":"xueliu"}`, `{"swap_suits":"any"}`, `{"mode":"xueliu","swap_suits":"any","hide_angang":true,"multi_hu":false}`,
		`{"swap":false}`, `{"swap_dir":2,"show_winners":true,"min_claim_ms":300}`, `{"bankrupt":"leave","balances":[9,9,9,9]}`,
		`{"mode":"xueliu","must_hu_last4":true,"multi_hu":false,"pass_lock":"all"}`,
	} {
		for seed := range byte(12) {
			r := round{seat: int(seed) % mahjong.Seats, seed: seed, rules: rules, totals: []int64{5, -8, 3, 0}}.record(t)
			if v := r.Check(); v.Problems != nil || len(v.Wall) == 0 || len(v.Unproven) != 1 {
				t.Errorf("%s, seed %d: %q, %q", rules, seed, v.Problems, v.Unproven)
			}
			for _, told := range r.Told {
				changed(t, told, func(e *mahjongpb.Event) { directions[e.GetSwapped().GetDirection()] = true })
			}
		}
	}
	if len(directions) != 4 { // 0 is no swap
		t.Errorf("swaps in the directions %v only", directions)
	}
}

// For a game without a deal, the verdict says that only the seed is proven.
func TestGomoku(t *testing.T) {
	r := reread(t, played(t))
	r.Game, r.Rules, r.Seat, r.Told = gomoku.Name, nil, 0, nil
	r.Players, r.Nonce, r.Nonces = []uint64{5, 6}, Hex("zero"), []Hex{Hex("zero"), nil}
	if v := r.Check(); v.Problems != nil || v.Wall != nil || !slices.Equal(v.Unproven, []string{"anything beyond the seed: gomoku has no deal"}) {
		t.Errorf("%q, %q", v.Problems, v.Unproven)
	}
	r.Told = []Hex{{0xff}}
	if v := r.Check(); len(v.Problems) != 1 {
		t.Errorf("an event of no game: %q", v.Problems)
	}
}

// Properties that a record cannot prove are reported as unproven.
func TestUnproven(t *testing.T) {
	r := reread(t, played(t))
	r.Told = r.Told[:len(r.Told)-1]
	if v := r.Check(); v.Problems != nil || !strings.Contains(strings.Join(v.Unproven, "\n"), "not revealed at the end") {
		t.Errorf("%q, %q", v.Problems, v.Unproven)
	}
}

func FuzzCheck(f *testing.F) {
	honest, err := json.Marshal(played(f))
	if err != nil {
		f.Fatal(err)
	}
	f.Add(honest, uint16(0), []byte(nil))
	f.Add(honest, uint16(3), []byte{0x3a, 0x02, 0x08, 0x09})
	f.Add([]byte(`{"version":3}`), uint16(0), []byte(nil))
	f.Fuzz(func(t *testing.T, text []byte, at uint16, event []byte) {
		var r Record
		if json.Unmarshal(text, &r) != nil {
			return
		}
		if event != nil && len(r.Told) > 0 {
			r.Told[int(at)%len(r.Told)] = event
		}
		if v := r.Check(); len(v.Problems) > 0 && v.Wall != nil {
			t.Error("the wall of a hand that is not fair")
		}
	})
}

func TestVerify(t *testing.T) {
	good, err := json.Marshal(played(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, in, want string
		fails          bool
	}{
		{"good", string(good) + "\n\n" + string(good), "2 records checked, 0 are not fair", false},
		{"damaged", string(good) + "\n{\n", "line 2:", true},
		{"unfair", strings.Replace(string(good), `"hand":1`, `"hand":2`, 1), "does not match the commitment", true},
		{"empty", "", "0 records checked", true},
	} {
		var out bytes.Buffer
		err := Verify(t.Context(), strings.NewReader(c.in), &out, c.name == "good")
		if (err != nil) != c.fails || !strings.Contains(out.String(), c.want) {
			t.Errorf("%s: %v, %q", c.name, err, out.String())
		}
	}
}

func told(w *Witness, events ...*wirepb.TableEvent) {
	for _, e := range events {
		w.Told(e)
	}
}

func openedEvent() *wirepb.TableEvent {
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_Opened{Opened: &wirepb.Opened{Game: tablegame.Name}}}
}

func committedEvent(hand uint32) *wirepb.TableEvent {
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_Committed{Committed: &wirepb.Committed{Hand: hand}}}
}

func startedEvent(hand, dealer uint32) *wirepb.TableEvent {
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_HandStarted{HandStarted: &wirepb.HandStarted{Hand: hand, Dealer: dealer}}}
}

func endedEvent(revealed ...*wirepb.Revealed) *wirepb.TableEvent {
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_RoundEnded{RoundEnded: &wirepb.RoundEnded{Revealed: revealed}}}
}

func hands(w *Witness) (hands []uint32) {
	for _, r := range w.Records() {
		hands = append(hands, r.Hand)
	}
	return hands
}

// A hand with missing events yields no record.
func TestMissedEvents(t *testing.T) {
	w := NewWitness(table, seat)
	told(w, openedEvent())
	for hand := uint32(1); hand <= 3; hand++ {
		if hand != 3 { // a commitment that arrives after the deal does not count
			told(w, committedEvent(hand))
		}
		told(w, startedEvent(hand, 0))
		if hand == 2 {
			w.Missed(&wirepb.TableView{Hand: 2})
		}
		told(w, committedEvent(hand))
	}
	told(w, endedEvent())
	if got := hands(w); !slices.Equal(got, []uint32{1}) {
		t.Errorf("records of the hands %v", got)
	}
}

// A table that commits again may have seen the nonces.
func TestSecondCommitment(t *testing.T) {
	w := NewWitness(table, seat)
	again := committedEvent(1)
	again.GetCommitted().Commitment = []byte("another")
	told(w, openedEvent(), committedEvent(1))
	w.Contributed(1, []byte("mine"))
	told(w, again, again, startedEvent(1, 0), endedEvent())
	if r := w.Records(); len(r) != 1 || len(r[0].Commitments) != 2 || len(r[0].Commitments[0]) != 0 || string(r[0].Nonce) != "mine" {
		t.Errorf("records %+v", r)
	}
}

// A hand whose deal the seat missed yields no record.
func TestMissedDeal(t *testing.T) {
	w := NewWitness(table, seat)
	told(w, openedEvent(), committedEvent(1), startedEvent(1, 0), committedEvent(2))
	w.Missed(&wirepb.TableView{Hand: 2})
	told(w, committedEvent(3), startedEvent(3, 0), endedEvent())
	if got := hands(w); !slices.Equal(got, []uint32{3}) {
		t.Errorf("records of the hands %v", got)
	}
}

// A snapshot can also supply the commitment before the deal, and the seeds after the round.
func TestSnapshots(t *testing.T) {
	w := NewWitness(table, seat)
	w.Missed(&wirepb.TableView{
		Opened: openedEvent().GetOpened(), Hand: 1, Committed: &wirepb.Committed{Hand: 2, Commitment: []byte("c")},
	})
	told(w, startedEvent(2, 3))
	w.Missed(&wirepb.TableView{Hand: 2, Committed: &wirepb.Committed{Hand: 3}})
	told(w, startedEvent(3, 1))
	w.Missed(&wirepb.TableView{Hand: 3, Committed: &wirepb.Committed{Hand: 3}, RoundEnded: true})
	if got := hands(w); len(got) != 0 {
		t.Errorf("records of the hands %v, none of which was seen completely", got)
	}
	w = NewWitness(table, seat)
	w.Missed(&wirepb.TableView{
		Opened: openedEvent().GetOpened(), Committed: &wirepb.Committed{Hand: 1, Commitment: []byte("c")},
	})
	told(w, startedEvent(1, 3), &wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{Hand: 1}}})
	w.Missed(&wirepb.TableView{Hand: 1, RoundEnded: true, Revealed: []*wirepb.Revealed{{Hand: 1, Seed: []byte("s"), Dealer: 2}}})
	r := w.Records()
	if len(r) != 1 || string(r[0].Commitments[0]) != "c" || string(r[0].Seed) != "s" || r[0].Dealer != 3 {
		t.Errorf("records %+v; the dealer is the one that was told at the deal", r)
	}
}
