package host

import (
	"context"
	"time"

	"teahouse/node/services/admin"
	"teahouse/node/services/topic"
	"teahouse/node/storage/takedown"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func (n *node) enforcement() admin.Enforcement {
	return admin.Enforcement{
		Bans: n.cached.accounts, Chat: n.store.Chat, News: n.store.People, Revoke: n.coord.Revoke, AssignName: n.accounts.AssignName,
		Online: func(ctx context.Context, player game.PlayerID) bool {
			return len(n.topics.Here(ctx, []game.PlayerID{player})) > 0
		},
		Broadcast: func(m *wirepb.Notice) {
			stale := &linkpb.Stale{Removed: m.GetRemoved()}
			if renamed := m.GetModerated().GetRenamed(); renamed != nil {
				stale = &linkpb.Stale{Players: []uint64{renamed.Player}, Removed: new(wirepb.Removed)}
			}
			if stale.Removed != nil {
				n.forgetContent(stale, time.Now())
				n.broadcastStale(stale)
			}
			n.topics.Publish(topic.News, m)
		},
	}
}

// followTakedowns applies the takedowns in the database, whose broadcast this node may have missed, until ctx ends.
func (n *node) followTakedowns(ctx context.Context) error {
	return takedown.Follow(ctx, n.store.Moderation.Takedowns, func(t store.Takedown) {
		m := &linkpb.Stale{Removed: new(wirepb.Removed)}
		switch t.Kind {
		case store.MessagesTakenDown:
			m.Removed.Player = t.ID
		case store.LobbyMessageTakenDown:
			m.Removed.Lobby = t.ID
		case store.AnnouncementTakenDown:
			m.Removed.News = t.ID
		case store.NameTakenDown:
			m.Players = []uint64{t.ID}
		}
		n.forgetContent(m, t.At)
	})
}

// forgetContent drops removed announcements and messages up to a time from this node's memory. m.Players are players that a moderator
// has renamed.
func (n *node) forgetContent(m *linkpb.Stale, until time.Time) {
	for _, player := range m.Players {
		n.cached.known.Forget(game.PlayerID(player))
		n.roster.ForgetName(game.PlayerID(player))
		n.chat.Forget(&wirepb.Removed{Player: player}, until) // the database has these messages under the new name
	}
	r := m.Removed
	n.chat.Forget(r, until)
	if r.News != 0 {
		n.people.ForgetNews(r.News)
	}
	if player := game.PlayerID(r.Player); player != 0 {
		n.coord.RemoveMessages(player, until)
		for _, replica := range n.member.Replicas() {
			replica.Shard.RemoveMessages(player, until)
		}
	}
}
