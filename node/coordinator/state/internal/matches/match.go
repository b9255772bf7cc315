// Package matches owns the open correspondence matches: which players each binds, and at which table it is played. It knows players
// only by id. Matches count against no limit of live play.
package matches

import (
	"slices"
	"unique"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/receipts"
	"teahouse/pkg/game"
)

// Match is a compact form of coordpb.OpenMatch with few heap objects, because every garbage collection visits all matches. A pointer
// to one is valid until the next snapshot.
type Match struct {
	kind   unique.Handle[kind]
	seats  []seat   // players still bound to the match
	former []uint64 // tables that the match was transferred from since its last restore, oldest first
	left   []uint64 // released players whose inventories the match still holds; replaced, never modified
	key    string
	digest uint64
	rated  uint64 // Unix ms at which the match's rated challenge was accepted; 0 = none recorded

	id    game.TableID // match id, which is the id of its first table
	table game.TableID // current table, confirmed or in an outbox; 0 while the match waits for a restore
}

// kind holds the fields that many matches share, so that they can be interned.
type kind struct {
	mode  queueconfig.ModeKey
	owner string
}

type seat struct {
	player  game.PlayerID
	origin  uint64
	forfeit bool // the leader must resign this seat; stays set until the shard releases the seat, so it survives a restore
}

func fromMessage(in *coordpb.OpenMatch) *Match {
	m := &Match{
		kind: unique.Make(kind{queueconfig.ModeKey{Queue: in.Queue, Mode: in.Mode}, in.Owner}),
		id:   game.TableID(in.Id), key: in.Key, digest: in.Digest, former: in.Former, rated: in.RatedUnixMs, left: in.Leavers,
	}
	for _, s := range in.Seats {
		m.seats = append(m.seats, seat{game.PlayerID(s.Player), s.Origin, s.Forfeit})
	}
	return m
}

func (m *Match) message() *coordpb.OpenMatch {
	out := &coordpb.OpenMatch{
		Id: uint64(m.id), Table: uint64(m.table), Queue: m.Mode().Queue, Mode: m.Mode().Mode, Owner: m.Owner(), Key: m.key, Digest: m.digest, Former: m.former,
		RatedUnixMs: m.rated, Leavers: m.left,
	}
	for _, s := range m.seats {
		out.Seats = append(out.Seats, &coordpb.MatchSeat{Player: uint64(s.player), Origin: s.origin, Forfeit: s.forfeit})
	}
	return out
}

// Clone copies the match for records.Map.
func (m *Match) Clone() *Match {
	c := *m
	c.seats, c.former = slices.Clone(m.seats), slices.Clone(m.former)
	return &c
}

func (m *Match) ID() game.TableID          { return m.id }
func (m *Match) Table() game.TableID       { return m.table }
func (m *Match) Mode() queueconfig.ModeKey { return m.kind.Value().mode }
func (m *Match) Owner() string             { return m.kind.Value().owner }
func (m *Match) RatedUnixMs() uint64       { return m.rated }
func (m *Match) Key() string               { return m.key }

// Players returns a new list of the players that are still in the match.
func (m *Match) Players() (ids []game.PlayerID) {
	for _, s := range m.seats {
		ids = append(ids, s.player)
	}
	return ids
}

// Leavers returns a new list of the released players whose inventories the match still holds.
func (m *Match) Leavers() (ids []game.PlayerID) {
	for _, id := range m.left {
		ids = append(ids, game.PlayerID(id))
	}
	return ids
}

func (m *Match) find(id game.PlayerID) int {
	return slices.IndexFunc(m.seats, func(s seat) bool { return s.player == id })
}

// Forfeits reports whether the leader is to resign a player's seat.
func (m *Match) Forfeits(id game.PlayerID) bool {
	i := m.find(id)
	return i >= 0 && m.seats[i].forfeit
}

// Receipt returns the receipt of a backend's match.
func (m *Match) Receipt(now uint64) *coordpb.Receipt {
	r := &coordpb.Receipt{Digest: m.digest, Table: uint64(m.id), Owner: m.Owner(), AtMs: now}
	if m.key != "" {
		hash := receipts.Hash(m.key)
		r.Key = hash[:]
	}
	return r
}
