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

// forgetMatch removes a correspondence match from the indexes. The caller holds mu.
func (k *known) forgetMatch(id game.TableID, f state.Facts) {
	if f.Paused {
		k.paused--
	}
	delete(k.unpaused, id)
	v := gameVersion{f.Game, f.Version}
	m := k.tended[v]
	delete(m.running, id)
	delete(m.paused, id)
	if len(m.running)+len(m.paused) == 0 {
		delete(k.tended, v)
	}
}

// indexMatch adds a correspondence match to the indexes. The caller holds mu.
func (k *known) indexMatch(id game.TableID, f state.Facts, checked verdict) {
	if f.Paused {
		k.paused++
	}
	unplayable := f.Stalled || checked == failed
	if unplayable && !f.Paused {
		k.unpaused[id] = true
	}
	tended := f.Scripted || f.Paused
	mayNotResume := f.Paused && checked.pending()
	if unplayable || mayNotResume || f.Over || !tended {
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

func (k *known) isStalled(id game.TableID) bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	return k.facts(id).Stalled
}

func (k *known) hasTended() bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	return len(k.tended)+len(k.unpaused) > 0
}

// pausedMatches counts the paused matches. While this replica leads, that includes the matches that it cannot play.
func (k *known) pausedMatches(leading bool) int {
	k.mu.RLock()
	defer k.mu.RUnlock()
	if leading {
		return k.paused + len(k.unpaused)
	}
	return k.paused
}
