package webhook

import (
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// stay is the data of a player.arrived or player.left event.
type stay struct {
	Table      game.TableID  `json:"table,string"`
	Key        string        `json:"idempotency_key,omitempty"`
	Game       string        `json:"game"`
	Queue      string        `json:"queue"`
	Hand       uint32        `json:"hand"`
	Player     game.PlayerID `json:"player,string"`
	Issuer     string        `json:"issuer,omitempty"`
	Subject    string        `json:"subject,omitempty"`
	ObjectID   string        `json:"oid,omitempty"`
	Stay       uint64        `json:"stay"`
	Chair      int           `json:"chair,omitempty"`
	ArrivalKey string        `json:"arrival_key,omitempty"`
	Reason     string        `json:"reason,omitempty"`
	Score      *int64        `json:"score,omitempty"`
	Total      *int64        `json:"total,omitempty"`

	lineage
}

func stayOf(e store.Webhook, users subjects) stay {
	r := e.Result
	id := r.Players[0]
	data := stay{
		Table: e.Table, Key: r.BackendKey, Game: r.Game, Queue: r.Queue, Hand: r.Hand,
		Player: id, Issuer: users[id].Issuer, Subject: users[id].Subject, ObjectID: users[id].ObjectID,
		Stay: r.Stay.Number, Chair: r.Stay.Chair, ArrivalKey: r.Stay.Key, Reason: r.Reason, lineage: lineageOf(e),
	}
	if e.Type == store.PlayerLeft {
		data.Score, data.Total = &r.Stay.Score, &r.Stay.Total
	}
	return data
}
