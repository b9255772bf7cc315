package operator

import (
	"context"
	"errors"
	"fmt"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Whereabouts describes a player's current ticket, table and connections.
type Whereabouts struct {
	Player  game.PlayerID `json:"player,string"`
	Name    string        `json:"name"`
	Gateway string        `json:"gateway"` // gateway of the player's newest session
	Ticket  *Ticket       `json:"ticket"`  // null = none
	Table   *Table        `json:"table"`   // null = none
	Says    string        `json:"says"`    // a readable summary of the player's room and the other fields, except Connections

	Correspondence *Correspondence `json:"correspondence,omitempty"` // absent = no such match or ticket
	Connections    *Connections    `json:"connections,omitempty"`
}

// Correspondence lists a player's correspondence matches and tickets.
type Correspondence struct {
	Matches []OpenMatch   `json:"matches,omitempty"`
	Tickets []MatchTicket `json:"tickets,omitempty"`
}

// OpenMatch is a player's correspondence match.
type OpenMatch struct {
	ID    game.TableID `json:"id,string"`
	Table game.TableID `json:"table,string"` // differs from ID after a restore; 0 = the match waits to be restored
}

// MatchTicket is a place in a correspondence queue.
type MatchTicket struct {
	Queue    string `json:"queue"`
	Mode     string `json:"mode"`
	Hands    uint32 `json:"hands"`
	WaitedMS uint32 `json:"waited_ms"`
}

// Ticket is a place in a queue.
type Ticket struct {
	Queue string `json:"queue"`
	Mode  string `json:"mode"`
	Stake uint32 `json:"stake"`
	Hands uint32 `json:"hands"`
	// Away means that the player is offline. The ticket keeps its place but is not matched.
	Away     bool   `json:"away"`
	WaitedMS uint32 `json:"waited_ms"`
	People   uint32 `json:"people"`     // players who could be seated together now, including this one
	Seats    uint32 `json:"seats"`      // seats per table
	BotsInMS uint32 `json:"bots_in_ms"` // time until bots fill the table; 0 = never

	Full  bool   `json:"full,omitempty"`  // the cluster has no capacity for another table of the game
	Place uint32 `json:"place,omitempty"` // with Full: the ticket's place in line, from 1

	// Unsettled means that a player of the ticket has left a table that may still change that player's inventory.
	Unsettled bool `json:"unsettled,omitempty"`
}

// Table is where a player sits.
type Table struct {
	ID        game.TableID `json:"id,string"`
	Shard     game.GroupID `json:"shard"`
	Leader    string       `json:"leader"`    // node that runs it; "" = no reachable leader
	Confirmed bool         `json:"confirmed"` // its shard has created it
	Attached  string       `json:"attached"`  // the player's gateway; "" = disconnected, or the shard did not answer
	Phase     string       `json:"phase"`     // such as playing, between or settling
	Unsettled uint32       `json:"unsettled"` // finished hands that are not in the database yet
}

// Why reports where a player is, and how the player's last connections ended.
func (l *Links) Why(ctx context.Context, player game.PlayerID) (Whereabouts, error) {
	w, err := l.locate(ctx, player)
	refusal, _ := errors.AsType[Refusal](err)
	unknown := refusal.Code == wirepb.Code_NOT_FOUND
	if err != nil && !unknown {
		return w, err
	}
	w.Connections = l.connections(ctx, player, w.Gateway)
	if unknown {
		if len(w.Connections.Recent) == 0 {
			return Whereabouts{}, err
		}
		w.Player, w.Says = player, "is no longer known to the coordinator"
	}
	return w, nil
}

// locate asks the coordinator's leader and, for a seated player, the leader of the table's shard.
func (l *Links) locate(ctx context.Context, player game.PlayerID) (Whereabouts, error) {
	r := new(linkpb.WhyReply)
	if err := l.Ask(ctx, link.MethodWhy, &linkpb.Why{Player: uint64(player)}, r); err != nil {
		return Whereabouts{}, err
	}
	w := Whereabouts{Player: player, Name: r.Name, Gateway: r.Gateway}
	if r.Ticket != 0 {
		p := r.Progress
		w.Ticket = &Ticket{
			Queue: r.Queue, Mode: r.Mode, Stake: r.Stake, Hands: r.Hands, Away: r.Away,
			WaitedMS: p.GetWaitedMs(), People: p.GetPeople(), Seats: p.GetSeats(), BotsInMS: p.GetBotsInMs(), Full: p.GetFull(), Place: p.GetPlace(),
			Unsettled: p.GetUnsettled(),
		}
	}
	if id := game.TableID(r.Table); id != 0 {
		w.Table = &Table{ID: id, Shard: id.Shard(), Confirmed: r.Confirmed}
		seat := new(linkpb.SeatedReply)
		leader, err := l.ask(ctx, "", &linkpb.Request{Method: link.MethodSeat, Table: r.Table}, &linkpb.Seated{Player: uint64(player)}, seat)
		_, refused := errors.AsType[Refusal](err)
		if err != nil && !refused && !errors.Is(err, ErrNoLeader) {
			return w, err
		}
		w.Table.Leader, w.Table.Attached, w.Table.Phase, w.Table.Unsettled = leader, seat.Gateway, seat.Phase, seat.Unsettled
	}
	w.Says = w.say(r.Unqueued)
	if r.Room != 0 {
		w.Says += fmt.Sprintf("; is in room %06d", r.Room)
	}
	if r.Correspondence == nil {
		return w, nil
	}
	c := new(Correspondence)
	w.Correspondence = c
	for _, m := range r.Correspondence.GetMatches() {
		match := OpenMatch{game.TableID(m.Id), game.TableID(m.Table)}
		c.Matches, w.Says = append(c.Matches, match), w.Says+fmt.Sprintf("; plays correspondence match %v", match.ID)
		if match.Table == 0 {
			w.Says += ", which waits for a restore"
		} else if match.Table != match.ID {
			w.Says += fmt.Sprintf(" at table %v", match.Table)
		}
	}
	for _, t := range r.Correspondence.GetTickets() {
		c.Tickets = append(c.Tickets, MatchTicket{t.Queue, t.Mode, t.Hands, t.WaitedMs})
		w.Says += fmt.Sprintf("; has waited %v for a correspondence match in %s/%s", (time.Duration(t.WaitedMs) * time.Millisecond).Round(time.Second), t.Queue, t.Mode)
	}
	return w, nil
}

// say summarizes w for an operator. lost is the player's last ticket, if that ended without a table.
func (w Whereabouts) say(lost *wirepb.Unqueued) string {
	switch t, q := w.Table, w.Ticket; {
	case t != nil && t.Leader == "":
		return fmt.Sprintf("waits for shard %d, which runs table %v and has no reachable leader", t.Shard, t.ID)
	case t != nil && !t.Confirmed:
		return fmt.Sprintf("is assigned to table %v, which shard %d on %s has not started yet", t.ID, t.Shard, t.Leader)
	case t != nil && t.Phase == "":
		return fmt.Sprintf("is assigned to table %v, which shard %d on %s no longer has; the player is released once the coordinator learns that it ended", t.ID, t.Shard, t.Leader)
	case t != nil:
		text := fmt.Sprintf("sits at table %v (%s) of shard %d on %s", t.ID, t.Phase, t.Shard, t.Leader)
		if t.Unsettled > 0 {
			text += fmt.Sprintf(", where %d hands wait for the database", t.Unsettled)
		}
		if t.Attached == "" {
			return text + ", and is disconnected"
		}
		return text + ", by " + t.Attached
	case q != nil && q.Away:
		return fmt.Sprintf("has a ticket for %s/%s but is offline; the ticket keeps its place for a few seconds and is not matched", q.Queue, q.Mode)
	case q != nil && q.Unsettled:
		return "has a ticket that waits for a table which one of its players has left early, and which may still change that player's inventory"
	case q != nil && q.Full:
		where := "a room"
		if q.Queue != "" {
			where = fmt.Sprintf("%s/%s (stake %d, %d hands)", q.Queue, q.Mode, q.Stake, q.Hands)
		}
		return fmt.Sprintf("waits in %s for %v; the cluster has no capacity for another table, and the ticket is number %d in line",
			where, (time.Duration(q.WaitedMS) * time.Millisecond).Round(time.Second), q.Place)
	case q != nil:
		text := fmt.Sprintf("waits in %s/%s (stake %d, %d hands) for %v; of %d seats, %d could be filled now",
			q.Queue, q.Mode, q.Stake, q.Hands, (time.Duration(q.WaitedMS) * time.Millisecond).Round(time.Second), q.Seats, q.People)
		if q.BotsInMS > 0 {
			text += fmt.Sprintf(", and bots fill the rest in %v", (time.Duration(q.BotsInMS) * time.Millisecond).Round(time.Second))
		}
		return text
	case lost != nil && lost.Code != wirepb.Code_OK:
		return fmt.Sprintf("has neither a ticket nor a table; the last ticket ended with %v", lost.Code)
	}
	return "has neither a ticket nor a table"
}
