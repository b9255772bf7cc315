package whole

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/bench/chaos"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

const diagnoseEvery = 3 * time.Second

// health runs admin health from a host, which may be that of a gateway.
func (w *world) health(host string) health.Result {
	p := w.net.Start(host)
	defer p.Kill()
	links := &operator.Links{Transport: w.transport(p, "operator"), Addresses: w.addresses, Name: host}
	began := time.Now()
	r, err := links.Health(w.t.Context())
	w.must(err)
	if took := time.Since(began); took > operator.Timeout {
		w.t.Errorf("admin health took %v", took)
	}
	return r
}

// staysHealthy demands that admin health finds no problem now, nor while one could still come of age.
func (w *world) staysHealthy(lasts time.Duration) {
	w.t.Helper()
	for end := time.Now().Add(lasts); ; time.Sleep(diagnoseEvery) {
		if r := w.health("operator"); len(r.Problems) > 0 {
			w.t.Errorf("admin health finds problems in a healthy cluster: %+v", r.Problems)
			return
		}
		if !time.Now().Before(end) {
			return
		}
	}
}

func (w *world) becomesHealthy() {
	w.t.Helper()
	w.await(func() error {
		time.Sleep(diagnoseEvery)
		if r := w.health("operator"); !r.Healthy {
			return fmt.Errorf("admin health: %+v", r)
		}
		return nil
	})
}

// demandDiagnosis runs admin health until end, from outside and from each gateway's host in turn. It must name a single fault
// unless that is hidden, and blame nothing else.
func (w *world) demandDiagnosis(f fault, end time.Time) {
	hosts, named := append([]string{"operator"}, w.gateways...), false
	began := time.Now()
	for i := 0; time.Now().Before(end); i++ {
		host := hosts[i%len(hosts)]
		for _, p := range w.health(host).Problems {
			if !named {
				w.t.Logf("after %v, from %s: %s %v: %s", time.Since(began).Round(time.Second), host, p.Runbook, p.Where, p.What)
			}
			cannotStart := p.Runbook == health.ProcessDown && every(p.Where, w.awaitsDatabase)
			// A machine that is cut off sees the same as the last survivor, and says so.
			inMinority := p.Runbook == health.ShardWithoutLeader && slices.Contains(f.suspects, host) && strings.Contains(p.What, "try another gateway")
			if cannotStart || inMinority {
				continue
			}
			named = true
			if !f.explains(p.Where) {
				w.t.Errorf("%s; admin health from %s blames another: %+v", f.text, host, p)
			}
		}
		time.Sleep(min(diagnoseEvery, time.Until(end)))
	}
	if !named && !f.hidden {
		w.t.Errorf("%s; admin health names nothing within %v", f.text, settleWithin)
	}
}

// awaitsDatabase reports whether a node is down because it has restarted while the database is dead.
func (w *world) awaitsDatabase(name string) bool {
	if roleOf(name) != "node" || w.running[databaseHost] != nil {
		return false
	}
	s, err := w.status(name)
	return err != nil || len(s.Replicas) == 0
}

// explains reports whether a problem may be placed there: on a process that has the fault, or else on the far end of its broken link.
func (f fault) explains(where []string) bool {
	ends := slices.Clone(f.suspects)
	for _, p := range f.cuts {
		ends = append(ends, p.from, p.to)
	}
	isStranger := func(name string) bool { return !slices.Contains(ends, name) }
	namesSuspect := slices.ContainsFunc(where, func(name string) bool { return slices.Contains(f.suspects, name) })
	return !slices.ContainsFunc(where, isStranger) && (namesSuspect || len(f.suspects) > 1)
}

// shows reports whether a process notices the symptom on a link within settleWithin. Gateways ping ten times a second. Nodes ping each
// other and probe the database more rarely, and the registry's clients retry in silence.
func (s symptom) shows(p path) bool {
	roles := []string{roleOf(p.from), roleOf(p.to)}
	switch {
	case slices.Contains(roles, chaos.Clients):
		return false
	case slices.Contains(roles, "registry"):
		return s.down == 0 && s.line.Loss == 0
	case slices.Contains(roles, "gateway"):
		return true
	case s.down > 0:
		return s.down >= 2*time.Second
	}
	return s.line.Loss == 0 || s.line.Loss >= 0.35
}

// TestHealth has the faults and operations that the plans of TestLastingFaults lack.
func TestHealth(t *testing.T) {
	slow(t)
	simulate(t, 1, 3, 2, nil, func(w *world) {
		w.becomesHealthy()

		w.kill("gateway-2")
		for _, name := range w.nodes {
			w.term(name)
			time.Sleep(6 * time.Second)
			w.start(name)
			w.rest()
			time.Sleep(4 * time.Second)
		}
		namesTheGateway := func(when string) {
			if r := w.health("gateway-1"); len(r.Problems) != 1 || r.Problems[0].Where[0] != "gateway-2" {
				w.t.Errorf("after %s, a gateway that had crashed before: %+v", when, r)
			}
		}
		namesTheGateway("a rolling restart")
		w.kill(w.nodes...)
		for _, name := range w.nodes {
			w.start(name)
		}
		w.rest()
		time.Sleep(settleWithin)
		namesTheGateway("a crash of all nodes")
		w.must(w.operator.Ask(w.t.Context(), link.MethodDrainGateway, &linkpb.DrainGateway{Gateway: "gateway-2", DryRun: true}, new(linkpb.DrainGatewayReply)))
		w.start("gateway-2")
		time.Sleep(time.Second)
		w.term("gateway-2")
		w.staysHealthy(6 * time.Second)

		w.must(w.keys.Issue("gateway", "gateway-2", 3*time.Second))
		w.start("gateway-2")
		time.Sleep(5 * time.Second)
		for _, name := range []string{"node-1", "gateway-2"} {
			if c, err := w.operator.Check(w.t.Context(), name); err != nil || !strings.Contains(fmt.Sprint(c.Stops), "certificate of gateway-2") {
				w.t.Errorf("admin check %s beside an expired certificate: %+v, %v", name, c, err)
			}
		}
		w.issue("gateway", "gateway-2")
		w.becomesHealthy()

		w.kill("node-2", "node-3")
		time.Sleep(8 * time.Second)
		var found []string
		for _, p := range w.health("gateway-1").Problems {
			found = append(found, p.Severity, p.Runbook, p.Where[0])
		}
		if got := strings.Join(found, " "); got != "page ProcessDown node-2 page ProcessDown node-3 page ShardWithoutLeader cluster" {
			w.t.Errorf("without a quorum: %s", got)
		}
	})
}

func TestHealthOfSixteenNodes(t *testing.T) {
	slow(t)
	simulate(t, 1, 16, 2, nil, func(w *world) {
		w.pace = 100 * time.Millisecond
		w.play(func() {
			w.staysHealthy(6 * time.Second)
			w.becomesHealthy()
		})
	})
}
