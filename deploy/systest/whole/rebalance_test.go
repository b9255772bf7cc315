package whole

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/cli"
)

// gatewayCommand runs admin gateway for at most this long, and returns its output with any error.
func (w *world) gatewayCommand(name string, lasts time.Duration) string {
	ctx, cancel := context.WithTimeout(w.t.Context(), lasts)
	defer cancel()
	var out strings.Builder
	cmd := cli.New(func(context.Context) (admin.Cluster, error) { return w.operator, nil })
	cmd.SilenceUsage = true
	cmd.SetArgs([]string{"gateway", name})
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	_ = cmd.ExecuteContext(ctx) // the error is in out
	return out.String()
}

// startEmptyGateway starts a gateway, and waits until admin gateway list points to the rebalancing.
func (w *world) startEmptyGateway(name string) {
	w.start(name)
	w.await(func() error {
		if out := w.gatewayCommand("list", patience); !strings.Contains(out, "run admin gateway rebalance") {
			return fmt.Errorf("no hint in %q", out)
		}
		return nil
	})
}

func (w *world) demandAccepting() {
	w.t.Helper()
	for _, addr := range w.gatewayAddresses() {
		if status := w.front.check(addr, "/acceptz"); status != http.StatusOK {
			w.t.Errorf("/acceptz of %s: %d", addr, status)
		}
	}
}

func TestRebalanceFillsAnEmptyGateway(t *testing.T) {
	slow(t)
	for _, c := range []struct {
		name      string
		balancer  balancer
		lasts     time.Duration // of the command
		mostMoves int64
	}{
		{"HAProxy", balancers[1], patience, 8},
		{"interrupted", balancers[1], time.Second, 8},
		{"no balancer", balancers[0], 2 * patience, (4 + 3) * 8}, // a falling series of rounds, and three that gain nothing,
	} {
		t.Run(c.name, func(t *testing.T) {
			simulate(t, 1, 1, 3, nil, func(w *world) {
				w.players, w.pace = 24, time.Second
				w.term("gateway-3")
				w.front.balance(c.balancer, w.gatewayAddresses())
				time.Sleep(5 * time.Second)
				sum := w.play(func() {
					w.startEmptyGateway("gateway-3")
					time.Sleep(5 * time.Second)
					if moves := w.front.moves.Load(); moves != 0 {
						t.Errorf("%d clients have moved without the command", moves)
					}
					out := w.gatewayCommand("rebalance", c.lasts)
					if strings.Contains(out, "the gateways are even") != (c.lasts > time.Second) {
						t.Error(out)
					}
					time.Sleep(20 * time.Second)
					var clients []uint32
					for _, g := range w.ask(nil).Gateways {
						clients = append(clients, g.Clients)
					}
					if moves := w.front.moves.Load(); slices.Min(clients) < 6 || moves > c.mostMoves {
						t.Errorf("%v clients after %d moves:\n%s", clients, moves, out)
					}
					w.demandAccepting()
				})
				if sum.Disconnects != 0 {
					t.Errorf("%d connections lost", sum.Disconnects)
				}
			})
		})
	}
}

// As behind a virtual IP, clients reach only the first gateway.
func TestRebalanceSaysThatClientsComeBack(t *testing.T) {
	slow(t)
	queues := shortTurns(t)
	simulate(t, 1, 1, 2, func(cfg *host.Config) { cfg.Queues = queues }, func(w *world) {
		w.players, w.pace = 8, time.Second
		w.front.list(w.gatewayAddresses()[:1])
		sum := w.play(func() {
			time.Sleep(5 * time.Second)
			if out := w.gatewayCommand("rebalance", patience); !strings.Contains(out, "the clients only come back") {
				t.Error(out)
			}
			time.Sleep(5 * time.Second)
			w.demandAccepting()
		})
		if sum.Disconnects > 4 {
			t.Errorf("%d connections lost, of a surplus of 4", sum.Disconnects)
		}
		w.demandTurns()
	})
}
