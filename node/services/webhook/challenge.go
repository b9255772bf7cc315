package webhook

import (
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// challenge is the data of a challenge.created or challenge.ended event.
type challenge struct {
	ID         uint64       `json:"challenge,string"`
	Game       string       `json:"game"`
	Queue      string       `json:"queue,omitempty"`
	Rated      bool         `json:"rated"`
	Hands      uint32       `json:"hands"`
	TurnMs     uint32       `json:"turn_ms"`
	Rematch    game.TableID `json:"rematch,string,omitempty"`
	Expires    time.Time    `json:"expires"`
	Challenger party        `json:"challenger"`
	Opponents  []party      `json:"opponents"`
	FreeSeats  int          `json:"free_seats"`

	Outcome string        `json:"outcome,omitempty"`
	By      game.PlayerID `json:"by,string,omitempty"`
	Table   game.TableID  `json:"table,string,omitempty"` // the id of the match that has started

	lineage
}

// party is a player of a challenge.
type party struct {
	Player   game.PlayerID `json:"player,string"`
	Issuer   string        `json:"issuer,omitempty"`
	Subject  string        `json:"subject,omitempty"`
	ObjectID string        `json:"oid,omitempty"`
}

func challengeOf(e store.Webhook, users subjects) challenge {
	c := e.Result.Challenge
	data := challenge{
		ID: c.ID, Game: c.Game, Queue: c.Queue, Rated: c.Rated, Hands: c.Hands, TurnMs: c.TurnMs, Rematch: c.Rematch,
		Expires: time.UnixMilli(c.ExpiresMs).UTC(), Opponents: []party{}, FreeSeats: c.FreeSeats,
		Outcome: c.Outcome, By: c.By, Table: c.Match, lineage: lineageOf(e),
	}
	for i, id := range c.Players {
		p := party{Player: id, Issuer: users[id].Issuer, Subject: users[id].Subject, ObjectID: users[id].ObjectID}
		if i == 0 {
			data.Challenger = p
		} else {
			data.Opponents = append(data.Opponents, p)
		}
	}
	return data
}
