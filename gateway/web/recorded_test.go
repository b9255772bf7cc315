package web_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// The web client is tested against event streams recorded from real tables. This package's tests fail when a recording is out of date. Then
// run go test ./gateway/web -update, and the client's tests.
var update = flag.Bool("update", false, "write the recorded streams of the client's tests anew")

// start is the gateway's clock at the beginning of a recording.
const start = 1_795_824_000_000

// round is a table with human players and bots, and the pushes that seat 0 has received.
type round struct {
	t      *testing.T
	table  *table.Table
	rng    *rand.Rand
	people []game.PlayerID // by seat; 0 = a bot
	now    uint64
	last   uint64              // number of the last recorded event
	told   []*wirepb.Push      // events, and after each step a snapshot of the same moment
	asked  [8]uint64           // by seat: the last prompt for which a move was computed
	next   [8]uint64           // by seat: number of the next move
	new    map[string]struct{} // the kinds of prompts and events that have occurred; see note
	seen   [mahjong.NumTiles]bool
	hints  []string // one line per snapshot of a running hand; see hint
}

// newRound makes a table; without a game it plays mahjong. policy may change its settings, or be nil.
func newRound(t *testing.T, g game.Game, rules string, hands uint32, seed uint64, policy func(*tablepb.Create), players ...uint64) *round {
	t.Helper()
	r := &round{t: t, rng: rand.New(rand.NewPCG(seed, 31)), now: 1000, new: map[string]struct{}{}}
	var err error
	if g == nil {
		if g, err = tablegame.New(tablegame.Config{Observe: r.observe}); err != nil {
			t.Fatal(err)
		}
	}
	secret := make([]byte, 32)
	binary.BigEndian.PutUint64(secret, seed)
	spec := &linkpb.CreateTable{
		Table: 1<<40 | 1, Secret: secret, Game: g.Name(), GameVersion: g.Version(), Rules: []byte(rules), Hands: hands, Stake: 1,
		Queue: "standard", Dealer: uint32(seed % uint64(g.Seats())),
	}
	names := []string{"Li Wei", "Bot Chen", "Old Zhou", "Bot Mei"}
	for i, p := range players {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: p, Name: names[i]})
		r.people = append(r.people, game.PlayerID(p))
		r.next[i] = 1
	}
	create := &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{
		AttachMs: 10_000, IntermissionMs: 8000, AutoMs: 500, RetentionMs: 120_000, RecheckMs: 500, NonceMs: 1000,
		Clock: &tablepb.Clock{ReserveMs: 20_000, Strength: uint32(game.Strong)},
	}}
	if policy != nil {
		policy(create)
	}
	r.table, err = table.New(g, create, r.now)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// do applies a command, and records the events that seat 0 receives, followed by a snapshot.
func (r *round) do(c *tablepb.Command) {
	r.t.Helper()
	out := r.table.Apply(table.Entry{NowMS: r.now, Term: 1, Room: 100, Command: c})
	if c.GetAttach() == nil && out.Reply != nil && out.Reply.Code != wirepb.Code_OK {
		r.t.Fatalf("%v: %v %s", c, out.Reply.Code, out.Reply.Detail)
	}
	if len(r.table.Players()) == 0 { // an open table has no seats before its first deal
		return
	}
	before := r.last
	for _, e := range r.table.Events(0, r.last) {
		r.last = e.Number
		r.told = append(r.told, &wirepb.Push{Kind: wirepb.Push_EVENT, Table: uint64(r.table.ID()), Number: e.Number, Payload: e.Payload, TimeMs: start + r.now})
		r.note(e.Payload)
	}
	if r.last == before {
		return
	}
	// Attach with an event number beyond the last, which makes the table send a snapshot.
	out = r.table.Apply(table.Entry{NowMS: r.now, Term: 1, Room: 100, Command: attach(r.people[0], r.last+1)})
	if len(out.Pushes) != 1 || out.Pushes[0].Kind != wirepb.Push_SNAPSHOT || out.Pushes[0].Number != r.last {
		r.t.Fatalf("%v instead of a snapshot", out.Pushes)
	}
	r.hint()
	r.told = append(r.told, &wirepb.Push{Kind: wirepb.Push_SNAPSHOT, Table: uint64(r.table.ID()), Number: r.last, Payload: out.Pushes[0].Payload, TimeMs: start + r.now})
}

func attach(player game.PlayerID, last uint64) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{
		Player: uint64(player), Epoch: 1, Gateway: "gateway-1", Session: uint64(player), LastEvent: last,
	}}}
}

// move applies a move of the human player at a seat.
func (r *round) move(seat int, m *tablepb.Move) {
	r.t.Helper()
	m.Player, m.Epoch, m.Number = uint64(r.people[seat]), 1, r.next[seat]
	r.next[seat]++
	r.do(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}})
}

// step lets one prompted seat answer, or else advances the time to the next deadline.
func (r *round) step() {
	r.t.Helper()
	view := r.table.Message()
	for seat, s := range view.GetSeats() {
		number := s.GetPrompt().GetNumber()
		if number == 0 || number == r.asked[seat] && r.people[seat] != 0 {
			continue
		}
		r.asked[seat] = number
		hand := r.table.Hand()
		answer, err := r.table.Game().Think(r.table.Rules(), hand.View(seat), hand.Prompt(seat).Payload, game.Middle)
		if err != nil {
			r.t.Fatal(err)
		}
		due, ok := r.table.NextDeadline()
		wait := 200 + r.rng.Uint64N(2000)
		if ok && r.now+wait >= due {
			break // the answer would come after the next deadline
		}
		r.now += wait
		if r.people[seat] == 0 {
			r.do(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(seat), Prompt: number, Move: answer}}})
		} else {
			r.move(seat, &tablepb.Move{Prompt: number, Move: answer})
		}
		return
	}
	due, ok := r.table.NextDeadline()
	if !ok {
		r.t.Fatal("nothing happens any more")
	}
	r.now = max(r.now, due)
	for _, d := range r.table.Due(r.now) {
		r.do(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: d}})
	}
}

// play plays the round to its end. Its human players attach, detach, send nonces and declare themselves ready.
func (r *round) play() {
	r.t.Helper()
	for seat, p := range r.people {
		if p != 0 {
			r.now += 40
			r.do(attach(p, 0))
			r.move(seat, &tablepb.Move{Nonce: []byte{1, 2, 3, byte(seat)}, Hand: 1})
		}
	}
	hands := uint32(1)
	for n := 0; r.table.Phase() < tablepb.Phase_SETTLING; n++ {
		if n > 3000 {
			r.t.Fatal("the round does not end")
		}
		switch {
		case n == 30 && len(r.people) > 2 && r.people[2] != 0: // the player at seat 2 disconnects briefly
			r.do(&tablepb.Command{Body: &tablepb.Command_Detach{Detach: &tablepb.Detach{Seat: 2}}})
		case n == 50 && len(r.people) > 2 && r.people[2] != 0:
			r.do(attach(r.people[2], 0))
		}
		r.step()
		if pending := r.table.PendingHands(); len(pending) > 0 {
			r.now += 30
			r.do(&tablepb.Command{Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: pending[0]}}})
			if r.table.Phase() < tablepb.Phase_SETTLING {
				hands++
				for seat, p := range r.people {
					if p != 0 {
						r.now += 300
						r.move(seat, &tablepb.Move{Nonce: []byte{byte(hands), byte(seat)}, Hand: hands})
						r.now += 300
						r.move(seat, &tablepb.Move{Ready: hands})
					}
				}
			}
		}
	}
	r.do(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{}}})
}

// note records which kind of prompt or event a payload is, so that record can select rounds that cover rare cases.
func (r *round) note(payload []byte) {
	add := func(format string, args ...any) { r.new[fmt.Sprintf(format, args...)] = struct{}{} }
	var e wirepb.TableEvent
	if err := proto.Unmarshal(payload, &e); err != nil {
		r.t.Fatal(err)
	}
	if p := e.GetPrompt(); p != nil && r.table.Game().Name() == tablegame.Name {
		var q mahjongpb.Prompt
		if err := proto.Unmarshal(p.GetGame(), &q); err != nil {
			r.t.Fatal(err)
		}
		add("asked %v hu=%t gang=%t peng=%t an=%t bu=%t", q.Kind, q.Hu, q.Gang, q.Peng, len(q.AnGang) > 0, len(q.BuGang) > 0)
	}
	if e.GetGame() == nil || r.table.Game().Name() != tablegame.Name {
		return
	}
	var m mahjongpb.Event
	if err := proto.Unmarshal(e.GetGame(), &m); err != nil {
		r.t.Fatal(err)
	}
	for _, i := range m.GetItems() {
		add("paid %v", i.GetWhy())
	}
	if w := m.GetWin(); w != nil {
		add("won %v own=%t", w.GetHow(), w.GetSeat() == 0)
	}
	if g := m.GetGang(); g != nil {
		add("gang %v own=%t hidden=%t", g.GetMeld().GetType(), g.GetSeat() == 0, g.GetMeld().Kind == nil)
		var v mahjongpb.View
		if err := proto.Unmarshal(r.table.Hand().View(0), &v); err != nil {
			r.t.Fatal(err)
		}
		if s := v.GetSeats()[g.GetSeat()]; len(s.GetWins()) > 0 && len(s.GetHand()) > 0 {
			add("gang %v out of a hand that is shown", g.GetMeld().GetType())
		}
	}
	if o := m.GetHandOver(); o != nil {
		add("over %v", o.GetEnd().GetReason())
		for _, s := range o.GetEnd().GetStatus() {
			add("status %v", s)
		}
	}
}

// observe notes which tiles the first seat has seen, from the engine's full events.
func (r *round) observe(e mahjong.Event) {
	see := func(tiles ...mahjong.Tile) {
		for _, t := range tiles {
			r.seen[t] = true
		}
	}
	switch e.Kind {
	case mahjong.EventDeal, mahjong.EventSwap: // start again, because a tile given away in the swap may come back
		r.seen = [mahjong.NumTiles]bool{}
		see(e.Shown.Hands[0]...)
	case mahjong.EventDraw:
		if e.Seat == 0 {
			see(e.Tile)
		}
	case mahjong.EventDiscard, mahjong.EventBuGang:
		see(e.Tile)
	case mahjong.EventPeng, mahjong.EventGang:
		if !e.Meld.Hidden || e.Seat == 0 {
			see(e.Meld.Tiles...)
		}
	case mahjong.EventHu:
		see(e.Win.Tile)
		if e.Shown != nil {
			see(e.Shown.Hands[e.Seat]...)
		}
	}
}

// hint records the engine's view of seat 0's winning tiles in a running mahjong hand. The line has 27 digits, the unseen tiles of each
// kind, and then the kinds that would complete the hand. If the seat must discard, it lists those kinds for each discard that leaves any.
func (r *round) hint() {
	if r.table.Game().Name() != tablegame.Name || r.table.Hand() == nil {
		return
	}
	var v mahjongpb.View
	if err := proto.Unmarshal(r.table.Hand().View(0), &v); err != nil {
		r.t.Fatal(err)
	}
	if v.GetPhase() == mahjongpb.View_END || v.GetSeats()[0].GetOut() {
		return
	}
	unseen := [mahjong.NumKinds]int{}
	for t, seen := range r.seen {
		if !seen {
			unseen[t/4]++
		}
	}
	text := strings.Trim(strings.ReplaceAll(fmt.Sprint(unseen), " ", ""), "[]")
	shape := mahjong.Shape{Void: mahjong.NoSuit}
	if v.Void != nil {
		shape.Void = mahjong.Suit(v.GetVoid())
	}
	for _, k := range v.GetHand() {
		shape.Concealed[k]++
	}
	for _, m := range v.GetSeats()[0].GetMelds() {
		shape.Melds = append(shape.Melds, mahjong.MeldShape{Type: mahjong.MeldKind(m.GetType()), Kind: mahjong.Kind(m.GetKind())})
	}
	if len(v.GetHand())%3 == 1 {
		r.hints = append(r.hints, fmt.Sprint(text, " ", numbers(shape.Waits())))
		return
	}
	for k, n := range shape.Concealed {
		if n == 0 {
			continue
		}
		shape.Concealed[k]--
		if waits := shape.Waits(); waits != 0 {
			text += fmt.Sprint(" ", k, ":", numbers(waits))
		}
		shape.Concealed[k]++
	}
	r.hints = append(r.hints, text)
}

// numbers formats tile kinds as a JSON array.
func numbers(kinds mahjong.KindSet) string {
	var all []string
	for _, k := range kinds.Kinds() {
		all = append(all, strconv.Itoa(int(k)))
	}
	return "[" + strings.Join(all, ",") + "]"
}

// TestWaits records the winning tiles of random mahjong hands, most of them nearly complete, for the client's tests. A line has the hand,
// the void suit and the winning kinds. A kind is a letter: from a for a concealed tile, from A for a meld, with + before a gang.
func TestWaits(t *testing.T) {
	rng, lines, ready := rand.New(rand.NewPCG(3, 1)), new(bytes.Buffer), 0
	for n := range 4000 {
		left := [mahjong.NumKinds]int{}
		for k := range left {
			left[k] = 4
		}
		suits := 18 + 9*(n%8/7) // number of tile kinds to draw from; one hand in eight uses all three suits
		take := func(kinds ...int) bool {
			for i, k := range kinds {
				if left[k]--; left[k] < 0 {
					for _, k := range kinds[:i+1] {
						left[k]++
					}
					return false
				}
			}
			return true
		}
		shape := mahjong.Shape{Void: mahjong.Suit(rng.IntN(4))}
		if shape.Void == 3 {
			shape.Void = mahjong.NoSuit
		}
		text := ""
		for range rng.IntN(5) {
			k, gang := rng.IntN(suits), rng.IntN(3) == 0
			if !take(k, k, k) || gang && !take(k) {
				continue
			}
			m := mahjong.MeldShape{Type: mahjong.Peng, Kind: mahjong.Kind(k)}
			if gang {
				m.Type, text = mahjong.ZhiGang, text+"+"
			}
			shape.Melds, text = append(shape.Melds, m), text+string(rune('A'+k))
		}
		var hand []int
		for size := 13 - 3*len(shape.Melds); len(hand) < size; {
			k := rng.IntN(suits)
			set := []int{k, k, k}
			switch {
			case len(hand) == size-1 || rng.IntN(12) == 0:
				set = set[:1]
			case n%5 == 0 && len(shape.Melds) == 0:
				set = set[:2]
			case k%9 < 7 && rng.IntN(3) > 0:
				set = []int{k, k + 1, k + 2}
			}
			if len(hand)+len(set) <= size && take(set...) {
				hand = append(hand, set...)
			}
		}
		for _, k := range hand {
			shape.Concealed[k]++
			text += string(rune('a' + k))
		}
		waits := shape.Waits()
		if waits != 0 {
			ready++
		}
		fmt.Fprintln(lines, text, int(shape.Void), numbers(waits))
	}
	if ready < 1000 {
		t.Errorf("only %d hands are ready", ready)
	}
	fresh(t, "waits.gz", lines.Bytes())
}

// recording is a recorded round with its name.
type recording struct {
	name string
	*round
}

// record plays the rounds for the client's tests. For each rule set it keeps those that cover a new kind of prompt or event.
func record(t *testing.T) (all []recording) {
	for _, set := range []struct {
		name, rules string
		hands       uint32
		tries, most int
	}{
		{"xuezhan", `{"min_claim_ms":700}`, 2, 16, 4},
		{"xueliu", `{"mode":"xueliu","min_claim_ms":700}`, 1, 16, 2},
		{"shown", `{"show_winners":true,"balances":[24,24,24,24],"bankrupt":"leave","hide_angang":true}`, 1, 16, 2},
		{"open", `{"mode":"xueliu","show_winners":true}`, 1, 12, 1},
	} {
		seen, rounds := map[string]struct{}{}, make([]*round, set.tries)
		for seed := range rounds {
			rounds[seed] = newRound(t, nil, set.rules, set.hands, uint64(seed), nil, 11, 0, 13, 0)
			rounds[seed].play()
		}
		for range set.most {
			var best *round
			gain := 0
			for _, r := range rounds {
				news := 0
				for what := range r.new {
					if _, ok := seen[what]; !ok {
						news++
					}
				}
				if news > gain {
					best, gain = r, news
				}
			}
			if best == nil {
				break
			}
			for what := range best.new {
				seen[what] = struct{}{}
			}
			all = append(all, recording{fmt.Sprintf("%s-%d", set.name, len(all)+1), best})
		}
		t.Logf("%s: %d things happen", set.name, len(seen))
	}
	r := newRound(t, gomoku.New(), "", 1, 1, nil, 11, 0)
	r.play()
	return append(all, recording{"gomoku", r})
}

func TestRecordedRounds(t *testing.T) {
	began := time.Now()
	events, everything, hints := map[string]string{}, new(bytes.Buffer), new(bytes.Buffer)
	for _, r := range record(t) {
		for _, line := range r.hints {
			fmt.Fprintln(hints, line)
		}
		stream := new(bytes.Buffer)
		for _, p := range r.told {
			if _, err := protodelim.MarshalTo(everything, p); err != nil {
				t.Fatal(err)
			}
			if p.Kind == wirepb.Push_EVENT {
				if _, err := protodelim.MarshalTo(stream, p); err != nil {
					t.Fatal(err)
				}
			}
		}
		events[r.name] = base64.StdEncoding.EncodeToString(stream.Bytes())
	}
	t.Log(time.Since(began))
	text, err := json.MarshalIndent(events, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	fresh(t, "rounds.json", append(text, '\n'))
	fresh(t, "snapshots.gz", everything.Bytes())
	fresh(t, "hints.gz", hints.Bytes())
}

// fresh compares a data file of the client's tests with want, or rewrites it with -update. A .gz file is compressed.
func fresh(t *testing.T, name string, want []byte) {
	t.Helper()
	path, zipped := filepath.Join("test", "data", name), filepath.Ext(name) == ".gz"
	if *update {
		data := want
		if zipped {
			b := new(bytes.Buffer)
			w, _ := gzip.NewWriterLevel(b, gzip.BestCompression)
			w.Write(want)
			w.Close()
			data = b.Bytes()
		}
		if err := os.WriteFile(path, data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(path)
	if err == nil && zipped {
		var r *gzip.Reader
		if r, err = gzip.NewReader(bytes.NewReader(got)); err == nil {
			got, err = io.ReadAll(r)
		}
	}
	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s is not what tables tell now (%v): go test ./gateway/web -update, then the client's tests", path, err)
	}
}
