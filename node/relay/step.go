package relay

import (
	"slices"
	"strings"

	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Step is a table after a command.
type Step struct {
	Table     game.TableID
	Hand      uint32
	Audiences []game.Audience // by seat; nil = no hand with signals is in play
	Members   []Member        // the relay sorts them
}

// Member is an attached player.
type Member struct {
	Gateway  string
	Session  uint64
	Seat     int    // game.Public = the player has no seat in this hand
	Event    uint64 // the player's latest event
	From     uint64 // the player's first event that shows the table as it is now
	Attaches bool   // the command is this session's attach
}

// Step takes over a table's audiences and members, and sends a grant to each session that needs one.
func (r *Relay) Step(step Step, out Outlet) {
	t := r.tables[step.Table]
	if t != nil && (step.Hand != t.hand || len(step.Audiences) != len(t.seats)) {
		r.resize(t, -t.bytes)
		delete(r.tables, t.id)
		t = nil
	}
	if step.Audiences == nil {
		for _, m := range step.Members {
			out.Notice(m.Gateway, &linkpb.SignalNotice{Table: uint64(step.Table), Session: m.Session, Grant: &linkpb.SignalGrant{From: m.From}})
		}
		return
	}
	if t == nil {
		t = &table{id: step.Table, hand: step.Hand, seats: make([]seat, len(step.Audiences))}
		r.tables[t.id] = t
	}
	var changed, gains game.Audience // the seats whose audience has changed, and those who may see more kept signals
	for i, audience := range step.Audiences {
		s := &t.seats[i]
		if audience != s.audience {
			changed = changed.With(i)
		}
		if s.log.Bytes() > 0 {
			gains |= audience &^ s.audience
		}
		s.audience = audience
	}
	slices.SortStableFunc(step.Members, func(a, b Member) int { return strings.Compare(a.Gateway, b.Gateway) })
	members := make([]member, len(step.Members))
	for i, m := range step.Members {
		old := t.member(m.Gateway, m.Session)
		arrives := old == nil || old.Seat != m.Seat
		news := arrives || changed.Has(m.Seat)
		if !news {
			m.From = old.From
		}
		resync := arrives || m.Attaches || gains.Has(m.Seat)
		members[i] = member{m, resync || old.stale}
		if news || resync {
			out.Notice(m.Gateway, &linkpb.SignalNotice{Table: uint64(t.id), Session: m.Session, Grant: r.grant(t, m), Resync: resync})
		}
	}
	t.members = members
}

func (r *Relay) grant(t *table, m Member) *linkpb.SignalGrant {
	g := &linkpb.SignalGrant{From: m.From, Hand: t.hand, Seat: int32(m.Seat), KeptBytes: uint32(r.node.tableBytes)}
	if m.Seat != game.Public {
		g.Audience = uint32(t.seats[m.Seat].audience)
	}
	return g
}

// pageBytes is the size of the kept signals after which a reply to Sync ends, so that it delays no move on the link.
const pageBytes = 16 << 10

// Sync returns a session's grant, and the first kept signals that it may see and lacks.
func (r *Relay) Sync(gateway string, id game.TableID, session uint64, ask *linkpb.SyncSignals) *linkpb.SyncSignalsReply {
	r.node.syncs.Add(1)
	t := r.tables[id]
	if t == nil {
		return &linkpb.SyncSignalsReply{Grant: &linkpb.SignalGrant{}}
	}
	m := t.member(gateway, session)
	if m == nil {
		return &linkpb.SyncSignalsReply{}
	}
	m.stale = false
	reply := &linkpb.SyncSignalsReply{Grant: r.grant(t, m.Member), Event: m.Event}
	if m.Seat != game.Public {
		last := t.seats[m.Seat].last
		reply.Own = &linkpb.SignalMark{Series: last.Series, Number: last.Number}
	}
	room := pageBytes
	for i := range t.seats {
		var has kept.Mark
		if ask.Hand == t.hand && i < len(ask.Marks) {
			has = kept.Mark{Series: ask.Marks[i].GetSeries(), Number: ask.Marks[i].GetNumber()}
		}
		from, own := &t.seats[i], i == m.Seat
		for _, s := range from.log.After(has) {
			if !own && !(s.Audience & from.audience).Has(m.Seat) {
				continue
			}
			if room <= 0 {
				reply.More = true
				return reply
			}
			room -= kept.Cost(s.Value)
			reply.Signals = append(reply.Signals, &linkpb.Signal{Seat: uint32(i), Series: s.Series, Number: s.Number, Value: s.Value, Audience: uint32(s.Audience)})
		}
	}
	return reply
}
