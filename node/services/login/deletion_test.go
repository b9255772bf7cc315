package login

import (
	"context"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A rename or a login that reaches the coordinator after the account's deletion leaves no name there.
func TestLateNameAtTheCoordinator(t *testing.T) {
	const password = "a long password"
	for method, want := range map[string]proto.Message{
		"account.rename": &wirepb.RenameRequest{Name: "Annette", Password: password},
		"auth.login":     &wirepb.LoginRequest{Name: "Ann", Password: password},
	} {
		w := newWorld(t)
		in := w.enter("auth.register", &wirepb.RegisterRequest{Name: "Ann", Password: password}, 1)
		name, removed := "Ann", false
		w.s.cfg.Coordinator = func(ctx context.Context, req *linkpb.Request) (*linkpb.Response, error) {
			if !removed {
				removed = true
				if err := w.s.remove(ctx, w.db.all[game.PlayerID(in.Player)]); err != nil {
					t.Fatal(err)
				}
			}
			if m := new(linkpb.Rename); req.Method == link.MethodRename && proto.Unmarshal(req.Payload, m) == nil {
				name = m.Name
			} else if req.Method == link.MethodEnter {
				name = req.Family.Name
			}
			return w.ask(ctx, req)
		}
		if code := w.call(method, in, 1, want, nil); code == wirepb.Code_OK || name != deleted {
			t.Errorf("%s: %v, and the coordinator has the name %q", method, code, name)
		}
	}
}
