package state

import (
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func createParty() func(*coordpb.RoomAct) { return create(&coordpb.RoomPlay{Queue: "bench"}) }

// Friends 0 and 1 accept each other's invitations, with or without company in their parties.
func TestCrossedInvitations(t *testing.T) {
	for _, company := range []bool{false, true} {
		p := newPeople(t, 4)
		p.ask(0, createParty(), wirepb.Code_OK)
		p.ask(1, createParty(), wirepb.Code_OK)
		first, second := p.room(0).Code(), p.room(1).Code()
		if company {
			p.ask(2, enter(first), wirepb.Code_OK)
			p.ask(3, enter(second), wirepb.Code_OK)
		}
		p.ask(0, enter(second), wirepb.Code_OK)
		p.restart()
		p.ask(1, enter(first), wirepb.Code_OK)
		if a, b := p.room(0).Code(), p.room(1).Code(); a != second || b != second {
			t.Fatalf("company %v: the friends are in rooms %d and %d, want %d", company, a, b, second)
		}

		p.do(10_000)
		p.ask(1, enter(first), wirepb.Code_OK)
		if moved := p.room(1).Code() == first; moved != company {
			t.Errorf("company %v: a later entry moves the player: %v", company, moved)
		}
	}
}

// A switch ends the ticket of the old party or of the single player. A refused one changes nothing.
func TestSwitchIsOneStep(t *testing.T) {
	const mover, mate, host, other = 0, 1, 2, 3
	for name, c := range map[string]struct {
		prepare func(p *people, code uint32)
		offset  uint32
		want    game.Code
	}{
		"free":       {want: wirepb.Code_OK},
		"wrong code": {offset: 500, want: wirepb.Code_ROOM_UNKNOWN},
		"closed":     {prepare: func(p *people, _ uint32) { p.ask(host, leave, wirepb.Code_OK) }, want: wirepb.Code_ROOM_UNKNOWN},
		"full":       {prepare: func(p *people, code uint32) { p.ask(other, enter(code), wirepb.Code_OK) }, want: wirepb.Code_ROOM_FULL},
		"starting":   {prepare: func(p *people, _ uint32) { p.ask(host, start, wirepb.Code_OK) }, want: wirepb.Code_ROOM_FULL},
		"kicked": {prepare: func(p *people, code uint32) {
			p.ask(mover, enter(code), wirepb.Code_OK)
			p.ask(host, kick(p.all[mover].Player), wirepb.Code_OK)
		}, want: wirepb.Code_KICKED},
	} {
		for _, from := range []string{"party", "queue"} {
			t.Run(name+" from a "+from, func(t *testing.T) {
				p := newPeople(t, 4)
				p.ask(host, create(playing(2, true)), wirepb.Code_OK)
				code := p.room(host).Code()
				if c.prepare != nil {
					c.prepare(p, code)
				}
				p.numbers[mover] += 10 // the number also chooses the party's code, which must not be that of the closed room
				if from == "party" {
					p.ask(mover, createParty(), wirepb.Code_OK)
					p.ask(mate, enter(p.room(mover).Code()), wirepb.Code_OK)
					p.ask(mate, ready(p.room(mover).PlayRevision()), wirepb.Code_OK)
					p.ask(mover, start, wirepb.Code_OK)
				} else {
					p.one(join(p.all[mover], p.numbers[mover], "bench"))
				}
				id := p.all[mover].Player
				old, ticket := p.room(mover), p.players.Get(id).Ticket
				if ticket == 0 {
					t.Fatal("the player has no ticket")
				}

				e := p.ask(mover, enter(code+c.offset), c.want)
				held := p.players.Get(id).Ticket
				if c.want != wirepb.Code_OK {
					if p.room(mover) != old || held != ticket || len(p.Pushes(e)) != 0 {
						t.Fatalf("after the refusal: room %d, ticket %d, pushes %v", p.room(mover).Code(), held, p.Pushes(e))
					}
					return
				}
				if p.room(mover).Code() != code || held != 0 || p.live.Get(ticket) != nil {
					t.Fatalf("after the switch: room %d, ticket %d", p.room(mover).Code(), held)
				}
				if from == "party" {
					left := p.players.Get(p.all[mate].Player)
					if !slices.Equal(old.Players(), []game.PlayerID{left.ID}) || left.Lost.Code != wirepb.Code_PARTY_ENDED {
						t.Errorf("the old party has %v, who lost the ticket with %v", old.Players(), left.Lost.Code)
					}
				}
			})
		}
	}
}

// While the shard creates a room's table, its members stay.
func TestNoSwitchOnceMatched(t *testing.T) {
	p := newPeople(t, 2)
	p.ask(0, create(playing(4, true)), wirepb.Code_OK)
	p.ask(1, create(playing(4, true)), wirepb.Code_OK)
	old := p.room(0)
	p.ask(0, start, wirepb.Code_OK)
	p.do(0, matchWith(1))
	p.ask(0, enter(p.room(1).Code()), wirepb.Code_ALREADY_QUEUED)
	if p.room(0) != old {
		t.Error("the player has left the room")
	}
}

// The log of a release without switches replays as it was played.
func TestNoSwitchBeforeItsLevel(t *testing.T) {
	p := peopleAt(t, versions.RoomSwitches.Level()-1, nil)
	a, first := p.host(0)
	b, second := p.host(0)
	p.ask(a, enter(second), wirepb.Code_IN_ROOM)
	p.ask(b, leave, wirepb.Code_OK)
	p.ask(b, enter(first), wirepb.Code_OK)
	p.ask(a, kick(p.all[b].Player), wirepb.Code_OK)
	p.ask(b, enter(first), wirepb.Code_ROOM_UNKNOWN)
	p.one(join(p.all[b], 50, "bench"))
	p.numbers[b] = 50
	p.ask(b, enter(first), wirepb.Code_ALREADY_QUEUED)
}

// A block looks like a closed room, and the player keeps the old one.
func TestBlockedSwitch(t *testing.T) {
	p := peopleAt(t, newest, nil)
	host, code := p.host(0)
	mover, own := p.host(0)
	p.ask(host, publish(true), wirepb.Code_OK)
	p.ask(mover, p.byCode(code, host), wirepb.Code_ROOM_UNKNOWN)
	if p.room(mover).Code() != own {
		t.Error("the player has left the room")
	}
}
