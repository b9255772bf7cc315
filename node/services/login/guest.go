package login

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// guestWithin limits how long a guest waits for the database to say whether a name is registered.
const guestWithin = 2 * time.Second

// Guest wraps admit, the handler of auth.guest, with the name policy. The database lookup runs in pool. If it
// fails, the guest gets a generated name: games go on without the database, and no account is impersonated.
//
// Every refusal is BAD_REQUEST, the only code for a guest's name that all released clients treat as final.
func (s *Service) Guest(pool home.Pool, admit Handler) Handler {
	return func(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) {
		refuse := func(err error) {
			refusal, _ := errors.AsType[*game.Error](err)
			reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: refusal.Detail})
		}
		if s.cfg.Ways.NoGuests {
			refuse(disabled("guest"))
			return
		}
		want := new(wirepb.GuestRequest)
		if proto.Unmarshal(req.Payload, want) != nil || want.Name == "" || store.IsLoadTest(want.Name) { // no account can hold a load test's name
			admit(gateway, req, reply)
			return
		}
		admitAs := func(name string) {
			renamed := proto.CloneOf(req)
			renamed.Payload, _ = proto.Marshal(&wirepb.GuestRequest{Name: name}) // valid UTF-8 cannot fail
			admit(gateway, renamed, reply)
		}
		if normalize(want.Name) == "" {
			admitAs("")
			return
		}
		name, _, err := s.personName(want.Name)
		if err != nil {
			refuse(err)
			return
		}
		deadline := time.Now().Add(guestWithin)
		err = pool.Submit(func() {
			ctx, cancel := context.WithDeadline(context.Background(), deadline)
			defer cancel()
			switch err := panics.Try(func() error { return s.registered(ctx, name) }); {
			case err == nil:
				refuse(taken())
			case errors.Is(err, store.ErrNotFound):
				admitAs(name)
			default:
				admitAs("")
			}
		})
		if err != nil {
			admitAs("")
		}
	}
}

// registered returns nil if an account holds the name or a lookalike, and store.ErrNotFound if none does.
func (s *Service) registered(ctx context.Context, name string) error {
	held, err := s.cfg.Accounts.NameHeld(ctx, []string{keyOf(name), lookOf(name)}, s.cfg.Now())
	if err == nil && !held {
		return store.ErrNotFound
	}
	return err
}
