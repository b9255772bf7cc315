package coordinator

import (
	"context"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// unixMs returns the wall-clock time, by which the waits of correspondence tickets are measured.
func (c *Coordinator) unixMs() uint64 { return uint64(max(0, c.cfg.Now().UnixMilli())) }

// ofMatches makes the reader of a call about correspondence tickets.
func ofMatches[M any, P message[M]](read func(call, P) (*coordpb.Command, error)) reader {
	return decoded(func(c call, m P) (*coordpb.Command, error) {
		if c.Searching() {
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, stillSearching)
		}
		return read(c, m)
	})
}

func (c call) readMatchJoin(m *wirepb.MatchJoinRequest) (*coordpb.Command, error) {
	if m.GetKey() == 0 || len(m.GetQueue()) > state.MaxQueueName || len(m.GetMode()) > state.MaxQueueName {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "key must not be 0, and queue and mode names are limited to 64 bytes")
	}
	return &coordpb.Command{Body: &coordpb.Command_MatchJoin{MatchJoin: &coordpb.MatchJoin{
		Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch(), Key: m.GetKey(), Queue: m.GetQueue(), Mode: m.GetMode(), Hands: m.GetHands(), UnixMs: c.unixMs(),
	}}}, nil
}

func (c call) readMatchCancel(m *wirepb.MatchCancelRequest) (*coordpb.Command, error) {
	cancel := &coordpb.MatchCancel{Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch(), Ticket: m.GetTicket()}
	return &coordpb.Command{Body: &coordpb.Command_MatchCancel{MatchCancel: cancel}}, nil
}

// playerMatches lists a player's open matches and tickets, or finds the tables of some matches.
func (c call) playerMatches(m *linkpb.PlayerMatches) *linkpb.Response {
	if c.Searching() {
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: stillSearching}
	}
	if len(m.GetIds()) > 0 {
		return encoded(c.locateMatches(m.GetIds()))
	}
	return encoded(c.matchesOf(game.PlayerID(m.GetPlayer())))
}

func (c *Coordinator) matchesOf(player game.PlayerID) *linkpb.PlayerMatchesReply {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.PlayerMatches(player, c.unixMs())
}

// locateMatches lists the open ones among some matches, with their tables.
func (c *Coordinator) locateMatches(ids []uint64) *linkpb.PlayerMatchesReply {
	out := new(linkpb.PlayerMatchesReply)
	for _, id := range ids {
		if table, open := c.MatchTable(game.TableID(id)); open {
			out.Matches = append(out.Matches, &wirepb.Match{Id: id, Table: uint64(table)})
		}
	}
	return out
}

// MatchTable returns the table of an open correspondence match, as this replica has it; 0 = the match waits for a restore.
func (c *Coordinator) MatchTable(id game.TableID) (table game.TableID, open bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.MatchTable(id)
}

// identify adds the players' names to a backend's order for a correspondence match, so that players that the coordinator has
// forgotten can be seated too.
func (c *Coordinator) identify(ctx context.Context, order *coordpb.Order) error {
	if c.cfg.Identify == nil {
		return nil
	}
	var players []game.PlayerID
	for _, id := range order.Seats {
		if id != 0 {
			players = append(players, game.PlayerID(id))
		}
	}
	names, err := c.cfg.Identify(ctx, players)
	for _, id := range order.Seats {
		order.Names = append(order.Names, names[game.PlayerID(id)])
	}
	return err
}

// Readmit handles a request from a guest whose token family has expired through absence (linkpb.Family.Lapsed). It passes the request
// to next as an ordinary one, or refuses it. It does not block, and calls one of the two functions once, from any goroutine.
func (c *Coordinator) Readmit(req *linkpb.Request, refuse func(*linkpb.Response), next func(*linkpb.Request)) {
	c.whenCurrent(func() { c.readmit(req, refuse, next) }, refuse)
}

func (c *Coordinator) readmit(req *linkpb.Request, refuse func(*linkpb.Response), next func(*linkpb.Request)) {
	guest, family := game.PlayerID(req.GetFamily().GetLapsed()), req.GetFamily().GetNumber()
	c.mu.Lock()
	may, awaited, searching := c.state.MayReturn(guest, family), c.state.AwaitsReturn(guest), c.searchingLocked()
	c.mu.Unlock()
	decide := func(may bool, err error) {
		switch {
		case err != nil:
			refuse(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the database is needed to check this login and does not answer; retry later"})
		case !may:
			refuse(&linkpb.Response{Code: wirepb.Code_TOKEN_EXPIRED, Detail: "log in again"})
		default:
			admitted := proto.CloneOf(req)
			admitted.Player, admitted.Family.Lapsed = uint64(guest), 0
			next(admitted)
		}
	}
	switch {
	case awaited && family != 0 && c.cfg.Renewed && c.cfg.IsGuest != nil:
		c.cfg.IsGuest(guest, decide) // ask the database: registering revokes a guest's family, but a restore of the cluster loses revocations
	case !may && searching:
		refuse(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: stillSearching})
	case !may && family != 0 && c.cfg.IsCreditedGuest != nil: // revocation.Gate has refused a revoked login
		c.cfg.IsCreditedGuest(guest, decide)
	default:
		decide(may, nil)
	}
}
