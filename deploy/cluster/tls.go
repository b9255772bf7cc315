package cluster

import (
	"fmt"
	"io"
	"net"
	"path/filepath"

	"teahouse/gateway/front/certs"
)

func ticketsFile(dir string) string { return filepath.Join(dir, "tickets") }

// prepareTLS creates the gateways' files for TLS with clients. They are stored beside the state file, so that a user needs to
// trust the CA only once for all clusters. Each start adds a new session ticket key.
func (s *Supervisor) prepareTLS() error {
	if !s.cfg.TLS {
		return nil
	}
	host, _, err := net.SplitHostPort(s.listen)
	if err != nil {
		return err
	}
	if s.tls, err = filepath.Abs(filepath.Join(filepath.Dir(s.cfg.State), "tls")); err != nil {
		return err
	}
	if err := certs.Local(s.tls, host); err != nil {
		return err
	}
	return certs.AddTicketKey(ticketsFile(s.tls))
}

// authority returns the CA file that clients must trust, or "" if TLS is off.
func (s *Supervisor) authority() string {
	if s.tls == "" {
		return ""
	}
	return certs.LocalAuthority(s.tls)
}

// explainTLS prints how to trust the local CA.
func explainTLS(out io.Writer, s State) {
	if s.Authority == "" {
		return
	}
	_, port, _ := net.SplitHostPort(s.Address)
	fmt.Fprintf(out, `
The same address accepts TLS. Its CA is valid only for this machine and its private networks:
  curl --cacert %s https://localhost:%s/version
For a browser, import that file once: in Chrome at chrome://certificate-manager (Local certificates, Installed by you, Trusted
certificates), in Firefox under Settings, Certificates, Authorities; on a Mac, open it and trust it in the keychain.
`, s.Authority, port)
}
