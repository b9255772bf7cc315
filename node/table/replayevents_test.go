package table_test

import (
	"bytes"
	"cmp"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// checkRetold checks that Retell returns the events that the seats received, in order, and the hand's result.
func checkRetold(t *testing.T, archive []byte, g game.Game, streams [][]table.StreamEvent) {
	t.Helper()
	told, err := table.Retell(archive, func(name string) (game.Game, bool) { return g, name == g.Name() })
	if err != nil {
		t.Fatal(err)
	}
	for seat, stream := range streams {
		var lived, retold [][]byte
		var end *wirepb.HandEnded
		for _, e := range stream {
			var m wirepb.TableEvent
			if err := proto.Unmarshal(e.Payload, &m); err != nil {
				t.Fatal(err)
			}
			if b, ok := m.Body.(*wirepb.TableEvent_Game); ok {
				lived = append(lived, b.Game)
			}
			if m.GetHandEnded() != nil {
				end = m.GetHandEnded()
			}
		}
		for _, e := range told.Events {
			for _, s := range e.Told {
				if len(s.Seats) == 0 || slices.Contains(s.Seats, uint32(seat)) {
					retold = append(retold, s.Game)
				}
			}
		}
		if !slices.EqualFunc(lived, retold, bytes.Equal) {
			t.Fatalf("seat %d was told %d events of the game, and is retold %d", seat, len(lived), len(retold))
		}
		if i := told.Info; !slices.Equal(i.Scores, end.Scores) || !slices.Equal(i.Totals, end.Totals) || !bytes.Equal(i.Summary, end.Game) || i.Hand != end.Hand {
			t.Fatalf("the hand ends as %v, not as %v", i, end)
		}
	}
	if !slices.IsSortedFunc(told.Events, func(a, b *wirepb.HandEvent) int {
		return cmp.Or(cmp.Compare(a.Step, b.Step), cmp.Compare(a.AtMs, b.AtMs))
	}) {
		t.Error("events are not in their order")
	}
	checkPlain(t, archive, g, told)
}

// checkPlain checks that the hand replays the same from a plain archive, the form of uploaded hands, and that this names no player.
func checkPlain(t *testing.T, archive []byte, g game.Game, want *table.Told) {
	t.Helper()
	games := func(name string) (game.Game, bool) { return g, name == g.Name() }
	name, recorded, err := table.Recorded(archive, games)
	if err != nil || name != g.Name() {
		t.Fatal(name, err)
	}
	plain, err := table.Plain(g, recorded)
	if err != nil {
		t.Fatal(err)
	}
	record, err := proto.Marshal(plain)
	if err != nil {
		t.Fatal(err)
	}
	got, err := table.Retell(record, games)
	if err != nil {
		t.Fatal(err)
	}
	events := func(told *table.Told) (all []*wirepb.SeatsTold) {
		for _, e := range told.Events {
			all = append(all, e.Told...)
		}
		return all
	}
	same := func(a, b *wirepb.SeatsTold) bool { return proto.Equal(a, b) }
	if !slices.EqualFunc(events(got), events(want), same) || !slices.Equal(got.Info.Scores, want.Info.Scores) || !bytes.Equal(got.Info.Summary, want.Info.Summary) {
		t.Errorf("without its table the hand is retold in %d events and ends %v, want %d and %v", len(got.Events), got.Info.Scores, len(want.Events), want.Info.Scores)
	}
	for seat, player := range got.Players {
		if info := got.Info.Opened.Seats[seat]; player != 0 || info.Player != 0 || info.Name != "" {
			t.Errorf("seat %d is player %d, %v", seat, player, info)
		}
	}
	if again := slices.IndexFunc(recorded.Calls, func(c game.Call) bool { return c.What == game.Moved }); again >= 0 {
		stood, err := table.HandAt(record, games, uint32(again+1))
		if err != nil || stood.Prompt(recorded.Calls[again].Seat).Serial == 0 {
			t.Errorf("before its first answer the hand cannot be taken up: %v", err)
		}
		decisions, err := table.Decisions(record, games, recorded.Calls[again].Seat)
		if err != nil || len(decisions) == 0 || decisions[0].Step != uint32(again+1) {
			t.Errorf("decisions %v, %v", decisions, err)
		}
	}
}
