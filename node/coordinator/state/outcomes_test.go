package state

import (
	"fmt"
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// findsEnded checks a player's ended challenges, each as an id, an outcome and the player that has caused it.
func (w *world) findsEnded(p Result, want ...any) {
	w.t.Helper()
	var got []any
	for _, c := range w.PlayerMatches(p.Player, today).EndedChallenges {
		got = append(got, c.Id, c.Outcome, game.PlayerID(c.EndedBy))
	}
	if fmt.Sprintln(got...) != fmt.Sprintln(want...) {
		w.t.Fatalf("player %d finds %v, want %v", p.Player, got, want)
	}
}

func blocking(p, other Result) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Block{Block: &coordpb.Block{Player: uint64(p.Player), Other: uint64(other.Player), UnixMs: today}}}
}

const noPlayer = game.PlayerID(0)

func TestOutcomesWaitForTheirPlayers(t *testing.T) {
	w := newMatchWorld(t, nil)
	p := w.guests(4)
	declined, expired := w.call(w.sending(p[0], p[1], p[2], p[3]), ok), w.call(w.sending(p[0], p[1]), ok)
	w.call(w.answering(p[0], w.call(w.sending(p[0], p[1]), ok), withdraw), ok)
	w.call(w.answering(p[2], declined, accept), ok)
	w.call(w.answering(p[1], declined, decline), ok)
	w.call(w.answering(p[0], expired, coordpb.ChallengeAct_DISMISS), ok) // no effect: the challenge is still waiting
	w.expect(upkeepAt(today+28*dayMs-1, 0), ok)
	w.findsEnded(p[0], expired, "EXPIRED", noPlayer, declined, "DECLINED", p[1].Player)
	w.findsEnded(p[1], expired, "EXPIRED", noPlayer)
	w.findsEnded(p[3])
	w.call(w.answering(p[0], declined, coordpb.ChallengeAct_DISMISS), ok)
	w.findsEnded(p[0], expired, "EXPIRED", noPlayer)
	w.findsEnded(p[2], declined, "DECLINED", p[1].Player)
	w.expect(upkeepAt(today+28*dayMs, 0), ok)
	w.findsEnded(p[0])
	w.findsEnded(p[2])
}

func TestListedOutcomesCountAsUnansweredForADay(t *testing.T) {
	w := newMatchWorld(t, nil)
	p := w.guests(2)
	for day := range uint64(4) {
		at := func(a *coordpb.ChallengeAct) { a.UnixMs += day * dayMs }
		for range maxUnanswered {
			w.one(w.answering(p[1], w.one(w.sending(p[0], p[1]).with(at).command()).Ticket, decline).with(at).command())
		}
		w.call(w.sending(p[0], p[1]).with(at), full)
	}
	if n := len(w.PlayerMatches(p[0].Player, today).EndedChallenges); n != game.MaxMatches {
		t.Errorf("%d outcomes are listed", n)
	}
}

func TestBlockAppliesToWaitingChallenges(t *testing.T) {
	w := newMatchWorld(t, nil)
	all := w.guests(3)
	ann, pest, other := all[0], all[1], all[2]
	old := w.call(w.sending(ann, pest), ok)
	w.call(w.answering(pest, old, decline), ok)
	received, unrelated := w.call(w.sending(pest, ann), ok), w.call(w.sending(other, ann), ok)
	own, shared := w.call(w.sending(ann, byLink, byLink), ok), w.call(w.sending(other, byLink, byLink, byLink), ok)
	for _, a := range []struct {
		p  Result
		id uint64
	}{{pest, own}, {pest, shared}, {ann, shared}} {
		w.call(w.answering(a.p, a.id, accept), ok)
	}
	before := w.ShowChallenge(received, pest.Player).String()
	w.expect(blocking(ann, pest), ok)
	w.lists(ann, unrelated)
	w.findsEnded(ann)
	w.lists(pest, shared, received)
	w.findsEnded(pest, own, "WITHDRAWN", ann.Player)
	if after := w.ShowChallenge(received, pest.Player).String(); after != before {
		t.Errorf("the blocked player sees %s, and before %s", after, before)
	}
	w.call(w.answering(other, own, accept), gone)
	w.call(w.answering(ann, received, accept), gone)
	news := challengeNews(w.expect(upkeepAt(today+14*dayMs, 0), ok))
	w.findsEnded(ann, unrelated, "EXPIRED", noPlayer)
	if toAnn := slices.DeleteFunc(news, func(n string) bool { return n != fmt.Sprint(ann.Player, " EXPIRED") }); len(toAnn) != 1 {
		t.Errorf("notices: %v", toAnn)
	}
}

func TestRefusedRematchLeavesAHiddenOffer(t *testing.T) {
	w := newMatchWorld(t, nil)
	p := w.guests(2)
	ofMatch := func(a *coordpb.ChallengeAct) { a.Send.Rematch = 71 }
	offer := w.call(w.sending(p[0], p[1]).with(ofMatch), ok)
	w.expect(blocking(p[1], p[0]), ok)
	crossing := w.sending(p[1], p[0]).with(ofMatch).relating(func(other *coordpb.ChallengeParty) { other.Blocked = true })
	if news := challengeNews(w.expect(crossing.command(), gone)); news != nil {
		t.Errorf("notices: %v", news)
	}
	w.lists(p[0], offer)
}

func TestBlockKeepsRematchesApart(t *testing.T) {
	for _, private := range []bool{false, true} {
		d := duel{newPeople(t, 2)}
		var table game.TableID
		second := ok
		if private {
			d.ask(0, create(&coordpb.RoomPlay{Game: "gomoku", Seats: 2, Hands: 1}), ok)
			d.ask(1, enter(d.room(0).Code()), ok)
			table, second = game.TableID(d.again(1).Table), wirepb.Code_NOT_FOUND
			d.ask(1, leave, ok)
		} else {
			d.joins(0)
			d.joins(1)
			table = game.TableID(d.round(1, nil).Table)
		}
		for i, want := range []game.Code{ok, second} {
			others := d.RematchPlayers(d.all[i].Player, table)
			avoiding := func(a *coordpb.RoomAct) { rematch(table)(a); a.Avoids = []uint64{uint64(others[0])} }
			if got := d.offered(d.ask(i, avoiding, want)); got != nil {
				t.Errorf("private %v: guests %v get an offer", private, got)
			}
		}
		if d.room(0) == d.room(1) {
			t.Errorf("private %v: both are in one room", private)
		}
	}
}

func TestOperatorWithdrawsChallenges(t *testing.T) {
	w := newMatchWorld(t, nil)
	var p []Result
	var ids []uint64
	for _, from := range []uint64{originOf(household, 1), originOf(household, 2), 7, 7, 8} {
		p = append(p, w.one(guestAt(from)))
		ids = append(ids, w.call(w.sending(p[len(p)-1], byLink), ok))
	}
	all, site := w.ListChallenges(nil), origin.Site(originOf(household, 3))
	if n := all.Networks; all.Total != 5 || all.Challenges[0].Id != ids[4] || all.Challenges[0].Link != "" || len(n) != 3 || n[1].Network != site || n[1].Challenges != 2 {
		t.Fatalf("the list is %v", all)
	}
	for _, c := range []struct {
		filter *linkpb.ChallengeFilter
		want   uint32
	}{{&linkpb.ChallengeFilter{Network: site}, 2}, {&linkpb.ChallengeFilter{Id: ids[4], Network: 7}, 0}, {&linkpb.ChallengeFilter{Id: ids[4]}, 1}, {&linkpb.ChallengeFilter{Challenger: uint64(p[2].Player)}, 1}} {
		order := &coordpb.Command{Body: &coordpb.Command_WithdrawChallenges{WithdrawChallenges: &coordpb.WithdrawChallenges{Filter: c.filter, UnixMs: today}}}
		if got := w.expect(order, ok).Results[0].Withdrawn(); got != c.want {
			t.Errorf("%v withdraws %d, want %d", c.filter, got, c.want)
		}
	}
	w.lists(p[3], ids[3])
	w.findsEnded(p[0], ids[0], "WITHDRAWN", noPlayer)
	w.announced(ids[0], "WAITING WITHDRAWN")
}
