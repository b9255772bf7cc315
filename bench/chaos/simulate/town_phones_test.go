package simulate

import (
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// browse joins a listed room, if there is one. A block with its host must keep the person out.
func (p *person) browse() {
	t, page := p.t, &wirepb.RoomListReply{}
	p.device.engine.Repeat(wirepb.MethodRoomList, 0, nil, page, p.waitFor("list rooms", func(err error) {
		if err != nil || len(page.Rooms) == 0 {
			return
		}
		room := page.Rooms[t.rand.IntN(len(page.Rooms))]
		p.askRoom(&wirepb.RoomEnterRequest{Code: room.Code, Listed: true}, func(err error) {
			if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_ROOM_UNKNOWN {
				t.violate(findsRoom, "player %d joins room %d from the list, and is told to check the code", p.id, room.Code)
			}
			t.reach(string(joinedTooLate), err != nil)
			if err == nil {
				t.note(joinedListed)
				p.checkCompany()
			}
		})
	}))
}

// checkCompany checks that no member that was in the person's room first has blocked the person.
func (p *person) checkCompany() {
	for _, m := range p.device.engine.Room().GetMembers() {
		if p.t.hasBlocked(m.Player, uint64(p.id), p.t.now-handWithin) {
			p.t.violate(blockHolds, "player %d has blocked player %d, who joins from the list", m.Player, p.id)
		}
	}
}

// newPhone adds a person that does only what the scenario asks for.
func (t *town) newPhone() *person {
	p := t.newPerson(fmt.Sprintf("203.0.113.%d", len(t.people)%250+1))
	p.errand = func() {}
	t.people = append(t.people, p)
	return p
}

// does has a person come online and do one thing, and returns its error.
func (t *town) does(p *person, do func(answer func(error))) error {
	err, answered := error(game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "no answer in a minute")), false
	p.errand = func() {
		p.errand = func() {}
		do(func(got error) { err, answered = got, true })
	}
	t.visit(func() bool { return answered }, time.Minute, p)
	return err
}

// asks has a person come online and send a room command, which must succeed.
func (t *town) asks(p *person, request proto.Message, of property) bool {
	err := t.does(p, func(answer func(error)) { p.askRoom(request, answer) })
	if err != nil {
		t.violate(of, "player %d: %v: %v", p.id, shown{request}, err)
	}
	return err == nil
}

// vanish closes all connections for a while, as phones do when their owners switch to another app. Unlike in town.night, the
// coordinator's replicated clock keeps advancing.
func (t *town) vanish(d time.Duration) {
	t.night(0)
	leader := t.groups[0].leader()
	if leader == nil {
		return // t.night has already reported the failure
	}
	leader.stepper.polls = false
	t.night(d)
	leader.stepper.polls, t.awake = true, true
}

// phones has a host invite a friend, and then play with a stranger. Their phones vanish for minutes in between.
func (t *town) phones() {
	host, friend, stranger := t.newPhone(), t.newPhone(), t.newPhone()
	t.awake = true
	if t.invite(host, friend) && t.meetStranger(host, stranger) {
		t.vanishInRound(host, stranger)
	}
	t.night(time.Second)
}

func (t *town) invite(host, friend *person) bool {
	play := &wirepb.RoomPlay{Game: "duel", Hands: 16, Seats: 2, TurnMs: new(uint32(150_000))}
	if !t.asks(host, &wirepb.RoomCreateRequest{Play: play}, invitationLasts) {
		return false
	}
	code := host.device.engine.Room().GetCode()
	t.vanish(t.between(130*time.Second, 5*time.Minute))
	if !t.asks(friend, &wirepb.RoomEnterRequest{Code: code}, invitationLasts) {
		return false
	}
	t.visit(host.online, time.Minute, host)
	if left, _ := host.device.engine.Missed(); left.GetCode() != code || !left.GetHost() {
		t.violate(seesRoomNews, "the host of room %d returns, and the login says %v", code, left)
	}
	if !t.asks(host, &wirepb.RoomEnterRequest{Code: code}, invitationLasts) {
		return false
	}
	if room := host.device.engine.Room(); room.Members[0].Player != uint64(host.id) || room.Play.GetTurnMs() != play.GetTurnMs() {
		t.violate(invitationLasts, "the host returns to %v", room)
	}
	return t.asks(friend, &wirepb.RoomLeaveRequest{}, guarantees)
}

// meetStranger has a stranger find the host's room in the list, and starts their round.
func (t *town) meetStranger(host, stranger *person) bool {
	if !t.asks(host, &wirepb.RoomPublishRequest{Listed: true}, findsRoom) {
		return false
	}
	stranger.errand = func() {
		if stranger.device.engine.Room() == nil {
			stranger.browse()
		}
	}
	joined := func() bool { return stranger.device.engine.Room() != nil }
	if !t.visit(joined, time.Minute, stranger) {
		t.violate(findsRoom, "player %d does not find the room of player %d", stranger.id, host.id)
		return false
	}
	if !t.asks(stranger, &wirepb.RoomReadyRequest{PlayRevision: stranger.device.engine.Room().PlayRevision}, findsRoom) {
		return false
	}
	host.errand = func() { // retry the start: a killed process may end the room's ticket, or make one of its members count as away
		if host.device.engine.Ticket() == 0 && host.stay == nil {
			host.askRoom(&wirepb.RoomStartRequest{}, nil)
		}
	}
	playing := t.visit(func() bool { return host.playsWith(stranger) }, handWithin, host, stranger)
	host.errand = func() {}
	return playing
}

// vanishInRound has both players return during their round, soon after it, or long after it. Auto-play needs two minutes for its 16 hands.
func (t *town) vanishInRound(players ...*person) {
	table, code := players[0].stay.table.ID(), players[0].device.engine.Room().GetCode()
	away := t.between(130*time.Second, 8*time.Minute)
	t.vanish(away)
	t.awake = false
	for _, p := range players {
		t.visit(p.online, time.Minute, p)
		e := p.device.engine
		left, result := e.Missed()
		t.reach(string(returnedToResult), result != nil)
		t.reach(string(returnedOutside), left != nil)
		switch {
		case left != nil && away < 3*time.Minute:
			t.violate(staysInRound, "player %d is out of room %d after %v, of which its round took two minutes", p.id, code, away)
		case left != nil && left.Code != code:
			t.violate(seesRoomNews, "player %d is out of room %d, and the login says %v", p.id, code, left)
		case e.Bound() != table && (result.GetTable() != uint64(table) || result.Seats[result.Seat].Player != uint64(p.id)):
			t.violate(seesRoomNews, "the round of player %d at table %v has ended, and the login says %v", p.id, table, result)
		}
	}
}
