package state

import (
	"bytes"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// inTeamsOfTwo has four guests, and mahjong as a game of seats 0 and 2 against 1 and 3.
func inTeamsOfTwo(t *testing.T) *people {
	w := newPeople(t, 4)
	w.one(tookOver(func(s *coordpb.Settings) {
		s.Games = Declarations(map[string]game.Traits{"mahjong": {Policy: &game.Policy{Teams: [][]int{{0, 2}, {1, 3}}}}})
	}))
	return w
}

func choose(seat uint32) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Seat{Seat: &coordpb.SeatChoice{Seat: seat + 1}} }
}

// joinRated queues the i-th guest with a rating.
func (p *people) joinRated(i int, rating int64) {
	p.numbers[i]++
	c := join(p.all[i], p.numbers[i], "bench")
	c.GetJoin().Rating = &rating
	p.one(c)
}

// matched restores the state from a snapshot, runs the matcher, and returns the one new table with the seat of each guest.
func (p *people) matched(seed byte) (table *linkpb.CreateTable, seats []int) {
	p.t.Helper()
	restored, err := Restore(p.bytes())
	if err != nil || !bytes.Equal(restored.bytes(), p.bytes()) {
		p.t.Fatalf("the snapshot differs after a restore: %v", err)
	}
	p.State = restored
	if p.one(matchWith(seed)); len(p.unconfirmed()) != 1 {
		p.t.Fatalf("%d tables", len(p.unconfirmed()))
	}
	table = p.unconfirmed()[0].Create
	for _, guest := range p.all {
		seats = append(seats, slices.IndexFunc(table.Seats, func(s *linkpb.Seat) bool { return s.Player == uint64(guest.Player) }))
	}
	return table, seats
}

func TestPartySitsTogether(t *testing.T) {
	hostSeats := make(map[int]bool)
	for seed := range byte(30) {
		w := inTeamsOfTwo(t)
		w.ask(0, create(&coordpb.RoomPlay{Queue: "bench"}), wirepb.Code_OK)
		w.ask(1, enter(w.room(0).Code()), wirepb.Code_OK)
		w.ask(1, choose(0), wirepb.Code_BAD_REQUEST)
		w.ask(1, ready(w.room(0).PlayRevision()), wirepb.Code_OK)
		w.ask(0, start, wirepb.Code_OK)
		w.joinRated(2, 950)
		w.joinRated(3, 1050)
		table, seats := w.matched(seed)
		if hostSeats[seats[0]] = true; seats[0]%2 != seats[1]%2 || table.Seats[seats[0]].Team != uint32(seats[0]%2+1) {
			t.Fatalf("seed %d: the party has the seats %v of %v", seed, seats[:2], table.Seats)
		}
	}
	if len(hostSeats) != 4 {
		t.Errorf("the host only gets the seats %v", hostSeats)
	}
}

func TestTeamsAreBalancedAndRematched(t *testing.T) {
	bestSeats := make(map[int]bool)
	for seed := range byte(30) {
		w := inTeamsOfTwo(t)
		for i, rating := range []int64{1190, 1150, 1060, 1000} {
			w.joinRated(i, rating)
		}
		table, seats := w.matched(seed)
		if bestSeats[seats[0]] = true; seats[0]%2 != seats[3]%2 {
			t.Fatalf("seed %d: the best and the worst player are opponents: %v", seed, table.Seats)
		}
		id := game.TableID(table.Table)
		w.do(0, created(id, false), ended(id, w.all[0].Player, w.all[1].Player, w.all[2].Player, w.all[3].Player))
		for i := range w.all {
			w.ask(i, rematch(id), wirepb.Code_OK)
			w.ask(i, ready(w.room(0).PlayRevision()), wirepb.Code_OK)
		}
		w.ask(0, start, wirepb.Code_OK)
		for i := range seats { // the first move passes on, and the partners stay
			seats[i] = (seats[i] + 3) % 4
		}
		if again, same := w.matched(seed + 1); !slices.Equal(same, seats) || again.Seats[0].Rating != 0 {
			t.Fatalf("seed %d: the rematch has %v, want the seats %v without the earlier ratings", seed, again.Seats, seats)
		}
	}
	if len(bestSeats) != 4 {
		t.Errorf("the best player only gets the seats %v", bestSeats)
	}
}

func TestChosenSeats(t *testing.T) {
	w := inTeamsOfTwo(t)
	play := playing(4, false)
	play.MinSeats = 2
	w.ask(0, create(play), wirepb.Code_OK)
	w.ask(1, enter(w.room(0).Code()), wirepb.Code_OK)
	w.ask(0, choose(4), wirepb.Code_BAD_REQUEST)
	w.ask(0, choose(2), wirepb.Code_OK)
	w.ask(1, choose(2), wirepb.Code_ROOM_FULL)
	w.ask(1, choose(0), wirepb.Code_OK)
	w.ask(1, ready(w.room(0).PlayRevision()), wirepb.Code_OK)
	w.ask(0, start, wirepb.Code_ROOM_UNREADY) // seat 1 would stay empty

	play = proto.CloneOf(play)
	play.Bots = true
	w.ask(0, change(play), wirepb.Code_OK)
	w.ask(1, ready(w.room(0).PlayRevision()), wirepb.Code_OK)
	w.ask(0, start, wirepb.Code_OK)
	w.ask(1, choose(1), wirepb.Code_ALREADY_QUEUED)
	if table, seats := w.matched(1); len(table.Seats) != 3 || seats[0] != 2 || seats[1] != 0 {
		t.Errorf("the table has %v", table.Seats)
	}
}

func TestOmittedWindow(t *testing.T) {
	for _, c := range []struct {
		level  uint32
		fields string
		want   [3]uint32 // window, widening, maximum
	}{
		{LevelPolicy, ``, [3]uint32{200, 50, 2000}},
		{LevelPolicy, `"max_window": 100,`, [3]uint32{100, 50, 100}},
		{LevelPolicy, `"widen_per_second": 5,`, [3]uint32{200, 5, 2000}},
		{LevelPolicy, `"widen_per_second": 5, "max_window": 100,`, [3]uint32{0, 5, 100}},
		{LevelPolicy, `"window": 20,`, [3]uint32{20, 0, 0}},
		{LevelPolicy, `"window": 0,`, [3]uint32{}},
		{LevelPolicy - 1, ``, [3]uint32{}}, // as replicas of the previous release compute it
	} {
		queues, err := ReadQueues([]byte(`{"queues": [{"name": "q", `+c.fields+` "modes": [{"name": "m", "game": "quiz"}]}]}`), completeQuiz)
		if err != nil {
			t.Fatal(err)
		}
		w := newWorldAt(t, c.level, func(s *coordpb.Settings) { s.Queues = QueueMessages(queues, c.level) })
		s := w.config.Matcher(queueconfig.ModeKey{Queue: "q", Mode: "m"})
		if got := [3]uint32{s.Window, s.WidenPerSecond, s.MaxWindow}; got != c.want {
			t.Errorf("level %d, %s: %v, want %v", c.level, c.fields, got, c.want)
		}
	}
}

func TestBackendOwnsALongRound(t *testing.T) {
	w := newPeople(t, 1)
	c := order("k", w.all[0].Player, 0)
	c.GetOpen().Play.Order.Owner = "shop"
	w.one(c)
	id := w.unconfirmed()[0].ID()
	w.one(created(id, false))
	expect := func(wait uint32, owner string, running bool) {
		t.Helper()
		w.do(wait, order("expires the receipts", 0))
		var err error
		if w.State, err = Restore(w.bytes()); err != nil {
			t.Fatal(err)
		}
		if o, r := w.Owner(id); o != owner || r != running {
			t.Fatalf("owner %q, running %t; want %q, %t", o, r, owner, running)
		}
	}
	expect(3*receiptsLast, "shop", true)
	w.one(ended(id, w.all[0].Player))
	expect(receiptsLast, "shop", false)
	expect(1, "", false)
}
