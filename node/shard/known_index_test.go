package shard

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"unique"

	"teahouse/node/shard/state"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// described is a worker that only describes its game.
type described struct {
	script.Worker
	description script.Description
}

func (w described) Describe() *script.Description { return &w.description }

// shardThatKnows returns a shard that has version 2 of the script "race", and no loop.
func shardThatKnows(t *testing.T) *Shard {
	g, err := script.New(described{description: script.Description{Protocol: 1, Name: "race", MinSeats: 2, Version: 2, Checks: true}})
	if err != nil {
		t.Fatal(err)
	}
	s := new(Shard)
	s.known.init(map[string]game.Game{"race": g})
	return s
}

// troubles lists what the indexes say of the shard's tables.
func (s *Shard) troubles() string {
	k := &s.known
	var running, paused int
	for _, m := range k.tended {
		running, paused = running+len(m.running), paused+len(m.paused)
	}
	all := map[string]bool{
		"lacks": s.LacksScript(), "incompatible": s.Incompatible() > 0, "stranded": len(k.stranded) > 0, "unchecked": k.uncheckedMatches() > 0,
		"recheck": k.hasRechecks(), "stands still": k.pausedMatches(true) > 0, "to pause": len(k.unpaused) > 0,
		"may pause": running > 0, "may resume": paused > 0, "idle entry": len(k.tended) > running+paused,
	}
	maps.DeleteFunc(all, func(_ string, holds bool) bool { return !holds })
	return fmt.Sprint(slices.Sorted(maps.Keys(all)))
}

// A match may go from any of these conditions to any other, and the indexes then show only the new one.
func TestIndexesFollowAMatch(t *testing.T) {
	match := func(f state.Facts, checked verdict) knownTable {
		f.Game, f.Match = "race", true
		return knownTable{facts: unique.Make(f), checked: checked}
	}
	conditions := []struct {
		table knownTable
		want  string
	}{
		{match(state.Facts{}, passed), "[]"},
		{match(state.Facts{Paused: true}, passed), "[may resume stands still]"},
		{match(state.Facts{Quarantined: true, Stalled: true, Incompatible: true}, passed), "[incompatible lacks stands still to pause]"},
		{match(state.Facts{Scripted: true}, passed), "[may pause]"},
		{match(state.Facts{Scripted: true, Over: true}, passed), "[]"},
		{match(state.Facts{Scripted: true, Version: 3, Paused: true}, passed), "[lacks may resume stands still stranded]"},
		{match(state.Facts{Scripted: true, Paused: true}, queued), "[stands still unchecked]"},
		{match(state.Facts{Scripted: true}, failed), "[incompatible lacks recheck stands still to pause]"},
		{match(state.Facts{Scripted: true, Paused: true}, failed), "[lacks recheck stands still stranded]"},
	}
	s := shardThatKnows(t)
	for _, from := range conditions {
		for _, to := range conditions {
			s.known.put(1, from.table)
			s.known.put(1, to.table)
			if got := s.troubles(); got != to.want {
				t.Errorf("from %s to %s: %s", from.want, to.want, got)
			}
		}
		s.known.put(1, from.table)
		s.known.remove(1)
		if there, _ := s.known.has(1); there || s.troubles() != "[]" {
			t.Errorf("after %s has gone: %s", from.want, s.troubles())
		}
	}
}

func TestWhichPositionsAreCheckedAndInWhatOrder(t *testing.T) {
	s := shardThatKnows(t)
	k := &s.known
	add := func(id game.TableID, f state.Facts, checked verdict) {
		f.Game = "race"
		k.put(id, knownTable{facts: unique.Make(f), checked: checked})
	}
	add(1, state.Facts{Match: true, Scripted: true}, passed)
	add(2, state.Facts{Match: true, Scripted: true}, running) // its check of the previous position is still running
	add(3, state.Facts{Match: true, Scripted: true}, failed)
	add(4, state.Facts{Match: true, Scripted: true, Version: 3}, passed)
	add(5, state.Facts{Match: true, Scripted: true, Over: true}, passed)
	add(6, state.Facts{Scripted: true}, passed)
	add(7, state.Facts{Match: true}, passed)
	k.markUnchecked(1)
	k.markAllUnchecked()
	if !s.Checking() {
		t.Error("the node is ready before any check")
	}
	for range 2 {
		for id := game.TableID(7); id > 0; id-- {
			if got := k.holdsDeadline(id); got != (id <= 3) {
				t.Errorf("table %d holds its deadline: %t", id, got)
			}
		}
	}
	var order []game.TableID
	for id := k.nextCheck(); id != 0; id = k.nextCheck() {
		order = append(order, id)
		if !s.Checking() {
			t.Errorf("the node is ready during the check of table %d", id)
		}
	}
	if want := []game.TableID{1, 2, 2, 1}; !slices.Equal(order, want) || s.Checking() { // urgent checks first, newest first, then the original queue
		t.Errorf("the checks are %v, want %v; then more are due: %t", order, want, s.Checking())
	}
}
