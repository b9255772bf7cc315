package state

import (
	"cmp"

	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Result is the answer to one command.
type Result struct {
	Code   game.Code
	Player game.PlayerID
	Name   string
	Epoch  uint64
	Ticket uint64 // ticket id; also holds the value that the methods Challenge, Stay and Withdrawn return
	Table  game.TableID
	Lost   lost

	Floor  uint64 // with POINTS_LOW: the points that the stake needs; with BARRED: the value that WaitMs returns
	Points int64  // with POINTS_LOW: the player's points

	Room uint32 // the room's code, after a login or a placement

	Detail string // why a call about a challenge is refused
}

// The following three values share the fields Ticket and Floor, where the recorded logs of releases expect them.

// Challenge returns the id of the challenge that a ChallengeAct was about.
func (r Result) Challenge() uint64 { return r.Ticket }

// Stay returns the id of the stay that an Unseat ends; 0 = the player is not at that table.
func (r Result) Stay() uint64 { return r.Ticket }

// WaitMs returns, with BARRED, the time until the player may queue again.
func (r Result) WaitMs() uint64 { return r.Floor }

func resultOf(a players.Answer) Result {
	return Result{Code: a.Code, Ticket: a.Ticket, Table: a.Table, Floor: cmp.Or(a.Floor, a.WaitMs), Points: a.Points}
}

// lost holds a player's lost ticket (players.Lost) and lost seat at an open table (players.Unseated) for a Result.
type lost struct {
	ticket uint64
	code   game.Code
	chair  players.Unseated
}

func lostBy(p *players.Player) lost {
	l := lost{ticket: p.Lost.Ticket, code: p.Lost.Code}
	if p.Ticket == 0 && p.Table == 0 {
		l.chair = p.Unseated
	}
	return l
}

// Unseated returns the message about the lost seat, or nil if none was lost.
func (l lost) Unseated() *wirepb.Unseated {
	if l.chair.Table == 0 {
		return nil
	}
	return &wirepb.Unseated{Table: uint64(l.chair.Table), Reason: l.chair.Reason}
}

// Message returns the message about the lost ticket, or nil if none was lost.
func (l lost) Message() *wirepb.Unqueued {
	if l.ticket == 0 {
		return nil
	}
	return &wirepb.Unqueued{Ticket: l.ticket, Code: l.code}
}

// Effects are the results of one batch.
type Effects struct {
	Results []Result       // one for each command
	Outbox  []game.GroupID // shards whose outbox has new items
	Viewed  bool           // the cluster's topology view has changed

	notices       []notice      // notices for players whose live ticket has a confirmed table
	lost          []notice      // notices for players whose live ticket has ended without a table
	out           []notice      // notices for players that have left a room
	rooms         []*rooms.Room // rooms that have changed; some may have closed since
	superseded    []superseded
	matchNews     []news
	challengeNews []news
	offers        []offer

	waits   []wait                // waiting times of the live queue tickets that got a table
	started []*linkpb.CreateTable // the first tables of correspondence matches, once confirmed
}

// notice addresses a player's newest session. Its epoch is 0 if the coordinator knows no session of the player.
type notice struct {
	player         game.PlayerID
	gateway        string
	session, epoch uint64

	ticket   uint64
	table    game.TableID
	open     bool      // the table is open
	code     game.Code // why the ticket has ended, or the player has left a room
	revision uint64    // the room revision at which the player left the room
}

func noticeTo(p *players.Player) notice {
	return notice{player: p.ID, gateway: p.Gateway(), session: p.Session(), epoch: p.Epoch()}
}

// seatedNotice says that a ticket has led a player to a table.
func seatedNotice(p *players.Player, ticket uint64, t *tables.Table) notice {
	n := noticeTo(p)
	n.ticket, n.table, n.open = ticket, t.ID, t.IsOpen()
	return n
}

func (n notice) matched() *wirepb.Notice {
	return &wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: n.ticket, Table: uint64(n.table), Open: n.open}}}
}

// news is a message for one session.
type news struct {
	to   notice
	news *wirepb.Notice
}

func (e *Effects) matchChanged(p *players.Player, m *wirepb.MatchChanged) {
	e.matchNews = append(e.matchNews, news{noticeTo(p), &wirepb.Notice{Body: &wirepb.Notice_MatchChanged{MatchChanged: m}}})
}

// offer is a RematchOffered with the sessions that get it.
type offer struct {
	to   []notice
	news *wirepb.RematchOffered
}

// superseded notifies a session that its player has a newer one.
type superseded struct {
	gateway        string
	session, epoch uint64
	newer          uint64 // epoch of the newer session
}

// Waited returns the waiting time, in ms, of each ticket that got a table from a live queue.
func (e *Effects) Waited() (all []uint64) {
	for _, w := range e.waits {
		all = append(all, w.ms)
	}
	return all
}

// Unqueued counts the players that have lost a live ticket without asking for it.
func (e *Effects) Unqueued() int { return len(e.lost) }

// Started describes the correspondence matches that have begun. The caller must not change them.
func (e *Effects) Started() []*linkpb.CreateTable { return e.started }

// Unreached yields the notices of challenges and new tables for players of whom the coordinator knows no session. Such a player
// may still be connected.
func (e *Effects) Unreached(yield func(game.PlayerID, *wirepb.Notice) bool) {
	for _, n := range e.challengeNews {
		if n.to.epoch == 0 && !yield(n.to.player, n.news) {
			return
		}
	}
	for _, n := range e.notices {
		if n.epoch == 0 && !yield(n.player, n.matched()) {
			return
		}
	}
}
