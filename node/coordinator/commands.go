package coordinator

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// This file turns requests about logins and tickets, and the calls of nodes, into log commands.

// Limits of a request's content. They do not depend on the state, so a request that exceeds them is refused without the log.
const (
	maxName       = 32 // runes of a guest's name
	maxEndPlayers = 16
	maxEndStays   = 1024 // limit on the players in an open table's TableEnded, which includes those that have left and await release
)

// session returns where the caller is connected.
func (c call) session() *coordpb.Place {
	return &coordpb.Place{Gateway: c.from, Session: c.req.GetSession(), OpenTables: c.req.GetOpenTables(), Origin: c.req.GetOrigin()}
}

func (c call) readGuest(m *wirepb.GuestRequest) (*coordpb.Command, error) {
	name, err := cleanName(m.GetName())
	if err != nil {
		return nil, err
	}
	return &coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{Name: name, Place: c.session()}}}, nil
}

// cleanName trims a name and refuses one with characters that could disturb other players' screens.
func cleanName(name string) (string, error) {
	name = strings.TrimSpace(name)
	if utf8.RuneCountInString(name) > maxName {
		return "", game.Errorf(wirepb.Code_BAD_REQUEST, "name of more than %d characters", maxName)
	}
	for _, r := range name {
		if !unicode.IsPrint(r) && !unicode.Is(unicode.Join_Control, r) { // node/services/login checks where zero-width joiners are allowed
			return "", game.Errorf(wirepb.Code_BAD_REQUEST, "name with an unprintable character %U", r)
		}
	}
	return name, nil
}

// readResume reads a login whose token the gateway has verified and removed.
func (c call) readResume(m *wirepb.ResumeRequest) (*coordpb.Command, error) {
	if c.req.GetPlayer() == 0 {
		return nil, game.Errorf(wirepb.Code_TOKEN_INVALID, "no player")
	}
	resume := &coordpb.Resume{
		Player: c.req.GetPlayer(), Place: c.session(), Device: m.GetDevice(), Attempt: m.GetAttempt(), Epoch: m.GetEpoch(),
		Family: c.req.GetFamily().GetNumber(), Name: c.req.GetFamily().GetName(),
	}
	return &coordpb.Command{Body: &coordpb.Command_Resume{Resume: resume}}, nil
}

func (c call) readLogout() (*coordpb.Command, error) {
	family := c.req.GetFamily()
	if c.req.GetEpoch() == 0 && family.GetNumber() == 0 { // that would revoke all of the player's logins
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "neither a session's epoch nor a login")
	}
	return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: &coordpb.Revoke{
		Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch(), Family: family.GetNumber(),
		Guest: family != nil && family.GetEndsUnix() == 0,
	}}}, nil
}

func (c call) readJoin(m *wirepb.JoinRequest) (*coordpb.Command, error) {
	if m.GetNumber() == 0 || len(m.GetQueue()) > state.MaxQueueName || len(m.GetMode()) > state.MaxQueueName {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "number must not be 0, and queue and mode names are limited to 64 bytes")
	}
	return &coordpb.Command{Body: &coordpb.Command_Join{Join: &coordpb.Join{
		Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch(), Number: m.GetNumber(),
		Queue: m.GetQueue(), Mode: m.GetMode(), Stake: m.GetStake(), Hands: m.GetHands(), OpenTables: c.req.GetOpenTables(),
	}}}, nil
}

func (c call) readCancel(m *wirepb.CancelRequest) (*coordpb.Command, error) {
	if m.GetNumber() == 0 {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "number must not be 0")
	}
	return &coordpb.Command{Body: &coordpb.Command_Cancel{Cancel: &coordpb.Cancel{
		Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch(), Number: m.GetNumber(), Ticket: m.GetTicket(),
	}}}, nil
}

func (c call) readBinding() (*coordpb.Command, error) {
	return &coordpb.Command{Body: &coordpb.Command_Binding{Binding: &coordpb.Binding{Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch()}}}, nil
}

// readNodeJoin reads a node's request to join the cluster, or to rejoin it with a new disk.
func (c call) readNodeJoin(m *linkpb.Join) (*coordpb.Command, error) {
	if len(m.GetName()) > state.MaxServer || len(m.GetServer()) > state.MaxServer || len(m.GetZone()) > state.MaxServer {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a name is too long")
	}
	if err := checkVersions(m.GetVersions()); err != nil {
		return nil, err
	}
	replace := &coordpb.Replace{Name: m.GetName(), Server: m.GetServer(), Versions: m.GetVersions(), Fresh: m.GetFresh(), Zone: m.GetZone()}
	return &coordpb.Command{Body: &coordpb.Command_Replace{Replace: replace}}, nil
}

// readEnded reads a shard's report that a table releases its players.
func (c call) readEnded(m *linkpb.TableEnded) (*coordpb.Command, error) {
	if len(m.GetPlayers()) > max(maxEndPlayers, min(len(m.GetTickets()), maxEndStays)) {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%d players", len(m.GetPlayers()))
	}
	ended := &coordpb.Ended{Table: m.GetTable(), Players: m.GetPlayers(), Continues: m.Continues, AbortedBy: m.AbortedBy, Unsettled: m.Unsettled}
	if len(m.GetAbandoned()) <= maxEndPlayers {
		ended.Abandoned = m.GetAbandoned()
	}
	ended.Tickets = m.Tickets[:min(len(m.Tickets), len(m.Players))]
	ended.Reasons = m.Reasons[:min(len(m.Reasons), len(m.Players))]
	for _, at := range m.Aborters[:min(len(m.Aborters), len(m.Players))] { // copy known fields only: an unknown one would halt the replicas
		ended.Aborters = append(ended.Aborters, &linkpb.Position{Player: at.Player, Seat: at.Seat, AfterDealer: at.AfterDealer})
	}
	if a := m.Attendance; a != nil {
		ended.Attendance = &linkpb.Attendance{Revision: a.Revision, Idle: a.Idle, Stranded: a.Stranded, Movable: a.Movable, Offered: a.Offered}
	}
	if m.Result != nil {
		result := knownResult(m.Result)
		c.keepResult(m.Players, result)
		if len(m.Absent) > 0 {
			ended.Absent, ended.Result = m.Absent[:min(len(m.Absent), len(m.Players))], result
		}
	}
	return &coordpb.Command{Body: &coordpb.Command_Ended{Ended: ended}}, nil
}

// knownResult copies the fields that every replica knows. Any other would halt one that does not.
func knownResult(m *wirepb.RoundResult) *wirepb.RoundResult {
	r := &wirepb.RoundResult{Table: m.Table, Game: m.Game, Title: m.Title, Totals: m.Totals, Places: m.Places, Voided: m.Voided}
	for _, s := range m.Seats {
		r.Seats = append(r.Seats, &wirepb.SeatInfo{Player: s.Player, Name: s.Name, Strength: s.Strength, Rating: s.Rating, Team: s.Team})
	}
	for _, s := range m.SeatResults {
		known := &wirepb.SeatResult{Resigned: s.Resigned, Forfeited: s.Forfeited, Moves: s.Moves, AutoMoves: s.AutoMoves}
		if s.Rating != nil {
			known.Rating = &wirepb.RatingChange{Before: s.Rating.Before, After: s.Rating.After}
		}
		r.SeatResults = append(r.SeatResults, known)
	}
	return r
}
