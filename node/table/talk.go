package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Hearers returns a player's name and the players that may receive a message from that player now, including the sender. A seat that
// has left the open hand (game.Leaver) may know hidden state, so only such seats receive its messages. It changes nothing.
func (t *Table) Hearers(player game.PlayerID, epoch uint64) (name string, hearers []game.PlayerID, err error) {
	seat, s, err := t.member(uint64(player))
	switch {
	case err != nil:
		return "", nil, err
	case s.vacated():
		return "", nil, game.Errorf(wirepb.Code_NOT_SEATED, "player %d has left table %v", player, t.id)
	case epoch < s.epoch:
		return "", nil, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", epoch, s.epoch)
	}
	left := func(int) bool { return false }
	if l, leaves := t.play.(game.Leaver); leaves && t.phase == tablepb.Phase_PLAYING {
		left = func(i int) bool { return i != noSeat && l.Left(i) }
	}
	for i, other := range t.members {
		if mayHear := left(i) || !left(seat); mayHear && !other.Bot && !other.vacated() {
			hearers = append(hearers, other.player)
		}
	}
	return s.name, hearers, nil
}
