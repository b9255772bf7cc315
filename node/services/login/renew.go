package login

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// renewWithin limits how long a renewal waits for the database. After that, the token is renewed without rotation.
	renewWithin = 500 * time.Millisecond
	// reuseGrace is how long a renewed token may be presented again: by a second tab, or by a client that has missed the reply. No other
	// token is issued meanwhile, so a browser that was killed before it saved its last cookie is at most one generation behind.
	reuseGrace = time.Minute
)

// Renew returns the handler of cluster.renew; sign signs the token for the request's family. An account's token is rotated: it gets
// the next generation (Turn). Reusing an invalidated token revokes the login, because two clients have it and either may be the owner.
func (s *Service) Renew(sign Handler) Handler {
	return func(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) {
		if req.Player == 0 || req.Family.GetEndsUnix() == 0 || req.Family.GetTurn() == 0 {
			sign(gateway, req, reply)
			return
		}
		deadline := time.Now().Add(renewWithin) // the wait for a worker counts
		task := func() {
			next, stolen := req.Family, false
			err := panics.Try(func() (err error) {
				next, stolen, err = s.next(req, deadline)
				return err
			})
			switch {
			case stolen && err == nil:
				reply(&linkpb.Response{Code: wirepb.Code_LOGGED_OUT, Detail: "the token was reused or its account no longer exists; log in again"})
				return
			case stolen: // the revocation has failed; issue no token either
				reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE})
				return
			case err != nil:
				s.cfg.Logger.Warn("cannot read the account; renewing the token without rotation", "player", req.Player, "err", err)
				next = req.Family
			}
			renewed := proto.CloneOf(req)
			renewed.Family = next
			sign(gateway, renewed, reply)
		}
		if s.cfg.Pool.Submit(task) != nil {
			sign(gateway, req, reply)
		}
	}
}

// next returns the family with the generation of its next token. If the token was reused or its account deleted, stolen is true, and
// the login is revoked unless there is an error. A login whose account a restore has lost continues as a guest's.
func (s *Service) next(req *linkpb.Request, deadline time.Time) (next *linkpb.Family, stolen bool, err error) {
	ctx, cancel := context.WithDeadline(context.Background(), deadline)
	defer cancel()
	next = proto.CloneOf(req.Family)
	fresh := fresh()
	a, err := s.change(ctx, game.PlayerID(req.Player), func(a *store.Account) error {
		i := slices.IndexFunc(a.Logins, func(l store.Login) bool { return l.Family == req.Family.Number })
		a.Logins = slices.Clone(a.Logins)
		if i < 0 && s.cfg.Ended(req.Player, req.Family.Number) { // the login is already revoked, and sign will refuse it
			return nil
		}
		began := time.Unix(req.Family.EndsUnix, 0).Add(-token.AccountLifetime)
		if i < 0 && !began.After(a.Revoked) { // the login began before a sign-out or password change that should have revoked it
			stolen = true
			return nil
		}
		if i < 0 { // the database has lost the login; list it again so that its owner can see it
			i = len(a.Logins)
			a.Logins = append(a.Logins, store.Login{Family: req.Family.Number, Since: began})
		}
		stolen = !rotateToken(&a.Logins[i], req.Family.Turn, req.Family.Token, fresh, s.cfg.Now())
		next.Turn, next.Token = a.Logins[i].Turn+1, a.Logins[i].Next
		return nil
	})
	if errors.Is(err, store.ErrNotFound) { // deleted, or lost by the database
		ctx, cancel = context.WithTimeout(context.Background(), s.cfg.Timeout)
		defer cancel()
		guest, err := s.asGuest(ctx, req)
		if err != nil || guest != req {
			return guest.Family, err != nil, err
		}
		return next, true, s.leave(ctx, game.PlayerID(req.Player), req.Family.Number)
	}
	if err != nil || !stolen {
		return next, false, err
	}
	s.cfg.Logger.Warn("token reuse detected; revoking the login", "player", req.Player, "device", deviceOf(a, req.Family.Number))
	ctx, cancel = context.WithTimeout(context.Background(), s.cfg.Timeout)
	defer cancel()
	return next, true, s.expel(ctx, a.Player, store.Login{Family: req.Family.Number})
}

func deviceOf(a store.Account, family uint64) string {
	for _, l := range a.Logins {
		if l.Family == family {
			return l.Device
		}
	}
	return ""
}

// rotateToken records that a token was presented for renewal, and reports whether it is valid. The tokens of the next generation are valid
// from then on, and presenting one of them invalidates all others. A client that has missed the reply presents the same token again
// and gets another one, so the last token that it has received always works. A stored hash of a random secret would prove no more than
// the signature does, and would make resumes depend on the database.
func rotateToken(l *store.Login, shown uint32, id, fresh uint64, now time.Time) (good bool) {
	lately := now.Sub(l.Given) < reuseGrace
	switch {
	case lately && shown > l.Turn && id != l.Next: // another client has just presented the old token, long after its renewal: it gets no second grace period
		l.Turn, l.Token, l.Before, l.Next, l.Given = shown, id, 0, fresh, time.Time{}
		return true
	case lately: // within the grace period, all callers get the same new token, even a caller that already presents it
		return shown > l.Turn || shown == l.Turn && id == l.Token || shown+1 == l.Turn && id == l.Before
	case shown > l.Turn:
		l.Turn, l.Token, l.Before = shown, id, l.Token
	case shown != l.Turn || id != l.Token:
		return false
	}
	l.Next, l.Given = fresh, now
	return true
}

func fresh() uint64 {
	var id [8]byte
	rand.Read(id[:])
	return binary.LittleEndian.Uint64(id[:])
}
