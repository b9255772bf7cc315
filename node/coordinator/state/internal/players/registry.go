package players

import (
	"container/list"
	"maps"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// Registry holds the players. Every login adds its player, so a missing player has been evicted ("forgotten"), and no session epoch
// of that player is valid any more.
//
// A player without a ticket, table, room, match or accepted challenge is idle. Only idle players are forgotten: after a long absence, or
// least recently used first when a limit is exceeded. A client address (origin) that exceeds its limit loses only its own players.
type Registry struct {
	env *env.Env
	all records.Map[game.PlayerID, Player, *Player]

	lastID    uint64 // highest player id issued
	lastEpoch uint64 // last session epoch; numbered across all players, so a forgotten player never gets an epoch twice

	idle      idleLists         // all idle players
	origins   map[uint64]*group // players by address and by network; no group is empty, and origin 0 has none
	lastOrder uint64            // highest listing.order issued

	barredUntil uint64                   // log time at which the last queue penalty of any player ends
	barred      map[game.PlayerID]uint64 // Player.barredUntil of those that have had a penalty
	revocations token.Revocations        // revoked logins; each is dropped when its tokens have expired, or earlier to make room
}

// idleLists hold the ids of idle players, least recently used first. Newcomers have their own list and limit, so that a flood of
// guests evicts no player that has played.
type idleLists struct{ regulars, newcomers list.List }

func (l *idleLists) of(p *Player) *list.List {
	if p.newcomer {
		return &l.newcomers
	}
	return &l.regulars
}

func (l *idleLists) len() int { return l.regulars.Len() + l.newcomers.Len() }

// group counts the players whose newest login came from one address or network.
type group struct {
	idle *idleLists // nil while none is idle: empty lists would take a tenth of the memory of a player with its own address
	busy int
}

// listing says where a player is counted. A player that only holds correspondence matches, tickets or challenges is counted nowhere.
type listing struct {
	idle    *list.Element
	inGroup [3]*list.Element // elements in the idle lists of the player's address and networks, indexed like groupKeys
	order   uint64           // sort key within the idle lists, so that a snapshot need not walk them; 0 = the player is not idle
	busy    bool             // the player is counted in group.busy
}

// NewRegistry returns a registry without players.
func NewRegistry(e *env.Env) *Registry {
	return &Registry{env: e, origins: make(map[uint64]*group), barred: make(map[game.PlayerID]uint64)}
}

// Get returns a player, or nil.
func (r *Registry) Get(id game.PlayerID) *Player { return r.all.Get(id) }
func (r *Registry) Len() int                     { return r.all.Len() }
func (r *Registry) Idle() int                    { return r.idle.len() }

// Issued reports whether an id may belong to a player, remembered or not.
func (r *Registry) Issued(id game.PlayerID) bool { return id != 0 && uint64(id) <= r.lastID }

// KnowsEach reports whether the registry holds every player in ids, and ids has no duplicates.
func (r *Registry) KnowsEach(ids []game.PlayerID) bool {
	for i, id := range ids {
		if r.Get(id) == nil || slices.Contains(ids[:i], id) {
			return false
		}
	}
	return true
}

// ContinueAt starts player ids, epochs and revocation numbers above any that an earlier cluster with the same database can have issued
// before log time logMs.
func (r *Registry) ContinueAt(logMs uint64) {
	r.lastID, r.lastEpoch = logMs*env.IDsPerMs, logMs*env.IDsPerMs
	r.revocations.Reach(logMs) // running gateways ask for the revocations after the last that they know
}

// StartAbsences counts every player's absence from now on. Logins below level 3 have recorded no time.
func (r *Registry) StartAbsences() {
	for p := range r.all.All {
		p.seen = r.env.Now()
	}
}

// networks returns the IPv6 networks of a player whose limits are in force.
func (r *Registry) networks(p *Player) []origin.Network {
	if !r.env.Allows(versions.Returns) {
		return nil
	}
	return origin.Networks(p.origin)
}

func (r *Registry) busyAt(key uint64) int {
	if g := r.origins[key]; g != nil {
		return g.busy
	}
	return 0
}

// OriginFull reports whether one more busy player would exceed the limit of a player's address, or of one of its networks.
func (r *Registry) OriginFull(p *Player) bool {
	most := int(r.env.Settings().GetMaxOriginBusy())
	if most == 0 || p.listing.busy {
		return false
	}
	exceeds := func(n origin.Network) bool { return n.Exceeds(r.busyAt(n.Key)+1, most) }
	return r.busyAt(p.origin) >= most || slices.ContainsFunc(r.networks(p), exceeds)
}

// Crowds reports whether one of a player's IPv6 networks has used up its share of a limit on tickets, rooms or tables. Each busy
// player counts as holding one.
func (r *Registry) Crowds(p *Player, used int, limit uint32) bool {
	return slices.ContainsFunc(r.networks(p), func(n origin.Network) bool { return n.Crowds(r.busyAt(n.Key), used, int(limit)-used) })
}

// groupKeys returns the keys of a player's address, /48 and /32 in Registry.origins; 0 = none.
func groupKeys(p *Player) (keys [3]uint64) {
	keys[0] = p.origin
	for i, n := range origin.Networks(p.origin) {
		keys[1+i] = n.Key
	}
	return keys
}

// list counts a player where it belongs, as the most recently used one.
func (r *Registry) list(p *Player) {
	switch {
	case p.Busy():
		p.listing.busy = p.origin != 0
	case p.Held() > 0:
		return
	default:
		r.lastOrder++
		p.listing.idle, p.listing.order = r.idle.of(p).PushBack(p.ID), r.lastOrder
	}
	for i, key := range groupKeys(p) {
		if key == 0 {
			break
		}
		g := r.origins[key]
		if g == nil {
			g = &group{}
			r.origins[key] = g
		}
		if p.listing.busy {
			g.busy++
			continue
		}
		if g.idle == nil {
			g.idle = &idleLists{}
		}
		p.listing.inGroup[i] = g.idle.of(p).PushBack(p.listing.idle.Value)
	}
}

// unlist is the inverse of list. It must precede a change of the player's origin or of newcomer.
func (r *Registry) unlist(p *Player) {
	was := p.listing
	p.listing = listing{}
	if was.idle != nil {
		r.idle.of(p).Remove(was.idle)
	} else if !was.busy {
		return
	}
	for i, key := range groupKeys(p) {
		if key == 0 {
			break
		}
		g := r.origins[key]
		if was.busy {
			g.busy--
		} else {
			g.idle.of(p).Remove(was.inGroup[i])
			if g.idle.len() == 0 {
				g.idle = nil
			}
		}
		if g.busy == 0 && g.idle == nil {
			delete(r.origins, key)
		}
	}
}

// Touch makes a player the most recently used one, and counts it as busy or idle. That may evict another player of its address or
// its networks.
func (r *Registry) Touch(p *Player) {
	r.unlist(p)
	r.list(p)
	settings := r.env.Settings()
	most := int(settings.GetMaxOriginIdle())
	if p.listing.inGroup[0] == nil || most == 0 {
		return
	}
	r.trim(r.origins[p.origin].idle.of(p), most)
	for _, n := range r.networks(p) {
		r.trim(r.origins[n.Key].idle.of(p), min(n.Addresses*most, n.Share(int(settings.GetMaxIdle()))))
	}
}

// trim forgets the oldest players of a list that is longer than most.
func (r *Registry) trim(l *list.List, most int) {
	for l.Len() > most {
		r.forget(r.oldest(l))
	}
}

// TouchAll calls Touch for each player that is still remembered. Touching one player may evict a later one, which is then skipped.
func (r *Registry) TouchAll(ids ...game.PlayerID) {
	for _, id := range ids {
		if p := r.Get(id); p != nil {
			r.Touch(p)
		}
	}
}

// Evict forgets the idle players that are beyond the limit or have been absent for too long. Their next command is answered with
// SESSION_FORGOTTEN, and their clients resume. The moments at which it is called are part of the replicated behaviour.
func (r *Registry) Evict() {
	settings, now := r.env.Settings(), r.env.Now()
	absence := uint64(settings.GetMaxAbsenceS()) * 1000
	for _, l := range []*list.List{&r.idle.regulars, &r.idle.newcomers} {
		r.trim(l, int(settings.GetMaxIdle()))
		for absence > 0 && l.Len() > 0 && now-min(now, r.oldest(l).seen) >= absence {
			r.forget(r.oldest(l))
		}
	}
}

func (r *Registry) oldest(l *list.List) *Player { return r.Get(l.Front().Value.(game.PlayerID)) }

func (r *Registry) forget(p *Player) {
	r.unlist(p)
	r.all.Delete(p.ID)
	delete(r.barred, p.ID)
}

// Recall returns a player, and recreates a forgotten one without a session. The caller must then call Touch.
func (r *Registry) Recall(id game.PlayerID, name string) *Player {
	p := r.Get(id)
	if p == nil {
		r.lastID = max(r.lastID, uint64(id))
		p = &Player{ID: id, Name: name, seen: r.env.Now(), newcomer: true}
		r.all.Put(id, p)
	} else if r.loggedOut(p) {
		p.revoked = true // below level 11 a revocation does not set this flag, and its record may expire before the player's match ends
	}
	return p
}

// Promote records that a player is no longer a newcomer. The caller must then call Touch.
func (r *Registry) Promote(p *Player) {
	r.unlist(p)
	p.newcomer = false
}

// Judge counts the rounds in a row that a player has aborted or left to auto-play, and bars the player for a while if there are too
// many. A single abort bars no player, and a round that another player has aborted does not interrupt the series.
func (r *Registry) Judge(p *Player, q *coordpb.Queue, end *coordpb.Ended) {
	limit, abandoned := q.GetAbandonAfter(), slices.Contains(end.GetAbandoned(), uint64(p.ID))
	if end.GetAbortedBy() == uint64(p.ID) {
		limit, abandoned = max(limit, 2), true
	}
	switch {
	case q.GetAbandonAfter() == 0, !abandoned && end.GetAbortedBy() != 0:
	case !abandoned:
		p.abandoned = 0
	default:
		p.abandoned++
		if p.abandoned >= limit {
			r.Bar(p, r.env.Now()+uint64(q.GetAbandonWaitMs()))
		}
	}
}

// Bar keeps a player out of the queues until a log time.
func (r *Registry) Bar(p *Player, until uint64) {
	p.barredUntil, r.barredUntil = until, max(r.barredUntil, until)
	if until != 0 {
		r.barred[p.ID] = until
	}
}

// Barred returns the log times at which the running penalties end.
func (r *Registry) Barred() map[game.PlayerID]uint64 {
	running := maps.Clone(r.barred)
	maps.DeleteFunc(running, func(_ game.PlayerID, until uint64) bool { return until <= r.env.Now() })
	return running
}

// AnyBarred reports whether a player may still be barred from the queues.
func (r *Registry) AnyBarred() bool { return r.barredUntil > r.env.Now() }
