package edge

import (
	"errors"
	"net"
	"net/netip"
	"strconv"
)

// requiresTLS decides --tls-only. A gateway with a certificate takes no password in clear text, unless the operator says so or only
// its own machine can reach it.
func (f *Flags) requiresTLS(hasCertificate bool) (bool, error) {
	switch {
	case f.tls.Required && f.tlsOnly == off:
		return false, errors.New("edge: --tls-only=false would admit clients without the certificate that --tls-client-required demands")
	case f.tls.Required, f.tlsOnly == on:
		return true, nil
	case f.tlsOnly == off:
		return false, nil
	}
	host, _, _ := net.SplitHostPort(f.cfg.Listen)
	addr, _ := netip.ParseAddr(host)
	loopback := host == "localhost" || addr.IsLoopback()
	proxied := len(f.cfg.Proxies)+len(f.cfg.TrustedProxies) > 0
	private := loopback && !proxied
	return hasCertificate && !private, nil
}

// choice is a boolean flag whose default depends on other flags.
type choice string

const (
	auto choice = "auto"
	on   choice = "true"
	off  choice = "false"
)

func (c *choice) Set(text string) error {
	if choice(text) == auto || text == "" {
		*c = auto
		return nil
	}
	chosen, err := strconv.ParseBool(text)
	if err == nil {
		*c = choice(strconv.FormatBool(chosen))
	}
	return err
}

func (c *choice) String() string { return string(*c) }

func (*choice) Type() string { return "bool" }
