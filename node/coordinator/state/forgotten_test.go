package state

import (
	"bytes"
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestOnlySavedRevocationsAreForgotten(t *testing.T) {
	w := newWorld(t, nil)
	w.one(guest(""))
	add := func(player, family, saved uint64) game.Code {
		return w.revoke(&coordpb.Revoke{Player: player, Family: family, LastsMs: expireEvery, Saved: saved}, &Effects{})
	}
	w.players.Recall(2*MaxUnsaved, "last")
	for n := uint64(1); n <= MaxUnsaved; n++ {
		family := n
		if n <= token.MaxBans+1 {
			family = 0 // an operator's revocation of all the player's logins
		}
		if code := add(n, family, 0); code != wirepb.Code_OK {
			t.Fatalf("revocation %d: %v", n, code)
		}
	}
	if code := add(MaxUnsaved+1, 7, 0); code != wirepb.Code_UNAVAILABLE || !w.Ended(1, 1) {
		t.Errorf("with a full list and none saved: %v", code)
	}
	if code := add(MaxUnsaved+1, 7, 10); code != wirepb.Code_OK || w.Ended(10, 1) || !w.Ended(11, 1) {
		t.Errorf("with ten saved: %v", code)
	}
	add(MaxUnsaved+2, 7, MaxUnsaved)
	forgotten := w.Revocations(0).Forgotten
	if held := w.Counts().Revoked; held > heldRevocations || forgotten+uint64(held) != MaxUnsaved+2 {
		t.Errorf("%d are held, and those up to %d are forgotten", held, forgotten)
	}
	restored, err := Restore(w.bytes())
	if err != nil || restored.Revocations(0).Forgotten != forgotten || !bytes.Equal(restored.bytes(), w.bytes()) {
		t.Errorf("restored differently: %v", err)
	}
}

func TestARollIgnoresLaterChanges(t *testing.T) {
	w := newWorld(t, nil)
	first, second := w.one(guest("Mei")), w.one(guest("MEI"))
	w.one(guest("Other"))
	roll := w.Roll()
	w.one(&coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{Player: uint64(first.Player), Name: "Ann"}}})
	third := w.one(guest("mei"))
	if got := roll.Named("mei"); !slices.Equal(got, []game.PlayerID{first.Player, second.Player}) {
		t.Errorf("before: %v", got)
	}
	if got := w.Named("mei"); !slices.Equal(got, []game.PlayerID{second.Player, third.Player}) {
		t.Errorf("after: %v", got)
	}
}

func TestAPlacementRecallsForgottenPlayers(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxIdle = 2 })
	mei := w.one(guest("Mei"))
	w.one(guest(""))
	other := w.one(guest(""))
	place := &coordpb.PlaceTogether{Players: []uint64{uint64(mei.Player), uint64(other.Player)}, Play: &coordpb.RoomPlay{Queue: "standard"}}
	command := &coordpb.Command{Body: &coordpb.Command_Place{Place: place}}
	if r := w.one(command); r.Code != wirepb.Code_NOT_FOUND {
		t.Errorf("without names: %v", r.Code)
	}
	place.Names = []string{"Mei", other.Name}
	placed := w.one(command)
	if back := w.one(resume(mei.Player)); placed.Code != wirepb.Code_OK || back.Name != "Mei" || back.Ticket != placed.Ticket {
		t.Errorf("placed as %+v, back as %+v", placed, back)
	}
	if restored, err := Restore(w.bytes()); err != nil || !bytes.Equal(restored.bytes(), w.bytes()) {
		t.Errorf("restored differently: %v", err)
	}
}
