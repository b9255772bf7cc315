package login

import (
	"context"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// restored is a database that has come from a dump.
type restored struct {
	*memory
	store.History
	restore  store.Restore
	departed []game.PlayerID
	accepted time.Time
}

func (r restored) Restores() store.Restores { return store.Restores{r.restore} }

func (r restored) LossAccepted(context.Context) (time.Time, error) { return r.accepted, nil }

func (r restored) Departed(context.Context, []game.PlayerID) ([]game.PlayerID, error) {
	return r.departed, nil
}

func TestAnAccountThatARestoreHasLost(t *testing.T) {
	for name, c := range map[string]struct {
		dump, restore     time.Duration // times relative to the registration
		deleted, noGuests bool
		want              wirepb.Code
	}{
		"registered after the dump":    {dump: -time.Hour, restore: time.Hour},
		"registered before the dump":   {dump: time.Hour, restore: 2 * time.Hour, want: wirepb.Code_LOGGED_OUT},
		"registered after the restore": {dump: -2 * time.Hour, restore: -time.Hour, want: wirepb.Code_LOGGED_OUT},
		"deleted":                      {dump: -time.Hour, restore: time.Hour, deleted: true, want: wirepb.Code_LOGGED_OUT},
		"guests are disabled":          {dump: -time.Hour, restore: time.Hour, noGuests: true, want: wirepb.Code_LOGGED_OUT},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			in := w.enter("auth.register", register("Ann"), 0)
			clear(w.db.all)
			db := restored{memory: w.db, restore: store.Restore{To: w.now.Add(c.dump), At: w.now.Add(c.restore)}}
			if c.deleted {
				db.departed = []game.PlayerID{game.PlayerID(in.Player)}
			}
			w.s.cfg.Accounts, w.s.cfg.History, w.s.cfg.Ways.NoGuests = db, db, c.noGuests

			var signed *linkpb.Family
			var code wirepb.Code
			w.s.Renew(func(_ string, req *linkpb.Request, _ func(*linkpb.Response)) { signed = req.Family })(
				"gateway-1", &linkpb.Request{Player: in.Player, Family: &linkpb.Family{Number: in.Epoch, EndsUnix: in.EndsUnix, Turn: 1}},
				func(r *linkpb.Response) { code = r.Code })
			if asGuest := signed != nil && signed.EndsUnix == 0; code != c.want || asGuest != (c.want == wirepb.Code_OK) {
				t.Fatalf("the renewal is %v, of the family %v", code, signed)
			}
			again := new(wirepb.LoginReply)
			code = w.call("auth.register", in, 0, register("Ann"), again) // a client that has not renewed its token yet
			if back := code == wirepb.Code_OK && again.Player == in.Player; back != (c.want == wirepb.Code_OK) {
				t.Errorf("registering again: %v, %v", code, again)
			}
		})
	}
}

func TestAWrongLoginNamesOnlyTheLatestLoss(t *testing.T) {
	w := newWorld(t)
	restore := store.Restore{To: w.now.Add(-2 * time.Hour), At: w.now.Add(-time.Hour)}
	for accepted, named := range map[time.Duration]bool{-time.Minute: true, time.Minute: false} {
		w.s.cfg.History = restored{restore: restore, accepted: restore.At.Add(accepted)}
		err := w.s.explainWrong(t.Context(), game.Errorf(wirepb.Code_LOGIN_WRONG, "Wrong name or password."))
		if strings.Contains(err.Error(), restore.String()) != named {
			t.Errorf("with a loss accepted %v after the restore: %v", accepted, err)
		}
	}
}
