package topic

import (
	"maps"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// player is a player that is online, or was a moment ago.
type player struct {
	gateway string
	epoch   uint64
	doing   linkpb.Doing // AWAY = the connection has closed
	told    linkpb.Doing // last passed to Config.Changed
	repeat  bool         // the next report is due even if it equals told
}

// hearLocked applies a gateway's report about a player. Of two sessions, the newer one counts.
func (t *Topics) hearLocked(from string, f *linkpb.Follower, now time.Time) {
	id := game.PlayerID(f.Player)
	p := t.players[id]
	switch {
	case p != nil && f.Epoch < p.epoch:
	case f.Doing != linkpb.Doing_AWAY:
		if p == nil {
			p = new(player)
			t.players[id] = p
		}
		if f.Doing == linkpb.Doing_PLAYING && f.Epoch == p.epoch && p.doing != linkpb.Doing_AWAY {
			p.repeat = true // at another table
		}
		p.gateway, p.epoch, p.doing = from, f.Epoch, f.Doing
		t.news[id] = now
	case p == nil || p.gateway != from:
	case f.Moved:
		delete(t.players, id)
		delete(t.news, id)
	default:
		t.goneLocked(id, p, now)
	}
}

func (t *Topics) goneLocked(id game.PlayerID, p *player, now time.Time) {
	if p.doing != linkpb.Doing_AWAY {
		p.doing = linkpb.Doing_AWAY
		t.news[id] = now.Add(t.cfg.Grace)
	}
}

// Repeat has Config.Changed receive a player's presence again after Config.Grace, as it is by then.
func (t *Topics) Repeat(id game.PlayerID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.players[id] == nil {
		t.players[id] = new(player)
	}
	t.players[id].repeat = true
	if _, pending := t.news[id]; !pending {
		t.news[id] = time.Now().Add(t.cfg.Grace)
	}
}

// changes returns the presence changes that are due, and forgets the players that are offline.
func (t *Topics) changes(now time.Time) map[game.PlayerID]linkpb.Doing {
	t.mu.Lock()
	defer t.mu.Unlock()
	changed := make(map[game.PlayerID]linkpb.Doing)
	maps.DeleteFunc(t.news, func(id game.PlayerID, due time.Time) bool {
		if now.Before(due) {
			return false
		}
		p := t.players[id]
		if p.doing != p.told || p.repeat {
			p.told, p.repeat = p.doing, false
			changed[id] = p.doing
		}
		if p.doing == linkpb.Doing_AWAY {
			delete(t.players, id)
		}
		return true
	})
	return changed
}
