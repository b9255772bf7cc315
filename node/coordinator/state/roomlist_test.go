package state

import (
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const roomGone, roomFull = wirepb.Code_ROOM_GONE, wirepb.Code_ROOM_FULL

func publish(listed bool) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Publish{Publish: listed} }
}

// byCode enters a room by its code. avoids are the indexes of the guests with whom the leader's lookup has found a block.
func (p *people) byCode(code uint32, avoids ...int) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) {
		enter(code)(a)
		for _, id := range p.Strangers(game.PlayerID(a.Player), code) {
			a.Checked = append(a.Checked, uint64(id))
		}
		for _, i := range avoids {
			a.Avoids = append(a.Avoids, uint64(p.all[i].Player))
		}
	}
}

// join is like byCode, but enters through the public room list.
func (p *people) join(code uint32, avoids ...int) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) {
		p.byCode(code, avoids...)(a)
		a.Listed = true
	}
}

func (p *people) listed() (codes []uint32) {
	for _, r := range p.OpenRooms() {
		codes = append(codes, r.Code)
	}
	return codes
}

// The list shows a room exactly while a join from the list succeeds.
func TestListAndJoinAgree(t *testing.T) {
	const host, member, stranger = 0, 1, 2
	for name, c := range map[string]struct {
		then func(p *people, code uint32)
		want game.Code
	}{
		"open":       {func(*people, uint32) {}, ok},
		"full":       {func(p *people, code uint32) { p.ask(p.add(9), p.join(code), ok) }, roomFull},
		"unlisted":   {func(p *people, _ uint32) { p.ask(host, publish(false), ok) }, roomGone},
		"closed":     {func(p *people, _ uint32) { p.ask(host, leave, ok); p.ask(member, leave, ok) }, roomGone},
		"new host":   {func(p *people, _ uint32) { p.ask(host, leave, ok) }, ok},
		"host away":  {func(p *people, _ uint32) { p.disconnect(host) }, roomGone},
		"other away": {func(p *people, _ uint32) { p.disconnect(member) }, ok},
		"empty":      {func(p *people, _ uint32) { p.timeOut(host, member) }, roomGone},
		"host back":  {func(p *people, code uint32) { p.timeOut(host, member); p.ask(host, p.byCode(code), ok) }, ok},
		"stand-in":   {func(p *people, code uint32) { p.timeOut(host, member); p.ask(member, p.byCode(code), ok) }, roomGone},
		"starting":   {func(p *people, _ uint32) { p.ask(host, start, ok) }, roomGone},
		"playing":    {func(p *people, _ uint32) { p.ask(host, start, ok); p.seated() }, roomGone},
		"played": {func(p *people, _ uint32) {
			p.ask(host, start, ok)
			p.one(ended(p.seated().ID(), p.all[host].Player, p.all[member].Player))
		}, ok},
	} {
		t.Run(name, func(t *testing.T) {
			p := peopleAt(t, newest, nil)
			_, code := p.host(1)
			p.add(2)
			p.add(3)
			p.ask(member, p.join(code), roomGone) // rooms are private by default
			p.ask(member, enter(code), ok)
			p.ask(member, ready(p.room(host).PlayRevision()), ok)
			p.ask(member, publish(true), wirepb.Code_NOT_HOST)
			p.ask(host, publish(true), ok)
			c.then(p, code)
			p.restart()
			if shown := slices.Contains(p.listed(), code); shown != (c.want == ok) {
				t.Errorf("the list is %v", p.OpenRooms())
			}
			p.ask(stranger, p.join(code), c.want)
		})
	}
}

func TestListedRoomRefusesAtTheJoin(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, code := p.host(1)
	blocked, kicked, barred := p.add(2), p.add(3), p.add(4)
	p.ask(host, publish(true), ok)
	if r := p.OpenRooms()[0]; r.Host.Name != p.all[host].Name || r.Taken != 1 || r.Play.Seats != 3 || !p.Room(p.all[host].Player).Listed {
		t.Errorf("the list shows %v", r)
	}
	p.ask(blocked, p.join(code, host), roomGone)
	p.ask(blocked, p.byCode(code, host), unknownRoom)
	p.ask(blocked, enter(code), wirepb.Code_BUSY) // the command lacks the leader's lookup of blocks
	p.ask(kicked, p.join(code), ok)
	p.ask(host, kick(p.all[kicked].Player), ok)
	p.ask(kicked, p.join(code), roomGone)
	quitter := p.players.Get(p.all[barred].Player)
	p.players.Judge(quitter, &coordpb.Queue{AbandonAfter: 1, AbandonWaitMs: minuteMs}, &coordpb.Ended{Abandoned: []uint64{uint64(quitter.ID)}})
	p.ask(barred, p.byCode(code), wirepb.Code_BARRED)
	p.do(minuteMs - 20)
	p.ask(barred, p.join(code), ok)
}

func TestListedRoomIsUnrated(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, _ := p.host(1)
	p.ask(host, change(party("standard", "")), ok)
	p.ask(host, publish(true), wirepb.Code_RULES_INVALID)
	p.ask(host, change(plainPlay()), ok)
	p.ask(host, publish(true), ok)
	p.ask(host, change(party("standard", "")), wirepb.Code_RULES_INVALID)
	if r := p.one(roomAct(p.all[host], p.numbers[host]+1, publish(true))); r.Code != ok {
		t.Fatal(r.Code)
	}
	if r := p.one(roomAct(p.all[host], p.numbers[host]+1, publish(false))); r.Code != wirepb.Code_NUMBER_REUSED {
		t.Errorf("the opposite under the same number gets %v", r.Code)
	}
}

func TestUnlistingRenewsTheCode(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, first := p.host(1)
	stranger, friend := p.add(2), p.add(3)
	p.ask(host, publish(false), ok)
	p.ask(host, publish(true), ok)
	p.ask(stranger, p.join(first), ok) // the first code still works: unlisting a room that was not listed has not changed it
	p.timeOut(stranger)
	p.ask(host, start, ok)
	table := p.seated().ID()
	codes := []uint32{first}
	for range 2 {
		p.ask(host, publish(true), ok)
		told := p.pushedRooms(p.ask(host, publish(false), ok), host)
		if len(told) != 1 || told[0].Listed || slices.Contains(codes, told[0].Code) {
			t.Fatalf("after the codes %v the host is told %v", codes, told)
		}
		codes = append(codes, told[0].Code)
	}
	for range 2 {
		if got := p.exist(codes...); !slices.Equal(got, []bool{false, false, true}) {
			t.Errorf("the codes work: %v", got)
		}
		p.restart()
	}
	if left, _ := p.returns(stranger); left == nil || left.Code != 0 {
		t.Errorf("the stranger is told %v", left)
	}
	p.ask(stranger, enter(first), unknownRoom)
	p.ask(friend, enter(codes[2]), ok)

	p.one(ended(table, p.all[host].Player))
	p.ask(host, rematch(table), ok)
	p.returns(host)
	current := &linkpb.Holder{Epoch: p.all[host].Epoch, Room: p.all[host].Room, Revision: p.room(host).Revision()}
	if news := p.News(&linkpb.Present{Here: []*linkpb.Holder{current}}); current.Room != codes[2] || len(news.Rooms) != 0 {
		t.Errorf("the login names room %d, and its gateway is told %v", current.Room, news)
	}
	other := p.add(4)
	p.one(roomAct(p.all[other], 1, func(a *coordpb.RoomAct) { create(plainPlay())(a); a.Random = uint64(codes[2] - 1) }))
	if p.room(other).Code() == codes[2] {
		t.Error("two rooms have one code")
	}
	p.ask(host, leave, ok)
	p.ask(friend, leave, ok)
	p.ask(friend, enter(codes[2]), unknownRoom)
}

func TestRematchDoesNotRevealARenewedCode(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, code := p.host(1)
	stranger, friend := p.add(2), p.add(3)
	p.ask(host, publish(true), ok)
	for _, i := range []int{stranger, friend} {
		p.ask(i, p.join(code), ok)
		p.ask(i, ready(p.room(host).PlayRevision()), ok)
	}
	p.ask(host, start, ok)
	table := p.seated().ID()
	p.one(ended(table, p.all[host].Player, p.all[stranger].Player, p.all[friend].Player))
	p.ask(stranger, leave, ok)
	p.ask(host, publish(false), ok)
	p.timeOut(friend)
	if offers := p.ask(host, rematch(table), ok).offers; len(offers[0].to) != 1 {
		t.Errorf("%d players get the offer, want only the friend", len(offers[0].to))
	}
	p.ask(stranger, rematch(table), wirepb.Code_NOT_FOUND)
	p.returns(friend)
	p.ask(friend, rematch(table), ok)
}

func TestOneNetworkCannotFillTheList(t *testing.T) {
	p := peopleAt(t, newest, func(s *coordpb.Settings) { s.MaxRooms = 2000 })
	list := func(origin uint64, want game.Code) (host int, code uint32) {
		t.Helper()
		host, code = p.host(origin)
		p.ask(host, publish(true), want)
		return host, code
	}
	for range 4 {
		list(1, ok)
	}
	p.restart()
	waiting, _ := list(1, wirepb.Code_ROOM_LIST_FULL)
	p.ask(0, leave, ok)
	p.ask(waiting, publish(true), ok)
	for n := range 64 {
		list(originOf(household, n), ok)
	}
	list(originOf(household, 64), wirepb.Code_ROOM_LIST_FULL)
	for n := range 30 {
		list(originOf(carrier, 2+n), ok)
	}
	for range maxOpenRooms {
		list(0, ok)
	}
	_, newest := list(2, ok)
	if listed := p.listed(); slices.Index(listed, newest) != 3 || listed[0] != p.room(1).Code() || len(listed) != maxOpenRooms {
		t.Errorf("the fourth network's room is at %d of %d", slices.Index(listed, newest), len(listed))
	}
	if got, want := p.Counts().ListedRooms, 4+64+30+maxOpenRooms+1; got != want {
		t.Errorf("%d rooms are listed, want %d", got, want)
	}
}
