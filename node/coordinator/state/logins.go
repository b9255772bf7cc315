package state

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// MaxUnsaved limits the revocations that are not saved in the database yet. At the limit, further ones are refused.
const MaxUnsaved = players.MaxUnsaved

// CreatedBefore reports whether a player got its id before a log time.
func CreatedBefore(id game.PlayerID, logMs uint64) bool { return uint64(id) < logMs*env.IDsPerMs }

// FirstEpoch returns the boundary between the epochs of a cluster that began at log time logMs and those of its predecessors.
func FirstEpoch(logMs uint64) uint64 { return logMs * env.IDsPerMs }

// FamilyOf returns a token's family. If the token has none, a new family begins, numbered by this login's epoch.
func FamilyOf(family, epoch uint64) uint64 { return cmp.Or(family, epoch) }

// login starts a player's next session, and returns what the player is bound to.
func (s *State) login(p *players.Player, at *coordpb.Place, family uint64) Result {
	s.players.Login(p, at, family)
	if t := s.live.Get(p.Ticket); t != nil && t.Room == nil {
		t.Away = false
	}
	r := Result{Player: p.ID, Name: p.Name, Epoch: p.Epoch(), Ticket: p.Ticket, Table: s.shownTable(p), Lost: lostBy(p), Room: p.Room.Code()}
	s.players.Evict()
	return r
}

// resume continues a player in a new session, and supersedes the previous one.
func (s *State) resume(m *coordpb.Resume, e *Effects) Result {
	oldName := s.Who(game.PlayerID(m.GetPlayer())).Name
	p, code := s.players.Resume(m)
	if code != wirepb.Code_OK {
		return Result{Code: code}
	}
	if p.Name != oldName { // a guest has registered
		s.showNewName(p, e)
	}
	if t := s.live.Get(p.Ticket); t.Waits() {
		s.endIfUnsupported(t, e)
	}
	before := superseded{gateway: p.Gateway(), session: p.Session(), epoch: p.Epoch()}
	r := s.login(p, m.GetPlace(), m.GetFamily())
	if p.Room != nil {
		s.setAway(p, false, e)
	}
	if before.gateway != "" && before.gateway != p.Gateway() { // a gateway that has both sessions needs no notice
		before.newer = p.Epoch()
		e.superseded = append(e.superseded, before)
	}
	return r
}

// rename gives a player another name, which tables that begin from now on show. It also removes a deleted player from play.
func (s *State) rename(m *coordpb.Rename, e *Effects) {
	id := game.PlayerID(m.GetPlayer())
	p := s.players.Get(id)
	if p != nil {
		p.Name = m.GetName()
		s.showNewName(p, e)
	}
	if m.GetResign() {
		s.dismiss(p)
		s.lockOut(id, m.GetKeepsMatches(), e)
		s.leaveChallenges(id, e)
		s.endClaim(s.rooms.ClaimedBy(id), e)
	}
}

// showNewName sends a renamed player's room to its members again, because it lists them by name.
func (s *State) showNewName(p *players.Player, e *Effects) {
	if p.Room != nil && s.env.Allows(versions.Fairness) {
		s.roomChanged(p.Room, e)
	}
}

// revoke revokes logins or lifts a ban. It takes a player that has lost its session out of its room or queue, so that others
// do not wait in vain.
func (s *State) revoke(m *coordpb.Revoke, e *Effects) game.Code {
	id := game.PlayerID(m.GetPlayer())
	loses, code := s.players.Revoke(m)
	if loses.Expelled {
		s.dismiss(s.players.Get(id))
		s.leaveChallenges(id, e)
		s.endClaim(s.rooms.ClaimedBy(id), e)
	}
	if loses.LockedOut {
		s.lockOut(id, m.GetKeepsMatches(), e)
	}
	p := s.players.Get(id) // without tickets and challenges, the player may have been evicted
	if p == nil || !loses.Offline {
		return code
	}
	if p.Room != nil && !s.seating(p.Room) {
		s.leaveRoom(p, wirepb.Code_OK, e)
		s.players.Evict()
	} else if t := s.live.Get(p.Ticket); t.Waits() {
		s.endTicket(t, id, wirepb.Code_OK, e)
		s.players.Evict()
	}
	return code
}

// CheckSession returns OK if epoch is that of a player's newest login, and otherwise the code that a command would get.
func (s *State) CheckSession(player game.PlayerID, epoch uint64) game.Code {
	_, code := s.players.Session(player, epoch)
	return code
}

// MayReturn reports whether a guest's token family stays valid despite a long absence. It does if it is the player's latest,
// was not revoked, and the player has a correspondence match, ticket or challenge to return to.
func (s *State) MayReturn(id game.PlayerID, family uint64) bool {
	p := s.players.Get(id)
	return p != nil && p.Held() > 0 && family != 0 && p.Family() == family && !p.Revoked()
}

// AwaitsReturn reports whether a player has a restored match, and has been neither logged in nor revoked since the coordinator
// recreated the player's record. The player's token family is then unknown.
func (s *State) AwaitsReturn(id game.PlayerID) bool {
	p := s.players.Get(id)
	return p != nil && p.Epoch() == 0 && !p.Revoked() &&
		slices.ContainsFunc(p.Matches, func(match game.TableID) bool { return s.matches.Get(match).Table() != match })
}

// Ended reports whether a login has been revoked.
func (s *State) Ended(player, family uint64) bool { return s.players.Revocations().End(player, family) }

// RevocationReason returns the error detail for refusing a token of this family; "" = the family is not revoked.
func (s *State) RevocationReason(player, family uint64) string {
	return s.players.Revocations().Reason(player, family)
}

// NextRevocation returns the number that the next revocation gets.
func (s *State) NextRevocation() uint64 { return s.players.Revocations().Last() + 1 }

// revocationsAtOnce limits the revocations of one answer.
const revocationsAtOnce = 1000

// Revocations lists the next revocations after a number.
func (s *State) Revocations(after uint64) *linkpb.RevokedReply {
	all := s.players.Revocations()
	out := &linkpb.RevokedReply{MaintenanceUnixMs: s.maintenance.GetFromUnixMs(), Forgotten: all.Forgotten()}
	for _, r := range all.After(after, revocationsAtOnce) {
		out.Revocations = append(out.Revocations, &linkpb.Revocation{
			Number: r.Number, Player: r.Player, Family: r.Family, All: r.All, LastsMs: r.Until - min(r.Until, s.now),
			BanEndsUnixMs: r.Ban.EndsUnixMs, Restorable: r.Ban.Restorable, Lift: r.Ban.Lift,
		})
	}
	out.More = len(out.Revocations) == revocationsAtOnce
	return out
}
