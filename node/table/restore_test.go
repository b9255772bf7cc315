package table_test

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

var addCheckpoints = flag.Bool("add-checkpoints", false, "write the samples that testdata/checkpoints lacks")

const (
	restoredTurn = 3 * 24 * 3600_000
	savedUnixMs  = 1_700_000_000_000
)

// survivor plays a correspondence match that is restored again and again. Players are numbered from 1 by seat, and always attached.
type survivor struct {
	*testing.T
	g        game.Game
	table    *table.Table
	now      uint64
	restores uint64
	pushed   []map[uint64][]byte // events by seat and number
	views    []*wirepb.TableView // the latest snapshot of each seat
	results  map[uint32]store.HandResult
	commits  map[uint32][]byte
	ended    *wirepb.RoundEnded
}

func restorable(t *testing.T) map[string]game.Game {
	mahjong, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	return map[string]game.Game{"gomoku": gomoku.New(), "quiz": typedtest.Quiz(), "mahjong": mahjong}
}

func emptySurvivor(t *testing.T, g game.Game) *survivor {
	return &survivor{T: t, g: g, now: 40 * restoredTurn, results: make(map[uint32]store.HandResult), commits: make(map[uint32][]byte)}
}

func newSurvivor(t *testing.T, g game.Game, seats int, hands uint32) *survivor {
	spec := &linkpb.CreateTable{Table: uint64(tableID), Secret: bytes.Repeat([]byte{9}, 32), Game: g.Name(), GameVersion: g.Version(), Hands: hands, Key: "key"}
	for i := range seats {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: uint64(i + 1), Name: "player"})
	}
	s := emptySurvivor(t, g)
	var err error
	s.table, err = table.New(g, &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{
		IntermissionMs: 3000, AutoMs: 500, RetentionMs: 1000, Budgeted: true,
		Clock: &tablepb.Clock{Declared: true, Correspondence: true, NoAuto: true, TurnMs: restoredTurn, ReserveMs: 60_000},
	}}, s.now)
	if err != nil {
		t.Fatal(err)
	}
	s.attachAll()
	return s
}

func (s *survivor) attachAll() {
	for i := range s.table.Players() {
		if i == len(s.pushed) {
			s.pushed, s.views = append(s.pushed, make(map[uint64][]byte)), append(s.views, nil)
		}
		s.apply(attachCommand(uint64(i+1), 1, 0))
	}
}

func (s *survivor) apply(c *tablepb.Command) game.Code {
	s.Helper()
	c.Table = uint64(s.table.ID())
	out := s.table.Apply(table.Entry{NowMS: s.now, Room: 100, Command: c})
	if out.Void != "" {
		s.Fatal(out.Void)
	}
	for _, p := range out.Pushes {
		var committed *wirepb.Committed
		if p.Kind == wirepb.Push_SNAPSHOT {
			s.views[p.Seat] = new(wirepb.TableView)
			if err := proto.Unmarshal(p.Payload, s.views[p.Seat]); err != nil {
				s.Fatal(err)
			}
			committed = s.views[p.Seat].Committed
		} else {
			e := event(s, p.Payload)
			s.pushed[p.Seat][p.Number], committed = p.Payload, e.GetCommitted()
			if e.GetRoundEnded() != nil {
				s.ended = e.GetRoundEnded()
			}
		}
		if old := s.commits[committed.GetHand()]; committed != nil && old != nil && !bytes.Equal(old, committed.Commitment) {
			s.Fatalf("hand %d has two commitments", committed.Hand)
		}
		s.commits[committed.GetHand()] = committed.GetCommitment()
	}
	if out.Reply == nil {
		return wirepb.Code_OK
	}
	return out.Reply.Code
}

func (s *survivor) checkpoint() store.Checkpoint {
	s.Helper()
	encode, ok := s.table.Checkpoint()
	if !ok {
		s.Fatal("no checkpoint")
	}
	return encode()
}

// restore continues at a new table, whose log time is in turn far earlier and far later.
func (s *survivor) restore(state []byte) {
	s.Helper()
	s.restores++
	s.now = 1 + s.restores%2*500*restoredTurn
	create := &tablepb.Create{
		Spec:       &linkpb.CreateTable{Table: uint64(game.MakeTableID(2, s.restores)), Restores: uint64(tableID)},
		Checkpoint: state, CheckpointUnixMs: savedUnixMs,
	}
	var err error
	if s.table, err = table.Reopen(s.g, create, s.now); err != nil {
		s.Fatal(err)
	}
	s.attachAll()
}

// move returns the next move of the first seat that has a prompt, or nil.
func (s *survivor) move() *tablepb.Command {
	for i, seat := range s.table.Message().Seats {
		if number := seat.GetPrompt().GetNumber(); number != 0 && seat.Resigned == 0 {
			h := s.table.Hand()
			move, err := s.g.Think(s.table.Rules(), h.View(i), h.Prompt(i).Payload, game.Weak)
			if err != nil {
				s.Fatal(err)
			}
			return moveCommand(uint64(i+1), 1, seat.Number+1, number, move...)
		}
	}
	return nil
}

// step settles a hand, makes a move after a second, or waits for a deadline.
func (s *survivor) step() {
	s.Helper()
	if hands := s.table.PendingHands(); len(hands) > 0 {
		s.settle(hands[0])
		s.apply(settledCommand(hands[0]))
	} else if c := s.move(); c != nil {
		if s.now += 1000; s.apply(c) != wirepb.Code_OK {
			s.Fatalf("%v is refused", c)
		}
	} else if due, ok := s.table.NextDeadline(); !ok || due > s.now+60_000 {
		s.Fatalf("at %d the table waits until %d in phase %v", s.now, due, s.table.Phase())
	} else {
		s.now = max(s.now, due)
		s.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: s.table.Due(s.now)[0]}})
	}
}

// settle checks a pending hand as the database would.
func (s *survivor) settle(hand uint32) {
	s.Helper()
	r, _ := s.table.Result(hand)
	if old, again := s.results[hand]; r.Key.Table != tableID || again && table.Hash(old) != table.Hash(r) {
		s.Fatalf("hand %d settles under %v, or with a second result", hand, r.Key.Table)
	}
	s.results[hand] = r
}

// verify replays every hand and checks its commitment.
func (s *survivor) verify(hands int) {
	s.Helper()
	if len(s.results) != hands || len(s.ended.GetRevealed()) != hands {
		s.Fatalf("%d results, and the end %v", len(s.results), s.ended)
	}
	games := func(string) (game.Game, bool) { return s.g, true }
	for _, revealed := range s.ended.Revealed {
		if c := s.commits[revealed.Hand]; c != nil && !fair.Check(c, [32]byte(revealed.Seed), uint64(tableID), revealed.Hand) {
			s.Errorf("the commitment of hand %d does not verify with the match's id", revealed.Hand)
		}
		r := s.results[revealed.Hand]
		told, err := table.Retell(r.Archive, games)
		if err != nil || !slices.Equal(told.Info.Scores, r.Scores) || told.Info.Table != uint64(tableID) {
			s.Fatalf("hand %d with the scores %v replays as %v, %v", revealed.Hand, r.Scores, told, err)
		}
		for i, e := range told.Events[1:] {
			if pause := e.AtMs - told.Events[i].AtMs; pause > 60_000 {
				s.Fatalf("the replay of hand %d pauses for %d ms", revealed.Hand, pause)
			}
		}
		streams, err := table.Replay(r.Archive, s.g, nil)
		if err != nil {
			s.Fatal(err)
		}
		for seat, stream := range streams {
			if event(s, stream[0].Payload).GetHandStarted() == nil {
				s.Fatalf("the replay of seat %d lacks its beginning", seat)
			}
			for _, e := range stream {
				if pushed := s.pushed[seat][e.Number]; pushed != nil && !bytes.Equal(pushed, e.Payload) {
					s.Fatalf("event %d of seat %d was %v, and replays as %v", e.Number, seat, event(s, pushed), event(s, e.Payload))
				}
			}
		}
	}
}

func TestRestoreInEveryPhase(t *testing.T) {
	for name, g := range restorable(t) {
		t.Run(name, func(t *testing.T) {
			seats := min(g.Seats(), 4)
			plain, s := newSurvivor(t, g, seats, 2), newSurvivor(t, g, seats, 2)
			for plain.table.Ended() == nil {
				plain.step()
			}
			phases := make(map[tablepb.Phase]bool)
			for n := 0; s.table.Ended() == nil; s.step() {
				if n++; n > 25 && n%10 != 0 && s.table.Phase() == tablepb.Phase_PLAYING { // keeps long hands quick
					continue
				}
				for _, hand := range s.table.PendingHands() {
					s.settle(hand)
				}
				before := s.checkpoint()
				s.restore(before.State)
				if after := s.checkpoint(); after.Match != tableID || after.Table != s.table.ID() || after.Changes <= before.Changes || !s.table.Unsaved() {
					t.Fatalf("the checkpoint of %v with %d changes follows one with %d", after.Table, after.Changes, before.Changes)
				}
				phases[s.table.Phase()] = true
				for i, v := range s.views {
					if p := v.GetPrompt().GetPrompt(); v.RestoredUnixMs != savedUnixMs || p != nil && p.LimitMs != restoredTurn {
						t.Fatalf("seat %d is told of a restore to %d, and has the prompt %v", i, v.RestoredUnixMs, p)
					}
				}
				if due, _ := s.table.NextDeadline(); s.move() != nil && s.table.Hand().Hold() == 0 && due < s.now+restoredTurn {
					t.Fatalf("a turn has only %d ms", due-s.now)
				}
			}
			s.verify(2)
			if !slices.Equal(s.ended.Totals, plain.ended.Totals) || !phases[tablepb.Phase_BETWEEN] || !phases[tablepb.Phase_SETTLING] {
				t.Errorf("totals %v, without restores %v; restored in %v", s.ended.Totals, plain.ended.Totals, phases)
			}
			if s.restore(s.checkpoint().State); s.table.Ended() == nil {
				t.Error("a round that has ended is open again")
			}
		})
	}
}

func TestRestoreRefusesTheLostFuture(t *testing.T) {
	s := newSurvivor(t, gomoku.New(), 2, 1)
	for range 4 {
		s.step()
	}
	saved := s.checkpoint()
	var lost []*tablepb.Command
	for range 4 {
		lost = append(lost, s.move())
		s.step()
	}
	future := s.table.Message().Seats[0]
	s.restore(saved.State)
	if turns := s.table.UnsavedTurns(0, table.Moment{LogMS: s.now}); len(turns) != 1 || turns[0].Prompt != s.move().GetMove().Prompt || turns[0].Match != tableID {
		t.Errorf("the turns %+v are announced", turns)
	}
	position := s.table.Hand().Snapshot()
	for _, c := range lost {
		if code := s.apply(c); code != wirepb.Code_PROMPT_GONE && code != wirepb.Code_NUMBER_GAP || !bytes.Equal(position, s.table.Hand().Snapshot()) {
			t.Fatalf("the lost move %v gets %v", c, code)
		}
	}
	for last := future.Dropped + uint64(len(future.Events)); last > 0; last-- {
		s.views[0] = nil
		if s.apply(attachCommand(1, 1, last)); s.views[0] == nil {
			t.Fatalf("a client at event %d gets no snapshot", last)
		}
	}

	mover := s.move().GetMove().Player
	s.step()
	s.attachAll()
	for i, v := range s.views {
		if (v.RestoredUnixMs == 0) != (uint64(i+1) == mover) {
			t.Errorf("after a move of player %d, seat %d has restored_unix_ms %d", mover, i, v.RestoredUnixMs)
		}
	}
}

func TestRestoreRestartsAPhase(t *testing.T) {
	s := newSurvivor(t, staged{stages: []stage{{phase: 48 * time.Hour, prompt: game.Prompt{Optional: true}, seats: []int{0, 1}}}}, 2, 1)
	for s.table.Phase() != tablepb.Phase_PLAYING {
		s.now, _ = s.table.NextDeadline()
		s.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: s.table.Due(s.now)[0]}})
	}
	due, _ := s.table.NextDeadline()
	length := due - s.now
	for range 2 {
		s.restore(s.checkpoint().State)
		if due, _ := s.table.NextDeadline(); due != s.now+length || uint64(s.views[0].Turn.GetPhaseMs()) != length {
			t.Errorf("a phase of %d ms ends after %d, and shows %v", length, due-s.now, s.views[0].Turn)
		}
	}
}

func TestSpectatorsFollowARestoredHand(t *testing.T) {
	s := newSurvivor(t, gomoku.New(), 2, 1)
	for range 6 {
		s.step()
	}
	for range 2 {
		s.restore(s.checkpoint().State)
		show, err := table.NewShow(s.table)
		if err != nil {
			t.Fatal(err)
		}
		if err := show.Play(s.now - 1); err != nil || len(show.After(1, 0).Items) != 1 {
			t.Errorf("%d items before the delay is over: %v", len(show.After(1, 0).Items), err)
		}
		if err := show.Play(s.now); err != nil || len(show.After(1, 0).Items) < 6 {
			t.Errorf("%d items after the delay: %v", len(show.After(1, 0).Items), err)
		}
	}
}

func TestCheckpointSpecHasNoSecrets(t *testing.T) {
	s := newSurvivor(t, typedtest.Quiz(), 3, 1)
	s.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{Player: 2, Epoch: 1, Number: 1, Resign: true}}})
	s.apply(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{Player: 2}}})
	got := new(linkpb.CreateTable)
	want := &linkpb.CreateTable{
		Restores: uint64(tableID), Game: "quiz", GameVersion: 1, Hands: 1, Stake: 1, Key: "key", Timers: &linkpb.Timers{Correspondence: true},
		Seats: []*linkpb.Seat{{Player: 1, Name: "player"}, {}, {Player: 3, Name: "player"}},
	}
	if err := proto.Unmarshal(s.checkpoint().Spec, got); err != nil || !proto.Equal(got, want) {
		t.Errorf("%v, %v", got, err)
	}
}

func TestDamagedCheckpointsAreRefused(t *testing.T) {
	s := newSurvivor(t, gomoku.New(), 2, 1)
	for range 6 {
		s.step()
	}
	state := s.checkpoint().State
	whole, err := table.ReadCheckpoint(state, tableID)
	if err != nil {
		t.Fatal(err)
	}
	for i := range state {
		flipped := slices.Clone(state)
		flipped[i] ^= 4
		for _, damaged := range [][]byte{flipped, state[:i], append(slices.Clone(state), state[i])} {
			if m, err := table.ReadCheckpoint(damaged, tableID); err == nil && !proto.Equal(m, whole) {
				t.Fatalf("damage at byte %d gives another table", i)
			}
		}
	}
	if _, err := table.ReadCheckpoint(state, tableID+1); err == nil {
		t.Error("another match's checkpoint is accepted")
	}
	if _, err := table.ReadCheckpoint(append([]byte{2}, state[1:]...), tableID); err == nil || !strings.Contains(err.Error(), "version 2") {
		t.Errorf("a newer version: %v", err)
	}
}

// The samples are stored data: never replace one. They are in the middle of the first of two hands.
func TestStoredCheckpointsStayReadable(t *testing.T) {
	for name, g := range restorable(t) {
		file := filepath.Join("testdata", "checkpoints", name+"-1.bin")
		if _, err := os.Stat(file); err != nil && *addCheckpoints {
			s := newSurvivor(t, g, min(g.Seats(), 4), 2)
			for range 7 {
				s.step()
			}
			if err := os.WriteFile(file, s.checkpoint().State, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		state, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s := emptySurvivor(t, g)
		for s.restore(state); s.table.Ended() == nil; {
			s.step()
		}
		s.verify(2)
	}
}
