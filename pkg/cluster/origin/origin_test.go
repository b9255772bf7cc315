package origin

import (
	"fmt"
	"net/netip"
	"testing"
)

func of(text string) uint64 { return Of(netip.MustParseAddr(text)) }

func TestAddressesShareTheirNetworks(t *testing.T) {
	home := of("2001:db8:1:2::1")
	for text, want := range map[string]string{
		"2001:db8:1:2:ffff::9": "true true true", "2001:db8:1:ff02::1": "false true true",
		"2001:db8:8001:2::1": "false false true", "2001:db9:1:2::1": "false false false",
	} {
		a, b := Networks(home), Networks(of(text))
		if got := fmt.Sprint(home == of(text), Site(home) == Site(of(text)), a[1] == b[1]); got != want {
			t.Errorf("%s shares the /64, /48 and /32: %s, want %s", text, got, want)
		}
	}
	v4 := of("198.51.100.7")
	if Networks(v4) != nil || Site(v4) != v4 || v4 != of("::ffff:198.51.100.7") || Of(netip.Addr{}) != 0 {
		t.Errorf("the IPv4 origin %x has the networks %v", v4, Networks(v4))
	}
}

func TestShares(t *testing.T) {
	for i, want := range []struct{ alone, beside, addresses int }{{500, 300, 16}, {750, 450, 256}} {
		n := Networks(of("2001:db8::1"))[i]
		fill := func(others int) (held int) {
			for held < 1000 && !n.Crowds(held, others+held, 1000-others-held) {
				held++
			}
			return held
		}
		if fill(0) != want.alone || fill(400) != want.beside || n.Share(1000) != want.alone {
			t.Errorf("network %d takes %d of 1000, and %d of 600", i, fill(0), fill(400))
		}
		if n.Crowds(1_000_000, 100, 900) || n.Crowds(0, 1000, 0) {
			t.Errorf("network %d is blamed for units that it cannot hold", i)
		}
		if n.Exceeds(2*want.addresses, 2) || !n.Exceeds(2*want.addresses+1, 2) || n.Exceeds(1, 0) {
			t.Errorf("network %d does not have the limits of %d addresses", i, want.addresses)
		}
	}
}
