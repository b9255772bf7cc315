package simulate

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Landmarks counts, by name, how often the run reached states that are hard to get right. A simulation that passes because it
// no longer reaches them proves nothing, so a test requires each of them.
type Landmarks map[string]int

// reach counts a landmark if the condition holds. It registers the name either way, so that unreached landmarks are visible.
func (w *world) reach(name string, there bool) {
	n := w.landmarks[name]
	if there {
		n++
		w.tracef("landmark: %s", name)
	}
	w.landmarks[name] = n
}

// tookOverTable records the landmarks of a table that a new leader takes over.
func (w *world) tookOverTable(t *tablepb.Table) {
	seats := func(is func(*tablepb.Seat) bool) bool { return slices.ContainsFunc(t.Seats, is) }
	playing := t.Phase == tablepb.Phase_PLAYING
	asked := seats(func(s *tablepb.Seat) bool { return s.Prompt != nil })
	w.reach("a take-over before the first deal", t.Phase == tablepb.Phase_WAITING)
	w.reach("a take-over while a person is asked", playing && seats(func(s *tablepb.Seat) bool { return s.Prompt != nil && s.Player != 0 }))
	w.reach("a take-over while a bot thinks", playing && seats(func(s *tablepb.Seat) bool { return s.Prompt != nil && s.Player == 0 }))
	w.reach("a take-over while auto-play is to answer", playing && seats(func(s *tablepb.Seat) bool { return s.Prompt != nil && s.Auto }))
	w.reach("a take-over during a secret question, or the hold that hides one", playing && (!asked || seats(func(s *tablepb.Seat) bool { return s.Prompt.GetSecret() })))
	w.reach("a take-over while a gang may be robbed", w.robbing(t))
	w.reach("a take-over between two hands", t.Phase == tablepb.Phase_BETWEEN)
	w.reach("a take-over with a hand that is not known to be settled", len(t.Pending) > 0)
	w.reach("a take-over before the coordinator has freed a table's players", t.Phase == tablepb.Phase_ENDED)
	w.reach("a take-over of a table that can only be read", t.Phase == tablepb.Phase_RELEASED)
	w.reach("a take-over while somebody is away from his table", playing && seats(func(s *tablepb.Seat) bool { return s.Player != 0 && !s.Attached }))
}

// shardCommand records the landmarks of a command in a shard's log.
func (b *book) shardCommand(c *tablepb.Command) {
	w, t := b.w, b.tables[game.TableID(c.Table)]
	again := func(what string, a, z uint64) bool {
		key := command{what, c.Table, a, z}
		defer func() { b.commands[key] = true }()
		return b.commands[key]
	}
	switch body := c.Body.(type) {
	case *tablepb.Command_Move:
		m := body.Move
		w.reach("a move that is in the log twice", again("move", m.Player, m.Number))
		w.reach("a move of a session that has a successor", t != nil && m.Epoch < t.epochs[m.Player])
		w.reach("a move for a round that is over", t != nil && t.over)
	case *tablepb.Command_Attach:
		m := body.Attach
		w.reach("an attach of a session that has a successor", t != nil && m.Epoch < t.epochs[m.Player])
		w.reach("an attach of a new session in the midst of a round", t != nil && !t.over && t.epochs[m.Player] != 0 && m.Epoch > t.epochs[m.Player])
		w.reach("a resume behind a settled round", t != nil && t.over && m.Epoch > t.epochs[m.Player])
	case *tablepb.Command_Create:
		w.reach("a creation that is in the log twice", again("create", 0, 0))
		w.reach("a creation that comes again when its table is over", t != nil && t.over)
	case *tablepb.Command_Deadline:
		w.reach("a question that is answered by its deadline", body.Deadline.Prompt != 0)
		w.reach("a deserted table plays on alone", body.Deadline.Deserted)
		w.reach("an entry only to learn whether a table is there", c.Table == 0)
	case *tablepb.Command_Detach:
		w.reach("a seat is detached", true)
	case *tablepb.Command_Displace:
		w.reach("a seat gets a time credit", true)
	}
}

// command identifies a command, for detecting duplicates in the log.
type command struct {
	what        string
	table, a, z uint64
}

// coordinatorCommand records the landmarks of a command in the coordinator's log. before is the last state checked.
func (b *book) coordinatorCommand(c *coordpb.Command, before *coordpb.Snapshot) {
	w := b.w
	player := func(id uint64) *coordpb.Player {
		if i := slices.IndexFunc(before.GetPlayers(), func(p *coordpb.Player) bool { return p.Id == id }); i >= 0 {
			return before.Players[i]
		}
		return nil
	}
	shards := func(is func(*coordpb.Shard) bool) bool { return slices.ContainsFunc(before.GetShards(), is) }
	matched := func(ticket uint64) bool { t := b.queue.tickets[ticket]; return t != nil && t.table != 0 }
	switch body := c.Body.(type) {
	case *coordpb.Command_TookOver:
		w.reach("a new coordinator finds tickets that wait", len(before.GetWaiting()) > 0)
		w.reach("a new coordinator finds a table that no shard has confirmed", shards(func(s *coordpb.Shard) bool { return len(s.Outbox) > 0 }))
		w.reach("a new coordinator finds people at tables", len(before.GetTables()) > 0)
		w.reach("a new coordinator finds a group that changes its nodes", before.GetArranging() != 0 || shards(func(s *coordpb.Shard) bool { return s.Arranging != 0 }))
	case *coordpb.Command_Resume:
		p := player(body.Resume.Player)
		w.reach("a resume with a ticket that waits", p.GetTicket() != 0 && !matched(p.GetTicket()))
		w.reach("a resume between a match and its table", matched(p.GetTicket()))
		w.reach("a resume at another gateway while at a table", p.GetTable() != 0 && p.GetPlace().GetGateway() != body.Resume.Place.GetGateway())
		w.reach("a resume that was overtaken by a later one of its device", p != nil && p.Device == body.Resume.Device && p.Attempt > body.Resume.Attempt)
		w.reach("a resume of a player whom the coordinator does not remember", p == nil)
	case *coordpb.Command_Join:
		p := player(body.Join.Player)
		w.reach("a join that was decided before", p.GetEpoch() == body.Join.Epoch && p.GetLast().GetNumber() >= body.Join.Number)
		w.reach("a join of a session that has a successor", p.GetEpoch() > body.Join.Epoch)
	case *coordpb.Command_Cancel:
		w.reach("a cancel that comes after the match", matched(body.Cancel.Ticket))
	case *coordpb.Command_Created:
		w.reach("a table is refused, and its tickets go back", body.Created.Refused)
	case *coordpb.Command_Ended:
		w.reach("the end of a table that has ended before", !slices.ContainsFunc(before.GetTables(), func(t *coordpb.Table) bool { return t.Id == body.Ended.Table }))
	case *coordpb.Command_Presence:
		w.reach("a ticket whose player is away", len(body.Presence.Away) > 0)
	case *coordpb.Command_Revoke:
		w.reach("a ban of somebody who plays or waits", player(body.Revoke.Player).GetTable()+player(body.Revoke.Player).GetTicket() != 0)
	case *coordpb.Command_Arrange:
		w.reach("a shard ends", body.Arrange.Close != 0)
		w.reach("a node is let go", body.Arrange.Dismiss != "")
	}
}

// told records the landmarks of a gateway's message to a client.
func (w *world) told(e *wirepb.Envelope, method string) {
	if r := e.GetReply(); r != nil {
		w.reach("a client hears that the outcome of his move is unknown", method == "table.move" && r.Code == wirepb.Code_OUTCOME_UNKNOWN)
		w.reach("a client hears that his question is gone", r.Code == wirepb.Code_PROMPT_GONE)
		w.reach("a client hears that his token has expired", r.Code == wirepb.Code_TOKEN_EXPIRED)
	}
	w.reach("a client is told that he is forgotten", e.GetBye().GetCode() == wirepb.Code_SESSION_FORGOTTEN)
	w.reach("a client is told that another one has his login", e.GetBye().GetCode() == wirepb.Code_SUPERSEDED)
	w.reach("a client gets a snapshot in place of events", e.GetPush().GetKind() == wirepb.Push_SNAPSHOT)
}
