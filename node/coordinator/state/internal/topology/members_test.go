package topology

import (
	"fmt"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// TestRevokedCertificates: each is remembered once until it expires, up to the limit.
func TestRevokedCertificates(t *testing.T) {
	s := New()
	s.members = &linkpb.Members{Number: 7}
	now := int64(1000)
	revoke := func(serial string, until int64) wirepb.Code {
		before := s.members.Number
		code := s.RevokeCertificate(&linkpb.Certificate{Serial: serial, UntilS: until, NowS: now})
		if changed := s.Commit(); changed != (s.members.Number > before) {
			t.Errorf("%s: changed %v, list %d after %d", serial, changed, s.members.Number, before)
		}
		return code
	}
	for range 2 {
		if code := revoke("a", 2000); code != wirepb.Code_OK || len(s.members.Revoked) != 1 || s.members.Number != 8 {
			t.Fatalf("%v, %v", code, s.members)
		}
	}
	if revoke("ended", 1000); len(s.members.Revoked) != 1 {
		t.Error("a certificate that has ended is remembered")
	}
	for i := range maxRevoked - 1 {
		if code := revoke(fmt.Sprint(i), 3000); code != wirepb.Code_OK {
			t.Fatalf("number %d: %v", i, code)
		}
	}
	if code := revoke("one more", 3000); code != wirepb.Code_UNAVAILABLE || len(s.members.Revoked) != maxRevoked {
		t.Errorf("beyond the bound: %v, %d are remembered", code, len(s.members.Revoked))
	}
	now = 2000 // certificate "a" has expired
	if code := revoke("one more", 3000); code != wirepb.Code_OK || len(s.members.Revoked) != maxRevoked || s.members.Revoked[0].Serial == "a" {
		t.Errorf("after one has ended: %v, %d are remembered", code, len(s.members.Revoked))
	}
}
