package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func carrying(m *coordpb.Carry) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Carry{Carry: m}}
}

// carriedTo returns a cluster that is restored from w's carryover of today, at a later Unix time.
func (w *world) carriedTo(t *testing.T, unixMs uint64, players ...*coordpb.ChallengeParty) *world {
	next, birth := &world{t: t, State: New()}, birthOf("node-1")
	birth.GetBirth().LogMs = w.now + 1000
	next.do(0, birth, tookOver(func(s *coordpb.Settings) { s.Queues = w.Queues(nil) }))
	m := &coordpb.Carry{UnixMs: unixMs, Players: players}
	for _, r := range w.Carryover(today).Records()[1:] {
		m.Records = append(m.Records, r.Message())
	}
	next.expect(carrying(m), ok)
	return next
}

func TestPenaltyRunsOnThroughARestore(t *testing.T) {
	w := newWorld(t, nil)
	p := w.guests(1)[0]
	w.players.Bar(w.players.Get(p.Player), w.now+60_000)
	w.do(10_000)
	for down, want := range map[uint64]game.Code{49_999: wirepb.Code_BARRED, 50_000: ok} {
		next := w.carriedTo(t, today+down)
		next.expect(join(next.one(resume(p.Player)), 1, "bench"), want)
	}
	if w.do(50_000); len(w.Carryover(today).Records()) != 1 {
		t.Error("a penalty that is over is carried")
	}
}

func TestCarriedChallengeHasTheCurrentNames(t *testing.T) {
	w := newMatchWorld(t, nil)
	p := w.guests(2)
	id := w.call(w.sending(p[0], p[1]), ok)
	next := w.carriedTo(t, today, &coordpb.ChallengeParty{Player: uint64(p[0].Player), Name: "replacement"})
	next.lists(p[1], id)
	if seats := next.challenges.Get(id).Seats; seats[0].Name != "replacement" || next.Who(p[0].Player).Name != "replacement" {
		t.Errorf("the seats are %v", seats)
	}
	next.announced(id, "")
}

func TestCarryRefusesWhatDoesNotFit(t *testing.T) {
	newWorldAt(t, versions.Carrying.Level()-1, nil).expect(carrying(&coordpb.Carry{}), wirepb.Code_LEVEL_LOW)
	w := newMatchWorld(t, nil)
	w.expect(carrying(&coordpb.Carry{First: 1}), wirepb.Code_BAD_REQUEST)
	w.do(1000)
	p := w.guests(1)[0]
	id, seats := w.nextID(), []*coordpb.MatchSeat{{Player: uint64(p.Player)}}
	m := &coordpb.Carry{Records: []*coordpb.Carried{{}, {Body: &coordpb.Carried_Challenge{Challenge: &coordpb.Challenge{Id: id}}}}}
	for _, ticket := range []*coordpb.Ticket{
		{Id: id, Player: uint64(p.Player), Seats: seats, Queue: "closed", Mode: "gomoku", Stake: 1, Hands: 1},
		{Id: id, Player: uint64(p.Player), Seats: seats, Queue: "private"},
		{Id: id, Player: uint64(p.Player), Queue: "private", Play: overDays(2, true)},
		{Id: id + 1, Player: uint64(p.Player), Seats: seats, Queue: "private", Play: overDays(2, true)},
	} {
		m.Records = append(m.Records, &coordpb.Carried{Body: &coordpb.Carried_Ticket{Ticket: ticket}})
	}
	w.expect(carrying(m), ok)
	w.holds(p, 0, 0)
	w.lists(p)
}
