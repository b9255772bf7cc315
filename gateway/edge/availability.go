package edge

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"teahouse/gateway/certs"
	"teahouse/gateway/internal/availability"
	"teahouse/pkg/game"
	"teahouse/registry"
)

// Keys of a gateway's registry entry. Release 0.6.0 writes neither.
const (
	metaAccepting   = "accepting"   // whether it accepts new clients; see the function accepting. Package reach reads it too
	metaCertificate = "certificate" // earliest expiry among the certificates for clients, in Unix seconds
)

// conditions returns the conditions that impair this gateway, except those that front.Door.Availability adds.
func (e *Edge) conditions() availability.State {
	state := e.flags.Load() | e.readiness.check(e.up.Routes(), time.Now())
	if e.drained() {
		state |= availability.Drained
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

// divert moves the clients of the given groups to another gateway and, if newcomers is set, refuses new clients.
// It implements reach.Config.Divert.
func (e *Edge) divert(groups []game.GroupID, newcomers bool) {
	e.readiness.setSurpassed(newcomers)
	e.hub.Divert(groups, newcomers)
}

// advertise returns the metadata for this gateway's registry entry (reach.Config.Meta). Each call also runs the readiness check, so a
// gateway leaves the Starting state even if no load balancer probes it.
func (e *Edge) advertise() map[string]string {
	// Leave out the conditions that an election can toggle, because each change is a write to the registry. Package reach
	// separately reports the groups that stay unreachable.
	lasting := e.door.Availability() &^ (availability.Starting | availability.Isolated)
	meta := map[string]string{metaAccepting: accepting(lasting, e.drain.Order().GetForced())}
	if until := e.certificateExpiry(); !until.IsZero() {
		meta[metaCertificate] = strconv.FormatInt(until.Unix(), 10)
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

// compare derives two conditions from the other gateways' registry entries: whether one of them accepts clients, and whether this
// gateway's certificate has expired while another's has not. It implements reach.Config.Peers.
func (e *Edge) compare(peers []registry.Instance) {
	e.roomElsewhere.Store(slices.ContainsFunc(peers, func(p registry.Instance) bool { return p.Meta[metaAccepting] == "true" }))
	expired := e.cfg.TLS != nil && expiredAlone(e.certificateExpiry(), peers, time.Now())
	if e.flags.Set(availability.CertificateExpired, expired) && expired {
		e.cfg.Logger.Warn("the public TLS certificate is expired or not yet issued; load balancers send new clients to other gateways until it is renewed")
	}
}

// expiredAlone reports whether this gateway's certificate has expired and a peer's has not. If all have expired, all must stay in
// service, or the CA could not validate a renewal. Peers publish a time, so a shared certificate expires for all at once.
func expiredAlone(until time.Time, peers []registry.Instance, now time.Time) bool {
	return now.After(until) && slices.ContainsFunc(peers, func(p registry.Instance) bool {
		seconds, err := strconv.ParseInt(p.Meta[metaCertificate], 10, 64)
		return err == nil && now.Before(time.Unix(seconds, 0))
	})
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
