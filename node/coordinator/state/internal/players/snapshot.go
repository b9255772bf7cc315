package players

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Roll returns a snapshot of the players in constant time. Any goroutine may read it without a lock.
func (r *Registry) Roll() records.Frozen[Player] { return r.all.Freeze() }

// Freeze writes the counters into a snapshot. The function that it returns may run on any goroutine: it adds the idle lists and the
// revocations, and yields the players by id. Each message is valid until the next.
func (r *Registry) Freeze(out *coordpb.Snapshot) func() iter.Seq[proto.Message] {
	out.LastPlayer, out.LastEpoch = r.lastID, r.lastEpoch
	out.LastRevocation, out.ForgottenRevocation = r.revocations.Last(), r.revocations.Forgotten()
	roll, revocations := r.Roll(), slices.Clone(r.revocations.After(0, r.revocations.Len()))
	return func() iter.Seq[proto.Message] {
		out.Revocations = nil
		for _, v := range revocations {
			out.Revocations = append(out.Revocations, &coordpb.Revocation{
				Number: v.Number, Player: v.Player, Family: v.Family, All: v.All, UntilMs: v.Until,
				BanEndsUnixMs: v.Ban.EndsUnixMs, Restorable: v.Ban.Restorable, Lift: v.Ban.Lift,
			})
		}
		sorted := roll.Sorted(func(p *Player) uint64 { return uint64(p.ID) })
		out.Idle, out.Newcomers = idleIDs(sorted)
		return func(yield func(proto.Message) bool) {
			var b buffer
			for _, p := range sorted {
				if !yield(b.encode(p)) {
					return
				}
			}
		}
	}
}

func idleIDs(all []*Player) (regulars, newcomers []uint64) {
	idle := slices.DeleteFunc(slices.Clone(all), func(p *Player) bool { return p.listing.order == 0 })
	slices.SortFunc(idle, func(a, b *Player) int { return cmp.Compare(a.listing.order, b.listing.order) })
	for _, p := range idle {
		if p.newcomer {
			newcomers = append(newcomers, uint64(p.ID))
		} else {
			regulars = append(regulars, uint64(p.ID))
		}
	}
	return regulars, newcomers
}

// buffer is reused for the messages of all players.
type buffer struct {
	player coordpb.Player
	place  coordpb.Place
	played coordpb.Played
	last   coordpb.Pair
}

func (b *buffer) encode(p *Player) *coordpb.Player {
	b.place = coordpb.Place{Gateway: p.gateway, Session: p.session, Origin: p.origin, OpenTables: p.OpenTables}
	b.player = coordpb.Player{
		Id: uint64(p.ID), Name: p.Name, Epoch: p.epoch, Place: &b.place, Rating: p.Rating,
		Device: p.device, Attempt: p.attempt, Displaced: p.displaced, Family: p.family, Revoked: p.revoked,
		Ticket: p.Ticket, Table: uint64(p.Table), LostTicket: p.Lost.Ticket, LostCode: uint32(p.Lost.Code), MatchKeys: p.keys,
		SeenMs: p.seen, Newcomer: p.newcomer, Abandoned: p.abandoned, BarredUntilMs: p.barredUntil,
		UnseatedTable: uint64(p.Unseated.Table), UnseatedReason: p.Unseated.Reason, Aborted: p.Aborted,
		Removal: p.Removal, MissedResult: p.MissedResult,
	}
	if at := p.Played; at != (Played{}) {
		b.played = coordpb.Played{Table: uint64(at.Table), Queue: at.Mode.Queue, Mode: at.Mode.Mode, Hands: at.Hands, Seat: at.Seat, Lineup: at.Lineup, Offered: at.Offered}
		b.player.Played = &b.played
	}
	if p.last != nil {
		a := p.last.answer
		b.last = coordpb.Pair{
			Number: p.last.number, Hash: p.last.hash[:], Code: uint32(a.Code), Ticket: a.Ticket, Table: uint64(a.Table),
			Floor: cmp.Or(a.Floor, a.WaitMs), Points: a.Points, // the released format has one field for both
		}
		b.player.Last = &b.last
	}
	return &b.player
}

func decode(m *coordpb.Player) (*Player, error) {
	place := m.GetPlace()
	p := &Player{
		ID: game.PlayerID(m.Id), Name: m.Name, epoch: m.Epoch, Rating: m.Rating,
		gateway: place.GetGateway(), session: place.GetSession(), origin: place.GetOrigin(), OpenTables: place.GetOpenTables(),
		device: m.Device, attempt: m.Attempt, displaced: m.Displaced, family: m.Family, revoked: m.Revoked,
		Ticket: m.Ticket, Table: game.TableID(m.Table), Lost: Lost{m.LostTicket, game.Code(m.LostCode)}, keys: m.MatchKeys,
		seen: m.SeenMs, newcomer: m.Newcomer, abandoned: m.Abandoned, barredUntil: m.BarredUntilMs,
		Unseated: Unseated{game.TableID(m.UnseatedTable), m.UnseatedReason}, Aborted: m.Aborted,
		Removal: m.Removal, MissedResult: m.MissedResult,
	}
	if at := m.Played; at != nil {
		p.Played = Played{game.TableID(at.Table), queueconfig.ModeKey{Queue: at.Queue, Mode: at.Mode}, at.Hands, at.Seat, at.Lineup, at.Offered}
	}
	if last := m.Last; last != nil {
		if len(last.Hash) != len(decision{}.hash) {
			return nil, fmt.Errorf("hash of %d bytes", len(last.Hash))
		}
		a := Answer{Code: game.Code(last.Code), Ticket: last.Ticket, Table: game.TableID(last.Table), Floor: last.Floor, Points: last.Points}
		if a.Code == wirepb.Code_BARRED {
			a.Floor, a.WaitMs = 0, last.Floor
		}
		p.last = &decision{last.Number, [32]byte(last.Hash), a}
	}
	return p, nil
}

// Loader returns a function that adds one player of a snapshot. The caller may reuse the message itself, but not its parts.
//
// The players share names and lineups, as they did before the snapshot, so that a restored replica needs no more memory than the others.
func (r *Registry) Loader() func(*coordpb.Player) error {
	names, lineups := make(map[string]string), make(map[uint64]*coordpb.Lineup)
	share := func(name *string) {
		if _, known := names[*name]; !known {
			names[*name] = *name
		}
		*name = names[*name]
	}
	return func(m *coordpb.Player) error {
		p, err := decode(m)
		if err != nil {
			return err
		}
		share(&p.gateway)
		share(&p.Played.Mode.Queue)
		share(&p.Played.Mode.Mode)
		if own := p.Played.Lineup; own != nil && proto.Equal(own, lineups[own.Table]) {
			p.Played.Lineup = lineups[own.Table]
		} else if own != nil {
			lineups[own.Table] = own
		}
		r.Bar(p, p.barredUntil)
		r.all.Put(p.ID, p)
		return nil
	}
}

// Load reads the counters and revocations of a snapshot. The caller adds the players with a Loader, links them to their rooms and
// holdings, and then calls LoadIdle.
func (r *Registry) Load(in *coordpb.Snapshot) {
	r.lastID, r.lastEpoch = in.LastPlayer, in.LastEpoch
	r.revocations.Forget(in.ForgottenRevocation)
	for _, m := range in.Revocations {
		r.revocations.Add(token.Revocation{
			Number: m.Number, Player: m.Player, Family: m.Family, All: m.All, Until: m.UntilMs,
			Ban: token.Ban{EndsUnixMs: m.BanEndsUnixMs, Restorable: m.Restorable, Lift: m.Lift},
		})
	}
	r.revocations.Reach(in.LastRevocation)
}

// LoadIdle rebuilds the idle lists and the counts of the origins.
func (r *Registry) LoadIdle(in *coordpb.Snapshot) error {
	for i, ids := range [][]uint64{in.Idle, in.Newcomers} {
		for _, id := range ids {
			p := r.Get(game.PlayerID(id))
			if p == nil || p.listing != (listing{}) || p.Busy() || p.Held() > 0 || p.newcomer != (i == 1) {
				return fmt.Errorf("player %d cannot be idle", id)
			}
			r.list(p)
		}
	}
	for p := range r.all.All {
		if p.Busy() {
			r.list(p)
		}
	}
	return nil
}
