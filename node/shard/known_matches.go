package shard

import (
	"teahouse/node/shard/state"
	"teahouse/pkg/game"
)

// tendedMatches are the open matches of one game version that the leader may have to pause or resume: all of a script, and the paused
// ones of a Go game.
type tendedMatches struct {
	scripted        bool
	running, paused map[game.TableID]bool
}

// forgetMatch removes a table that has gone or changed, if it is a correspondence match. The caller holds mu.
func (k *known) forgetMatch(id game.TableID) {
	if !k.facts(id).Match {
		return
	}
	delete(k.kept, id)
	for v, m := range k.tended {
		delete(m.running, id)
		if delete(m.paused, id); len(m.running)+len(m.paused) == 0 {
			delete(k.tended, v)
		}
	}
}

// indexMatch adds a correspondence match. The caller holds mu.
func (k *known) indexMatch(id game.TableID, f state.Facts, kept bool) {
	if kept {
		k.kept[id] = true
		return
	}
	tended := f.Scripted || f.Paused
	if f.Over || !tended {
		return
	}
	v := gameVersion{f.Game, f.Version}
	m, has := k.tended[v]
	if !has {
		m = tendedMatches{f.Scripted, make(map[game.TableID]bool), make(map[game.TableID]bool)}
		k.tended[v] = m
	}
	if f.Paused {
		m.paused[id] = true
	} else {
		m.running[id] = true
	}
}

func (k *known) isMatch(id game.TableID) bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	return k.facts(id).Match
}

func (k *known) isKept(id game.TableID) bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	return k.kept[id]
}

func (k *known) hasTended() bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	return len(k.tended) > 0
}

// pausedMatches counts the paused matches. A match that this replica only keeps stands still while the replica leads.
func (k *known) pausedMatches(leading bool) (n int) {
	k.mu.RLock()
	defer k.mu.RUnlock()
	for _, m := range k.tended {
		n += len(m.paused)
	}
	if leading {
		n += len(k.kept)
	}
	return n
}
