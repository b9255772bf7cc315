package host

import (
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"teahouse/node/chat"
	"teahouse/node/home"
	"teahouse/node/people"
	words "teahouse/pkg/chat"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// names says what players are called.
func (n *node) names() home.Names {
	return home.Names{Remembered: n.remembered, Stored: n.cached.Names, Logger: n.log}
}

func (n *node) remembered(ctx context.Context, players ...game.PlayerID) map[game.PlayerID]string {
	return n.roster.Names(ctx, players...) // made later, before any link
}

// makePeople makes the services by which players talk and know each other.
func (n *node) makePeople() (err error) {
	names := n.names()
	n.chat, err = chat.New(chat.Config{
		Talks: n.store, Restrictions: n.store, ComplainNearby: n.store.ComplainNearby, Blocks: n.store, Pool: n.talks, Names: names, Words: n.words.get,
		Tell: func(ctx context.Context, players []game.PlayerID, m *wirepb.Notice) []game.PlayerID {
			return n.topics.Tell(ctx, players, m)
		}, // made later, too
		Publish: func(topic string, m *wirepb.Notice) { n.topics.Publish(topic, m) }, Logger: n.log,
	})
	if err != nil {
		return err
	}
	n.people, err = people.New(people.Config{
		People: n.store, News: n.store, Results: n.cached, Pool: n.talks, Names: names, Find: n.accounts.Find, Logger: n.log,
		FriendsOf: n.store.FriendsOf, Public: func() []string { return n.roster.PublicQueues() },
		Tell: func(ctx context.Context, players []game.PlayerID, m *wirepb.Notice) []game.PlayerID {
			return n.topics.Tell(ctx, players, m)
		},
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
		Publish: func(topic string, m *wirepb.Notice) { n.topics.Publish(topic, m) },
	})
	return err
}

// presence is what friends are told of what a player does.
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

// hiddenWords are those of a file that is read again when it changes.
type hiddenWords struct {
	path string // "" = there are none
	now  atomic.Pointer[words.Words]
	seen fs.FileInfo // when it was read last; owned by follow
}

func (h *hiddenWords) get() *words.Words { return h.now.Load() }

func (h *hiddenWords) read(log *slog.Logger) error {
	f, err := os.Open(h.path)
	if err != nil {
		return err
	}
	defer f.Close()
	if h.seen, err = f.Stat(); err != nil {
		return err
	}
	now, err := words.Parse(f)
	if err != nil {
		return fmt.Errorf("%s: %w", h.path, err)
	}
	for _, warning := range now.Warnings() {
		log.Warn("check a line of the word list", "file", h.path, "detail", warning.Error())
	}
	h.now.Store(now)
	return nil
}

// followWords reads the file again when it has changed. One that cannot be used changes nothing.
func (n *node) followWords(ctx context.Context) error {
	if n.words.path == "" {
		return nil
	}
	tick := time.NewTicker(2 * time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		info, err := os.Stat(n.words.path)
		if err != nil || os.SameFile(info, n.words.seen) && info.Size() == n.words.seen.Size() && info.ModTime().Equal(n.words.seen.ModTime()) {
			continue // it may be about to be replaced
		}
		if err := n.words.read(n.log); err != nil {
			n.log.Error("word list reload failed; keeping the current list", "error", err)
			continue
		}
		n.log.Info("word list reloaded", "file", n.words.path)
	}
}
