package state

import (
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/planted"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// guest makes a new player.
func (s *State) guest(g *coordpb.Guest) Result {
	s.lastPlayer = s.fresh(s.lastPlayer)
	p := &player{id: game.PlayerID(s.lastPlayer), name: g.GetName(), newcomer: s.allows(versions.Presence)}
	return s.login(p, g.GetPlace(), 0)
}

// resume continues a player in a new session. A player that was forgotten has lost its name. An attempt
// with a lower number than a previous one of the same device was delayed on the way: its client uses
// the session of the higher one, so it must not supersede that.
func (s *State) resume(r *coordpb.Resume, e *Effects) Result {
	id := game.PlayerID(r.GetPlayer())
	if id == 0 || uint64(id) > s.lastPlayer {
		return Result{Code: wirepb.Code_TOKEN_INVALID}
	}
	begins := r.GetName() != "" && r.GetFamily() == 0 // somebody has shown a password, not a token
	if !begins && s.revoked.End(uint64(id), r.GetFamily()) && !planted.Is(planted.EndedResumes) {
		return Result{Code: wirepb.Code_LOGGED_OUT}
	}
	p := s.players.get(id)
	ok := p != nil
	if !ok {
		p = &player{id: id, newcomer: s.allows(versions.Presence)}
	}
	if begins || !ok && r.GetName() != "" { // an older token may know an older name
		p.name = r.GetName()
	}
	if r.GetDevice() != 0 && r.GetDevice() == p.device && r.GetAttempt() < p.attempt {
		return Result{Code: wirepb.Code_SUPERSEDED}
	}
	if s.allows(versions.Policies) {
		if p.staleReconnect(r) {
			return Result{Code: wirepb.Code_SUPERSEDED}
		}
		p.displace(r.GetDevice())
	}
	p.device, p.attempt = r.GetDevice(), r.GetAttempt()
	p.openTables = r.GetPlace().GetOpenTables()
	if t := s.tickets[p.ticket]; t != nil && t.table == 0 {
		s.loseIfUnsupported(t, e)
	}
	before := superseded{gateway: p.gateway, session: p.session, epoch: p.epoch}
	out := s.login(p, r.GetPlace(), r.GetFamily())
	if p.room != nil {
		s.attend(p, false, e)
	}
	if before.gateway != "" && before.gateway != p.gateway { // the same gateway sees the new session itself
		before.newer = p.epoch
		e.superseded = append(e.superseded, before)
	}
	return out
}

// staleReconnect reports whether r is the automatic reconnect of a client whose session another client has taken over.
func (p *player) staleReconnect(r *coordpb.Resume) bool {
	switch {
	case r.GetDevice() == 0:
		return false
	case r.GetDevice() == p.device: // the newest session is this client's, even if the reply was lost
		return false
	case r.GetEpoch() != 0:
		return r.GetEpoch() < p.epoch
	}
	// Clients up to release 0.3.0 send no epoch. A displaced one may still return with the token of the newest login.
	return r.GetAttempt() > 1 && r.GetFamily() != p.epoch && slices.Contains(p.displaced, r.GetDevice())
}

// maxDisplaced limits player.displaced.
const maxDisplaced = 8

// displace records that the session passes from the current device to next.
func (p *player) displace(next uint64) {
	if next == p.device {
		return
	}
	all := slices.DeleteFunc(append([]uint64{p.device}, p.displaced...), func(d uint64) bool { return d == 0 || d == next })
	p.displaced = append([]uint64(nil), all[:min(len(all), maxDisplaced)]...)
}

// login gives the player the next epoch; queue commands are numbered anew. Family 0 begins one.
func (s *State) login(p *player, at *coordpb.Place, family uint64) Result {
	s.lastEpoch = s.fresh(s.lastEpoch)
	p.epoch, p.last, p.revoked = s.lastEpoch, nil, false
	if s.allows(versions.Revocations) {
		p.family = FamilyOf(family, p.epoch)
	}
	s.visitors.leave(p)
	p.gateway, p.session, p.origin = at.GetGateway(), at.GetSession(), at.GetOrigin()
	p.openTables = at.GetOpenTables()
	if t := s.tickets[p.ticket]; t != nil && t.room == nil {
		t.away = false
	}
	if s.allows(versions.Presence) {
		p.seen = s.now
	}
	if p.name == "" {
		p.name = fmt.Sprintf("guest-%d", s.short(p.id))
	}
	s.players.put(p.id, p)
	s.touch(p)
	r := Result{Player: p.id, Name: p.name, Epoch: p.epoch, Ticket: p.ticket, Table: s.shownTable(p), Lost: p.lost}
	if p.room != nil {
		r.Room = p.room.code
	}
	s.forget()
	return r
}

// rename gives a player another name, which tables that begin from now on show.
func (s *State) rename(r *coordpb.Rename, e *Effects) Result {
	id := game.PlayerID(r.GetPlayer())
	if p := s.players.get(id); p != nil {
		p.name = r.GetName()
	}
	if r.GetResign() {
		s.dismiss(s.players.get(id))
		s.lockOut(id, r.GetKeepsMatches(), e)
		s.leaveChallenges(id, e)
	}
	return Result{}
}

// session returns the player if epoch is that of its newest login. Otherwise code says whether the
// session has a successor or the player was forgotten.
func (s *State) session(id, epoch uint64) (p *player, code game.Code) {
	p = s.players.get(game.PlayerID(id))
	switch {
	case p == nil || p.epoch == 0:
		return nil, wirepb.Code_SESSION_FORGOTTEN
	case p.epoch != epoch:
		return nil, wirepb.Code_SUPERSEDED
	case p.family != 0 && s.revoked.End(id, p.family):
		return nil, wirepb.Code_LOGGED_OUT
	}
	return p, wirepb.Code_OK
}

// binding returns the player's ticket or table.
func (s *State) binding(b *coordpb.Binding) Result {
	p, code := s.session(b.GetPlayer(), b.GetEpoch())
	if code != wirepb.Code_OK {
		return Result{Code: code}
	}
	return Result{Ticket: p.ticket, Table: s.shownTable(p), Lost: p.lost}
}

// decide runs a queue command at most once: a repetition gets the first answer. Only BUSY decides nothing, because clients retry it
// under the same number.
func (s *State) decide(id, epoch, number uint64, hash [32]byte, run func(*player) Result) Result {
	p, code := s.session(id, epoch)
	switch {
	case code != wirepb.Code_OK:
		return Result{Code: code}
	case number == 0:
		return Result{Code: wirepb.Code_BAD_REQUEST}
	case p.last == nil || number > p.last.number || planted.Is(planted.PairForgotten):
		r := run(p)
		if r.Code == wirepb.Code_BUSY {
			return r
		}
		p.last = &pair{number: number, hash: hash, result: r}
		s.touch(p)
		s.forget()
		return r
	case number < p.last.number:
		return Result{Code: wirepb.Code_ALREADY_DECIDED}
	case hash != p.last.hash:
		return Result{Code: wirepb.Code_NUMBER_REUSED}
	default:
		return p.last.result
	}
}

// ended frees the players of a table. It may arrive before the shard's answer to the table's creation,
// and then confirms the creation too.
func (s *State) ended(c *coordpb.Ended, e *Effects) Result {
	id := game.TableID(c.GetTable())
	if m := s.matchAt(id); m != nil {
		s.matchEnded(m, c.GetPlayers(), e)
		return Result{}
	}
	var news []notice
	if item := s.pendingAt(id); item != nil {
		stillToVoid := item.create.Withdrawn && c.GetContinues()
		if stillToVoid || item.create.Arrival != nil {
			return Result{}
		}
		news = s.seat(s.takePending(id), e)
	}
	if planted.Is(planted.UnbindsAnyone) {
		s.unbind(c.GetPlayers())
	}
	t := s.tables.get(id)
	switch {
	case t == nil:
		return Result{}
	case t.chairs != nil:
		s.staysEnded(t, c, news, e)
	default:
		for _, n := range c.GetPlayers() {
			if p := s.players.get(game.PlayerID(n)); p != nil && p.table == id {
				s.judge(p, t, c)
			}
			s.release(t, game.PlayerID(n), e)
		}
		if len(t.players) == 0 {
			s.removeTable(t)
		}
	}
	s.forget()
	return Result{}
}

// release unbinds a player from a table, if the player is bound to it. The caller calls forget.
func (s *State) release(t *roomTable, id game.PlayerID, e *Effects) {
	i := slices.Index(t.players, id)
	if i < 0 {
		return
	}
	t.players = slices.Delete(t.players, i, i+1)
	s.countSeated(t, -1)
	p := s.players.get(id)
	if p == nil || p.table != t.id {
		return
	}
	s.settleIn(p, t)
	p.table = 0
	s.touch(p)
	if r := p.room; r != nil {
		if s.ownOpenTable(r) == nil {
			r.left(t.id, s.players.get)
		}
		s.changed(r, e)
	}
}

// removeTable forgets a table whose players are released.
func (s *State) removeTable(t *roomTable) {
	s.receipts.renew(t, s.now)
	s.tables.delete(t.id)
	if sh := s.shard(t.id.Shard()); sh != nil {
		sh.open--
	}
}

// unbind is a planted bug: it does not check which table the players are at.
func (s *State) unbind(players []uint64) {
	for _, n := range players {
		p := s.players.get(game.PlayerID(n))
		if p == nil || p.table == 0 {
			continue
		}
		t := s.tables.get(p.table)
		t.players = slices.DeleteFunc(t.players, func(id game.PlayerID) bool { return id == p.id })
		s.countSeated(t, -1)
		p.table = 0
		s.touch(p)
	}
}
