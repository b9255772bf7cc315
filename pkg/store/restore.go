package store

import (
	"context"
	"time"

	"teahouse/pkg/game"
)

// ClusterRestored is the type of the Webhook that announces a Restore.
const ClusterRestored = "cluster.restored"

// Restore records that new nodes have started a cluster from its database, which may have come from a dump. It is stored as JSON.
type Restore struct {
	// Generation is the log time at which the cluster started again. It exceeds every earlier generation and table number of the
	// cluster, also those that the database has lost. A cluster's first generation is 0.
	Generation uint64
	At         time.Time
	// To is the time of the newest change that the database held.
	To time.Time
	// Until and Later say which results from before the restore have survived it: all that were stored up to Until, and those whose
	// webhook ids are in Later.
	Until time.Time
	Later []string `json:",omitempty"`
}

// Restores are the restores that led to a database, oldest first. They lack those that loading an older dump has undone.
type Restores []Restore

// Last returns the newest restore, or the zero value.
func (all Restores) Last() Restore {
	if len(all) == 0 {
		return Restore{}
	}
	return all[len(all)-1]
}

// Recent returns the newest restore. ok is true for MaxCorrespondenceTurn after it, the longest that a player can be away from a
// correspondence match and so not know of the restore.
func (all Restores) Recent(now time.Time) (r Restore, ok bool) {
	r = all.Last()
	return r, len(all) > 0 && now.Sub(r.At) < game.MaxCorrespondenceTurn
}

// After returns the first restore after a table was created.
func (all Restores) After(table game.TableID) (r Restore, ok bool) {
	for _, r := range all {
		if table.Seq() < r.Generation {
			return r, true
		}
	}
	return Restore{}, false
}

// String explains the restore to a player.
func (r Restore) String() string {
	return "The server was restored to its state of " + r.To.UTC().Format("2006-01-02 15:04:05 UTC") + "."
}

// Loss explains to a player that the restore has lost a match.
func (r Restore) Loss() string { return r.String() + " This match began later and is lost." }

// History is what the database knows about its restores.
type History interface {
	// Restores does not use the database.
	Restores() Restores
	// Lost returns the restore that has left a table without a result, or ErrNotFound.
	Lost(context.Context, game.TableID) (Restore, error)
	// LossAccepted returns when an operator last accepted that the database has lost writes, or the zero time.
	LossAccepted(context.Context) (time.Time, error)
}
