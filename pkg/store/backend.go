package store

import (
	"context"
	"errors"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// ErrLinked means that the subject already has an account, or that the account already has a subject of this issuer.
var ErrLinked = errors.New("store: the subject or the account is already linked")

// ExternalLogin is a user of an OIDC provider.
type ExternalLogin struct{ Issuer, Subject string }

// TokenTimes holds the timestamps of an ID token, by its provider's clock. A time that the token does not state is the Unix epoch.
type TokenTimes struct {
	Issued        time.Time `json:",omitzero"`
	Authenticated time.Time `json:",omitzero"` // when the user last entered credentials
}

// ExternalLogins maps the users of OIDC providers to accounts. Deleting an account removes its mappings.
type ExternalLogins interface {
	// External returns the account of a user, or ErrNotFound.
	External(context.Context, ExternalLogin) (Account, error)
	// RegisterExternal is Accounts.Register and LinkExternal in one transaction.
	RegisterExternal(context.Context, Account, ExternalLogin) error
	// LinkExternal maps a user to an existing account. The error is ErrLinked, or ErrNotFound without the account.
	LinkExternal(context.Context, game.PlayerID, ExternalLogin) error
	// ExternalGuest returns the guest that an anonymous user is mapped to, or ErrNotFound. LinkGuest stores such a mapping.
	ExternalGuest(context.Context, ExternalLogin) (Account, error)
	LinkGuest(context.Context, game.PlayerID, ExternalLogin) error
	// SaveVisits records the names of guests, and when they were last seen.
	SaveVisits(ctx context.Context, names map[game.PlayerID]string, at time.Time) error
	// Subjects returns the subjects of those players who have one at the issuer.
	Subjects(ctx context.Context, issuer string, players []game.PlayerID) (map[game.PlayerID]string, error)
}

// The types of a Webhook.
const (
	HandSettled = "hand.settled"
	RoundEnded  = "round.ended"
	RoundVoided = "round.voided"
)

// WebhookState is the delivery state of a Webhook. The values are stored.
type WebhookState uint32

const (
	WebhookPending WebhookState = iota
	WebhookDelivered
	WebhookDropped // the backlog exceeded its limit; not attempted until the backlog has room again
	WebhookKept    // webhooks were off; only the backend that created the table reads it
)

// Webhook is an event in the outbox.
type Webhook struct {
	Number   uint64 // rises with each event
	ID       string // the same for every delivery
	Type     string
	Table    game.TableID
	Result   WebhookResult // for RoundVoided, only BackendKey and the fields about the ending
	View     []byte        // the final public view; only Rounds.RoundEvent reads it
	Created  time.Time
	State    WebhookState
	Due      time.Time // time of the next attempt while pending; otherwise when the state was reached
	Attempts uint32
	Failure  string // why the last attempt failed; "" = it did not

	Stored     time.Time // when the database got a result; Created is when it was decided
	Generation uint64    // the cluster's generation; see Restore.Generation
	Supersedes []string  // the ids that the same result may have had before a restore
	Restores   Restores  // set in a ClusterRestored event, which announces the last of these restores
}

// WebhookResult is the result of a hand or a round, or describes a turn. It contains no player names, and is stored as JSON.
type WebhookResult struct {
	Game, Mode, Queue string
	Stake, Hand       uint32
	Rated             bool
	Players           []game.PlayerID // by seat; 0 = a bot
	Scores            []int64         // by seat; for RoundEnded, the totals
	Places            []int           `json:",omitempty"` // set in RoundEnded events; by seat, 1 = best
	Teams             []int           `json:",omitempty"` // set in HandSettled and RoundEnded events; by seat, from 1

	BackendKey string `json:",omitempty"`
	Ending     string `json:",omitempty"` // how the round ended: played, timeout, resignation or voided
	Reason     string `json:",omitempty"` // why the round was voided, or in PlayerLeft why the player left
	ViewFormat string `json:",omitempty"` // format of Webhook.View: ViewJSON or ViewBinary; "" = there is no view
	Drawn      bool   `json:",omitempty"` // the players have agreed to a draw
	Aborted    bool   `json:",omitempty"` // the round was voided by or because of a player who had not moved yet
	LostOnTime []int  `json:",omitempty"` // the seats that have lost by running out of time

	// These are set in HandSettled and RoundEnded events, unless release 0.7.0 or an earlier one has stored the event.
	Pool            string `json:",omitempty"` // the rating pool
	CountsForPoints *bool  `json:",omitempty"`
	UnratedReason   string `json:",omitempty"` // as in HandResult

	// These are set in RoundEnded events, and are as in HandResult and RatingHistory.
	Resigned  []int           `json:",omitempty"`
	Forfeited []int           `json:",omitempty"`
	Moves     []MoveCount     `json:",omitempty"`
	Ratings   []*RatingChange `json:",omitempty"`

	// Stay is set in PlayerArrived and PlayerLeft events. They also set Game, Queue, Hand, BackendKey, Reason, and one player in Players.
	Stay *Stay `json:",omitempty"`

	// Seat and DeadlineMs are set in TurnStarted events, which also set Game, Queue, Hand, BackendKey, and one player in Players.
	// A DrawOffered event is the same, but has no deadline and adds the offering player to Players.
	Seat       int   `json:",omitempty"`
	DeadlineMs int64 `json:",omitempty"` // Unix time

	Challenge *ChallengeEvent `json:",omitempty"` // set in ChallengeCreated and ChallengeEnded events, which also fill Players
}

// The formats of a final view.
const (
	ViewJSON   = "json"
	ViewBinary = "binary"
)

// VoidedRound is a round that ended without a last hand. The fields after Table are as in HandResult, and may be empty.
type VoidedRound struct {
	Cluster    string
	Table      game.TableID
	BackendKey string
	Reason     string // as the players see it
	Ending     wirepb.Ending
	View       []byte
	JSON       bool

	Aborted bool // voided by or because of a player who had not moved yet
	// Closed is not nil if an open table has closed normally. The event is then RoundEnded, with this result.
	Closed *WebhookResult
}

// WebhookBacklog summarizes the outbox.
type WebhookBacklog struct {
	Pending, Dropped int64     // the count of Dropped may stop at a million
	Oldest           time.Time // creation of the first pending event; zero = there is none
}

// WebhookFilter selects events by its first field that is set.
type WebhookFilter struct {
	ID    string
	Table game.TableID
	Since time.Time
	State WebhookState
	Limit int // of a batch; 0 = the implementation's own
}

// Webhooks is a transactional outbox for results. Implementations are safe for concurrent use.
type Webhooks interface {
	// EnableWebhooks makes Results.Settle and Results.VoidRound of this handle write their events, in the same transaction.
	EnableWebhooks()
	// DueWebhooks lists pending events that are due, the longest due first.
	DueWebhooks(ctx context.Context, now time.Time, limit int) ([]Webhook, error)
	// RoundEvent returns a table's RoundEnded or RoundVoided event with its View, or ErrNotFound. The last event of a backend's table
	// is kept even if webhooks are off.
	RoundEvent(context.Context, game.TableID) (Webhook, error)
	// RecordWebhooks stores the outcome of one attempt for each event: delivered at now if Failure is empty, otherwise
	// to be retried at Due. A failure changes only an event that is still pending.
	RecordWebhooks(ctx context.Context, now time.Time, attempts []Webhook) error
	// WebhookBacklog counts the pending and the dropped events.
	WebhookBacklog(context.Context) (WebhookBacklog, error)
	// DropWebhooks marks up to n of the oldest pending events as dropped; it may do so in batches. Events about turns, draw offers and
	// challenges are dropped before all others.
	DropWebhooks(ctx context.Context, now time.Time, n int) (dropped int, err error)
	// ExpireWebhooks deletes a batch of events that were delivered or kept before the given time, or that are more than keep numbers
	// behind the newest. It deletes a dropped event only 400 days later, however many there are, and never a pending one.
	ExpireWebhooks(ctx context.Context, before time.Time, keep int) (deleted int, err error)
	// ListWebhooks lists the events in a state with numbers below before (0 = all), newest first.
	ListWebhooks(ctx context.Context, state WebhookState, before uint64, limit int) ([]Webhook, error)
	// RedeliverWebhooks makes a batch of the selected events with numbers above after pending and due now. next is
	// the value of after for the next batch; 0 = there is none.
	RedeliverWebhooks(ctx context.Context, now time.Time, f WebhookFilter, after uint64) (queued int, next uint64, err error)
}
