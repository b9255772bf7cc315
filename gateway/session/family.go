package session

import (
	"cmp"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/planted"
	"teahouse/pkg/token"
	"teahouse/pkg/wire/wirepb"
)

const (

	// loggedOut is the detail of Bye LOGGED_OUT.
	loggedOut = "this login was revoked: log in again"

	// askRevokedEvery is how often the coordinator is asked which logins have been ended. A call that finds no leader
	// waits for the next one, so the news comes with the first answer after an outage.
	askRevokedEvery = 500 * time.Millisecond
)

// family is what is known of the session's token. It is pure; the session's lock guards it.
type family struct {
	known  *linkpb.Family
	asking bool
	next   time.Time // when the token is to be renewed
}

// FamilyOf is the login that a token goes back to, as nodes are told of it.
func FamilyOf(c token.Claims) *linkpb.Family {
	f := &linkpb.Family{Number: c.Family, Name: c.Name, Turn: c.Turn, Token: c.ID, Checked: c.Checked}
	if !c.Guest {
		f.EndsUnix = c.Ends.Unix()
	}
	return f
}

// LapsedFamily is FamilyOf for a genuine token whose family has ended, or nil if that is final. The coordinator readmits a guest
// who has a correspondence match, because a guest has no other way to log in.
func LapsedFamily(c token.Claims) *linkpb.Family {
	if !c.Guest || c.Family == 0 {
		return nil
	}
	return &linkpb.Family{Number: c.Family, Lapsed: c.Player, Name: c.Name}
}

// opened takes in a login that the nodes have answered. The first login of a family gives it its number.
func (f *family) opened(login *wirepb.LoginReply, now time.Time, after time.Duration) {
	if f.known.GetNumber() == 0 {
		f.known = &linkpb.Family{Number: login.Epoch, EndsUnix: login.EndsUnix, Name: login.Name}
		if login.EndsUnix != 0 {
			f.known.Turn = 1
		}
	}
	f.next = now.Add(after)
}

// due reports whether to ask for a new token now, and records that this is being done.
func (f *family) due(now time.Time) bool {
	if f.asking || now.Before(f.next) {
		return false
	}
	f.asking = true
	return true
}

// renewAfter is RenewAfter, or for some sessions up to a sixteenth less: those that began together, because a gateway
// had started, need not all ask together.
func (s *session) renewAfter() time.Duration {
	after := s.hub.cfg.RenewAfter
	return after - after/16/256*time.Duration(s.id%256)
}

// renew gets the client a new token from any node. One with a cookie is told to renew that.
func (s *session) renew() {
	s.mu.Lock()
	if s.token != "" {
		defer s.unlock()
		s.renewedLocked("", s.hub.cfg.Now())
		return
	}
	req := &linkpb.Request{Method: link.MethodRenew, Player: uint64(s.player), Epoch: s.epoch.Load(), Session: s.id, Family: s.family.known}
	s.mu.Unlock()
	s.hub.up.Call(req, wirepb.Scope_SESSION, s.renewed)
}

func (s *session) renewed(r *linkpb.Response) {
	now := s.hub.cfg.Now()
	m := &linkpb.RenewReply{}
	s.mu.Lock()
	defer s.unlock()
	if r.Code == wirepb.Code_LOGGED_OUT { // by a revocation that this gateway has missed
		s.byeLocked(r.Code, cmp.Or(r.Detail, loggedOut), now)
		return
	}
	if r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, m) != nil || m.Token == "" {
		s.family.asking = false
		s.family.next = now.Add(s.hub.cfg.RenewAfter / 256) // some minutes: there are hours left
		return
	}
	s.renewedLocked(m.Token, now)
}

func (s *session) renewedLocked(text string, now time.Time) {
	s.family.asking = false
	s.family.next = now.Add(s.renewAfter())
	s.hub.stats.renewed.Add(1)
	s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Renewed{Renewed: &wirepb.Renewed{Token: text}}}, now)
}

// revoked are the logins that this gateway has heard to be ended before their time.
type revoked struct {
	mu     sync.Mutex // nothing else is locked under it
	list   token.Revocations
	heard  uint64 // the highest number that the coordinator has told
	asking bool
	next   time.Time
}

// reason is "" for a login that is not revoked.
func (v *revoked) reason(player, family uint64) string {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.list.Reason(player, family)
}

// askRevoked polls the coordinator for revocations, if a poll is due and could change anything.
func (h *Hub) askRevoked(now time.Time) {
	h.mu.RLock()
	nobody := len(h.players) == 0
	h.mu.RUnlock()
	v := &h.revoked
	v.mu.Lock()
	idle := nobody && v.list.Len() == 0 && h.Maintenance() == 0 // otherwise an operator or a restore may undo what the next login meets
	if idle || v.asking || now.Before(v.next) {
		v.mu.Unlock()
		return
	}
	v.asking, v.next = true, now.Add(askRevokedEvery)
	heard := v.heard
	v.mu.Unlock()
	payload, err := proto.Marshal(&linkpb.Revoked{After: heard})
	if err != nil {
		panic(err) // numbers do not fail
	}
	h.up.Call(&linkpb.Request{Method: link.MethodRevoked, Payload: payload}, wirepb.Scope_CLUSTER, h.hearRevoked)
}

// hearRevoked takes in which logins have been ended, and ends their sessions here.
func (h *Hub) hearRevoked(r *linkpb.Response) {
	now := h.cfg.Now()
	m := &linkpb.RevokedReply{}
	v := &h.revoked
	v.mu.Lock()
	v.asking = false
	if r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, m) != nil {
		v.mu.Unlock()
		return
	}
	ms := uint64(now.UnixMilli())
	v.list.Expire(ms)
	v.list.Forget(m.Forgotten) // the nodes look those up in the database
	for _, r := range m.Revocations {
		ban := token.Ban{EndsUnixMs: r.GetBanEndsUnixMs(), Restorable: r.GetRestorable(), Lift: r.GetLift()}
		v.list.Follow(token.Revocation{Number: r.Number, Player: r.Player, Family: r.Family, All: r.All, Until: ms + r.LastsMs, Ban: ban})
		v.heard = max(v.heard, r.Number)
	}
	if m.More {
		v.next = time.Time{}
	}
	v.mu.Unlock()
	h.stats.revoked.Add(uint64(len(m.Revocations)))
	h.maintain(m.MaintenanceUnixMs)
	for _, r := range m.Revocations {
		h.mu.RLock()
		s := h.players[game.PlayerID(r.Player)]
		h.mu.RUnlock()
		if s != nil {
			s.endIfRevoked()
		}
	}
	if m.More {
		h.askRevoked(now)
	}
}

// endIfRevoked sends the client away if its login has been ended.
func (s *session) endIfRevoked() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if why := s.hub.revoked.reason(uint64(s.player), s.family.known.GetNumber()); why != "" && !planted.Is(planted.EndedStays) {
		s.byeLocked(wirepb.Code_LOGGED_OUT, why, s.hub.cfg.Now())
	}
}
