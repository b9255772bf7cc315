package chat

import (
	"context"
	"errors"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// manyMuted is a store in which the players 1 to 25,000 are muted.
type manyMuted struct{ talks }

const mutedPlayers = 25_000

func (manyMuted) MutedAfter(_ context.Context, _ time.Time, after game.PlayerID, limit int) ([]game.PlayerID, game.PlayerID, error) {
	var players []game.PlayerID
	for p := after + 1; p <= mutedPlayers && len(players) < limit; p++ {
		players = append(players, p)
	}
	if len(players) < limit {
		return players, 0, nil
	}
	return players, players[limit-1], nil
}

func TestLastKnownMutesOutlastARestart(t *testing.T) {
	r := newRig(t, nil)
	cfg := r.cfg
	cfg.File = filepath.Join(t.TempDir(), "mutes.json")
	s, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	later := time.Now().Add(time.Hour)
	if err := errors.Join(s.Mute(t.Context(), 1, later), s.Mute(t.Context(), 2, later), s.Mute(t.Context(), 2, time.Time{})); err != nil {
		t.Fatal(err)
	}
	s.limit.Store(int64(store.ChatForAccounts))
	for _, when := range []string{"before", "after"} {
		synctest.Test(t, func(t *testing.T) {
			s.cfg.Talks = refusing{} // the database fails before the mutes are read
			s.lobby.lost(errors.New("gone"))
			go s.lobby.watch(t.Context())
			synctest.Wait()
			for player, want := range map[game.PlayerID]bool{1: true, 2: false} {
				if _, err := s.Line(player, "hello", 0); (err != nil) != want {
					t.Errorf("%s a restart, player %d gets %v", when, player, err)
				}
			}
			if s.admission(t.Context(), 2)(2) == nil {
				t.Errorf("%s a restart, a guest may post to public chat", when)
			}
		})
		s, _ = New(cfg)
	}
}

// A node's first calls fail until it has proven its database. It may be ready before it polls again.
func TestAFailedFirstPollCostsNoHistory(t *testing.T) {
	cfg := newRig(t, nil).cfg
	cfg.Talks = refusing{}
	synctest.Test(t, func(t *testing.T) {
		s, err := New(cfg)
		if err != nil {
			t.Fatal(err)
		}
		go s.lobby.watch(t.Context())
		synctest.Wait()
		if s.lobby.databaseDown.Load() {
			t.Error("the next message would not be saved")
		}
	})
}

func TestEveryMuteIsEnforcedAtTables(t *testing.T) {
	s := &Service{cfg: Config{Talks: manyMuted{}, Now: time.Now}}
	s.lobby = newLobby(s)
	muted, err := s.lobby.mutes(t.Context())
	if err != nil || len(muted) != mutedPlayers {
		t.Fatalf("%d mutes, %v", len(muted), err)
	}
	s.lobby.muted = muted
	if _, err := s.Line(mutedPlayers, "hello", 0); game.CodeOf(err, 0) != wirepb.Code_MUTED {
		t.Errorf("the last muted player gets %v", err)
	}
}

type unreadableBlocks struct{ Blocks }

func (unreadableBlocks) Blocked(context.Context, game.PlayerID) ([]game.PlayerID, error) {
	return nil, errors.New("gone")
}

func TestLastKnownBlocksAreListed(t *testing.T) {
	r := newRig(t, nil)
	r.cfg.Blocks = unreadableBlocks{}
	for _, known := range []bool{false, true} {
		r.cfg.LastBlocked = func(p game.PlayerID) ([]game.PlayerID, bool) { return []game.PlayerID{p + 1}, known }
		list := new(wirepb.BlockedReply)
		code := r.call(7, "chat.blocked", &wirepb.BlockedRequest{}, list)
		if (code == wirepb.Code_OK) != known || known && (len(list.Players) != 1 || list.Players[0].Player != 8) {
			t.Errorf("known: %v, got %v, %v", known, code, list)
		}
	}
}
