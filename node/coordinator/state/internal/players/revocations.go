package players

import (
	"cmp"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// From level 12 on, the state holds about heldRevocations of the newest revocations, and any that are not saved in the database yet.
const (
	heldRevocations = 50_000
	// MaxUnsaved is the number of unsaved revocations at which further ones are refused.
	MaxUnsaved = 90_000
)

// Revocations reads the revoked logins.
type Revocations interface {
	Len() int
	Last() uint64
	Forgotten() uint64
	After(number uint64, limit int) []token.Revocation
	End(player, family uint64) bool
	Reason(player, family uint64) string
}

// Revocations returns the revoked logins.
func (r *Registry) Revocations() Revocations { return &r.revocations }

// ExpireRevocations drops the revocations whose tokens have all expired.
func (r *Registry) ExpireRevocations() { r.revocations.Expire(r.env.Now()) }

// Banned reports whether a player is banned.
func (r *Registry) Banned(id game.PlayerID) bool { return r.revocations.BanEnd(uint64(id)) != 0 }

func (r *Registry) loggedOut(p *Player) bool {
	return p.family != 0 && r.revocations.End(uint64(p.ID), p.family)
}

// makeRoom drops old revocations if the list is too long, and reports whether another one fits. It drops none numbered above saved,
// the last one that the database has. Below level 12 the list makes room by itself.
func (r *Registry) makeRoom(saved uint64) bool {
	if !r.env.Allows(versions.Growth) {
		return true
	}
	if excess := r.revocations.Len() - heldRevocations; excess >= 0 {
		oldest := r.revocations.After(0, excess+heldRevocations/64) // several at once, because each Forget walks the list
		r.revocations.Forget(min(saved, oldest[len(oldest)-1].Number))
	}
	return r.revocations.Len() < MaxUnsaved
}

// Consequences says what a revocation takes from its player.
type Consequences struct {
	Expelled  bool // The player cannot return, and leaves open tables and challenges.
	LockedOut bool // The player also loses correspondence tickets, and matches unless the revocation keeps them.
	Offline   bool // The newest session has ended, so the player leaves a room or a live queue.
}

// Revoke revokes one or all of a player's logins, or lifts a ban. It is idempotent.
func (r *Registry) Revoke(m *coordpb.Revoke) (c Consequences, code game.Code) {
	id := game.PlayerID(m.GetPlayer())
	if !r.Issued(id) {
		return c, wirepb.Code_NOT_FOUND
	}
	next := token.Revocation{
		Player: uint64(id), Until: r.env.Now() + m.GetLastsMs(),
		Ban: token.Ban{EndsUnixMs: m.GetBanEndsUnixMs(), Restorable: m.GetRestorable(), Lift: m.GetLift()},
	}
	p := r.Get(id)
	switch {
	case next.Ban.Lift:
	case m.GetEpoch() == 0 && m.GetFamily() == 0:
		next.All, next.Family = true, r.lastEpoch
		if !r.env.Allows(versions.Growth) && r.revocations.Bans() >= token.MaxBans {
			return c, wirepb.Code_UNAVAILABLE
		}
	default:
		next.Family = cmp.Or(m.GetFamily(), m.GetEpoch())
		if r.revocations.End(uint64(id), next.Family) {
			return c, wirepb.Code_OK
		}
		if p != nil && m.GetEpoch() != 0 && p.epoch != m.GetEpoch() { // another client has taken the session over
			return c, wirepb.Code_SUPERSEDED
		}
	}
	if !r.makeRoom(m.GetSaved()) {
		return c, wirepb.Code_UNAVAILABLE
	}
	next.Number = r.revocations.Last() + 1
	if !next.Ban.Lift {
		r.revocations.Add(next)
		return r.markRevoked(p, m, next), wirepb.Code_OK
	}
	if r.Banned(id) || r.env.Allows(versions.Growth) { // a gateway may know a ban from before a restore
		r.revocations.Add(next)
	}
	return c, wirepb.Code_OK
}

// markRevoked applies a new revocation to its player, which is nil if it is forgotten.
func (r *Registry) markRevoked(p *Player, m *coordpb.Revoke, added token.Revocation) (c Consequences) {
	c.Expelled = added.Ban.EndsUnixMs != 0
	if p == nil {
		return c
	}
	sameFamily := p.family == added.Family
	if sameFamily && m.GetGuest() {
		c.Expelled = true
	}
	newest := added.All || sameFamily
	if newest && r.env.Allows(versions.Policies) {
		p.revoked = true
		c.LockedOut = added.Ban.EndsUnixMs != 0 || m.GetGuest()
	}
	if p.epoch == 0 { // Recall has recreated the record without a login, so the revoked family may be the newest
		p.revoked = true
	}
	c.Offline = newest || m.GetEpoch() != 0 || p.family == 0
	return c
}
