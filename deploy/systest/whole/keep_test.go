package whole

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestRestartLosesNeitherRetentionNorAuditEntries(t *testing.T) {
	simulate(t, 1, 1, 1, func(c *host.Config) { c.Keep = map[string]int{"chat": 500} }, func(w *world) {
		ctx := w.t.Context()
		chatIsKept := func(days uint32) func() error {
			return func() error {
				kept, err := w.operator.Retention(ctx, false)
				if !slices.Contains(kept.Kinds, operator.Kept{What: "chat", Days: days}) {
					return fmt.Errorf("%+v, %v; want chat for %d days", kept, err, days)
				}
				return nil
			}
		}
		w.await(chatIsKept(500))
		w.kill(databaseHost)
		w.must(w.operator.Note(ctx, "gateway restart gateway-1"))
		noted := time.Now()
		w.kill("node-1")
		time.Sleep(5 * time.Second)
		w.tune = nil
		w.start(databaseHost)
		w.start("node-1")
		w.await(func() error {
			found := w.health("operator").Problems
			if len(found) != 1 || found[0].Runbook != health.RetentionDiffers || !strings.Contains(found[0].What, "--keep chat=500") {
				return fmt.Errorf("admin health: %+v", found)
			}
			return chatIsKept(500)()
		})
		w.await(func() error {
			entries, err := w.operator.Audit(ctx, 0, 10)
			if len(entries) != 1 || entries[0].Outcome != "OK" || entries[0].At.After(noted) {
				return fmt.Errorf("the audit log has %+v, %v", entries, err)
			}
			return nil
		})

		w.term("node-1")
		w.tune = func(c *host.Config) { c.Keep = map[string]int{"chat": 30} }
		w.start("node-1")
		w.await(chatIsKept(30))
		w.becomesHealthy()
	})
}

func TestCreditedGuestReturnsAfterAnyAbsence(t *testing.T) {
	simulate(t, 1, 1, 1, withDuel, func(w *world) {
		ctx := w.t.Context()
		guests, leave := w.guests(3)
		defer leave()
		credited, uncredited, kicked := guests[0], guests[1], guests[2]
		for _, guest := range []*client.Client{credited, kicked} {
			v := &linkpb.Inventory{Player: fmt.Sprint(uint64(guest.Player())), Game: "duel"}
			w.must(w.operator.Ask(ctx, link.MethodReadInventory, v, v))
			w.must(w.operator.Ask(ctx, link.MethodWriteInventory, v, v))
		}
		signer, err := token.LoadSigner(w.keys.Token())
		w.must(err)
		signer = signer.For(w.credentials("operator").Self().Cluster)
		lapsed := make(map[*client.Client]string)
		for _, guest := range guests {
			claims, err := signer.Verifier().Verify(guest.Token(), time.Now())
			w.must(err)
			claims.Expires, claims.Ends = time.Time{}, time.Time{}
			lapsed[guest], err = signer.Sign(claims, time.Now().AddDate(-1, 0, 0))
			w.must(err)
		}
		_, err = w.operator.Ban(ctx, kicked.Player(), linkpb.Ban_KICK)
		w.must(err)

		browser := w.net.Start("browser")
		defer browser.Kill()
		for guest, want := range map[*client.Client]game.Code{credited: wirepb.Code_OK, uncredited: wirepb.Code_TOKEN_EXPIRED, kicked: wirepb.Code_LOGGED_OUT} {
			back, err := client.Dial(ctx, client.Config{Addr: w.addr(w.gateways[0], clientPort), Dial: browser.Dial, Token: lapsed[guest]})
			if err == nil {
				defer back.Close()
			}
			returned := err == nil && back.Player() == guest.Player()
			if returned != (want == wirepb.Code_OK) || err != nil && !strings.Contains(err.Error(), want.String()) {
				w.t.Errorf("guest %d: %v, want %v", guest.Player(), err, want)
			}
		}
	})
}
