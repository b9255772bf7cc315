package webhook

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// User is a player's identity at an OIDC provider.
type User struct {
	Issuer, Subject string
	ObjectID        string // Entra's oid; "" = none
}

// subjects are the external identities of players.
type subjects = map[game.PlayerID]User

// Result is the data of an event. Ids are strings because they exceed the numbers of JavaScript.
type Result struct {
	Table game.TableID `json:"table,string"`
	Key   string       `json:"idempotency_key,omitempty"`
	*played
	Ending      string          `json:"ending,omitempty"`
	Reason      string          `json:"reason,omitempty"`
	Drawn       bool            `json:"drawn,omitempty"`
	Aborted     bool            `json:"aborted,omitempty"`
	View        json.RawMessage `json:"view,omitempty"`
	BinaryView  []byte          `json:"view_base64,omitempty"`
	ViewOmitted bool            `json:"view_omitted,omitempty"`
	Stored      time.Time       `json:"stored_at,omitzero"`
	Generation  uint64          `json:"generation,omitempty"`
	Supersedes  []string        `json:"supersedes,omitempty"`
}

// lineage tells a backend how an event relates to the cluster's restores from backups. It is for player.* and challenge.* events; Result
// has the same fields.
type lineage struct {
	Stored     time.Time `json:"stored_at,omitzero"`
	Generation uint64    `json:"generation,omitempty"`
	Supersedes []string  `json:"supersedes,omitempty"`
}

func lineageOf(e store.Webhook) lineage { return lineage{e.Stored, e.Generation, e.Supersedes} }

// played holds the fields of a Result that the event of a voided round omits.
type played struct {
	Game  string `json:"game"`
	Mode  string `json:"mode"`
	Queue string `json:"queue"`
	Stake uint32 `json:"stake"`
	Rated bool   `json:"rated"`
	Hand  uint32 `json:"hand"`
	Seats []Seat `json:"seats"`

	Pool            string `json:"rating_pool"`
	CountsForPoints *bool  `json:"counts_for_points,omitempty"` // nil = not known
	UnratedReason   string `json:"unrated_reason,omitempty"`
}

// Seat is one seat of a Result.
type Seat struct {
	Player   game.PlayerID `json:"player,string,omitempty"`
	Issuer   string        `json:"issuer,omitempty"`
	Subject  string        `json:"subject,omitempty"`
	ObjectID string        `json:"oid,omitempty"`
	Bot      bool          `json:"bot,omitempty"`
	Team     int           `json:"team,omitempty"`
	Score    int64         `json:"score"`
	Place    int           `json:"place,omitempty"`

	LostOnTime   bool    `json:"lost_on_time,omitempty"`
	Resigned     bool    `json:"resigned,omitempty"`
	Forfeited    bool    `json:"forfeited,omitempty"`
	Moves        *uint32 `json:"moves,omitempty"`
	AutoMoves    *uint32 `json:"auto_moves,omitempty"`
	RatingBefore *int64  `json:"rating_before,omitempty"`
	RatingAfter  *int64  `json:"rating_after,omitempty"`
}

// addResult adds how seat i took part in a round, and its rating.
func (s *Seat) addResult(r store.WebhookResult, i int) {
	s.LostOnTime, s.Resigned, s.Forfeited = slices.Contains(r.LostOnTime, i), slices.Contains(r.Resigned, i), slices.Contains(r.Forfeited, i)
	if i < len(r.Moves) && !s.Bot {
		s.Moves, s.AutoMoves = &r.Moves[i].Own, &r.Moves[i].Auto
	}
	if i < len(r.Ratings) && r.Ratings[i] != nil {
		s.RatingBefore, s.RatingAfter = &r.Ratings[i].Before, &r.Ratings[i].After
	}
}

// ResultOf returns the data of an event.
func ResultOf(e store.Webhook, users subjects) Result {
	r := e.Result
	data := Result{Table: e.Table, Key: r.BackendKey, Ending: r.Ending, Reason: r.Reason, Stored: e.Stored, Generation: e.Generation, Supersedes: e.Supersedes}
	data.Drawn, data.Aborted = r.Drawn, r.Aborted
	if r.ViewFormat == store.ViewJSON && json.Valid(e.View) { // invalid JSON would block the event for good
		data.View = e.View
	} else {
		data.BinaryView = e.View
	}
	data.ViewOmitted = r.ViewFormat != "" && len(e.View) == 0
	if e.Type == store.RoundVoided {
		return data
	}
	data.played = &played{Game: r.Game, Mode: r.Mode, Queue: r.Queue, Stake: r.Stake, Rated: r.Rated, Hand: r.Hand, Seats: []Seat{}}
	data.Pool, data.CountsForPoints, data.UnratedReason = cmp.Or(r.Pool, r.Mode), r.CountsForPoints, r.UnratedReason
	if r.Rated { // also in the event of an earlier release
		data.CountsForPoints = new(true)
	}
	if e.Type == store.RoundEnded && r.Places == nil && len(e.Supersedes) > 0 { // the result that it replaces may have had places
		r.Places = placesOf(r.Scores)
	}
	for i, score := range r.Scores {
		id := r.Players[i]
		seat := Seat{Player: id, Issuer: users[id].Issuer, Subject: users[id].Subject, ObjectID: users[id].ObjectID, Bot: id == 0, Score: score}
		seat.addResult(r, i)
		if i < len(r.Places) {
			seat.Place = r.Places[i]
		}
		if i < len(r.Teams) {
			seat.Team = r.Teams[i]
		}
		data.Seats = append(data.Seats, seat)
	}
	return data
}

// placesOf ranks totals. Equal ones share a place.
func placesOf(totals []int64) []int {
	places := make([]int, len(totals))
	for i, own := range totals {
		places[i] = 1
		for _, other := range totals {
			if other > own {
				places[i]++
			}
		}
	}
	return places
}

// turn is the data of a turn.started or draw.offered event.
type turn struct {
	Table    game.TableID  `json:"table,string"` // the match id
	Key      string        `json:"idempotency_key,omitempty"`
	Game     string        `json:"game"`
	Queue    string        `json:"queue"`
	Hand     uint32        `json:"hand"`
	Seat     int           `json:"seat"`
	Player   game.PlayerID `json:"player,string"`
	Issuer   string        `json:"issuer,omitempty"`
	Subject  string        `json:"subject,omitempty"`
	ObjectID string        `json:"oid,omitempty"`
	Deadline time.Time     `json:"deadline,omitzero"`   // turn.started only: when the turn times out
	By       game.PlayerID `json:"by,string,omitempty"` // draw.offered only: the player who offers the draw

	Generation uint64 `json:"generation,omitempty"`
}

func turnOf(e store.Webhook, users subjects) turn {
	r := e.Result
	id := r.Players[0]
	data := turn{
		Table: e.Table, Key: r.BackendKey, Game: r.Game, Queue: r.Queue, Hand: r.Hand, Seat: r.Seat,
		Player: id, Issuer: users[id].Issuer, Subject: users[id].Subject, ObjectID: users[id].ObjectID, Generation: e.Generation,
	}
	if e.Type == store.DrawOffered {
		data.By = r.Players[1]
	} else {
		data.Deadline = time.UnixMilli(r.DeadlineMs).UTC()
	}
	return data
}

// restored is the data of a cluster.restored event.
type restored struct {
	Generation uint64    `json:"generation"`
	To         time.Time `json:"restored_to"`
	Kept       []kept    `json:"kept"`
}

// kept says which results of an earlier generation (the time between two restores) the cluster still has.
type kept struct {
	Generation uint64    `json:"generation"`
	Until      time.Time `json:"until"`
	Later      []string  `json:"later"`
}

func restoredOf(all store.Restores) restored {
	var data restored
	for _, r := range all {
		data.Kept = append(data.Kept, kept{data.Generation, r.Until, append([]string{}, r.Later...)})
		data.Generation, data.To = r.Generation, r.To
	}
	return data
}

func messageOf(e store.Webhook, users subjects) Message {
	if e.Type == store.ClusterRestored {
		return Message{Type: e.Type, Timestamp: e.Created, Data: restoredOf(e.Restores)}
	}
	if e.Result.Stay != nil {
		return Message{Type: e.Type, Timestamp: e.Created, Data: stayOf(e, users)}
	}
	if e.Result.Challenge != nil {
		return Message{Type: e.Type, Timestamp: e.Created, Data: challengeOf(e, users)}
	}
	if e.Type == store.TurnStarted || e.Type == store.DrawOffered {
		return Message{Type: e.Type, Timestamp: e.Created, Data: turnOf(e, users)}
	}
	return Message{Type: e.Type, Timestamp: e.Created, Data: ResultOf(e, users)}
}
