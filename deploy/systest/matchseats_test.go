package systest

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Correspondence matches start from a backend's order, a room or a queue. They keep a guest's login alive, and end with a ban, an
// account deletion or a logout.
func TestMatchSeats(t *testing.T) {
	t.Parallel()
	ctx, now := ready(t, start(t, cluster.Config{Nodes: 1, MatchLimits: host.MatchLimits{Cluster: 4}}))
	admin := operate(t, now)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dial := func(cfg client.Config) *client.Client {
		t.Helper()
		cfg.Addr = now.Address
		c, err := client.Dial(ctx, cfg)
		must(err)
		t.Cleanup(func() { c.Close() })
		return c
	}
	holds := func(c *client.Client, n int) {
		t.Helper()
		eventually(t, fmt.Sprint(n, " matches"), func() bool {
			w, err := admin.Why(ctx, c.Player())
			return err == nil && len(cmp.Or(w.Correspondence, new(operator.Correspondence)).Matches) == n && w.Table == nil
		})
	}
	const password = "correct horse"
	absent, banned, leaves, idle := dial(client.Config{}), dial(client.Config{}), dial(client.Config{}), dial(client.Config{})
	deleted := dial(client.Config{Name: "Ann", Password: password, Register: true})
	order := func(key string, opponent *client.Client) (operator.OpenedTable, error) {
		players := []string{fmt.Sprint(uint64(absent.Player())), fmt.Sprint(uint64(opponent.Player()))}
		return admin.OpenTable(ctx, operator.TableOrder{Key: key, Game: "gomoku", Players: players, Correspondence: true, TurnLimit: "14d"})
	}

	room := new(wirepb.RoomReply)
	must(leaves.Call(ctx, "room.create", 0, &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{Game: "gomoku", Correspondence: true}}, room))
	must(absent.Call(ctx, "room.enter", 0, &wirepb.RoomEnterRequest{Number: 1, Code: room.Room.Code}, nil))
	must(absent.Call(ctx, "room.ready", 0, &wirepb.RoomReadyRequest{Number: 2, PlayRevision: room.Room.PlayRevision, Correspondence: true}, nil))
	join := &wirepb.MatchJoinRequest{Key: 1, Queue: "correspondence"}
	must(absent.Call(ctx, "match.join", 0, join, nil))
	absent.Close()
	must(leaves.Call(ctx, "room.start", 0, &wirepb.RoomStartRequest{Number: 2, Correspondence: true}, nil))
	must(banned.Call(ctx, "match.join", 0, join, nil))
	resigned, err := order("resigned", deleted)
	must(err)
	cancelled, err := order("cancelled", banned)
	must(err)
	holds(absent, 4)
	if _, err := order("one too many", idle); !strings.Contains(fmt.Sprint(err), "limit of correspondence matches") {
		t.Errorf("beyond --max-matches: %v", err)
	}

	signer, err := token.LoadSigner(cluster.Keys(now.Data).Token())
	must(err)
	signer = signer.For(admin.Transport.Self().Cluster)
	for c, returns := range map[*client.Client]bool{absent: true, idle: false} {
		claims, err := signer.Verifier().Verify(c.Token(), time.Now())
		must(err)
		old, err := signer.Sign(token.Claims{Player: claims.Player, Guest: true, Family: claims.Family}, time.Now().Add(-2*token.GuestAbsence))
		must(err)
		req, err := http.NewRequestWithContext(ctx, "POST", "http://"+now.Address+"/api/v1/auth/resume", nil)
		must(err)
		req.Close, req.Header["Authorization"] = true, []string{"Bearer " + old}
		renewed, err := http.DefaultClient.Do(req)
		must(err)
		renewed.Body.Close()
		back, err := client.Dial(ctx, client.Config{Addr: now.Address, Token: old})
		if err == nil {
			back.Close()
		}
		if returns && (renewed.StatusCode != 200 || err != nil || back.Player() != c.Player()) ||
			!returns && (renewed.StatusCode != 401 || game.CodeOf(err, 0) != wirepb.Code_TOKEN_EXPIRED) {
			t.Errorf("a guest after 60 days, with a match: %v; HTTP: %s; socket: %v", returns, renewed.Status, err)
		}
	}

	must(admin.CancelTable(ctx, cancelled.Table, ""))
	holds(absent, 3)
	_, err = admin.Ban(ctx, banned.Player(), linkpb.Ban_BAN)
	must(err)
	holds(absent, 2)
	must(leaves.Logout(ctx))
	holds(absent, 1)
	deleted.Call(ctx, "account.delete", 0, &wirepb.DeleteRequest{Password: password}, nil) // the session may end before the reply
	holds(absent, 0)
	if result, err := admin.ReadTable(ctx, resigned.Table); err != nil || !strings.Contains(string(result), `"ending":"resignation"`) {
		t.Errorf("the deleted player's match: %s, %v", result, err)
	}
	for c, want := range map[*client.Client]string{banned: "is banned", deleted: "has been deleted"} {
		if _, err := order("refused", c); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("an order for a player who %s: %v", want, err)
		}
	}
}
