package store

import (
	"teahouse/pkg/game"
)

// The types of the Webhook of a StayEvent.
const (
	PlayerArrived = "player.arrived"
	PlayerLeft    = "player.left"
)

// StayEvent is the arrival of a player at an open table, or the end of that stay.
type StayEvent struct {
	Type                    string // PlayerArrived or PlayerLeft
	Table                   game.TableID
	Game, Queue, BackendKey string
	Hand                    uint32 // the last hand that had been dealt; 0 = none
	Player                  game.PlayerID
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
