package state

import (
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func stall(shards ...uint32) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Stalled{Stalled: &coordpb.Stalled{Shards: shards}}}
}

func TestEveryKindOfTableLeavesAStalledShard(t *testing.T) {
	const ok = wirepb.Code_OK
	inRoom := func(play *coordpb.RoomPlay) func(*world, Result) {
		return func(w *world, p Result) {
			w.expect(roomAct(p, 1, accepting(create(play))), ok)
			w.expect(roomAct(p, 2, accepting(start)), ok)
		}
	}
	for name, c := range map[string]struct {
		ask     func(*world, Result)
		ordered bool // a backend's order, which the leader retries
	}{
		"practice": {ask: func(w *world, p Result) { w.expect(join(p, 1, "practice"), ok) }},
		"queue": {ask: func(w *world, p Result) {
			w.expect(join(p, 1, "bench"), ok)
			w.queued(3, "bench")
		}},
		"room":                {ask: inRoom(playing(4, true))},
		"correspondence room": {ask: inRoom(overDays(2, true))},
		"correspondence queue": {ask: func(w *world, p Result) {
			w.expect(matchJoin(p, 1), ok)
			w.expect(matchJoin(w.one(guest("")), 1), ok)
		}},
		"backend":                {ask: func(w *world, p Result) { w.expect(order("k", p.Player, 0), ok) }, ordered: true},
		"correspondence backend": {ask: func(w *world, p Result) { w.expect(matchOrder("k", p.Player, 0), ok) }, ordered: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMatchWorld(t, nil)
			p := w.one(guest(""))
			place := func() { w.do(0, matchWith(1), matchTicketsAt(today)) }
			c.ask(w, p)
			place()
			first := w.unconfirmed()[0].Create
			withdrawn := game.TableID(first.Table)

			// All but one shard stall.
			left := uint32(withdrawn.Shard())%uint32(len(w.topology.Shards())) + 1
			var stalled []uint32
			for id := range uint32(len(w.topology.Shards())) {
				if id+1 != left {
					stalled = append(stalled, id+1)
				}
			}
			w.expect(stall(stalled...), ok)
			if c.ordered {
				c.ask(w, p)
			}
			place()
			w.expect(created(withdrawn, false), wirepb.Code_TABLE_GONE) // the shard had the table after all
			second := w.Outbox(game.GroupID(left))
			if len(second) != 1 || !slices.ContainsFunc(second[0].Seats, func(s *linkpb.Seat) bool { return s.Player == uint64(p.Player) }) {
				t.Fatalf("the working shard is to create %v", second)
			}
			w.expect(created(game.TableID(second[0].Table), false), ok)
			w.expect(stall(), ok)
			tombstones := w.Outbox(withdrawn.Shard())
			if len(tombstones) != 1 || !tombstones[0].Withdrawn || tombstones[0].GetAfter() != first.GetAfter() {
				t.Fatalf("the stalled shard is to get %v", tombstones)
			}
			w.expect(created(withdrawn, true), ok)
			w.expect(ended(withdrawn, p.Player), ok)

			at := []uint64{uint64(w.Who(p.Player).Table)}
			for _, m := range w.PlayerMatches(p.Player, today).Matches {
				at = append(at, m.Table)
			}
			if at = records.Without(at, 0); !slices.Equal(at, []uint64{second[0].Table}) {
				t.Errorf("the player is at %v, want %d", at, second[0].Table)
			}
			if n := w.Counts(); n.Pending != 0 || n.Waiting != 0 || n.MatchTickets != 0 || n.Tables+n.Matches != 1 {
				t.Errorf("left over: %+v", n)
			}
			if sh := withdrawn.Shard(); w.capacity.LiveLoad(sh, w.now).Refuses || w.outboxes.Of(sh).Pauses().Matches != 0 || w.matches.OnShard(sh) != 0 {
				t.Errorf("the recovered shard is still avoided: %+v", sh)
			}
		})
	}
}

func TestStallsAreChecked(t *testing.T) {
	newWorldAt(t, 11, nil).expect(stall(1), wirepb.Code_LEVEL_LOW)
	newWorld(t, nil).expect(stall(1, 99), wirepb.Code_BAD_REQUEST)
}
