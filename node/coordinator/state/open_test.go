package state

import (
	"bytes"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func order(key string, seats ...game.PlayerID) *coordpb.Command {
	play := playing(uint32(len(seats)), false)
	play.Order = &coordpb.Order{Key: []byte(key), Digest: 7}
	for _, id := range seats {
		play.Order.Seats = append(play.Order.Seats, uint64(id))
	}
	return &coordpb.Command{Body: &coordpb.Command_Open{Open: &coordpb.OpenTable{Play: play, Seed: make([]byte, SeedLen)}}}
}

func TestOrderedTables(t *testing.T) {
	w := newPeople(t, 3)
	a, b, c := w.all[0].Player, w.all[1].Player, w.all[2].Player
	expect := func(what string, command *coordpb.Command, want game.Code) {
		t.Helper()
		if got := w.one(command).Code; got != want {
			t.Fatalf("%s: got %v, want %v", what, got, want)
		}
		restored, err := Restore(w.bytes())
		if err != nil || !bytes.Equal(restored.bytes(), w.bytes()) {
			t.Fatalf("%s: the snapshot differs after a restore: %v", what, err)
		}
		w.State = restored
	}
	expect("an unknown player", order("k", a, 1<<50), wirepb.Code_NOT_FOUND)
	expect("a player twice", order("k", a, a), wirepb.Code_BAD_REQUEST)
	expect("only bots", order("k", 0, 0), wirepb.Code_BAD_REQUEST)
	expect("an order", order("k", b, 0, a, 0), wirepb.Code_OK)
	expect("its key, before the shard confirms", order("k", c, 0), wirepb.Code_ALREADY_DECIDED)
	expect("its player, before the shard confirms", order("other", a, c), wirepb.Code_ALREADY_QUEUED)

	refused := w.unconfirmed()[0].ID()
	expect("a refusal by the shard", created(refused, true), wirepb.Code_OK)
	if r, _ := w.Receipt([]byte("k"), ""); r != nil || w.live.Waiting() != 0 || w.live.Len() != 0 {
		t.Fatalf("after a refusal: receipt %v, %d tickets, %d waiting", r, w.live.Len(), w.live.Waiting())
	}
	expect("the order again", order("k", b, 0, a, 0), wirepb.Code_OK)
	create := w.unconfirmed()[0].Create
	if s := create.Seats; s[0].Player != uint64(b) || s[1].Name != "bot-1" || s[2].Player != uint64(a) || s[3].Name != "bot-2" || !create.Unrated {
		t.Errorf("the table is %v", create)
	}
	table := game.TableID(create.Table)
	expect("the confirmation", created(table, false), wirepb.Code_OK)
	if r, confirmed := w.Receipt([]byte("k"), ""); !confirmed || r.Table != create.Table || len(w.Reminders(r)) != 2 {
		t.Fatalf("receipt %v, confirmed %t", r, confirmed)
	}
	expect("a seated player", order("other", a, c), wirepb.Code_AT_TABLE)
	expect("the end of the round", ended(table, a, b), wirepb.Code_OK)
	expect("its key after the round", order("k", b, 0, a, 0), wirepb.Code_ALREADY_DECIDED)
	expect("the same players again", order("next", a, b), wirepb.Code_OK)
	w.do(receiptsLast + 1)
	expect("an expired key", order("k", c, 0), wirepb.Code_OK)
}

func TestPlacingTheSamePlayersAgain(t *testing.T) {
	w := newPeople(t, 2)
	a, b := w.all[0], w.all[1]
	place := func(players ...uint64) Result {
		return w.one(&coordpb.Command{Body: &coordpb.Command_Place{Place: &coordpb.PlaceTogether{Players: players, Play: &coordpb.RoomPlay{Queue: "standard"}}}})
	}
	first := place(uint64(a.Player), uint64(b.Player))
	if code := place(uint64(a.Player), uint64(b.Player)).Code; first.Code != wirepb.Code_OK || code != wirepb.Code_IN_ROOM {
		t.Fatalf("placed: %v; again while waiting: %v", first.Code, code)
	}
	w.one(cancel(a, 1, first.Ticket))
	if code := place(uint64(a.Player)).Code; code != wirepb.Code_IN_ROOM {
		t.Errorf("a part of the room: got %v, want IN_ROOM", code)
	}
	if again := place(uint64(b.Player), uint64(a.Player)); again.Code != wirepb.Code_OK || w.rooms.Len() != 1 || w.Room(a.Player).Ticket != again.Ticket {
		t.Errorf("the whole room: %v, %d rooms", again.Code, w.rooms.Len())
	}
}
