package host

import (
	"context"

	"teahouse/node/services/admin"
	"teahouse/node/services/topic"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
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
				n.forgetContent(stale)
				n.broadcastStale(stale)
			}
			n.topics.Publish(topic.News, m)
		},
	}
}

// forgetContent drops removed messages and announcements from this node's memory. m.Players are players that a moderator has renamed.
func (n *node) forgetContent(m *linkpb.Stale) {
	for _, player := range m.Players {
		n.roster.ForgetName(game.PlayerID(player))
		n.chat.Forget(&wirepb.Removed{Player: player}) // the database has these messages under the new name
	}
	r := m.Removed
	n.chat.Forget(r)
	if r.News != 0 {
		n.people.ForgetNews(r.News)
	}
	if player := game.PlayerID(r.Player); player != 0 {
		n.coord.RemoveMessages(player)
		for _, replica := range n.member.Replicas() {
			replica.Shard.RemoveMessages(player)
		}
	}
}
