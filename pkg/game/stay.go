package game

import "context"

// The types of the Webhook of a StayEvent.
const (
	PlayerArrived = "player.arrived"
	PlayerLeft    = "player.left"
)

// The reasons for which a player leaves an open table.
const (
	LeftByChoice = "left"
	LeftFinished = "finished" // see Finisher
	LeftAbsent   = "absent"   // the player was disconnected or sat out for too long
	LeftTimeout  = "timeout"  // the table's rule for a missed deadline is to resign
	LeftRemoved  = "removed"  // by a host, a backend or a ban
	LeftMoved    = "moved"    // to another table of the queue, because this one had too few players
	LeftResigned = "resigned" // from a correspondence match that continues
	LeftClosed   = "closed"   // the round has ended
)

// StayEvent is the arrival of a player at an open table, or the end of that stay.
type StayEvent struct {
	Type                    string // PlayerArrived or PlayerLeft
	Table                   TableID
	Game, Queue, BackendKey string
	Hand                    uint32 // the last hand that had been dealt; 0 = none
	Player                  PlayerID
	Reason                  string // of PlayerLeft
	Stay                    Stay
}

// Stay is one visit of a player to a table. It is stored as JSON.
type Stay struct {
	Number uint64 // within the table; with the event's type, it determines the webhook's id
	Chair  int    `json:",omitempty"`
	Key    string `json:",omitempty"` // of the backend's request that has seated the player
	Score  int64  `json:",omitempty"` // won during this stay; set in PlayerLeft
	Total  int64  `json:",omitempty"` // with the earlier stays that it has continued; in PlayerArrived, the total so far
	// Heir is set in PlayerArrived if Total has yet to include the event's Hand, which an earlier stay of the player is in.
	Heir bool `json:",omitempty"`
}

// Stays is an outbox that also reports the players of open tables.
type Stays interface {
	// RecordStays writes the webhooks of the events, unless it has them already.
	RecordStays(ctx context.Context, cluster string, events []StayEvent) error
}
