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
	LeftFinished = "finished" // the rules have put the seat out of the round, as after a knockout; see Finisher
	LeftAbsent   = "absent"   // the player was disconnected or sat out for too long
	LeftTimeout  = "timeout"  // the table's rule for a missed deadline is to resign
	LeftRemoved  = "removed"  // removed by a host, a backend or a ban
	LeftMoved    = "moved"    // moved to another table of the queue, because this one had too few players
	LeftResigned = "resigned" // resigned from a correspondence match that continues
	LeftClosed   = "closed"   // the round has ended
)

// StayEvent is the arrival of a player at an open table, or the end of that stay.
type StayEvent struct {
	Type                    string // PlayerArrived or PlayerLeft
	Table                   TableID
	Game, Queue, BackendKey string
	Hand                    uint32 // the last hand that had been dealt; 0 = none
	Player                  PlayerID
	Reason                  string // one of the Left constants; set for PlayerLeft
	Stay                    Stay
}

// Stay is one visit of a player to a table. It is stored as JSON.
type Stay struct {
	Number uint64 // identifies the stay within the table; with the event's type, it determines the webhook's id
	Chair  int    `json:",omitempty"`
	Key    string `json:",omitempty"` // key of the backend's request that has seated the player
	Score  int64  `json:",omitempty"` // won during this stay; set in PlayerLeft
	Total  int64  `json:",omitempty"` // Score plus that of the earlier stays that this one continues; in PlayerArrived, the total so far
	// Heir is set in PlayerArrived if the player took part in the event's Hand during an earlier stay, and Total does not include
	// that hand yet.
	Heir bool `json:",omitempty"`
}

// Stays is a webhook outbox that also reports arrivals and departures at open tables.
type Stays interface {
	// RecordStays writes the webhooks of the events, unless it has them already.
	RecordStays(ctx context.Context, cluster string, events []StayEvent) error
}
