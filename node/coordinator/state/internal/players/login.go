package players

import (
	"cmp"
	"slices"
	"strconv"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxDisplaced limits Player.displaced.
const maxDisplaced = 8

// NewGuest returns a player with a new id. The caller must call Login.
func (r *Registry) NewGuest(name string) *Player {
	r.lastID = r.env.NextID(r.lastID)
	return &Player{ID: game.PlayerID(r.lastID), Name: name, newcomer: r.env.Allows(versions.Presence)}
}

// Resume checks that a client may take over a player's session, and records its device. The caller must then call Login.
//
// An attempt with a lower number than an earlier one of the same device was delayed on the way. Its client uses the session of the
// higher one, so it must not supersede that.
func (r *Registry) Resume(m *coordpb.Resume) (*Player, game.Code) {
	id := game.PlayerID(m.GetPlayer())
	if !r.Issued(id) {
		return nil, wirepb.Code_TOKEN_INVALID
	}
	byPassword := m.GetName() != "" && m.GetFamily() == 0
	if !byPassword && r.revocations.End(uint64(id), m.GetFamily()) {
		return nil, wirepb.Code_LOGGED_OUT
	}
	p := r.Get(id)
	if p == nil {
		p = &Player{ID: id, Name: m.GetName(), newcomer: r.env.Allows(versions.Presence)}
	} else if byPassword { // a token may have an outdated name
		p.Name = m.GetName()
	}
	if m.GetDevice() != 0 && m.GetDevice() == p.device && m.GetAttempt() < p.attempt {
		return nil, wirepb.Code_SUPERSEDED
	}
	if r.env.Allows(versions.Policies) {
		if p.staleReconnect(m) {
			return nil, wirepb.Code_SUPERSEDED
		}
		p.displace(m.GetDevice())
	}
	p.device, p.attempt, p.OpenTables = m.GetDevice(), m.GetAttempt(), m.GetPlace().GetOpenTables()
	return p, wirepb.Code_OK
}

// staleReconnect reports whether m is the automatic reconnect of a client whose session another client has taken over.
func (p *Player) staleReconnect(m *coordpb.Resume) bool {
	switch {
	case m.GetDevice() == 0:
		return false
	case m.GetDevice() == p.device: // the newest session is this client's, even if the reply was lost
		return false
	case m.GetEpoch() != 0:
		return m.GetEpoch() < p.epoch
	}
	// Clients up to release 0.3.0 send no epoch. A displaced one may still return with the token of the newest login.
	return m.GetAttempt() > 1 && m.GetFamily() != p.epoch && slices.Contains(p.displaced, m.GetDevice())
}

// displace records that the session passes from the current device to next.
func (p *Player) displace(next uint64) {
	if next == p.device {
		return
	}
	all := slices.DeleteFunc(append([]uint64{p.device}, p.displaced...), func(d uint64) bool { return d == 0 || d == next })
	p.displaced = append([]uint64(nil), all[:min(len(all), maxDisplaced)]...)
}

// Login remembers a player with the next epoch, in which its commands are numbered from the start. Family 0 begins a token family.
func (r *Registry) Login(p *Player, at *coordpb.Place, family uint64) {
	r.lastEpoch = r.env.NextID(r.lastEpoch)
	p.epoch, p.last, p.revoked = r.lastEpoch, nil, false
	if r.env.Allows(versions.Revocations) {
		p.family = cmp.Or(family, p.epoch)
	}
	if r.env.Allows(versions.Presence) {
		p.seen = r.env.Now()
	}
	if p.Name == "" {
		p.Name = r.GuestName(p.ID)
	}
	r.unlist(p)
	p.gateway, p.session, p.origin, p.OpenTables = at.GetGateway(), at.GetSession(), at.GetOrigin(), at.GetOpenTables()
	r.all.Put(p.ID, p)
	r.Touch(p)
}

// GuestName returns the name of a player that has none. Levels 3 to 9 shorten the id, so their names are not unique.
func (r *Registry) GuestName(id game.PlayerID) string {
	n := uint64(id)
	if r.env.Allows(versions.Presence) && !r.env.Allows(versions.OpenGames) {
		n = n/env.IDsPerMs%100_000 + 1
	}
	var buffer [26]byte
	return string(strconv.AppendUint(append(buffer[:0], "guest-"...), n, 10))
}

// Command is a player's command, which names the session that has sent it.
type Command interface {
	GetPlayer() uint64
	GetEpoch() uint64
}

// Sender returns the player of a command from its newest session, or says why that session is over.
func (r *Registry) Sender(c Command) (*Player, game.Code) {
	return r.Session(game.PlayerID(c.GetPlayer()), c.GetEpoch())
}

// Session returns the player if epoch is that of its newest, unrevoked session. Otherwise the code says why the session is over.
func (r *Registry) Session(id game.PlayerID, epoch uint64) (*Player, game.Code) {
	p := r.Get(id)
	switch {
	case p == nil || p.epoch == 0:
		return nil, wirepb.Code_SESSION_FORGOTTEN
	case p.epoch != epoch:
		return nil, wirepb.Code_SUPERSEDED
	case r.loggedOut(p):
		return nil, wirepb.Code_LOGGED_OUT
	}
	return p, wirepb.Code_OK
}

// Numbered is a queue or room command. Its number rises within an epoch.
type Numbered interface {
	Command
	GetNumber() uint64
}

// Answer is the answer to a Numbered command.
type Answer struct {
	Code   game.Code
	Ticket uint64
	Table  game.TableID

	Floor  uint64 // with POINTS_LOW: the points that the stake needs
	Points int64  // with POINTS_LOW: the player's points
	WaitMs uint64 // with BARRED: the time until the player may queue again
}

// decision is a player's last decided command, with its answer.
type decision struct {
	number uint64
	hash   [32]byte
	answer Answer
}

// Undecided reports whether a command with this number is new.
func (p *Player) Undecided(number uint64) bool { return p.last == nil || number > p.last.number }

// Decide runs a command at most once, and gives a repetition with the same hash the first answer. Only BUSY decides nothing, because
// clients retry it under the same number.
func (r *Registry) Decide(c Numbered, hash [32]byte, run func(*Player) Answer) Answer {
	p, code := r.Sender(c)
	switch number := c.GetNumber(); {
	case code != wirepb.Code_OK:
		return Answer{Code: code}
	case number == 0:
		return Answer{Code: wirepb.Code_BAD_REQUEST}
	case p.Undecided(number):
		answer := run(p)
		if answer.Code != wirepb.Code_BUSY {
			p.last = &decision{number, hash, answer}
			r.Touch(p)
			r.Evict()
		}
		return answer
	case number < p.last.number:
		return Answer{Code: wirepb.Code_ALREADY_DECIDED}
	case hash != p.last.hash:
		return Answer{Code: wirepb.Code_NUMBER_REUSED}
	}
	return p.last.answer
}
