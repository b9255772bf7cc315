package state

import (
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/token"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// Families of tokens: who has logged in is told by the family of a token, whichever session it is of.

// expireEvery is how often revocations whose time is over are dropped, in ms of log time.
const expireEvery = uint64(time.Hour / time.Millisecond)

// From level 12 on, the state holds about heldRevocations of the newest revocations, and any that are not saved in the database yet.
const (
	heldRevocations = 50_000
	// MaxUnsaved is the number of unsaved revocations at which further ones are refused.
	MaxUnsaved = 90_000
)

// roomToRevoke forgets old revocations up to the number saved, and reports whether another one fits. Below level 12 the list makes
// room by itself.
func (s *State) roomToRevoke(saved uint64) bool {
	if !s.allows(versions.Growth) {
		return true
	}
	if excess := s.revoked.Len() - heldRevocations; excess >= 0 {
		oldest := s.revoked.After(0, excess+heldRevocations/64) // several at once, because each Forget walks the list
		s.revoked.Forget(min(saved, oldest[len(oldest)-1].Number))
	}
	return s.revoked.Len() < MaxUnsaved
}

// NextRevocation returns the number that the next revocation gets.
func (s *State) NextRevocation() uint64 { return s.revoked.Last() + 1 }

// FamilyOf returns a token's family; one that has none begins with this login.
func FamilyOf(family, epoch uint64) uint64 {
	if family == 0 {
		return epoch
	}
	return family
}

// revoke revokes one or all of a player's logins, or lifts a ban. It is idempotent.
func (s *State) revoke(r *coordpb.Revoke, e *Effects) Result {
	id := game.PlayerID(r.GetPlayer())
	if id == 0 || uint64(id) > s.lastPlayer {
		return Result{Code: wirepb.Code_NOT_FOUND}
	}
	ban := token.Ban{EndsUnixMs: r.GetBanEndsUnixMs(), Restorable: r.GetRestorable(), Lift: r.GetLift()}
	if ban.Lift {
		if !s.roomToRevoke(r.GetSaved()) {
			return Result{Code: wirepb.Code_UNAVAILABLE}
		}
		if s.revoked.BanEnd(uint64(id)) != 0 || s.allows(versions.Growth) { // a gateway may know a ban from before a restore
			s.revoked.Add(token.Revocation{Number: s.NextRevocation(), Player: uint64(id), Until: s.now + r.GetLastsMs(), Ban: ban})
		}
		return Result{}
	}
	all := r.GetEpoch() == 0 && r.GetFamily() == 0
	family := s.lastEpoch
	if all && !s.allows(versions.Growth) && s.revoked.Bans() >= token.MaxBans {
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	p := s.players.get(id)
	if !all {
		if family = FamilyOf(r.GetFamily(), r.GetEpoch()); s.revoked.End(uint64(id), family) {
			return Result{}
		}
		if p != nil && r.GetEpoch() != 0 && p.epoch != r.GetEpoch() { // somebody else has taken the session over: it is not this one's to end
			return Result{Code: wirepb.Code_SUPERSEDED}
		}
	}
	if !s.roomToRevoke(r.GetSaved()) {
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	s.revoked.Add(token.Revocation{
		Number: s.NextRevocation(), Player: uint64(id), Family: family, All: all, Until: s.now + r.GetLastsMs(), Ban: ban,
	})
	if guestLeaves := r.GetGuest() && p != nil && p.family == family; guestLeaves || ban.EndsUnixMs != 0 {
		s.dismiss(p)
		s.leaveChallenges(id, e)
		p = s.players.get(id)
	}
	if p != nil && (all || p.family == family) && s.allows(versions.Policies) {
		p.revoked = true
		if ban.EndsUnixMs != 0 || r.GetGuest() {
			s.lockOut(id, r.GetKeepsMatches(), e)
			p = s.players.get(id) // without tickets the player may be forgotten
		}
	}
	if p != nil && p.epoch == 0 { // recalled for a match, so any family may be the latest
		p.revoked = true
	}
	if p == nil || !all && r.GetEpoch() == 0 && p.family != 0 && p.family != family { // he is here by another login
		return Result{}
	}
	// Nobody waits for who will not come.
	if p.room != nil && !s.seating(p.room) {
		s.exit(p, wirepb.Code_OK, e)
		s.forget()
	} else if t := s.tickets[p.ticket]; t != nil && t.table == 0 {
		s.lose(t, p.id, wirepb.Code_OK, e)
		s.forget()
	}
	return Result{}
}

// MayReturn reports whether a guest's family continues although the guest has been absent for too long: it is the player's latest,
// was not revoked, and has a correspondence match, ticket or challenge to return to.
func (s *State) MayReturn(id game.PlayerID, family uint64) bool {
	p := s.players.get(id)
	return p != nil && p.held() > 0 && family != 0 && p.family == family && !p.revoked
}

// AwaitsReturn reports whether a player has a restored match, and has been neither logged in nor revoked since being recalled.
// The player's family is then unknown.
func (s *State) AwaitsReturn(id game.PlayerID) bool {
	p := s.players.get(id)
	return p != nil && p.epoch == 0 && !p.revoked &&
		slices.ContainsFunc(p.matches, func(match game.TableID) bool { return s.matches.get(match).table() != match })
}

// RevocationReason is token.Revocations.Reason.
func (s *State) RevocationReason(player, family uint64) string {
	return s.revoked.Reason(player, family)
}
