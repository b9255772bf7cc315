package table_test

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// The states of the builds of one game, which counts its moves.
type (
	counted    struct{ Moves int }
	widened    struct{ Moves, Extra int }
	renamed    struct{ Plies int }
	countState interface{ counted | widened | renamed }
)

// build returns a build of the game. count gives access to the number of moves, and edit changes the rules.
func build[S countState](version uint32, count func(*S) *int, edit func(*typed.Game[S, int, counted])) game.Game {
	g := typed.Game[S, int, counted]{
		Name: "count", MinSeats: 2, Version: version,
		Setup:  func(typed.Table) (s S) { return s },
		Active: func(s *S, seat int) bool { return *count(s)%2 == seat },
		Move:   func(_ typed.Table, s *S, _, _ int) error { *count(s)++; return nil },
		View:   func(s *S, _ int) counted { return counted{*count(s)} },
		Result: func(s *S) ([]int64, bool) { return []int64{0, 0}, *count(s) >= 9 },
	}
	if edit != nil {
		edit(&g)
	}
	return typed.New(g)
}

func firstBuild(edit func(*typed.Game[counted, int, counted])) game.Game {
	return build(1, func(s *counted) *int { return &s.Moves }, edit)
}

// widerBuild has a field that each move raises by step.
func widerBuild(version uint32, step int) game.Game {
	return build(version, func(s *widened) *int { return &s.Moves }, func(g *typed.Game[widened, int, counted]) {
		g.Move = func(_ typed.Table, s *widened, _, _ int) error {
			s.Moves, s.Extra = s.Moves+1, s.Extra+step
			return nil
		}
	})
}

func renamedBuild(version uint32) game.Game {
	return build(version, func(s *renamed) *int { return &s.Plies }, nil)
}

// reversedBuild lets the other seat move.
func reversedBuild() game.Game {
	return firstBuild(func(g *typed.Game[counted, int, counted]) {
		g.Active = func(s *counted, seat int) bool { return s.Moves%2 != seat }
	})
}

// pinnedMatch returns a match of version 1 of a third-party game, in which the first seat has moved.
func pinnedMatch(t *testing.T, g game.Game) *party {
	p := newParty(t, g, 2, 0, 1, &tablepb.Clock{Declared: true, Correspondence: true, NoAuto: true, TurnMs: dayMS}, func(c *tablepb.Create) {
		c.Spec.GameVersion, c.Timing.Checked, c.Timing.Budgeted, c.Timing.Rounds = 1, true, true, &tablepb.Rounds{}
		if err := table.Pin(g, c); err != nil {
			t.Fatal(err)
		}
	})
	p.move(0, '1', 0)
	return p
}

func reread(t *testing.T, tb *table.Table, g game.Game, from table.Lineage) *table.Table {
	t.Helper()
	read, err := table.Stored{Head: proto.CloneOf(tb.Message()), From: from}.Table(func(string) (game.Game, bool) { return g, true })
	if err != nil {
		t.Fatal(err)
	}
	return read
}

func TestBuildChecksAStoredHand(t *testing.T) {
	for name, c := range map[string]struct {
		stores, reads game.Game
		from          table.Lineage
		fault         string
		state         string // the expected state, if there is no fault
	}{
		"an added field":          {firstBuild(nil), widerBuild(2, 1), table.OtherBuild, "", `"Moves":1`},
		"a renamed field":         {firstBuild(nil), renamedBuild(2), table.UnknownBuild, `lacks the state field "Moves"`, ""},
		"without a new version":   {firstBuild(nil), renamedBuild(1), table.OtherBuild, `lacks the state field "Moves"`, ""},
		"other turns":             {firstBuild(nil), reversedBuild(), table.OtherBuild, "prompts other seats", ""},
		"the same executable":     {firstBuild(nil), reversedBuild(), table.SameBuild, "", `"Moves":1`},
		"a rollback of a field":   {widerBuild(2, 1), firstBuild(nil), table.UnknownBuild, "", `{"Moves":1}`},
		"a rollback of a name":    {renamedBuild(1), firstBuild(nil), table.LaterBuild, "", `{"Moves":1}`},
		"a rollback of the turns": {firstBuild(nil), reversedBuild(), table.LaterBuild, "lead to other turns", ""},
	} {
		t.Run(name, func(t *testing.T) {
			tb := reread(t, pinnedMatch(t, c.stores).table, c.reads, c.from)
			fault := tb.TakeFault()
			if c.fault == "" {
				if fault != nil || !strings.Contains(string(tb.Hand().Snapshot()), c.state) {
					t.Fatalf("%+v, want the state %s in %q", fault, c.state, tb.Message().Play)
				}
				return
			}
			if fault == nil || !strings.Contains(fault.Why, c.fault) || !tb.Unplayable() || !tb.Abstains() || tb.TakeFault() != nil {
				t.Errorf("the fault is %+v, want %q once, at a replica that stands aside", fault, c.fault)
			}
		})
	}
}

// The fault says whether the game rejected its own snapshot, or one that another build wrote.
func TestUnreadableStateNamesItsCause(t *testing.T) {
	for from, want := range map[table.Lineage]string{table.SameBuild: "the game's own snapshot", table.OtherBuild: "a change to a field's type"} {
		p := pinnedMatch(t, firstBuild(nil))
		m := p.table.Message()
		m.Play = []byte("no snapshot")
		tb, err := table.Stored{Head: m, From: from}.Table(func(string) (game.Game, bool) { return p.g, true })
		if err != nil {
			t.Fatal(err)
		}
		if fault := tb.TakeFault(); fault == nil || !strings.Contains(fault.Why, want) {
			t.Errorf("the fault is %+v, want %q", fault, want)
		}
	}
}

func TestCheckpointIsCheckedBeforeADeploy(t *testing.T) {
	stored := pinnedMatch(t, firstBuild(nil)).table
	refuses := firstBuild(func(g *typed.Game[counted, int, counted]) {
		g.Move = func(typed.Table, *counted, int, int) error { return game.Errorf(wirepb.Code_NOT_OFFERED, "no") }
	})
	for want, g := range map[string]game.Game{"": widerBuild(2, 1), "lacks the state field": renamedBuild(2), "lead to other turns": refuses} {
		_, err := table.CheckCheckpoint(g, proto.CloneOf(stored.Message()))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

// Each build has computed the match from its own log, and the follower then applies the leader's Check.
func TestFollowerComparesWithAnotherBuild(t *testing.T) {
	for name, c := range map[string]struct {
		leader, follower game.Game
		lineage          table.Lineage
		state            string // the follower's state after the Check; "" = it has diverged
		incompatible     bool
	}{
		"a newer follower":       {firstBuild(nil), widerBuild(2, 1), table.OtherBuild, `{"Moves":1}`, false},
		"an older follower":      {renamedBuild(2), firstBuild(nil), table.LaterBuild, `{"Moves":1}`, false},
		"a rollback":             {widerBuild(1, 1), widerBuild(1, 2), table.LaterBuild, `"Extra":1`, false},
		"a new version's values": {widerBuild(1, 1), widerBuild(2, 2), table.OtherBuild, `"Extra":1`, false},
		"a lost field":           {firstBuild(nil), renamedBuild(2), table.OtherBuild, "", true},
		"an unversioned change":  {widerBuild(1, 1), widerBuild(1, 2), table.OtherBuild, "", true},
		"an unknown executable":  {widerBuild(1, 1), widerBuild(1, 2), table.UnknownBuild, "", true},
		"no determinism":         {widerBuild(1, 1), widerBuild(1, 2), table.SameBuild, "", false},
	} {
		t.Run(name, func(t *testing.T) {
			leader, follower := pinnedMatch(t, c.leader), pinnedMatch(t, c.follower).table
			follower.Apply(table.Entry{NowMS: leader.now, Term: 1, Leader: c.lineage, Command: leader.table.Checking()})
			fault := follower.TakeFault()
			if c.state == "" {
				if fault == nil || !fault.Diverged || fault.Incompatible != c.incompatible || follower.Incompatible() != c.incompatible {
					t.Errorf("the fault is %+v", fault)
				}
				return
			}
			if m := follower.Message(); fault != nil || !strings.Contains(string(m.Play), c.state) || follower.Changed() {
				t.Errorf("%+v, want the state %s in %q", fault, c.state, m.Play)
			}
		})
	}
}

func TestFaultStallsAMatchUntilAnOperatorEndsIt(t *testing.T) {
	fails := false
	p := pinnedMatch(t, firstBuild(func(g *typed.Game[counted, int, counted]) {
		g.Move = func(_ typed.Table, s *counted, _, _ int) error {
			if fails {
				panic("a bug")
			}
			s.Moves++
			return nil
		}
	}))
	tb := p.table
	apply := func(c *tablepb.Command) table.Output {
		return tb.Apply(table.Entry{NowMS: p.now, Leader: table.SameBuild, Command: c})
	}
	move := moveCommand(2, 1, 1, p.prompt(1).Number, '1')
	p.save()
	fails = true
	if out := apply(move); out.Void != "" || out.Reply.Code != wirepb.Code_TABLE_UNAVAILABLE || !tb.Stalled() || tb.TakeFault() == nil || tb.Unsaved() {
		t.Fatalf("the fault causes %+v", out)
	}
	if m := p.listing(1); m.GetState() != wirepb.Match_PAUSED || m.YourTurn {
		t.Errorf("the match is listed as %v", m)
	}
	if _, _, streams := tb.Streaming(1); streams || tb.Asleep() {
		t.Error("a stalled match streams or rests")
	}
	for _, c := range []struct {
		command   *tablepb.Command
		suspended bool
	}{{pausing(&tablepb.Pause{}), true}, {move, false}, {pausing(&tablepb.Pause{}), true}, {pausing(&tablepb.Pause{Over: true}), false}} {
		if apply(c.command); tb.Suspended() != c.suspended {
			t.Errorf("after %v, the match is suspended: %t", c.command, !c.suspended)
		}
	}
	if _, err := tb.StalledView(1, 0); game.CodeOf(err, 0) != wirepb.Code_SUPERSEDED {
		t.Errorf("an old session gets %v", err)
	}
	if out := apply(resigning(1)); out.Reply == nil || out.Reply.Code != accepted {
		t.Errorf("a resignation gets %+v", out.Reply)
	}
	v, err := tb.StalledView(2, 1)
	if err != nil || !v.Paused || v.Seat != 1 || v.NextNumber != 1 || !slices.Equal(v.Resigned, []bool{true, false}) {
		t.Errorf("the opponent sees %v, %v", v, err)
	}
	if out := apply(tb.Voiding()); out.Void != "" || out.Ended == "" || !tb.Over() {
		t.Errorf("the operator's end causes %+v", out)
	}
}

func resigning(player uint64) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Resign{Resign: &tablepb.Resign{Player: player}}}
}

func TestResignationDuringAStallTakesEffect(t *testing.T) {
	p := pinnedMatch(t, firstBuild(nil))
	if r := p.apply(resigning(2)).Reply; r == nil || r.Code != accepted {
		t.Errorf("the reply is %+v", r)
	}
	if end := p.replays(); !slices.Equal(end.Places, []uint32{1, 2}) {
		t.Errorf("the match ends with %v", end)
	}
}

// A replica that cannot play a match may become leader later, so it must track the move numbers that were used.
func TestReplicaThatStandsAsideFollowsMoveNumbers(t *testing.T) {
	p := pinnedMatch(t, firstBuild(nil))
	aside := reread(t, p.table, renamedBuild(2), table.OtherBuild)
	for _, number := range []uint64{1, 7} {
		aside.Apply(table.Entry{NowMS: p.now, Command: moveCommand(2, 1, number, 1, '1')})
	}
	if v, err := aside.StalledView(2, 1); err != nil || v.NextNumber != 2 {
		t.Errorf("the player sees %v, %v", v, err)
	}
	aside.Apply(table.Entry{NowMS: p.now, Leader: table.OtherBuild, Command: p.table.Checking()})
	if !aside.Incompatible() {
		t.Error("the leader can play the match, and the newer build is not blamed")
	}
	if again := reread(t, aside, renamedBuild(2), table.OtherBuild); again.Incompatible() || !again.Unplayable() {
		t.Error("the next executable inherits the blame")
	}
}
