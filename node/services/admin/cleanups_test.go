package admin

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/runtime/service"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// histories is a store whose players each need 20 batches of 300 ms. Those of player 1 fail.
type histories struct {
	BanStore
	ChatStore
	mu   sync.Mutex
	left map[game.PlayerID]int
}

func (h *histories) WithdrawMessages(_ context.Context, player game.PlayerID) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.left[player] = 20
	return nil
}

func (h *histories) WithdrawName(ctx context.Context, player game.PlayerID, _, _ string, _ []string) error {
	return h.WithdrawMessages(ctx, player)
}

func (h *histories) Cleanups(context.Context, int) ([]game.PlayerID, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Sorted(maps.Keys(h.left)), nil
}

func (h *histories) CleanUp(ctx context.Context, player game.PlayerID) (int, bool, error) {
	if !retry.Sleep(ctx, 300*time.Millisecond) || player == 1 {
		return 0, true, errors.New("planned")
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.left[player]--
	if h.left[player] == 0 {
		delete(h.left, player)
	}
	return 10, h.left[player] > 0, nil
}

func (*histories) ExpiredBans(context.Context, time.Time, int) ([]game.PlayerID, error) {
	return nil, nil
}

func (*histories) Owned(context.Context, game.PlayerID) ([]store.Account, error) { return nil, nil }
func (*histories) Ban(context.Context, store.Ban) error                          { return nil }

// Commands succeed although a history takes longer than they may, and the leader finishes it.
func TestLongHistoriesAreFinishedInTheBackground(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		store, s := &histories{left: map[game.PlayerID]int{1: 1}}, (&fake{leads: true}).service(t)
		e := &s.cfg.Enforcement
		e.Bans, e.Chat, e.Online = store, store, func(context.Context, game.PlayerID) bool { return true }
		e.AssignName = func(_ context.Context, _ game.PlayerID, record func(string, []string) error) (string, error) {
			return "player-7", record("player-7", nil)
		}
		s.cfg.Moderation.Names = func(context.Context, ...game.PlayerID) map[game.PlayerID]string {
			return map[game.PlayerID]string{7: "Rude", 8: "Loud"}
		}
		answer := make(chan *linkpb.Response, 1)
		s.removeName(service.Call[linkpb.RemoveName]{Body: &linkpb.RemoveName{Player: 7}, Reply: func(r *linkpb.Response) { answer <- r }})
		if r := <-answer; r.Code != wirepb.Code_OK {
			t.Errorf("remove-name: %v", r)
		}
		if r, err := s.clearMessages(ctx, 8); err != nil || r.Removed != 30 || !r.More {
			t.Errorf("remove-messages: %v, %v", r, err)
		}
		if _, err := s.impose(ctx, 9, time.Time{}); err != nil {
			t.Errorf("ban: %v", err)
		}
		if want := (map[game.PlayerID]int{1: 1, 7: 17, 8: 17, 9: 17}); !maps.Equal(store.left, want) {
			t.Errorf("the commands have left the batches %v, want %v", store.left, want)
		}
		time.AfterFunc(2*time.Minute, cancel)
		s.Run(ctx)
		if want := (map[game.PlayerID]int{1: 1}); !maps.Equal(store.left, want) {
			t.Errorf("the leader has left the batches %v, want %v", store.left, want)
		}
	})
}
