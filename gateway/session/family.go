package session

import (
	"cmp"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (

	// loggedOut is the detail of Bye LOGGED_OUT.
	loggedOut = "this login was revoked: log in again"

	// askRevokedEvery is how often the coordinator is polled for revoked logins. A poll that finds no leader waits for the
	// next leader, so revocations arrive with the first answer after an outage.
	askRevokedEvery = 500 * time.Millisecond
)

// family holds the session's token family and renewal state. It does no I/O; the session's lock guards it.
type family struct {
	known  *linkpb.Family
	asking bool
	next   time.Time   // when the token is to be renewed
	young  *youngToken // of the resume in flight; nil = the reply will have a new token
}

// youngToken is a token that a resume need not replace, which saves the coordinator a signature for each client of a returning crowd.
type youngToken struct {
	text   string
	issued time.Time
}

// isYoung reports whether a token is less than halfway to its renewal. While keys are being rotated no token is, because it may have
// the old key.
func (h *Hub) isYoung(c token.Claims, now time.Time) bool {
	rotating := h.cfg.Keys != nil && len(h.cfg.Keys()) > 1
	return !rotating && now.Sub(c.IssuedAt).Abs() < h.cfg.RenewAfter/2
}

// FamilyOf returns a token's family, which identifies the login that the token descends from, in the form that nodes expect.
func FamilyOf(c token.Claims) *linkpb.Family {
	f := &linkpb.Family{Number: c.Family, Name: c.Name, Turn: c.Turn, Token: c.ID, Checked: c.Checked}
	if !c.Guest {
		f.EndsUnix = c.Ends.Unix()
	}
	return f
}

// LapsedFamily is FamilyOf for a guest's genuine token whose family has expired. It returns nil for an account, or a token without
// a family. The coordinator readmits a guest who has a correspondence match, because a guest has no other way to log in.
func LapsedFamily(c token.Claims) *linkpb.Family {
	if !c.Guest || c.Family == 0 {
		return nil
	}
	return &linkpb.Family{Number: c.Family, Lapsed: c.Player, Name: c.Name}
}

// opened records a successful login, whose token was signed at issued. A new family takes the epoch of its first login as its number.
func (f *family) opened(login *wirepb.LoginReply, issued time.Time, after time.Duration) {
	if f.known.GetNumber() == 0 {
		f.known = &linkpb.Family{Number: login.Epoch, EndsUnix: login.EndsUnix, Name: login.Name}
		if login.EndsUnix != 0 {
			f.known.Turn = 1
		}
	}
	f.next, f.young = issued.Add(after), nil
}

// due reports whether it is time to renew the token, and if so marks the renewal as in flight.
func (f *family) due(now time.Time) bool {
	if f.asking || now.Before(f.next) {
		return false
	}
	f.asking = true
	return true
}

// renewAfter returns RenewAfter minus a per-session jitter of up to a sixteenth, so that sessions that began together,
// as after a gateway start, do not all renew together.
func (s *session) renewAfter() time.Duration {
	after := s.hub.cfg.RenewAfter
	return after - after/16/256*time.Duration(s.id%256)
}

// renew requests a new token for the client from any node. A client that logged in by cookie is told to renew the cookie.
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
	if r.Code == wirepb.Code_LOGGED_OUT { // the login was revoked, and this gateway has missed the revocation
		s.byeLocked(r.Code, cmp.Or(r.Detail, loggedOut), now)
		return
	}
	if r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, m) != nil || m.Token == "" {
		s.family.asking = false
		s.family.next = now.Add(s.hub.cfg.RenewAfter / 256) // retry in a few minutes; the token has hours left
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

// revoked is this gateway's copy of the list of revoked logins.
type revoked struct {
	mu     sync.Mutex // nothing else is locked under it
	list   token.Revocations
	heard  uint64 // the highest revocation number received from the coordinator
	asking bool
	next   time.Time
}

// reason returns why a login was revoked, or "" if it is not in the list.
func (v *revoked) reason(player, family uint64) string {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.list.Reason(player, family)
}

// RolledBack drops the copy of the revoked logins, whose numbers the cluster will issue again. The next poll fetches the whole list.
func (h *Hub) RolledBack() {
	v := &h.revoked
	v.mu.Lock()
	defer v.mu.Unlock()
	v.list, v.heard = token.Revocations{}, 0
}

// askRevoked polls the coordinator for revocations and the maintenance time, if a poll is due and could change anything.
func (h *Hub) askRevoked(now time.Time) {
	h.mu.RLock()
	nobody := len(h.players) == 0
	h.mu.RUnlock()
	v := &h.revoked
	v.mu.Lock()
	idle := nobody && v.list.Len() == 0 && h.Maintenance() == 0 // even without players, cached entries need polls: the coordinator may withdraw them
	if idle || v.asking || now.Before(v.next) {
		v.mu.Unlock()
		return
	}
	v.asking, v.next = true, now.Add(askRevokedEvery)
	heard := v.heard
	v.mu.Unlock()
	payload, err := proto.Marshal(&linkpb.Revoked{After: heard})
	if err != nil {
		panic(err) // cannot happen: the message holds only a number
	}
	h.up.Call(&linkpb.Request{Method: link.MethodRevoked, Payload: payload}, wirepb.Scope_CLUSTER, h.hearRevoked)
}

// hearRevoked applies the coordinator's answer to a poll, and closes the local sessions of revoked logins.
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
	v.list.Forget(m.Forgotten) // drop the revocations that the coordinator has forgotten; nodes find those in the database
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

// endIfRevoked disconnects the client if its login has been revoked.
func (s *session) endIfRevoked() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if why := s.hub.revoked.reason(uint64(s.player), s.family.known.GetNumber()); why != "" {
		s.byeLocked(wirepb.Code_LOGGED_OUT, why, s.hub.cfg.Now())
	}
}
