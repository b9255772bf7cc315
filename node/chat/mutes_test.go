package chat

import (
	"context"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// manyMuted is a store in which the players 1 to 25,000 are muted.
type manyMuted struct{ talks }

const mutedPlayers = 25_000

func (manyMuted) page(after game.PlayerID, limit int) (players []game.PlayerID) {
	for p := after + 1; p <= mutedPlayers && len(players) < limit; p++ {
		players = append(players, p)
	}
	return players
}

func (m manyMuted) Muted(_ context.Context, _ time.Time, limit int) ([]game.PlayerID, error) {
	return m.page(0, limit), nil
}

// mutedInPages has no Muted, whose cost grows with the mutes.
type mutedInPages struct{ talks }

func (mutedInPages) MutedAfter(_ context.Context, _ time.Time, after game.PlayerID, limit int) ([]game.PlayerID, game.PlayerID, error) {
	players := manyMuted{}.page(after, limit)
	if len(players) < limit {
		return players, 0, nil
	}
	return players, players[limit-1], nil
}

func TestEveryMuteIsEnforcedAtTables(t *testing.T) {
	for _, store := range []game.Talks{manyMuted{}, mutedInPages{}} {
		s := &Service{cfg: Config{Talks: store, Now: time.Now}}
		s.lobby = newLobby(s)
		muted, err := s.lobby.mutes(t.Context())
		if err != nil || len(muted) != mutedPlayers {
			t.Fatalf("%T: %d mutes, %v", store, len(muted), err)
		}
		s.lobby.muted = muted
		if _, err := s.Line(mutedPlayers, "hello", 0); game.CodeOf(err, 0) != wirepb.Code_MUTED {
			t.Errorf("%T: the last muted player gets %v", store, err)
		}
	}
}
