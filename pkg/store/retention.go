package store

import (
	"context"
	"errors"
	"time"

	"teahouse/pkg/game"
)

// The kinds of data that a store deletes once they expire. Except for OldGuests, deleting them changes no points or ratings, which are
// stored separately.
const (
	OldGuests        = "guests"        // standing, refills, friends and other data of guests that have been inactive since the cutoff
	OldArchives      = "archives"      // records of hands
	OldHands         = "hands"         // entries in players' histories, with their archives
	OldDailies       = "dailies"       // attempts at the daily hand
	OldDays          = "days"          // players' winnings per day, for the weekly and monthly leaderboards
	OldLogins        = "logins"        // account logins that began before the cutoff
	OldNames         = "names"         // names whose reservation for their former owner ended before the cutoff
	OldDeeds         = "deeds"         // audit log entries
	OldReports       = "reports"       // reports about players
	OldLines         = "chat"          // chat messages
	OldTalks         = "talks"         // private conversations without activity since the cutoff, once their messages are deleted
	OldAccounts      = "accounts"      // deleted accounts: their names are removed from their remaining hands and messages
	OldComplaints    = "chat-reports"  // reports about chat messages
	OldMutes         = "mutes"         // mutes that ended before the cutoff
	OldAnnouncements = "announcements" // announcements that ended before the cutoff
	OldMatches       = "matches"       // results of correspondence matches, seen or not
	OldRevocations   = "revocations"   // revocations of logins whose tokens expired before the cutoff
	OldVisits        = "visits"        // visits of guests that have been absent since the cutoff
)

// Expiry requests the deletion of one batch of expired data.
type Expiry struct {
	What   string
	Before time.Time // the cutoff: older data is deleted
	After  int64     // Expired.After of the previous batch; 0 = start at the beginning
	Limit  int       // approximate number of rows to examine
	Term   uint64    // the caller's Raft term, which fences out former leaders
	DryRun bool      // only count
	// Known reports whether a guest is active or at a table, in which case the guest's data is kept. It must not block.
	Known func(game.PlayerID) bool
}

// Expired is the result of one batch.
type Expired struct {
	Gone  int64
	After int64
	More  bool // more expired data may follow
}

// ErrReplaced means that another writer has taken over, such as a process with a higher term.
var ErrReplaced = errors.New("store: somebody else deletes now")

// Retention deletes expired data. Callers pass their Raft term, so that only one process of the cluster deletes at a time.
type Retention interface {
	// Reign fences out all callers with a lower term. It fails with ErrReplaced if a higher term has already done so.
	Reign(ctx context.Context, term uint64) error
	// Expire deletes one batch atomically. It is safe to repeat.
	Expire(context.Context, Expiry) (Expired, error)
}
