package edge

import (
	"strings"
	"testing"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/front"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/admin/health"
)

func TestGatewayConditions(t *testing.T) {
	for _, c := range []struct {
		state availability.State
		conns int
		tls   certs.Status
		want  string
	}{
		{state: availability.Drained, conns: 90},
		{conns: 91, want: "GatewayFull uses 91 of its 100"},
		{state: availability.Full, want: "GatewayFull has used up"},
		{state: availability.OutOfDescriptors, want: "GatewayFull is out of"},
		{state: availability.WrongKey, want: "TokenKeyMismatch"},
		{state: availability.Suspended, want: "DrainSuspended has suspended its drain, because no other"},
		{state: availability.Suspended | availability.Stranded, want: "DrainSuspended has suspended its drain, because the clients"},
		{tls: certs.Status{Missing: []string{"a.org"}, Faults: []string{"refused"}}, want: "PublicCertificateMissing has no TLS certificate for a.org: refused"},
		{tls: certs.Status{Faults: []string{"refused"}}, want: "CertificateNotLoaded"},
	} {
		var all health.Conditions
		observeDoor(&all, c.state, front.Stats{Conns: c.conns, MaxConns: 100})
		observeTLS(&all, c.tls)
		got := ""
		for _, one := range all {
			got += one.Name + " " + one.Text
		}
		if !strings.HasPrefix(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%+v: %q", c, got)
		}
	}
}
