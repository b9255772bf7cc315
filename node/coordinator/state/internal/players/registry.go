package players

import (
	"container/list"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/game"
	"teahouse/pkg/token"
)

// Registry holds the players. Every player is remembered from its login on, so one that is missing was forgotten, and every epoch
// that it can name is too old.
//
// A player that is neither busy nor holds anything is idle. Only idle players are forgotten: after a long absence, and at the limits
// least recently used first. An origin at its limit loses its own players.
type Registry struct {
	env *env.Env
	all records.Map[game.PlayerID, Player, *Player]

	lastID    uint64 // No player has a higher id.
	lastEpoch uint64 // Epochs are numbered across all players, so a forgotten player never gets an epoch twice.

	idle      idleLists          // Every idle player is on one of these lists.
	origins   map[uint64]*origin // Each counts at least one player. Origin 0 is not counted.
	lastOrder uint64             // This is the highest listing.order.

	barredUntil uint64            // No player is barred beyond this log time.
	revocations token.Revocations // A revocation stays until the tokens that it covers have expired.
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

// origin counts the players whose newest login came from one address.
type origin struct {
	idle idleLists
	busy int
}

// listing says where a player is counted. A player that only holds correspondence matches, tickets or challenges is counted nowhere.
type listing struct {
	idle, atOrigin *list.Element
	order          uint64 // It rises along the idle lists, so a snapshot need not walk them. It is 0 unless the player is idle.
	busy           bool   // The player counts in origin.busy.
}

// NewRegistry returns a registry without players.
func NewRegistry(e *env.Env) *Registry { return &Registry{env: e, origins: make(map[uint64]*origin)} }

// Get returns a player, or nil.
func (r *Registry) Get(id game.PlayerID) *Player { return r.all.Get(id) }
func (r *Registry) Len() int                     { return r.all.Len() }
func (r *Registry) Idle() int                    { return r.idle.len() }

// Issued reports whether an id may belong to a player, remembered or not.
func (r *Registry) Issued(id game.PlayerID) bool { return id != 0 && uint64(id) <= r.lastID }

// KnowsEach reports whether each player is remembered and listed once.
func (r *Registry) KnowsEach(ids []game.PlayerID) bool {
	for i, id := range ids {
		if r.Get(id) == nil || slices.Contains(ids[:i], id) {
			return false
		}
	}
	return true
}

// ContinueAt starts all numbers after those that an earlier cluster with the same database can have issued before a log time.
func (r *Registry) ContinueAt(logMs uint64) {
	r.lastID, r.lastEpoch = logMs*env.IDsPerMs, logMs*env.IDsPerMs
	r.revocations.Reach(logMs) // running gateways ask for the revocations after the last that they know
}

// StartAbsences counts every player's absence from now on. Logins below level 3 have recorded no time.
func (r *Registry) StartAbsences() {
	for _, p := range r.all.All() {
		p.seen = r.env.Now()
	}
}

// OriginFull reports whether one more busy player would exceed the limit of a player's address.
func (r *Registry) OriginFull(p *Player) bool {
	most, o := int(r.env.Settings().GetMaxOriginBusy()), r.origins[p.origin]
	return most > 0 && o != nil && !p.listing.busy && o.busy >= most
}

// list counts a player where it belongs, as the most recently used one. It returns the player's origin, if that counts it.
func (r *Registry) list(p *Player) *origin {
	if !p.Busy() && p.Held() > 0 {
		return nil
	}
	o := r.origins[p.origin]
	if o == nil && p.origin != 0 {
		o = &origin{}
		r.origins[p.origin] = o
	}
	switch {
	case !p.Busy():
		r.lastOrder++
		p.listing.idle, p.listing.order = r.idle.of(p).PushBack(p.ID), r.lastOrder
		if o != nil {
			p.listing.atOrigin = o.idle.of(p).PushBack(p.listing.idle.Value)
		}
	case o != nil:
		p.listing.busy = true
		o.busy++
	}
	return o
}

// unlist is the inverse of list. It must precede a change of the player's origin or of newcomer.
func (r *Registry) unlist(p *Player) {
	was := p.listing
	p.listing = listing{}
	if was.idle != nil {
		r.idle.of(p).Remove(was.idle)
	}
	if was.atOrigin == nil && !was.busy {
		return
	}
	o := r.origins[p.origin]
	if was.busy {
		o.busy--
	} else {
		o.idle.of(p).Remove(was.atOrigin)
	}
	if o.busy+o.idle.len() == 0 {
		delete(r.origins, p.origin)
	}
}

// Touch makes a player the most recently used one, and counts it as busy or idle. That may evict another player of its origin.
func (r *Registry) Touch(p *Player) {
	r.unlist(p)
	o := r.list(p)
	if p.listing.atOrigin == nil {
		return
	}
	most := int(r.env.Settings().GetMaxOriginIdle())
	for l := o.idle.of(p); most > 0 && l.Len() > most; {
		r.forget(r.oldest(l))
	}
}

// TouchAll touches those of the players that are still remembered at their turn.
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
		for l.Len() > int(settings.GetMaxIdle()) {
			r.forget(r.oldest(l))
		}
		for absence > 0 && l.Len() > 0 && now-min(now, r.oldest(l).seen) >= absence {
			r.forget(r.oldest(l))
		}
	}
}

func (r *Registry) oldest(l *list.List) *Player { return r.Get(l.Front().Value.(game.PlayerID)) }

func (r *Registry) forget(p *Player) {
	r.unlist(p)
	r.all.Delete(p.ID)
}

// Recall returns a player, and remembers a forgotten one again without a session. The caller must touch it.
func (r *Registry) Recall(id game.PlayerID, name string) *Player {
	p := r.Get(id)
	if p == nil {
		r.lastID = max(r.lastID, uint64(id))
		p = &Player{ID: id, Name: name, seen: r.env.Now(), newcomer: true}
		r.all.Put(id, p)
	} else if r.loggedOut(p) {
		p.revoked = true // a revocation below level 11 has not set it, and a match may outlast that revocation
	}
	return p
}

// Promote records that a player is no longer a newcomer. The caller must touch it.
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
			p.barredUntil = r.env.Now() + uint64(q.GetAbandonWaitMs())
			r.barredUntil = max(r.barredUntil, p.barredUntil)
		}
	}
}

// AnyBarred reports whether a player may still be barred from the queues.
func (r *Registry) AnyBarred() bool { return r.barredUntil > r.env.Now() }
