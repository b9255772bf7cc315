package table_test

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// anteStack is what a seat of the game ante can lose.
const anteStack = 6

type ante struct {
	Cards          []string // each card names its owner
	Stacks, Scores []int64
	Turn, Left     int
	Winner, Dealt  int // Dealt counts the hands, and is passed on in the carried value
}

type anteView struct {
	Card        string `json:",omitempty"`
	Turn, Dealt int
}

// anteGame is a zero-sum game in which each seat moves once, and all pay a chip to a random one. A seat without chips has finished.
func anteGame() game.Game { return typed.New(anteRules()) }

func anteRules() typed.Game[ante, string, anteView] {
	next := func(s *ante) {
		s.Turn, s.Left = (s.Turn+1)%len(s.Cards), s.Left-1
		if s.Left == 0 {
			for seat := range s.Scores {
				s.Scores[seat]--
				s.Scores[s.Winner]++
			}
		}
	}
	return typed.Game[ante, string, anteView]{
		Name: "ante", MinSeats: 2, MaxSeats: 5, Scoring: game.ZeroSum, OpenSeats: true,
		Setup: func(t typed.Table) ante {
			s := ante{Scores: make([]int64, t.Seats), Turn: t.Dealer, Left: t.Seats, Winner: t.Rand.IntN(t.Seats)}
			_, _ = fmt.Sscan(string(t.Carried), &s.Dealt) // the first hand has no carried value
			for seat, p := range t.Players {
				s.Cards, s.Stacks = append(s.Cards, fmt.Sprintf("card-of-%d-", p.ID)), append(s.Stacks, anteStack+t.Totals[seat])
			}
			return s
		},
		Active: func(s *ante, seat int) bool { return seat == s.Turn },
		Moves:  func(*ante, int) []string { return []string{"call"} },
		Move:   func(_ typed.Table, s *ante, _ int, _ string) error { next(s); return nil },
		Resign: func(_ typed.Table, s *ante, seat int) {
			if s.Turn == seat {
				next(s)
			}
		},
		View: func(s *ante, seat int) anteView {
			if seat == game.Public {
				return anteView{Turn: s.Turn, Dealt: s.Dealt}
			}
			return anteView{s.Cards[seat], s.Turn, s.Dealt}
		},
		Result:   func(s *ante) ([]int64, bool) { return s.Scores, s.Left == 0 },
		Carry:    func(_ typed.Table, s *ante) any { return s.Dealt + 1 },
		Finished: func(s *ante, seat int) bool { return s.Stacks[seat]+s.Scores[seat] <= 0 },
	}
}

// guest is a player's client.
type guest struct {
	ticket uint64 // 0 = the coordinator has freed the player
	last   uint64 // number of the last event received
	next   uint64 // number of the next move
	prompt uint64

	seating  *wirepb.Seating
	events   map[uint64][]byte // events by number, across all of the player's stays
	snapshot *wirepb.TableView // the last snapshot received
	released bool
}

// lounge drives an open table as its shard, its coordinator and its clients would. It checks what every client receives.
type lounge struct {
	*testing.T
	g       game.Game
	table   *table.Table
	twin    *table.Table // a follower; nil = none
	now     uint64
	tickets uint64
	guests  map[uint64]*guest

	dealt    map[uint32][]game.PlayerID // each hand's players, as announced to the clients
	results  []store.HandResult
	stays    []store.StayEvent
	compared int // number of replayed events that were compared
}

// newLounge returns a table that has dealt its first hand, if it has enough players.
func newLounge(t *testing.T, open *linkpb.OpenSeats, players ...uint64) *lounge {
	return newLoungeWith(t, open, func(*tablepb.Create) {}, players...)
}

func newLoungeWith(t *testing.T, open *linkpb.OpenSeats, edit func(*tablepb.Create), players ...uint64) *lounge {
	return newLoungeOf(t, anteGame(), open, edit, players...)
}

func newLoungeOf(t *testing.T, g game.Game, open *linkpb.OpenSeats, edit func(*tablepb.Create), players ...uint64) *lounge {
	l := &lounge{T: t, g: g, now: 1000, guests: make(map[uint64]*guest), dealt: make(map[uint32][]game.PlayerID)}
	spec := &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Game: "ante", Hands: game.MaxRoundHands, Seats: l.reserve(players)}
	timing := &tablepb.Timing{
		AttachMs: 10_000, IntermissionMs: 3000, AutoMs: 500, RetentionMs: 1000, Budgeted: true,
		Clock: &tablepb.Clock{Declared: true}, Rounds: &tablepb.Rounds{OpenEnded: true, Open: open},
	}
	create := &tablepb.Create{Spec: spec, Timing: timing}
	edit(create)
	var err error
	if l.table, err = table.New(l.g, create, l.now); err != nil {
		t.Fatal(err)
	}
	l.bind(spec.Seats)
	for _, p := range players {
		l.attach(p)
	}
	return l
}

func chairs(n, bots uint32) *linkpb.OpenSeats {
	return &linkpb.OpenSeats{Chairs: n, MinSeats: 2, Bots: bots, CloseAfterMs: 120_000}
}

func (l *lounge) reserve(players []uint64) (seats []*linkpb.Seat) {
	for _, p := range players {
		l.tickets++
		seats = append(seats, &linkpb.Seat{Player: p, Name: fmt.Sprint("p", p), Ticket: l.tickets})
	}
	return seats
}

func (l *lounge) bind(seats []*linkpb.Seat) {
	for _, s := range seats {
		g := &guest{ticket: s.Ticket, events: make(map[uint64][]byte)}
		if old := l.guests[s.Player]; old != nil {
			g.events = old.events
		}
		l.guests[s.Player] = g
	}
}

func (l *lounge) restored() *table.Table {
	l.Helper()
	twin, err := table.Restore(state(l, l.table), func(string) (game.Game, bool) { return l.g, true })
	if err != nil {
		l.Fatal(err)
	}
	return twin
}

var cardOf = regexp.MustCompile(`card-of-(\d+)-`)

func (l *lounge) apply(c *tablepb.Command) *table.Reply {
	l.Helper()
	c.Table = uint64(tableID)
	out := l.table.Apply(table.Entry{NowMS: l.now, Room: 100, Command: c})
	if l.twin != nil {
		l.twin.Apply(table.Entry{NowMS: l.now, Room: 100, Command: c, Unheard: true})
	}
	if out.Void != "" {
		l.Fatalf("%v has voided the table: %s", c, out.Void)
	}
	for _, p := range out.Pushes {
		player := p.Session / 100
		for _, m := range cardOf.FindAllSubmatch(p.Payload, -1) {
			if string(m[1]) != fmt.Sprint(player) {
				l.Fatalf("player %d has received %s", player, m[0])
			}
		}
		l.receive(player, l.guests[player], p)
	}
	return out.Reply
}

func (l *lounge) receive(player uint64, g *guest, p table.Push) {
	l.Helper()
	if p.Kind == wirepb.Push_NOTICE {
		return
	}
	if p.Kind == wirepb.Push_SNAPSHOT {
		g.snapshot = new(wirepb.TableView)
		if err := proto.Unmarshal(p.Payload, g.snapshot); err != nil {
			l.Fatal(err)
		}
		g.last, g.seating, g.prompt, g.released = p.Number, g.snapshot.Seating, g.snapshot.Prompt.GetNumber(), g.snapshot.Released
		return
	}
	if p.Number != g.last+1 || g.events[p.Number] != nil || g.released {
		l.Fatalf("player %d has received event %d after %d; released %t", player, p.Number, g.last, g.released)
	}
	g.last, g.events[p.Number] = p.Number, p.Payload
	switch e := event(l, p.Payload); {
	case e.GetSeating() != nil:
		g.seating = e.GetSeating()
		if own := g.seating.Seat; own != nil && g.seating.Seats[*own].Player != player {
			l.Fatalf("player %d has received %v", player, e)
		}
	case e.GetPrompt() != nil:
		g.prompt = p.Number
	case e.GetClosed() != nil, e.GetHandEnded() != nil:
		g.prompt = 0
	case e.GetReleased() != nil:
		g.released = true
	case e.GetHandStarted() != nil:
		var players []game.PlayerID
		for _, s := range g.seating.Seats {
			players = append(players, game.PlayerID(s.Player))
		}
		l.dealt[e.GetHandStarted().Hand] = players
	}
}

// arrive brings players to the table, without attaching them.
func (l *lounge) arrive(fresh bool, players ...uint64) game.Code {
	l.Helper()
	seats := l.reserve(players)
	code := l.apply(&tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: &tablepb.Arrive{Arrival: &linkpb.Arrival{Seats: seats, Fresh: fresh}}}}).Code
	if code == accepted {
		l.bind(seats)
	}
	return code
}

func (l *lounge) attach(player uint64) *wirepb.AttachReply {
	l.Helper()
	g, m := l.guests[player], new(wirepb.AttachReply)
	if reply := l.apply(attachCommand(player, 1, g.last)); reply.Code != accepted || proto.Unmarshal(reply.Payload, m) != nil {
		l.Fatalf("player %d attaches: %+v", player, reply)
	}
	g.next = m.NextNumber
	return m
}

func (l *lounge) join(player uint64) *wirepb.AttachReply {
	l.Helper()
	if code := l.arrive(false, player); code != accepted {
		l.Fatalf("player %d arrives: %v", player, code)
	}
	return l.attach(player)
}

// detaching returns the command that ends a player's attachment, which has no effect if there is none.
func (l *lounge) detaching(player uint64) *tablepb.Command {
	a, _, ok := l.table.Streaming(game.PlayerID(player))
	if !ok {
		a.Number = 1 << 60
	}
	return detachCommand(uint32(a.Seat), a.Number)
}

func (l *lounge) send(player uint64, m *tablepb.Move) game.Code {
	l.Helper()
	g := l.guests[player]
	m.Player, m.Epoch, m.Number = player, 1, g.next
	code := l.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}}).Code
	if code == accepted {
		g.next++
	}
	return code
}

func forfeitOf(player, ticket uint64) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Player: player, Ticket: ticket}}}
}

// unbind frees the players that have left, and returns the commands that tell the table.
func (l *lounge) unbind() (freed []*tablepb.Command) {
	for _, e := range l.table.Resigners() {
		if g := l.guests[e.Players[0]]; g.ticket == e.Tickets[0] {
			g.ticket = 0
		}
		if !e.Continues || e.Abandoned != nil {
			l.Fatalf("the coordinator gets %v", e)
		}
		freed = append(freed, &tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{Player: e.Players[0], Ticket: e.Tickets[0]}}})
	}
	return freed
}

// settle settles the oldest hand, which must replay to the bytes that its players have received.
func (l *lounge) settle() {
	l.Helper()
	r, _ := l.table.Result(l.table.PendingHands()[0])
	streams, err := table.Replay(r.Archive, l.g, nil)
	if err != nil || !slices.Equal(r.Players, l.dealt[r.Key.Hand]) || r.Last || !r.Practice {
		l.Fatalf("hand %d was dealt to %v, and is settled as %+v; %v", r.Key.Hand, l.dealt[r.Key.Hand], r.Players, err)
	}
	for seat, player := range r.Players {
		if player == 0 {
			continue
		}
		if r.Names[seat] != fmt.Sprint("p", uint64(player)) {
			l.Fatalf("player %d has the name %s", player, r.Names[seat])
		}
		for _, e := range streams[seat] {
			pushed := l.guests[uint64(player)].events[e.Number]
			if pushed != nil && !bytes.Equal(pushed, e.Payload) {
				l.Fatalf("player %d received %v, and hand %d replays as %v", player, event(l, pushed), r.Key.Hand, event(l, e.Payload))
			}
			if l.compared += min(len(pushed), 1); event(l, e.Payload).GetReleased() != nil {
				break
			}
		}
	}
	l.results = append(l.results, r)
	l.apply(settledCommand(r.Key.Hand))
}

// work does all of the leader's jobs.
func (l *lounge) work() {
	l.Helper()
	for l.table.Unsettled() > 0 {
		l.settle()
	}
	for _, c := range l.unbind() {
		l.apply(c)
	}
	stays, news := l.table.Stays()
	l.stays = append(l.stays, stays...)
	l.apply(&tablepb.Command{Body: &tablepb.Command_Reported{Reported: &tablepb.Reported{News: news}}})
}

// pass advances to the next deadline.
func (l *lounge) pass() {
	l.Helper()
	due, ok := l.table.NextDeadline()
	if !ok {
		l.Fatalf("the table has no deadline in phase %v", l.table.Phase())
	}
	l.now = max(l.now, due)
	for _, d := range l.table.Due(l.now) {
		l.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: d}})
	}
	if next, ok := l.table.NextDeadline(); ok && next < l.now {
		l.Fatalf("the deadline %d is still due", next)
	}
}

// play makes one move of a bot or a connected player, and reports whether there was one.
func (l *lounge) play() bool {
	l.Helper()
	for _, p := range l.table.BotPrompts() {
		return l.apply(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(p.Seat), Prompt: p.Number, Move: []byte(`"call"`)}}}).Code == accepted
	}
	for _, a := range l.table.Attachments() {
		if g := l.guests[uint64(a.Player)]; g.prompt != 0 {
			return l.send(uint64(a.Player), &tablepb.Move{Prompt: g.prompt, Move: []byte(`"call"`)}) == accepted
		}
	}
	return false
}

func (l *lounge) playing() bool { return l.table.Phase() == tablepb.Phase_PLAYING }

// finishHand plays the open hand to its end, and does the leader's jobs.
func (l *lounge) finishHand() {
	l.Helper()
	for l.playing() {
		if !l.play() {
			l.pass()
		}
	}
	l.work()
}

// nextHand finishes the open hand, and returns the players of the next one.
func (l *lounge) nextHand() []game.PlayerID {
	l.Helper()
	for l.finishHand(); !l.playing(); {
		l.pass()
	}
	return l.table.Players()
}

func (l *lounge) wantNextHand(want ...game.PlayerID) {
	l.Helper()
	if got := l.nextHand(); !slices.Equal(got, want) {
		l.Fatalf("the next hand has the players %v, want %v", got, want)
	}
}

// departure returns the last departure of a player that the database has.
func (l *lounge) departure(player game.PlayerID) store.StayEvent {
	for _, e := range slices.Backward(l.stays) {
		if e.Player == player && e.Type == store.PlayerLeft {
			return e
		}
	}
	return store.StayEvent{}
}

// won returns the sum of a player's settled scores.
func (l *lounge) won(player game.PlayerID) (sum int64) {
	for _, r := range l.results {
		if seat := slices.Index(r.Players, player); seat >= 0 {
			sum += r.Scores[seat]
		}
	}
	return sum
}
