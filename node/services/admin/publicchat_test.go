package admin

import (
	"context"
	"testing"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

type chatLimit struct {
	ChatStore
	limit store.ChatLimit
}

func (c *chatLimit) SetChatLimit(_ context.Context, limit store.ChatLimit) error {
	c.limit = limit
	return nil
}

func (c *chatLimit) ChatLimit(context.Context, ...game.PlayerID) (store.ChatLimit, []game.PlayerID, error) {
	return c.limit, nil, nil
}

func TestPublicChatKeepsItsHands(t *testing.T) {
	s := (&fake{leads: true}).service(t)
	for before, want := range map[store.ChatLimit]store.ChatLimit{store.ChatForEveryone: establishedHands, store.ChatForAccounts: establishedHands, 20: 20} {
		store, answered := &chatLimit{limit: before}, make(chan *linkpb.Response, 1)
		s.cfg.Enforcement.Chat = store
		s.publicChat(service.Call[linkpb.PublicChat]{Body: &linkpb.PublicChat{Allow: "established"}, Reply: func(r *linkpb.Response) { answered <- r }})
		if r := <-answered; store.limit != want {
			t.Errorf("after %d: %d, %v", before, store.limit, r)
		}
	}
}
