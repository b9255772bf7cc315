package edge

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/fleet"
	"teahouse/gateway/front/certs"
	"teahouse/registry"
)

// conditions returns the conditions that impair this gateway, except those that front.Door.Availability adds.
func (e *Edge) conditions() availability.State {
	state := e.state.Load() | e.readiness.check(e.up.Routes(), time.Now())
	if e.drained() {
		state |= availability.Drained
	}
	if e.rebalance.HasEnough() {
		state |= availability.Rebalancing
	}
	return state
}

// missing returns the reasons why /readyz fails, or nil if the gateway is ready.
func (e *Edge) missing() []string {
	failures := availability.Ready.Failures(e.conditions())
	switch {
	case failures == 0:
		return nil
	case failures.Has(availability.Leaving):
		return availability.Leaving.Reasons()
	}
	return append(e.up.Missing(), failures.Reasons()...)
}

// probes returns the health checks that a gateway adds to the status port, where a failure lists its reasons.
func (e *Edge) probes() map[string]http.HandlerFunc {
	probes := map[string]http.HandlerFunc{}
	for _, check := range []availability.Check{availability.Serving, availability.Accepting} {
		probes["GET "+check.Path] = func(w http.ResponseWriter, _ *http.Request) {
			state := e.door.Availability()
			status, body := check.Answer(state)
			w.WriteHeader(status)
			fmt.Fprint(w, body)
			for _, reason := range check.Failures(state).Reasons() {
				fmt.Fprintln(w, reason)
			}
		}
	}
	return probes
}

// advertise returns the metadata for this gateway's registry entry (reach.Config.Meta). Each call also runs the readiness check, so a
// gateway leaves the Starting state even if no load balancer probes it.
func (e *Edge) advertise() map[string]string {
	// Leave out the conditions that an election can toggle, because each change is a write to the registry. Package reach
	// separately reports the groups that stay unreachable. A gateway that rebalances still takes every client that arrives.
	lasting := e.door.Availability() &^ (availability.Starting | availability.Isolated | availability.Rebalancing)
	meta := map[string]string{fleet.Accepting: accepting(lasting, e.drain.Order().GetForced())}
	if availability.Accepting.Failures(lasting) == availability.Surpassed {
		meta[fleet.Fallback] = "true"
	}
	if until := e.certificateExpiry(); !until.IsZero() {
		meta[fleet.Certificate] = strconv.FormatInt(until.Unix(), 10)
	}
	return meta
}

// accepting returns the registry value that says whether the gateway accepts new clients: "true", "false" or "standby". Standby
// means that it is drained, but would suspend the drain if the other gateways refused clients.
func accepting(state availability.State, forcedDrain bool) string {
	failures := availability.Accepting.Failures(state)
	if failures == availability.Drained && !forcedDrain {
		return "standby"
	}
	return strconv.FormatBool(failures == 0)
}

// compareCertificates implements reach.Config.Peers.
func (e *Edge) compareCertificates(others []registry.Instance) {
	expired := e.cfg.TLS != nil && fleet.ExpiredAlone(e.certificateExpiry(), others, time.Now())
	if e.state.Set(availability.CertificateExpired, expired) && expired {
		e.cfg.Logger.Warn("the public TLS certificate is expired or not yet issued; load balancers send new clients to other gateways until it is renewed")
	}
}

func (e *Edge) compareKeys() {
	wrong := e.others.WrongKey(e.cfg.Verifier.PublicKeys())
	if e.state.Set(availability.WrongKey, wrong) && wrong {
		e.cfg.Logger.Error("this gateway lacks the nodes' signing key, and takes no clients; add their public key to --token-public-file")
	}
}

// certificateExpiry returns the earliest expiry among the certificates for clients, or the zero time if there are none.
func (e *Edge) certificateExpiry() time.Time {
	if e.cfg.TLS == nil {
		return time.Time{}
	}
	all := e.cfg.TLS.Status().Certificates
	if len(all) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(all, func(a, b certs.Certificate) int { return a.Until.Compare(b.Until) }).Until
}
