// Package transfers owns the progress of transfers. A transfer moves a batch of sleeping matches from one shard to another. Both
// shards hold their copies frozen until they learn the decision in the coordinator's log, which says for each match which copy continues.
package transfers

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
)

// MaxMatches is the most matches in one transfer.
const MaxMatches = 64

// Log holds the transfers that a shard has yet to finish. Its zero value is empty.
type Log struct {
	// The unfinished transfers, sorted by number. A shard takes part in at most one. The list and its items are replaced and never
	// modified, because snapshots and the leader share them.
	open     []*coordpb.Transfer
	last     uint64 // number of the newest transfer
	leveling bool   // transfers continue until the open shards hold about equally many matches
}

func (l *Log) Open() []*coordpb.Transfer { return l.open }
func (l *Log) Last() uint64              { return l.last }
func (l *Log) Leveling() bool            { return l.leveling }
func (l *Log) SetLeveling(on bool)       { l.leveling = on }

// Involves reports whether a shard has yet to finish a transfer.
func (l *Log) Involves(shard game.GroupID) bool {
	return slices.ContainsFunc(l.open, func(t *coordpb.Transfer) bool { return t.Source == uint32(shard) || t.Target == uint32(shard) })
}

// Begin records a transfer with the next number.
func (l *Log) Begin(t *coordpb.Transfer) {
	l.open, l.last, l.leveling = append(slices.Clip(l.open), t), t.Number, true
}

// Decide records the moves that choose returns, unless the transfer is already decided.
func (l *Log) Decide(number uint64, choose func(*coordpb.Transfer) []*coordpb.MatchMove) {
	l.change(number, func(t *coordpb.Transfer) {
		if !t.Decided {
			t.Decided, t.Moves = true, choose(t)
		}
	})
}

// Finish records that a shard has carried out the decision.
func (l *Log) Finish(number uint64, shard uint32) {
	l.change(number, func(t *coordpb.Transfer) {
		switch {
		case !t.Decided:
		case t.Source == shard:
			t.Source = 0
		case t.Target == shard:
			t.Target = 0
		}
	})
}

// change replaces a transfer by an edited copy, and forgets it once both shards have finished.
func (l *Log) change(number uint64, edit func(*coordpb.Transfer)) {
	var open []*coordpb.Transfer
	for _, t := range l.open {
		if t.Number == number {
			t = proto.CloneOf(t)
			edit(t)
		}
		if t.Source != 0 || t.Target != 0 {
			open = append(open, t)
		}
	}
	l.open = open
}

// Message returns the transfers for a snapshot; nil if there is nothing to store.
func (l *Log) Message() *coordpb.Transfers {
	if l.last == 0 && !l.leveling {
		return nil
	}
	return &coordpb.Transfers{Open: l.open, Last: l.last, Leveling: l.leveling}
}

// Load is the inverse of Message.
func (l *Log) Load(in *coordpb.Transfers) {
	l.open, l.last, l.leveling = in.GetOpen(), in.GetLast(), in.GetLeveling()
}
