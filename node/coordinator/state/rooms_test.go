package state

import (
	"bytes"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// roomAct builds a player's room command.
func roomAct(p Result, number uint64, what func(*coordpb.RoomAct)) *coordpb.Command {
	a := &coordpb.RoomAct{Player: uint64(p.Player), Epoch: p.Epoch, Number: number, Random: number}
	what(a)
	return &coordpb.Command{Body: &coordpb.Command_Room{Room: a}}
}

func playing(seats uint32, bots bool) *coordpb.RoomPlay {
	return &coordpb.RoomPlay{Game: "mahjong", Rules: []byte("{}"), Seats: seats, Hands: 2, Bots: bots}
}

func create(play *coordpb.RoomPlay) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Create{Create: play} }
}
func change(play *coordpb.RoomPlay) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Change{Change: play} }
}
func enter(code uint32) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Enter{Enter: code} }
}
func ready(seen uint64) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Ready{Ready: seen} }
}
func kick(id game.PlayerID) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Kick{Kick: uint64(id)} }
}
func rematch(table game.TableID) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Rematch{Rematch: uint64(table)} }
}
func leave(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Leave{Leave: true} }
func start(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Start{Start: true} }

// people is a world with guests and the last command number of each.
type people struct {
	*world
	all     []Result
	numbers []uint64
}

func newPeople(t testing.TB, n int) *people {
	p := &people{world: newWorld(t, nil), numbers: make([]uint64, n)}
	for range n {
		p.all = append(p.all, p.one(guest("")))
	}
	return p
}

// ask sends a room command as guest i, and checks that the result code is want.
func (p *people) ask(i int, what func(*coordpb.RoomAct), want game.Code) *Effects {
	p.t.Helper()
	p.numbers[i]++
	e := p.do(10, roomAct(p.all[i], p.numbers[i], what))
	if got := e.Results[0].Code; got != want {
		p.t.Fatalf("player %d is answered %v, want %v", i, got, want)
	}
	return e
}

func (p *people) room(i int) *rooms.Room { return p.players.Get(p.all[i].Player).Room }

// seated confirms the only table that is being made.
func (p *people) seated() *outbox.Item {
	p.t.Helper()
	p.do(0, matchWith(1))
	all := p.unconfirmed()
	if len(all) != 1 {
		p.t.Fatalf("%d tables are made", len(all))
	}
	p.one(created(all[0].ID(), false))
	return all[0]
}

// People meet in a room, agree on the rules, play, and play again.
func TestRoom(t *testing.T) {
	p := newPeople(t, 3)
	p.ask(0, create(playing(4, false)), wirepb.Code_OK)
	r := p.room(0)
	p.ask(1, enter(r.Code()+1), wirepb.Code_ROOM_UNKNOWN)
	p.ask(1, enter(r.Code()), wirepb.Code_OK)
	p.ask(2, enter(r.Code()), wirepb.Code_OK)
	p.ask(1, enter(r.Code()), wirepb.Code_IN_ROOM)
	p.ask(1, start, wirepb.Code_NOT_HOST)
	p.ask(1, change(playing(4, true)), wirepb.Code_NOT_HOST)
	p.ask(1, kick(p.all[2].Player), wirepb.Code_NOT_HOST)
	if j := p.one(join(p.all[1], 99, "bench")); j.Code != wirepb.Code_IN_ROOM {
		t.Errorf("who is in a room joins a queue: %+v", j)
	}
	p.numbers[1] = 99

	// A member cannot become ready with an outdated revision of the settings.
	seen := r.PlayRevision()
	p.ask(1, ready(seen), wirepb.Code_OK)
	p.ask(0, change(playing(2, true)), wirepb.Code_ROOM_FULL)
	p.ask(0, change(playing(4, true)), wirepb.Code_OK)
	p.ask(2, ready(seen), wirepb.Code_ROOM_CHANGED)
	p.ask(2, ready(r.PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_ROOM_UNREADY)
	p.ask(1, ready(r.PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_ALREADY_QUEUED)

	made := p.seated()
	if c := made.Create; len(c.Seats) != 4 || !c.Unrated || c.Queue != queueconfig.Private || c.Hands != 2 || c.Stake != 1 || c.Game != "mahjong" {
		t.Errorf("the table is %v", c)
	}
	m := p.roomMessage(r)
	if m.Ticket != 0 || m.Table != uint64(made.ID()) || len(m.Members) != 3 || !m.Members[2].Playing || m.Members[1].Ready {
		t.Errorf("the room is %v", m)
	}
	p.ask(0, start, wirepb.Code_ROOM_UNREADY)
	p.one(ended(made.ID(), p.all[0].Player, p.all[1].Player, p.all[2].Player))
	if m := p.roomMessage(r); m.Table != 0 || m.Members[0].Playing {
		t.Errorf("after the round the room is %v", m)
	}
	p.ask(1, ready(r.PlayRevision()), wirepb.Code_OK)
	p.ask(2, ready(r.PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_OK)
	if again := p.seated(); again.ID() == made.ID() {
		t.Error("there is no second table")
	}
}

// When the host leaves, the next member in order of arrival becomes the host. A kicked player cannot return.
func TestHost(t *testing.T) {
	p := newPeople(t, 3)
	p.ask(0, create(playing(4, true)), wirepb.Code_OK)
	r := p.room(0)
	p.ask(1, enter(r.Code()), wirepb.Code_OK)
	p.ask(2, enter(r.Code()), wirepb.Code_OK)
	p.ask(0, leave, wirepb.Code_OK)
	p.ask(0, leave, wirepb.Code_NO_ROOM)
	p.ask(1, kick(p.all[1].Player), wirepb.Code_NOT_FOUND)
	e := p.ask(1, kick(p.all[2].Player), wirepb.Code_OK)
	if len(e.out) != 1 || e.out[0].player != p.all[2].Player || e.out[0].code != wirepb.Code_KICKED || e.out[0].revision == 0 {
		t.Errorf("told %+v", e.out)
	}
	p.ask(2, enter(r.Code()), wirepb.Code_KICKED)
	p.ask(0, enter(r.Code()), wirepb.Code_OK)
	p.ask(1, leave, wirepb.Code_OK)
	p.ask(0, leave, wirepb.Code_OK)
	if p.rooms.Len() != 0 {
		t.Error("an empty room stays")
	}
}

// A room's members share one ticket. If one cancels or drops out, it ends for all, and those that did not ask for that get the reason.
func TestRoomsTicket(t *testing.T) {
	for name, c := range map[string]struct {
		who  int
		do   func(p *people) *Effects
		code game.Code // code in that member's own notice; 0 = no notice
	}{
		"cancel": {1, func(p *people) *Effects { return p.do(0, cancel(p.all[1], 50, p.room(1).Ticket())) }, 0},
		"leave":  {1, func(p *people) *Effects { return p.ask(1, leave, wirepb.Code_OK) }, 0},
		"kick":   {1, func(p *people) *Effects { return p.ask(0, kick(p.all[1].Player), wirepb.Code_OK) }, wirepb.Code_KICKED},
		"away": {1, func(p *people) *Effects {
			return p.do(0, &coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{
				Ended: []*coordpb.Holder{{Ticket: p.room(1).Ticket(), Epoch: p.all[1].Epoch}},
			}}})
		}, wirepb.Code_WAS_AWAY},
	} {
		p := newPeople(t, 2)
		p.ask(0, create(playing(4, true)), wirepb.Code_OK)
		p.ask(1, enter(p.room(0).Code()), wirepb.Code_OK)
		p.ask(1, ready(p.room(0).PlayRevision()), wirepb.Code_OK)
		p.ask(0, start, wirepb.Code_OK)
		told := map[game.Code]int{}
		for _, n := range c.do(p).lost {
			told[n.code]++
		}
		want := 1
		if c.code != wirepb.Code_OK {
			want = 2
		}
		if p.live.Waiting() != 0 || p.live.Len() != 0 || told[wirepb.Code_PARTY_ENDED] != 1 || len(told) != want || c.code != 0 && told[c.code] != 1 {
			t.Errorf("%s: %d tickets, told %v", name, p.live.Len(), told)
		}
		if p.players.Get(p.all[0].Player).Ticket != 0 || p.room(0).Ticket() != 0 {
			t.Errorf("%s: the other one still waits", name)
		}
	}
}

// No member can leave or be removed while the room's table is being created. Once the shard has answered, they can.
func TestRoomIsSeating(t *testing.T) {
	p := newPeople(t, 2)
	p.ask(0, create(playing(2, false)), wirepb.Code_OK)
	p.ask(1, enter(p.room(0).Code()), wirepb.Code_OK)
	p.ask(1, ready(p.room(0).PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_OK)
	p.do(0, matchWith(1))
	p.ask(1, leave, wirepb.Code_AT_TABLE)
	p.ask(0, kick(p.all[1].Player), wirepb.Code_AT_TABLE)
	gone := &coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{
		Left: []*coordpb.Holder{{Player: uint64(p.all[1].Player), Epoch: p.all[1].Epoch}},
	}}}
	p.one(gone)
	if p.room(1) == nil {
		t.Fatal("he is out of the room")
	}
	p.one(created(p.unconfirmed()[0].ID(), true))
	p.one(gone)
	if p.room(1) != nil || p.live.Len() != 0 {
		t.Error("he is still in the room, or has its ticket")
	}
}

// For a limited time, players that a queue seated together meet in one room by asking for a rematch.
func TestRematch(t *testing.T) {
	p := newPeople(t, 5)
	for i := range 4 {
		p.numbers[i]++
		p.one(join(p.all[i], 1, "standard"))
	}
	made := p.seated()
	p.ask(4, rematch(made.ID()), wirepb.Code_NOT_FOUND)
	p.ask(0, rematch(made.ID()+1), wirepb.Code_NOT_FOUND)
	p.ask(0, rematch(made.ID()), wirepb.Code_OK) // the table still waits for its results
	p.ask(1, rematch(made.ID()), wirepb.Code_OK)
	r := p.room(0)
	if p.room(1) != r || string(r.Play().Rules) != string(made.Create.Rules) || r.Play().Seats != 4 || r.Play().Hands != made.Create.Hands {
		t.Errorf("the room is %+v", r)
	}
	p.ask(1, ready(r.PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_ROOM_UNREADY)
	p.one(ended(made.ID(), p.all[0].Player, p.all[1].Player, p.all[2].Player, p.all[3].Player))
	p.do(rematchWithin)
	p.ask(2, rematch(made.ID()), wirepb.Code_OK)
	if p.room(2) == r {
		t.Error("he came too late, and is in the room")
	}
	p.ask(3, rematch(made.ID()), wirepb.Code_OK)
	if p.room(3) != p.room(2) {
		t.Error("those who are late do not meet")
	}
}

func party(queue, mode string) *coordpb.RoomPlay { return &coordpb.RoomPlay{Queue: queue, Mode: mode} }

// A room can wait in a queue with one ticket. Its members get the same table, together with other players.
func TestParty(t *testing.T) {
	p := newPeople(t, 4)
	p.ask(0, create(party("nothing", "")), wirepb.Code_QUEUE_UNKNOWN)
	p.ask(0, create(party("practice", "")), wirepb.Code_QUEUE_UNKNOWN)
	p.ask(0, create(party("standard", "")), wirepb.Code_OK)
	r := p.room(0)
	if r.Play().Mode != "xuezhan" || r.Play().Seats != 4 || r.Play().Stake != 1 || r.Play().Hands != 4 {
		t.Fatalf("the room plays %v", r.Play())
	}
	p.ask(1, enter(r.Code()), wirepb.Code_OK)
	p.ask(1, ready(r.PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_OK)
	if due, _ := p.MatchDue(p.now); due {
		t.Fatal("two make a table")
	}
	for i := 2; i < 4; i++ {
		p.one(join(p.all[i], 1, "standard"))
	}
	made := p.seated()
	if len(made.Create.Seats) != 4 || made.Create.Unrated || made.Create.Queue != "standard" || len(made.Tickets) != 3 {
		t.Errorf("the table is %v", made.Create)
	}
	for i := range 4 {
		if p.players.Get(p.all[i].Player).Table != made.ID() {
			t.Errorf("player %d is not there", i)
		}
	}
}

// Every member of a party needs enough points for the stake.
func TestPartysPoints(t *testing.T) {
	for _, c := range []struct {
		stake  uint32
		points map[int]int64
		want   game.Code
	}{
		{5, map[int]int64{0: 1000, 1: 1000}, wirepb.Code_OK},
		{5, map[int]int64{0: 1000, 1: 10}, wirepb.Code_POINTS_LOW},
		{5, nil, wirepb.Code_UNAVAILABLE},                    // the database is down, and this is not the lowest stake
		{1, nil, wirepb.Code_OK},                             // the lowest stake is allowed without the database
		{1, map[int]int64{0: 1000}, wirepb.Code_UNAVAILABLE}, // the database is up, but the other member's points were not looked up
	} {
		p := newPeople(t, 2)
		p.config.Settings().Queues[0].Modes[0].Floor = 100
		play := party("standard", "")
		play.Stake = c.stake
		p.ask(0, create(play), wirepb.Code_OK)
		p.ask(1, enter(p.room(0).Code()), wirepb.Code_OK)
		p.ask(1, ready(p.room(0).PlayRevision()), wirepb.Code_OK)
		p.ask(0, func(a *coordpb.RoomAct) {
			start(a)
			for i, points := range c.points {
				a.Purses = append(a.Purses, &coordpb.Purse{Player: uint64(p.all[i].Player), Points: points})
			}
		}, c.want)
	}
}

// room applies a random room command.
func (m *model) room(t *rapid.T) {
	p := m.session()
	m.numbers[p.Epoch]++
	held := m.state.players.Get(p.Player)
	code := rapid.Uint32Range(1, 3).Draw(t, "code")
	if m.state.rooms.Len() > 0 {
		code = rapid.SampledFrom(m.state.rooms.Sorted()).Draw(t, "room").Code()
	}
	seen := uint64(1)
	if held != nil && held.Room != nil {
		seen = held.Room.PlayRevision()
	}
	table := game.TableID(1)
	if held != nil && held.Played.Table != 0 {
		table = held.Played.Table
	}
	play := playing(rapid.Uint32Range(2, 4).Draw(t, "seats"), rapid.Bool().Draw(t, "bots"))
	what := rapid.SampledFrom([]func(*coordpb.RoomAct){
		create(play), create(party("standard", "")), change(party("bench", "gomoku")), enter(code), enter(code), enter(code), ready(seen), ready(seen), ready(0), change(play), kick(m.session().Player), leave, start, start, start, rematch(table),
	}).Draw(t, "what")
	if m.state.env.Allows(versions.OpenRooms) && rapid.IntRange(0, 7).Draw(t, "list") == 0 {
		what = publish(rapid.Bool().Draw(t, "listed"))
	}
	m.end(m.do(1, roomAct(p, m.numbers[p.Epoch], what)).lost)
}

// end notes tickets that have ended for their players.
func (m *model) end(all []notice) {
	for _, n := range all {
		if m.spent[n.ticket] != "" {
			m.t.Fatalf("ended %+v, which is %s", n, m.spent[n.ticket])
		}
	}
	for _, n := range all {
		m.spent[n.ticket] = "ended"
	}
}

func checkRooms(t *rapid.T, s *State, image *coordpb.Snapshot) {
	if most := int(s.config.Settings().GetMaxRooms()); most > 0 && s.rooms.Len() > most { // the settings of older levels have no room limit
		t.Fatalf("%d rooms", s.rooms.Len())
	}
	in := 0
	for _, r := range s.rooms.Sorted() {
		if s.rooms.Find(r.Code()) != r || len(seatHolders(r)) == 0 || len(r.Members()) > int(r.Play().GetSeats()) || r.Revision() > s.rooms.LastRevision() {
			t.Fatalf("room %+v", r)
		}
		var ids []game.PlayerID
		for _, m := range r.Members() {
			if slices.Contains(ids, m.Player) || s.players.Get(m.Player) == nil || s.players.Get(m.Player).Room != r {
				t.Fatalf("player %d in room %+v", m.Player, r)
			}
			ids = append(ids, m.Player)
		}
		in += len(ids)
		if tk := s.live.Get(r.Ticket()); r.Ticket() != 0 && (tk == nil || tk.Room != r || !slices.Equal(tk.Players, ids)) {
			t.Fatalf("room %+v has ticket %+v", r, tk)
		}
	}
	for _, p := range s.allPlayers {
		if p.Room != nil {
			in--
		}
	}
	if in != 0 {
		t.Fatalf("%d people are in no room, or in several", in)
	}
	for _, tk := range s.liveTickets() {
		if len(tk.Players) != 1 && tk.Room == nil || tk.Room != nil && tk.Room.Ticket() != tk.ID {
			t.Fatalf("ticket %+v of no room", tk)
		}
	}
	awaited := make(map[uint64]bool)
	for _, r := range image.Rooms {
		if len(r.Kicked) > maxKicked || r.Rematch != 0 && awaited[r.Rematch] {
			t.Fatalf("room %v has kicked too many, or shares its rematch", r)
		}
		awaited[r.Rematch] = true
	}
}

// A player that logs out leaves the room, and the room's ticket ends for the other members.
func TestRoomOfWhoLogsOut(t *testing.T) {
	p := newPeople(t, 2)
	p.ask(0, create(party("standard", "")), wirepb.Code_OK)
	r := p.room(0)
	p.ask(1, enter(r.Code()), wirepb.Code_OK)
	p.ask(1, ready(r.PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_OK)
	e := p.do(0, revoke(p.all[1], p.all[1].Epoch, 0))
	if len(e.lost) != 1 || e.lost[0].epoch != p.all[0].Epoch || e.lost[0].code != wirepb.Code_PARTY_ENDED || p.live.Waiting() != 0 {
		t.Errorf("told %+v, %d tickets wait", e.lost, p.live.Waiting())
	}
	if len(r.Members()) != 1 || p.room(1) != nil {
		t.Errorf("the room is %+v", r)
	}
	p.ask(0, start, wirepb.Code_OK)
}

// A player kicked from a rematch room gets a separate room. Players that ask later still meet in the first room, also after a restart.
func TestRematchOfWhoWasSentOut(t *testing.T) {
	p := newPeople(t, 4)
	for i := range 4 {
		p.numbers[i]++
		p.one(join(p.all[i], 1, "standard"))
	}
	table := p.seated().ID()
	p.ask(0, rematch(table), wirepb.Code_OK)
	p.ask(1, rematch(table), wirepb.Code_OK)
	p.ask(0, kick(p.all[1].Player), wirepb.Code_OK)
	p.ask(1, rematch(table), wirepb.Code_OK)
	if p.room(1) == nil || p.room(1) == p.room(0) {
		t.Error("he is back, or nowhere")
	}
	p.ask(2, rematch(table), wirepb.Code_OK)
	if p.room(2) != p.room(0) {
		t.Error("others meet where he is")
	}
	p.ask(1, leave, wirepb.Code_OK)
	var err error
	if p.State, err = Restore(p.bytes()); err != nil {
		t.Fatal(err)
	}
	p.ask(3, rematch(table), wirepb.Code_OK)
	if p.room(3) != p.room(0) {
		t.Error("others do not meet any more")
	}
}

// A room survives a snapshot and restore.
func TestRoomsSnapshot(t *testing.T) {
	p := newPeople(t, 3)
	p.ask(0, create(playing(3, false)), wirepb.Code_OK)
	p.ask(1, enter(p.room(0).Code()), wirepb.Code_OK)
	p.ask(2, enter(p.room(0).Code()), wirepb.Code_OK)
	p.ask(0, kick(p.all[2].Player), wirepb.Code_OK)
	p.ask(1, ready(p.room(0).PlayRevision()), wirepb.Code_OK)
	p.ask(0, change(playing(4, true)), wirepb.Code_OK)
	p.ask(1, ready(p.room(0).PlayRevision()), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_OK)
	twin, err := Restore(p.bytes())
	if err != nil || !bytes.Equal(twin.bytes(), p.bytes()) {
		t.Fatalf("another state, or %v", err)
	}
	if r := twin.rooms.Get(p.room(0).Code()); len(twin.decoded().Rooms[0].Kicked) != 1 || twin.live.Get(r.Ticket()).Room != r {
		t.Errorf("the room is %+v", r)
	}
}

// A party's rating is halfway between its members' mean and their best. A member with an unknown rating counts as a newcomer.
func TestPartyRating(t *testing.T) {
	s := newWorld(t, nil).State
	for _, c := range []struct {
		ratings []int64
		want    int64
	}{{[]int64{1200}, 1200}, {[]int64{1000, 1400}, 1300}, {[]int64{1500, 0, 0}, 1333}} {
		var purses []*coordpb.Purse
		var players []game.PlayerID
		for i, r := range c.ratings {
			players = append(players, game.PlayerID(i+1))
			if r != 0 {
				purses = append(purses, &coordpb.Purse{Player: uint64(i + 1), Rating: r})
			}
		}
		if got := tickets.PartyRating(players, purses, s.config.DefaultRating()); got != c.want {
			t.Errorf("%v count as %d, want %d", c.ratings, got, c.want)
		}
	}
}

// A player with a much higher rating is paired later. The join command carries the rating.
func TestRatingsMatter(t *testing.T) {
	p := newPeople(t, 5)
	for i, rating := range []int64{1000, 1000, 1900, 1000, 1000} {
		c := join(p.all[i], 1, "bench")
		c.GetJoin().Rating = &rating
		p.one(c)
	}
	made := p.seated()
	if len(made.Tickets) != 4 || p.players.Get(p.all[2].Player).Table != 0 {
		t.Errorf("the table has %v", made.Create.Seats)
	}
}

// Once a maintenance has begun, only testers get tables. Other waiting players lose their tickets and get the reason.
func TestMaintenance(t *testing.T) {
	p := newPeople(t, 6)
	maintain := func(m *coordpb.Maintenance) *Effects {
		return p.do(0, &coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: m}})
	}
	for i := range 2 {
		p.one(join(p.all[i], 1, "bench"))
	}
	tester := uint64(p.all[1].Player)
	if e := maintain(&coordpb.Maintenance{FromUnixMs: 5, Testers: []uint64{tester}}); len(e.lost) != 0 {
		t.Errorf("lost before it begins: %v", e.lost)
	}
	if e := maintain(&coordpb.Maintenance{FromUnixMs: 5, Begun: true, Testers: []uint64{tester}}); len(e.lost) != 1 || e.lost[0].code != wirepb.Code_MAINTENANCE || p.live.Waiting() != 1 {
		t.Errorf("lost %v", e.lost)
	}
	if r := p.one(join(p.all[2], 1, "bench")); r.Code != wirepb.Code_MAINTENANCE {
		t.Errorf("joins: %+v", r)
	}
	p.ask(3, create(plainPlay()), wirepb.Code_OK)
	p.ask(3, start, wirepb.Code_MAINTENANCE)
	if twin, err := Restore(p.bytes()); err != nil || twin.admits(p.all[3].Player) || !twin.admits(p.all[1].Player) {
		t.Errorf("a snapshot forgets it: %v", err)
	}
	maintain(&coordpb.Maintenance{})
	if r := p.one(join(p.all[2], 2, "bench")); r.Code != wirepb.Code_OK {
		t.Errorf("afterwards: %+v", r)
	}
	p.ask(3, start, wirepb.Code_OK)
	p.do(0, matchWith(1))
	made := p.unconfirmed()
	maintain(&coordpb.Maintenance{FromUnixMs: 5, Begun: true})
	if e := p.do(0, created(made[0].ID(), true)); len(e.lost) != 1 || e.lost[0].code != wirepb.Code_MAINTENANCE || p.live.Waiting() != 0 {
		t.Errorf("whose table was refused waits for the next one: %+v", e.lost)
	}
}

func plainPlay() *coordpb.RoomPlay { return playing(4, true) }

// A player that repeatedly abandons rounds to auto-play must wait before queueing with others. Finishing a round resets the count.
func TestAbandoned(t *testing.T) {
	p := newPeople(t, 1)
	q := p.config.Settings().Queues[0]
	q.AbandonAfter, q.AbandonWaitMs, q.BotsAfterMs = 2, 60_000, 1
	number := uint64(0)
	round := func(left bool) {
		t.Helper()
		number++
		if r := p.one(join(p.all[0], number, "standard")); r.Code != wirepb.Code_OK {
			t.Fatalf("round %d: %+v", number, r)
		}
		p.do(1)
		id := p.seated().ID()
		end := ended(id, p.all[0].Player)
		if left {
			end.GetEnded().Abandoned = end.GetEnded().Players
		}
		p.one(end)
	}
	round(true)
	round(false)
	round(true)
	round(true)
	number++
	r := p.one(join(p.all[0], number, "standard"))
	if r.Code != wirepb.Code_BARRED || r.Floor != 60_000 {
		t.Errorf("%+v", r)
	}
	number++
	if r := p.one(join(p.all[0], number, "practice")); r.Code != wirepb.Code_OK {
		t.Errorf("he may not practise: %+v", r)
	}
	p.one(cancel(p.all[0], number+1, r.Ticket))
	p.one(cancel(p.all[0], number+2, p.players.Get(p.all[0].Player).Ticket))
	number += 2
	p.do(60_000)
	round(true)
}

// A backend's placement gives players one ticket and puts them into a room.
func TestPlaced(t *testing.T) {
	p := newPeople(t, 4)
	place := func(want game.Code, players ...int) Result {
		t.Helper()
		m := &coordpb.PlaceTogether{Play: party("bench", ""), Random: 5}
		for _, i := range players {
			m.Players = append(m.Players, uint64(p.all[i].Player))
		}
		r := p.one(&coordpb.Command{Body: &coordpb.Command_Place{Place: m}})
		if r.Code != want {
			t.Fatalf("%v: %+v, want %v", players, r, want)
		}
		return r
	}
	place(wirepb.Code_NOT_FOUND, 0, 0)
	placed := place(wirepb.Code_OK, 0, 1)
	if placed.Ticket == 0 || p.room(1).Code() != placed.Room || p.players.Get(p.all[1].Player).Ticket != placed.Ticket {
		t.Errorf("%+v", placed)
	}
	place(wirepb.Code_IN_ROOM, 1, 2)
	place(wirepb.Code_OK, 2)
	p.one(join(p.all[3], 1, "bench"))
	if made := p.seated(); len(made.Create.Seats) != 4 {
		t.Errorf("the table is %v", made.Create)
	}
}

// A table's seats carry the players' ratings, including those of party members, and a room's host decides about spectators.
func TestTablesSayRatingsAndWatchers(t *testing.T) {
	p := newPeople(t, 4)
	for i, rating := range []int64{1100, 900, 1000, 1050} {
		c := join(p.all[i], 1, "bench")
		c.GetJoin().Rating = &rating
		p.one(c)
	}
	made := p.seated()
	for _, seat := range made.Create.Seats {
		i := slices.IndexFunc(p.all, func(one Result) bool { return uint64(one.Player) == seat.Player })
		if want := []int64{1100, 900, 1000, 1050}[i]; seat.Rating != want {
			t.Errorf("player %d is rated %d, want %d", i, seat.Rating, want)
		}
	}
	p.one(ended(made.ID(), p.all[0].Player, p.all[1].Player, p.all[2].Player, p.all[3].Player))

	for i := range p.all {
		p.numbers[i] = 1
	}
	play := playing(4, true)
	play.WatchS, play.Unwatched = 10, true
	p.ask(0, create(play), wirepb.Code_OK)
	p.ask(0, start, wirepb.Code_OK)
	if c := p.seated().Create; c.WatchS != 10 || !c.Unwatched {
		t.Errorf("the table is %v", c)
	}
}
