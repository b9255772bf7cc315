package table_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

var closes = &linkpb.Forfeit{Closes: true}

func TestNewcomerWatchesAndThenTakesABotsChair(t *testing.T) {
	l := newLounge(t, chairs(3, 3), 1)
	show, err := table.NewShow(l.table)
	if err != nil || !slices.Equal(l.table.Players(), []game.PlayerID{1, 0, 0}) {
		t.Fatalf("the players are %v, %v", l.table.Players(), err)
	}
	if reply := l.join(2); !reply.Watching || l.guests[2].snapshot.Seating.Seat != nil || len(l.guests[2].snapshot.Game) == 0 {
		t.Fatalf("the newcomer gets %v and %v", reply, l.guests[2].snapshot)
	}
	if seen := l.guests[1].seating.Bystanders; len(seen) != 1 || seen[0].Info.Chair != 2 || seen[0].SitsOut {
		t.Fatalf("the seated player sees %v", seen)
	}
	before := l.guests[2].last
	if l.play(); l.guests[2].last == before {
		t.Error("the newcomer gets no public event")
	}
	if _, hearers, err := l.table.Hearers(2, 1); err != nil || !slices.Equal(hearers, []game.PlayerID{1, 2}) {
		t.Errorf("the newcomer's messages reach %v, %v", hearers, err)
	}
	show.Hear(l.table.Watch())
	hasBystander := func(item *wirepb.WatchedItem) bool { return len(item.GetEvent().GetSeating().GetBystanders()) == 1 }
	if err := show.Play(l.now); err != nil || !slices.ContainsFunc(show.After(1, 0).Items, hasBystander) {
		t.Errorf("spectators get %v, %v", show.After(1, 0), err)
	}
	if code := l.arrive(false, 3, 4); code != wirepb.Code_TABLE_FULL || l.table.Holds(3) {
		t.Errorf("two players for one chair get %v", code)
	}
	l.wantNextHand(1, 2, 0)
	if m := l.guests[2].seating; !m.Reseated || m.GetSeat() != 1 || m.Totals[1] != 0 || l.table.Summary().Dealer != 1 {
		t.Errorf("the newcomer is seated with %v, and the dealer is %d", m, l.table.Summary().Dealer)
	}
	if then, now := l.table.PlayerAt(1, 1), l.table.PlayerAt(2, 1); then != 0 || now != 2 {
		t.Errorf("a report about seat 1 names %d in the first hand and %d in the second", then, now)
	}
	download, err := table.Withhold(l.results[0].Archive)
	if _, replayErr := table.Replay(download, l.g, nil); err != nil || replayErr != nil || bytes.Contains(download, []byte("\x12\x02p2")) {
		t.Errorf("the download names a bystander, or fails: %v, %v", err, replayErr)
	}
}

func TestPlayerLeavesAndReturnsWithinAHand(t *testing.T) {
	l := newLounge(t, chairs(3, 0), 1, 2, 3)
	l.nextHand()
	stale := &tablepb.Move{Resign: true}
	l.send(2, stale)
	ticket := l.guests[2].ticket
	lateFreed := l.unbind()
	l.join(2)
	unsent := proto.CloneOf(stale)
	unsent.Number++
	for _, late := range append(lateFreed, forfeitOf(2, ticket), &tablepb.Command{Body: &tablepb.Command_Move{Move: stale}}, &tablepb.Command{Body: &tablepb.Command_Move{Move: unsent}}) {
		if l.apply(late); !l.table.Holds(2) {
			t.Fatalf("%v of the earlier stay has removed the player", late)
		}
	}
	l.wantNextHand(1, 2, 3)
	if left := l.departure(2); left.Reason != game.LeftByChoice || left.Stay.Score != l.won(2) || l.guests[2].seating.Totals[1] != l.won(2) || l.won(2) == 0 {
		t.Fatalf("the player has won %d, left with %+v and returned to %v", l.won(2), left, l.guests[2].seating)
	}
	l.apply(forfeitOf(2, 0))
	l.finishHand()
	l.arrive(true, 2)
	if l.attach(2); l.departure(2).Reason != game.LeftRemoved || l.guests[2].seating.Bystanders[0].Total != 0 {
		t.Errorf("after %+v, a backend seats the player as %v", l.departure(2), l.guests[2].seating)
	}
}

func TestSittingOutAndAbsence(t *testing.T) {
	l := newLounge(t, chairs(4, 0), 1, 2, 3, 4)
	l.send(2, &tablepb.Move{Action: wirepb.TableAction_SIT_OUT})
	lateDetach := l.detaching(3)
	l.wantNextHand(1, 3, 4)
	l.apply(lateDetach) // the player's seat has another number now
	l.send(2, &tablepb.Move{Action: wirepb.TableAction_SIT_IN})
	l.wantNextHand(1, 2, 4)
	for l.table.Holds(3) { // all time out, and are sat out
		l.pass()
		l.work()
	}
	if len(l.results) != 4 || !l.guests[1].seating.TooFew || l.departure(3).Reason != game.LeftAbsent {
		t.Fatalf("after %d hands: %v, %+v", len(l.results), l.guests[1].seating, l.departure(3))
	}
	l.send(1, &tablepb.Move{Action: wirepb.TableAction_SIT_IN})
	l.send(4, &tablepb.Move{Action: wirepb.TableAction_SIT_IN})
	l.wantNextHand(1, 4)
	if l.attach(3); !l.guests[3].released {
		t.Error("the removed player does not learn of it")
	}
}

func TestFinishedSeatLosesItsChair(t *testing.T) {
	l := newLounge(t, chairs(2, 0), 1, 2)
	for l.finishHand(); l.table.Holds(1) && l.table.Holds(2); l.finishHand() {
		l.pass()
	}
	left := l.stays[len(l.stays)-1]
	if left.Reason != game.LeftFinished || left.Stay.Total != -anteStack {
		t.Fatalf("the player has left with %+v", left)
	}
	if l.join(uint64(left.Player)); l.guests[uint64(left.Player)].seating.Totals[left.Player-1] != -anteStack {
		t.Errorf("the last hand's seats have become %v", l.guests[uint64(left.Player)].seating)
	}
	if l.wantNextHand(1, 2); l.guests[1].seating.Totals[left.Player-1] != 0 {
		t.Errorf("the player returns to %v", l.guests[1].seating)
	}
}

func TestOpenTableCloses(t *testing.T) {
	closesAfter := func(l *lounge) uint64 {
		start := l.now
		for l.work(); l.table.Ended() == nil; l.work() {
			l.pass()
		}
		if l.table.Closing() == nil || l.table.Voided() || l.arrive(false, 9) != wirepb.Code_TABLE_GONE {
			t.Errorf("the table has ended with %v", l.table.Summary())
		}
		return l.now - start
	}
	if ms := closesAfter(newLounge(t, chairs(2, 2))); ms < 120_000 || ms > 120_001 {
		t.Errorf("an empty table closes after %d ms", ms)
	}
	l := newLounge(t, chairs(2, 0), 1)
	if ms := closesAfter(l); ms != 3_600_000 || !slices.Equal(l.table.Ended().Tickets, []uint64{1}) || l.departure(1).Reason != game.LeftClosed {
		t.Errorf("a table with one player closes after %d ms with %v", ms, l.table.Ended())
	}
	l = newLounge(t, chairs(3, 0), 1, 2)
	l.apply(&tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: closes}})
	if code := l.arrive(false, 3); code != wirepb.Code_TABLE_GONE {
		t.Errorf("a closing table answers an arrival with %v", code)
	}
	if closesAfter(l); len(l.results) != 1 || l.departure(2).Stay.Score != l.results[0].Scores[1] {
		t.Errorf("%d hands, and the departure %+v", len(l.results), l.departure(2))
	}
}

func TestArrivalHasTheTotalSoFar(t *testing.T) {
	l := newLounge(t, chairs(3, 0), 1, 2, 3)
	l.nextHand()
	before := l.won(1)
	l.apply(leaveCommand(1, 1))
	l.arrive(false, 1)
	l.work()
	if e := l.stays[len(l.stays)-1]; e.Type != store.PlayerArrived || !e.Stay.Heir || e.Stay.Total != before || before == 0 {
		t.Errorf("after winning %d, the player returns with %+v", before, e)
	}
	l.finishHand()
	if l.stays[0].Stay.Heir || l.departure(1).Stay.Heir {
		t.Errorf("the events are %+v", l.stays)
	}
}

// When a diverged table discards a hand, the scores are taken back from that hand's players, even if they have changed seats or left.
func TestDiscardedHandIsTakenFromItsPlayers(t *testing.T) {
	l := newLounge(t, chairs(3, 0), 1, 2, 3)
	l.apply(leaveCommand(1, 1))
	for l.table.Unsettled() == 0 || !l.playing() {
		if !l.play() {
			l.pass()
		}
	}
	if stays, _ := l.table.Stays(); slices.ContainsFunc(stays, func(e store.StayEvent) bool { return e.Type == store.PlayerLeft }) {
		t.Fatal("a departure is reported before its hand is settled")
	}
	l.table.Dispute(1)
	l.table.Apply(table.Entry{NowMS: l.now, Command: l.table.Voiding()})
	l.work()
	for player := range game.PlayerID(3) {
		if left := l.departure(player + 1); left.Type != store.PlayerLeft || left.Stay.Score != 0 {
			t.Errorf("player %d has left with %+v", player+1, left)
		}
	}
}

// A replica without the game follows the leader's checkpoints, and can settle each hand for the players who were seated in it.
func TestReplicaThatCannotPlayEndsAnOpenTable(t *testing.T) {
	l := newLounge(t, chairs(3, 0))
	timing := l.table.Message().Timing // shared with the table, so the next line changes the table
	timing.Checked, timing.Pinned = true, &tablepb.Pinned{Json: true}
	var err error
	l.table = l.restored()
	if l.twin, err = table.Restore(state(t, l.table), func(string) (game.Game, bool) { return nil, false }); err != nil || !l.twin.Unplayable() {
		t.Fatal(err)
	}
	l.arrive(false, 1, 2)
	l.attach(1)
	l.attach(2)
	l.apply(leaveCommand(1, 1))
	l.join(3)
	for l.table.Unsettled() == 0 || !l.playing() {
		if !l.play() {
			l.pass()
		}
	}
	l.apply(l.table.Checking())
	l.table, l.twin = l.twin, nil
	l.apply(l.table.Voiding())
	l.work()
	if len(l.results) != 1 || !slices.Equal(l.table.Ended().GetPlayers(), []uint64{2, 3, 1}) || l.departure(1).Stay.Score != l.won(1) || l.departure(3).Reason != game.LeftClosed {
		t.Errorf("%d hands, the webhooks %+v, and the coordinator gets %v", len(l.results), l.stays, l.table.Ended())
	}
}

func TestOpenTableUnderChurn(t *testing.T) {
	hands := []int{60, 60, 60}
	if os.Getenv("TEAHOUSE_SLOW") != "" {
		hands = append(hands, 1000)
	}
	for seed, n := range hands {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { churn(t, uint64(seed), n) })
	}
}

// churn plays hands while players come and go, and commands arrive late or twice.
func churn(t *testing.T, seed uint64, hands int) {
	const players, size, maxBytes = 100, 5, 48 << 10
	rng := rand.New(rand.NewPCG(seed, 63))
	l := newLounge(t, chairs(size, uint32(seed%2*3)), 1, 2)
	var late []*tablepb.Command // commands to deliver late; none may affect a player's later stay
	regulars := func() (bound []uint64) {
		for p := uint64(1); p <= players; p++ {
			if g := l.guests[p]; g != nil && g.ticket != 0 {
				bound = append(bound, p)
			}
		}
		return bound
	}
	for l.twin = l.restored(); len(l.results) < hands; {
		bound := regulars()
		switch n := rng.IntN(100); {
		case len(bound) < 2 || n < 8:
			player := 1 + rng.Uint64N([]uint64{8, players}[rng.IntN(2)])
			if slices.Contains(bound, player) || len(bound) == size {
				continue
			}
			if code := l.arrive(rng.IntN(5) == 0, player); code != accepted {
				t.Fatalf("player %d finds %v at the table, and gets %v", player, bound, code)
			}
			if rng.IntN(10) > 0 {
				l.attach(player)
			}
		case n < 30:
			late = append(late, l.disturb(rng, bound[rng.IntN(len(bound))])...)
		case n < 36:
			late = append(late, l.unbind()...)
		case n < 42 && len(late) > 0:
			l.repeat(late[len(late)-1-rng.IntN(min(len(late), 20))], bound)
		case n < 46:
			l.work()
		case n < 48:
			l.apply(proto.CloneOf(tookOver))
		case n < 52:
			own := state(t, l.table)
			if !bytes.Equal(own, state(t, l.twin)) || len(own) > maxBytes {
				t.Fatalf("the replicas differ, or have %d bytes, after %d hands", len(own), len(l.results))
			}
			l.table, l.twin = l.twin, l.restored()
		case n < 55 || !l.play():
			if due, _ := l.table.NextDeadline(); due < l.now+60_000 || n == 54 && len(l.table.Attachments()) < 2 {
				l.pass()
			}
		}
	}
	l.apply(&tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: closes}})
	l.finishHand()
	l.audit()
}

// disturb lets a player do something other than play. It returns commands that a network may deliver again, or late.
func (l *lounge) disturb(rng *rand.Rand, player uint64) (again []*tablepb.Command) {
	g, m := l.guests[player], new(tablepb.Move)
	switch n := rng.IntN(20); {
	case n < 8 || g.next == 0:
		l.attach(player)
		return nil
	case n == 8:
		l.apply(l.detaching(player))
		return nil
	case n == 9:
		l.apply(leaveCommand(player, 1))
		return nil
	case n == 10:
		l.apply(forfeitOf(player, g.ticket))
		return []*tablepb.Command{forfeitOf(player, g.ticket)}
	case n == 11:
		m.Resign = true
	case n == 12:
		m.Action = wirepb.TableAction_SIT_OUT
	case n == 13:
		m.AutoPlay = wirepb.AutoPlay_AUTO_ON
	case n == 14:
		m.Hand, m.Nonce = l.table.Summary().Hand+1, []byte{1}
	case n == 15:
		m.Ready = l.table.Summary().Hand + 1
	default:
		m.Action = wirepb.TableAction_SIT_IN
	}
	if l.send(player, m) != accepted {
		return nil
	}
	return []*tablepb.Command{{Body: &tablepb.Command_Move{Move: m}}}
}

// repeat applies a late or duplicate command, and checks that the same players of bound are at the table afterwards.
func (l *lounge) repeat(c *tablepb.Command, bound []uint64) {
	holders := func() []uint64 {
		return slices.DeleteFunc(slices.Clone(bound), func(p uint64) bool { return !l.table.Holds(game.PlayerID(p)) })
	}
	l.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: &tablepb.Deadline{}}}) // first run the timers that are due regardless of c
	before := holders()
	if l.apply(c); !slices.Equal(holders(), before) {
		l.Fatalf("%v has changed the players from %v to %v", c, before, holders())
	}
}

// audit compares the webhooks of a closed table with its settled hands.
func (l *lounge) audit() {
	reported, open := make(map[game.PlayerID]int64), make(map[uint64]int)
	for _, e := range l.stays {
		reported[e.Player] += e.Stay.Score
		open[e.Stay.Number] += map[string]int{store.PlayerArrived: 1, store.PlayerLeft: 10}[e.Type]
	}
	for stay, events := range open {
		if events != 11 {
			l.Errorf("stay %d has %d arrivals and %d departures", stay, events%10, events/10)
		}
	}
	for player := range l.guests {
		if p := game.PlayerID(player); reported[p] != l.won(p) {
			l.Errorf("player %d has won %d, and left with %d", p, l.won(p), reported[p])
		}
	}
	for i, r := range l.results {
		var sum int64
		for _, score := range r.Scores {
			sum += score
		}
		if sum != 0 || r.Key.Hand != uint32(i+1) {
			l.Errorf("result %d is hand %d with the scores %v", i+1, r.Key.Hand, r.Scores)
		}
	}
	if l.table.Ended() == nil || len(open) != int(l.tickets) || len(open) < len(l.results)/4 || l.compared < 10*len(l.results) {
		l.Errorf("%d of %d stays are reported, and %d events of %d hands were compared", len(open), l.tickets, l.compared, len(l.results))
	}
}
