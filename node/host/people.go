package host

import (
	"context"
	"path/filepath"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/services/chat"
	"teahouse/node/services/directory"
	"teahouse/node/services/people"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// names returns the lookup for players' names.
func (n *node) names() home.Names {
	return home.Names{Remembered: n.remembered, Stored: n.cached.standings.Names, Logger: n.log}
}

func (n *node) remembered(ctx context.Context, players ...game.PlayerID) map[game.PlayerID]string {
	return n.roster.Names(ctx, players...) // n.roster is created after this lookup, but before any link opens
}

// makePeople creates the services for chat, friends and announcements.
func (n *node) makePeople() (err error) {
	names := n.names()
	n.blocks = directory.NewKnownBlocks(n.store.People, filepath.Join(n.cfg.Data, blocksFile))
	n.chat, err = chat.New(chat.Config{
		Talks: n.store.Chat, Restrictions: n.store.Chat, ComplainNearby: n.store.Chat.ComplainNearby, Blocks: n.store.People,
		Pool: n.talks, Names: names, Words: n.words.Words,
		Tell: n.topics.Tell, Publish: n.topics.Publish, Enforce: n.enforceBlock, Logger: n.log,
		LastBlocked: n.blocks.By, BlockChanged: n.blockChanged, MuteChanged: n.muteChanged, File: filepath.Join(n.cfg.Data, mutesFile),
	})
	if err != nil {
		return err
	}
	n.people, err = people.New(people.Config{
		People: n.store.People, News: n.store.People, Results: n.cached.results, Standings: n.store.Standings.Standings,
		Pool: n.talks, Names: names, Find: n.accounts.Find, Logger: n.log,
		FriendsOf: n.store.People.FriendsOf, Public: func() []string { return n.roster.PublicQueues() },
		Tell: n.topics.Tell, Unannounced: n.topics.Repeat,
		Here: func(ctx context.Context, players []game.PlayerID) map[game.PlayerID]wirepb.Friend_Presence {
			here := make(map[game.PlayerID]wirepb.Friend_Presence)
			for player, doing := range n.topics.Here(ctx, players) {
				here[player] = presence(doing)
			}
			return here
		},
		Tables: func(ctx context.Context, players ...game.PlayerID) map[game.PlayerID]game.TableID {
			return n.roster.Tables(ctx, players...)
		},
		Kicked: func(ctx context.Context, member game.PlayerID, room uint32, other game.PlayerID) bool {
			return n.roster.Kicked(ctx, member, room, other)
		},
		Seated:  func(ctx context.Context, player game.PlayerID) bool { return n.roster.Seated(ctx, player) },
		Publish: n.topics.Publish,
	})
	return err
}

// blockChanged updates every node's copy of the blocks.
func (n *node) blockChanged(b store.Block, on bool) {
	n.blocks.Note(b, on)
	n.broadcastStale(&linkpb.Stale{Blocker: uint64(b.Player), Blocked: uint64(b.Other), Unblocked: !on})
}

// hasBlock looks up a block in this node's copy, so that chat at tables and in rooms never waits for the database.
func (n *node) hasBlock(b store.Block) bool {
	has, _ := n.blocks.Has(b)
	return has
}

// muteChanged updates the other nodes' copies of the mutes.
func (n *node) muteChanged(player game.PlayerID, on bool) {
	n.broadcastStale(&linkpb.Stale{Muted: uint64(player), Unmuted: !on})
}

// enforceBlock reports a new block to the coordinator's leader.
func (n *node) enforceBlock(ctx context.Context, player, other game.PlayerID) error {
	payload, _ := proto.Marshal(&linkpb.Block{Other: uint64(other)}) // cannot fail: the message holds only a number
	r, err := n.peers.Call(ctx, game.Coordinator, &linkpb.Request{Method: link.MethodBlock, Player: uint64(player), Payload: payload})
	if err != nil || r.Code != wirepb.Code_OK {
		return game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the block is stored, but not yet applied to waiting challenges; retry")
	}
	return nil
}

// presence converts a player's activity to the presence that friends see.
func presence(d linkpb.Doing) wirepb.Friend_Presence {
	switch d {
	case linkpb.Doing_IDLE:
		return wirepb.Friend_ONLINE
	case linkpb.Doing_WAITING:
		return wirepb.Friend_WAITING
	case linkpb.Doing_PLAYING:
		return wirepb.Friend_PLAYING
	}
	return wirepb.Friend_AWAY
}
