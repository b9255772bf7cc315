package state

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const minuteMs, unknownRoom = 60_000, wirepb.Code_ROOM_UNKNOWN

func peopleAt(t testing.TB, level uint32, edit func(*coordpb.Settings)) *people {
	return &people{world: newWorldAt(t, level, edit)}
}

// add logs a guest in from an origin, and returns its index.
func (p *people) add(origin uint64) int {
	p.all, p.numbers = append(p.all, p.one(guestAt(origin))), append(p.numbers, 0)
	return len(p.all) - 1
}

// host has a new guest from an origin create a room for three.
func (p *people) host(origin uint64) (i int, code uint32) {
	p.t.Helper()
	i = p.add(origin)
	p.ask(i, create(playing(3, true)), ok)
	return i, p.room(i).Code()
}

func (p *people) holders(of []int) (all []*coordpb.Holder) {
	for _, i := range of {
		all = append(all, &coordpb.Holder{Player: uint64(p.all[i].Player), Epoch: p.all[i].Epoch})
	}
	return all
}

func (p *people) disconnect(of ...int) {
	p.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{Away: p.holders(of)}}})
}

// timeOut simulates members that stay disconnected for too long, and continues from a snapshot.
func (p *people) timeOut(of ...int) {
	p.t.Helper()
	p.disconnect(of...)
	p.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{Left: p.holders(of)}}})
	p.restart()
}

func (p *people) restart() {
	p.t.Helper()
	twin, err := Restore(p.bytes())
	if err != nil || !bytes.Equal(twin.bytes(), p.bytes()) || twin.Counts() != p.Counts() {
		p.t.Fatalf("the snapshot gives another state, or %v", err)
	}
	p.State = twin
}

// returns logs a player in again, and returns what the login reports.
func (p *people) returns(i int) (*wirepb.RoomLeft, *wirepb.RoundResult) {
	p.all[i], p.numbers[i] = p.one(resume(p.all[i].Player)), 0
	return p.Missed(p.all[i].Player)
}

// abandoned returns the code of a room whose host, from an origin, has been removed.
func (p *people) abandoned(origin uint64) uint32 {
	p.t.Helper()
	i, code := p.host(origin)
	p.timeOut(i)
	return code
}

func (p *people) exist(codes ...uint32) (all []bool) {
	for _, code := range codes {
		all = append(all, p.Invitation(code) != nil)
	}
	return all
}

func TestEmptyRoomWaitsForItsHost(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, code := p.host(1)
	friend, second, third := p.add(2), p.add(3), p.add(4)
	p.timeOut(host)
	p.do(30*minuteMs - 1000)
	if got := p.Invitation(code); got.GetHost() != p.all[host].Name || got.Game != "mahjong" {
		t.Fatalf("the invitation is %v", got)
	}
	p.ask(friend, enter(code), ok)
	p.ask(friend, leave, ok)
	p.ask(friend, enter(code), ok)
	p.ask(second, enter(code), ok)
	p.ask(third, enter(code), wirepb.Code_ROOM_FULL)
	p.ask(friend, publish(true), wirepb.Code_NOT_HOST)
	p.ask(friend, change(playing(4, true)), wirepb.Code_NOT_HOST)
	p.restart()
	if room := p.Room(p.all[friend].Player); room.AbsentHost.GetName() != p.all[host].Name || room.Play.Seats != 3 || p.Invitation(code).Host != p.all[host].Name {
		t.Errorf("the friend sees %v", room)
	}
	if left, _ := p.returns(host); left.GetCode() != code || !left.Host || left.Reason != wirepb.Code_WAS_AWAY || left.Revision == 0 {
		t.Errorf("the host is told %v", left)
	}
	p.ask(host, enter(code), ok)
	p.do(60 * minuteMs)
	if room := p.Room(p.all[friend].Player); room.AbsentHost != nil || len(room.Members) != 3 || room.Members[0].Player != uint64(p.all[host].Player) {
		t.Errorf("after the host's return the room is %v", room)
	}
	if left, _ := p.returns(host); left != nil || p.Counts().EmptyRooms != 0 {
		t.Errorf("the host is still told %v, and there are %+v", left, p.Counts())
	}
}

func TestClaimsExpire(t *testing.T) {
	p := peopleAt(t, newest, nil)
	empty := p.abandoned(1)
	p.do(minuteMs)
	occupied, renewed := p.abandoned(2), p.abandoned(3)
	friend, visitor := p.add(4), p.add(5)
	p.ask(friend, enter(occupied), ok)
	p.do(10 * minuteMs)
	p.ask(visitor, enter(renewed), ok)
	p.timeOut(visitor)
	p.do(19 * minuteMs)
	if got := p.exist(empty, occupied, renewed); !slices.Equal(got, []bool{false, true, true}) {
		t.Errorf("after 30 minutes: %v", got)
	}
	if left, _ := p.returns(0); left.GetReason() != wirepb.Code_WAS_AWAY || left.Code != 0 || left.Host {
		t.Errorf("the host of a closed room is told %v", left)
	}
	if told := p.pushedRooms(p.do(minuteMs), friend); len(told) != 1 || told[0].AbsentHost != nil {
		t.Errorf("the member that stood in is told %v", told)
	}
	if left, _ := p.returns(visitor); left.GetCode() != renewed || left.Host {
		t.Errorf("the visitor is told %v", left)
	}
	p.do(10 * minuteMs)
	if got := p.exist(occupied, renewed); !slices.Equal(got, []bool{true, false}) {
		t.Errorf("30 minutes after the last member: %v", got)
	}
}

func TestOnlyAHostWithoutConnectedMembersKeepsTheRole(t *testing.T) {
	for _, connected := range []bool{false, true} {
		p := peopleAt(t, newest, nil)
		host, code := p.host(1)
		member, other := p.add(2), p.add(3)
		p.ask(member, enter(code), ok)
		p.ask(other, enter(code), ok)
		p.disconnect(host, member)
		p.timeOut(other)
		if connected {
			p.returns(member)
			p.timeOut(host)
		} else {
			p.timeOut(host, member)
		}
		left, _ := p.returns(host)
		p.ask(host, enter(left.GetCode()), ok)
		if hosts := p.room(host).Host() == p.all[host].Player; hosts == connected || left.Host != hosts {
			t.Errorf("with a connected member: %v; the host is told %v, and hosts: %v", connected, left, hosts)
		}
	}
}

func TestLimitsOfEmptyRooms(t *testing.T) {
	p := peopleAt(t, newest, func(s *coordpb.Settings) { s.MaxRooms = 100 })
	host, first := p.host(1)
	p.timeOut(host)
	p.returns(host)
	p.ask(host, create(playing(3, true)), ok)
	second := p.room(host).Code()
	p.timeOut(host)
	if got := p.exist(first, second); !slices.Equal(got, []bool{false, true}) {
		t.Errorf("the rooms of one host: %v", got)
	}
	for name, c := range map[string]struct {
		origin func(int) uint64
		kept   bool
	}{
		"one address": {func(int) uint64 { return originOf(household, 7) }, false},
		"neighbours":  {func(n int) uint64 { return originOf(household, 10+n) }, true},
		"trusted":     {func(int) uint64 { return 0 }, true},
	} {
		var codes []uint32
		for n := range 5 {
			codes = append(codes, p.abandoned(c.origin(n)))
		}
		if got := p.exist(codes...); !slices.Equal(got, []bool{c.kept, true, true, true, true}) {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestNewRoomsEvictFromTheLargestNetwork(t *testing.T) {
	p := peopleAt(t, newest, func(s *coordpb.Settings) { s.MaxRooms = 6 })
	codes := []uint32{p.abandoned(1), p.abandoned(2), p.abandoned(originOf(carrier, 2))}
	for n := range 3 {
		codes = append(codes, p.abandoned(originOf(household, n)))
	}
	for n, evicted := range []int{3, 4, 2, 0, 1, 5} {
		_, code := p.host(originOf(elsewhere, n))
		if gone := p.Invitation(codes[evicted]) == nil || code == codes[evicted]; !gone || p.Counts().Rooms != 6 || p.Counts().EmptyRooms != 5-n {
			t.Fatalf("new room %d leaves %v of the empty ones, in %+v", n, p.exist(codes...), p.Counts())
		}
	}
	p.ask(p.add(3), create(playing(3, true)), wirepb.Code_QUEUE_FULL)
}

func TestExpelledHostKeepsNoRoom(t *testing.T) {
	for name, expel := range map[string]func(id uint64) *coordpb.Command{
		"ban": func(id uint64) *coordpb.Command {
			return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: &coordpb.Revoke{Player: id, LastsMs: minuteMs, BanEndsUnixMs: 1}}}
		},
		"deletion": func(id uint64) *coordpb.Command {
			return &coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{Player: id, Resign: true}}}
		},
	} {
		p := peopleAt(t, newest, nil)
		code := p.abandoned(1)
		p.one(expel(uint64(p.all[0].Player)))
		if got := p.Invitation(code); got != nil {
			t.Errorf("%s: the invitation is %v", name, got)
		}
	}

	p := peopleAt(t, newest, nil)
	host, code := p.host(1)
	p.ask(host, start, ok)
	p.do(0, matchWith(1))
	p.one(revoke(p.all[host], p.all[host].Epoch, 0)) // the room's table is being created, so the host stays
	table := p.unconfirmed()[0].ID()
	p.one(ended(table, p.all[host].Player))
	p.timeOut(host)
	if got := p.Invitation(code); got != nil {
		t.Errorf("after a logout the invitation is %v", got)
	}
}

func TestKickedPlayerIsToldOnReturning(t *testing.T) {
	for _, away := range []bool{false, true} {
		p := peopleAt(t, newest, nil)
		host, code := p.host(1)
		member := p.add(2)
		p.ask(member, enter(code), ok)
		if away {
			p.disconnect(member)
		}
		p.ask(host, kick(p.all[member].Player), ok)
		p.restart()
		if left, _ := p.returns(member); (left.GetReason() == wirepb.Code_KICKED) != away || left.GetCode() != 0 {
			t.Errorf("away: %v; the login says %v", away, left)
		}
		p.one(join(p.all[member], 1, "standard"))
		if left, _ := p.returns(member); left != nil {
			t.Errorf("with a ticket, the login still says %v", left)
		}
	}
}

func TestNobodyIsRemovedDuringTheRound(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, code := p.host(1)
	member, late := p.add(2), p.add(3)
	p.ask(member, enter(code), ok)
	p.ask(member, ready(p.room(host).PlayRevision()), ok)
	p.ask(host, start, ok)
	table := p.seated()
	p.ask(late, enter(code), ok)
	var a Attendance
	a.Begin()
	pass := func(d time.Duration) (members int) {
		for ; d > 0; d -= 10 * time.Second {
			a.Tick(10 * time.Second)
			a.Heard(&linkpb.Present{Here: []*linkpb.Holder{{Epoch: p.all[member].Epoch}}})
			if m, _ := a.Look(p.State, time.Second); m != nil {
				p.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: m}})
			}
		}
		return len(p.room(member).Members())
	}
	pass(10 * time.Minute)
	p.timeOut(host, late) // as a leader may have proposed just before the start
	if n := len(p.room(member).Members()); n != 3 {
		t.Fatalf("%d members are left during the round", n)
	}

	end := ended(table.ID(), p.all[host].Player, p.all[member].Player)
	result := &wirepb.RoundResult{Table: uint64(table.ID()), Totals: []int64{4, -4}}
	for _, i := range []int{member, host} {
		result.Seats = append(result.Seats, &wirepb.SeatInfo{Player: uint64(p.all[i].Player)})
	}
	end.GetEnded().Absent, end.GetEnded().Result = []uint64{uint64(p.all[host].Player)}, result
	p.one(end)
	if soon, later := pass(110*time.Second), pass(20*time.Second); soon != 3 || later != 1 {
		t.Errorf("%d members just under two minutes after the round, and %d just over", soon, later)
	}
	p.restart()
	want := proto.CloneOf(result)
	want.Seat = 1
	if left, got := p.returns(host); left.GetCode() != code || !proto.Equal(got, want) {
		t.Errorf("the host is told %v and %v", left, got)
	}
	if _, got := p.returns(member); got != nil {
		t.Errorf("the player that saw the end is told %v", got)
	}
	p.ask(host, create(plainPlay()), ok)
	if _, got := p.returns(host); got == nil {
		t.Error("a new room has replaced the result")
	}
	p.ask(host, start, ok)
	if _, got := p.returns(host); got != nil {
		t.Errorf("with a new ticket the host is told %v", got)
	}
}

// Below level 14 a replica must decide as release 0.6.0 does. A room from before the upgrade is kept afterwards.
func TestAbsenceAcrossTheUpgrade(t *testing.T) {
	p := peopleAt(t, uint32(versions.OpenRooms)-1, nil)
	playing, code := p.host(1)
	p.ask(playing, start, ok)
	p.seated()
	p.timeOut(playing)
	if left, _ := p.returns(playing); left != nil || p.Invitation(code) != nil {
		t.Errorf("at level 13 the login says %v, and the invitation is %v", left, p.Invitation(code))
	}
	host, code := p.host(2)
	snapshot := p.decoded()
	snapshot.Members.Level = uint32(versions.OpenRooms)
	data, err := proto.Marshal(snapshot)
	if err == nil {
		p.State, err = Restore(data)
	}
	if err != nil {
		t.Fatal(err)
	}
	p.timeOut(host)
	p.ask(playing, enter(code), ok)
}

func TestDamagedRoomsAreRefused(t *testing.T) {
	p := peopleAt(t, newest, nil)
	p.abandoned(1)
	p.abandoned(2)
	member, _ := p.host(3)
	for name, damage := range map[string]func(a, b, occupied *coordpb.Room){
		"no claim":            func(a, _, _ *coordpb.Room) { a.Claim = nil },
		"no player":           func(a, _, _ *coordpb.Room) { a.Claim.Player = 0 },
		"two claims":          func(a, b, _ *coordpb.Room) { a.Claim.Player = b.Claim.Player },
		"a member's claim":    func(_, _, r *coordpb.Room) { r.Claim = &coordpb.RoomClaim{Player: uint64(p.all[member].Player)} },
		"a later room's id":   func(a, b, _ *coordpb.Room) { a.RenewedCode = b.Code },
		"an earlier one's id": func(a, b, _ *coordpb.Room) { b.RenewedCode = a.Code },
		"one code twice":      func(a, b, _ *coordpb.Room) { a.RenewedCode, b.RenewedCode = 77, 77 },
	} {
		snapshot := p.decoded()
		all := slices.SortedStableFunc(slices.Values(snapshot.Rooms), func(a, b *coordpb.Room) int { return len(a.Members) - len(b.Members) })
		damage(all[0], all[1], all[2])
		data, _ := proto.Marshal(snapshot)
		if _, err := Restore(data); err == nil {
			t.Errorf("%s: the snapshot is accepted", name)
		}
	}
}

// An open table may run for days, so it keeps only the members that have a chair.
func TestOpenTableKeepsItsPlayersInTheRoom(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, visitor := p.add(1), p.add(2)
	play := playing(3, false)
	play.Open = true
	p.ask(host, withOpenTables(create(play)), ok)
	code := p.room(host).Code()
	p.ask(host, publish(true), ok)
	p.ask(host, start, ok)
	table := p.seated()
	if listed := p.listed(); len(listed) != 1 {
		t.Errorf("with a free chair the list is %v", listed)
	}
	p.ask(visitor, withOpenTables(p.join(code)), ok)
	p.one(created(p.unconfirmed()[0].ID(), true)) // the shard refuses the arrival
	p.timeOut(host, visitor)
	if got := p.room(host).Players(); !slices.Equal(got, []game.PlayerID{p.all[host].Player}) {
		t.Errorf("the members at table %v are %v", table.ID(), got)
	}
}

func withOpenTables(what func(*coordpb.RoomAct)) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) {
		what(a)
		a.OpenTables = true
	}
}

func TestStandInCannotReplaceTheHostsSettings(t *testing.T) {
	for level, want := range map[uint32]game.Code{versions.OpenRooms.Level(): ok, newest: wirepb.Code_NOT_HOST} {
		p := peopleAt(t, level, nil)
		host, code := p.host(1)
		friend := p.add(2)
		p.timeOut(host)
		p.ask(friend, enter(code), ok)
		p.ask(friend, change(playing(2, true)), want)
		if want == ok {
			p.ask(friend, change(playing(1, true)), wirepb.Code_ROOM_FULL) // the host would have no seat
		}
		p.returns(host)
		p.ask(host, enter(code), ok)
		if seats := p.room(host).Play().Seats; want != ok && seats != 3 {
			t.Errorf("the host returns to %d seats", seats)
		}
		p.ask(host, change(playing(4, true)), ok)
	}
}
