package table_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// party drives a table of any size beside a replica that is restored from a snapshot before each command. Players are
// numbered from 1 by seat.
type party struct {
	*testing.T
	g       game.Game
	table   *table.Table
	now     uint64
	numbers []uint64
	events  [][]*wirepb.TableEvent // pushed events, by seat
	stamps  [game.MaxSeats][]stamp // number and time of each pushed event, by seat
	results []store.HandResult
}

type stamp struct{ number, ms uint64 }

func newParty(t *testing.T, g game.Game, people, bots int, hands uint32, clock *tablepb.Clock, change ...func(*tablepb.Create)) *party {
	spec := &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Game: g.Name(), Hands: hands}
	for i := range people + bots {
		spec.Seats = append(spec.Seats, &linkpb.Seat{})
		if i < people {
			spec.Seats[i].Player = uint64(i + 1)
		}
	}
	p := &party{T: t, g: g, now: 1000, numbers: make([]uint64, people), events: make([][]*wirepb.TableEvent, people)}
	var err error
	timing := &tablepb.Timing{AttachMs: 10_000, IntermissionMs: 3000, AutoMs: 500, RetentionMs: 1000, Clock: clock}
	create := &tablepb.Create{Spec: spec, Timing: timing}
	for _, f := range change {
		f(create)
	}
	if p.table, err = table.New(g, create, p.now); err != nil {
		t.Fatal(err)
	}
	for i := range people {
		p.apply(attachCommand(uint64(i+1), 1, 0))
	}
	return p
}

func (p *party) apply(c *tablepb.Command) table.Output {
	p.Helper()
	snapshot := func(t *table.Table) []byte {
		b, err := proto.MarshalOptions{Deterministic: true}.Marshal(t.Message())
		if err != nil {
			p.Fatal(err)
		}
		return b
	}
	replica, err := table.Restore(snapshot(p.table), func(string) (game.Game, bool) { return p.g, true })
	if err != nil {
		p.Fatal(err)
	}
	c.Table = uint64(tableID)
	out := p.table.Apply(table.Entry{NowMS: p.now, Room: 100, Command: c})
	replica.Apply(table.Entry{NowMS: p.now, Room: 100, Command: c, Unheard: true})
	if out.Void != "" || !bytes.Equal(snapshot(p.table), snapshot(replica)) {
		p.Fatalf("%v: the replica differs, or the table is void: %s", c, out.Void)
	}
	for _, push := range out.Pushes {
		e := new(wirepb.TableEvent)
		if push.Kind == wirepb.Push_EVENT && proto.Unmarshal(push.Payload, e) == nil {
			p.events[push.Seat] = append(p.events[push.Seat], e)
			p.stamps[push.Seat] = append(p.stamps[push.Seat], stamp{push.Number, p.now})
		}
	}
	return out
}

func (p *party) resign(seat int) game.Code {
	code := p.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{
		Player: uint64(seat + 1), Epoch: 1, Number: p.numbers[seat] + 1, Resign: true,
	}}}).Reply.Code
	if code == wirepb.Code_OK {
		p.numbers[seat]++
	}
	return code
}

// step does the next thing that a shard's leader would, and reports whether the round goes on. Every hand must replay.
func (p *party) step() bool {
	p.Helper()
	if hands := p.table.PendingHands(); len(hands) > 0 {
		r, _ := p.table.Result(hands[0])
		told, err := table.Retell(r.Archive, func(string) (game.Game, bool) { return p.g, true })
		if err != nil || !slices.Equal(told.Info.Scores, r.Scores) {
			p.Fatalf("hand %d with the scores %v replays as %v, %v", hands[0], r.Scores, told, err)
		}
		p.results = append(p.results, r)
		p.apply(&tablepb.Command{Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: hands[0]}}})
	} else if free := p.table.Resigners(); len(free) > 0 {
		p.apply(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{Player: free[0].Players[0]}}})
	} else if due, ok := p.table.NextDeadline(); ok {
		p.now = max(p.now, due)
		p.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: p.table.Due(p.now)[0]}})
	} else if p.table.Ended() == nil {
		p.Fatalf("the table is stuck in phase %v", p.table.Phase())
	}
	return p.table.Ended() == nil
}

func (p *party) finish() *wirepb.RoundEnded {
	for p.step() {
	}
	return p.last(0).GetRoundEnded()
}

func (p *party) last(seat int) *wirepb.TableEvent { return p.events[seat][len(p.events[seat])-1] }

func TestRanksBecomePoints(t *testing.T) {
	g := typed.New(typed.Game[bool, int, struct{}]{
		Name: "ranked", MinSeats: 1, MaxSeats: 16, Scoring: game.Ranks,
		Setup:   func(typed.Table) bool { return false },
		Active:  func(*bool, int) bool { return true },
		Move:    func(typed.Table, *bool, int, int) error { return nil },
		Timeout: func(_ typed.Table, over *bool, _ int) { *over = true },
		View:    func(*bool, int) struct{} { return struct{}{} },
		Result:  func(over *bool) ([]int64, bool) { return []int64{2, 1, 2, 4}, *over },
	})
	p := newParty(t, g, 4, 0, 2, &tablepb.Clock{})
	end, r := p.finish(), p.results[1]
	if !slices.Equal(end.Totals, []int64{2, 6, 2, 0}) || !slices.Equal(r.Places, []int{2, 1, 2, 4}) || !r.Unstaked || !r.Last {
		t.Fatalf("%v, places %v", end, r.Places)
	}
	if !slices.ContainsFunc(p.events[0], func(e *wirepb.TableEvent) bool {
		return slices.Equal(e.GetHandEnded().GetRanks(), []uint32{2, 1, 2, 4})
	}) {
		t.Error("no event has the ranks")
	}
	if p = newParty(t, g, 16, 0, 1, &tablepb.Clock{}); len(p.events[15][0].GetOpened().GetSeats()) != 16 {
		t.Error("no table of 16")
	}
}

func TestQueueTimers(t *testing.T) {
	autoAfter := func(clock *tablepb.Clock) (ms uint64) {
		p := newParty(t, typedtest.Quiz(), 2, 0, 1, clock)
		for start := p.now; p.step(); {
			if slices.ContainsFunc(p.events[0], func(e *wirepb.TableEvent) bool { return e.GetAutoPlay().GetOn() }) {
				return p.now - start
			}
		}
		return 0
	}
	got := []uint64{
		autoAfter(&tablepb.Clock{TurnMs: 50}), autoAfter(&tablepb.Clock{TurnMs: 50, AutoAfter: 1, ReserveMs: 20}), autoAfter(&tablepb.Clock{TurnMs: 50, NoAuto: true}),
	}
	if !slices.Equal(got, []uint64{100, 70, 0}) {
		t.Errorf("auto-play starts after %v ms", got)
	}
}

func TestResigningEndsAContestOfTwo(t *testing.T) {
	p := newParty(t, typedtest.Quiz(), 2, 0, 4, &tablepb.Clock{})
	p.resign(1)
	end := p.finish()
	if len(p.results) != 1 || !p.results[0].Last || p.now != 1000 || !slices.Equal(end.Places, []uint32{1, 2}) || len(p.table.Ended().Abandoned) != 0 {
		t.Fatalf("%d hands, at %d: %v", len(p.results), p.now, end)
	}
}

func TestResigningEndsPractice(t *testing.T) {
	p := newParty(t, tabletest.Game{}, 1, 3, 8, &tablepb.Clock{Untimed: true})
	if p.resign(0); !p.last(0).GetRoundEnded().GetVoided() || p.table.Ended() == nil || p.table.Unsettled() != 0 {
		t.Fatalf("phase %v after %v", p.table.Phase(), p.last(0))
	}
}

func TestResignerIsReleasedWhileOthersPlayOn(t *testing.T) {
	p := newParty(t, typedtest.Quiz(), 3, 0, 2, &tablepb.Clock{})
	p.resign(2)
	if code := p.resign(2); code != wirepb.Code_NOT_OFFERED {
		t.Errorf("resigning twice: %v", code)
	}
	p.step()
	seen := len(p.events[2])
	end := p.finish()
	if len(p.results) != 2 || end.Places[2] != 3 || len(p.events[2]) != seen || p.last(2).GetReleased() == nil {
		t.Fatalf("%d hands, %v; the resigner's last event is %v", len(p.results), end, p.last(2))
	}
	if out := p.apply(attachCommand(3, 2, 0)); len(out.Pushes) != 1 || out.Pushes[0].Number != uint64(seen) || len(p.table.Attachments()) != 2 {
		t.Errorf("attaching again pushes %v", out.Pushes)
	}
}

// In any order of resignations, the round ends with exactly one last hand, and the first to resign is placed last.
func TestRandomResignations(t *testing.T) {
	for seed := range uint64(40) {
		rng := rand.New(rand.NewPCG(seed, 0))
		g, seats := game.Game(tabletest.Game{}), 4
		if seed%2 == 0 {
			g, seats = typedtest.Quiz(), 2+rng.IntN(3)
		}
		people := 1 + rng.IntN(seats)
		p, first := newParty(t, g, people, seats-people, 3, &tablepb.Clock{}), -1
		for p.step() {
			if seat := rng.IntN(people); rng.IntN(8) == 0 && p.resign(seat) == wirepb.Code_OK && first < 0 {
				first = seat
			}
		}
		for i, r := range p.results {
			if r.Last != (i == len(p.results)-1) || r.Last && first >= 0 && r.Places[first] != seats {
				t.Fatalf("seed %d, hand %d of %d: last %v, places %v, seat %d resigned first", seed, i+1, len(p.results), r.Last, r.Places, first)
			}
		}
	}
}
