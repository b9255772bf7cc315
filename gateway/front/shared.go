package front

import (
	"net/netip"
	"time"
)

const (
	// sharedLogins is how many logins in a row from one forwarded address suggest that it is a proxy's. It is below the default
	// limits, so the warning comes before players are rejected.
	sharedLogins = 20
	// sharedWarnEvery is the shortest time between two warnings.
	sharedWarnEvery = time.Hour
)

// sharedAddress detects a proxy that reports one address for all clients. It counts logins and resumes, which health checks never send.
type sharedAddress struct {
	addr       netip.Addr
	logins     int // consecutive logins from addr
	quietUntil time.Time
}

// note counts a login from addr, and reports whether a warning is due.
func (s *sharedAddress) note(addr netip.Addr, now time.Time) bool {
	if addr != s.addr {
		s.addr, s.logins = addr, 0
	}
	if s.logins++; s.logins < sharedLogins || now.Before(s.quietUntil) {
		return false
	}
	s.logins, s.quietUntil = 0, now.Add(sharedWarnEvery)
	return true
}

func (v *Visit) noteLogin() {
	d := v.door
	now := d.cfg.Now()
	d.mu.Lock()
	client := v.client
	due := client.IsValid() && !v.trusted && d.shared.note(client, now)
	d.mu.Unlock()
	if due {
		d.cfg.Logger.Warn("all clients appear to share one forwarded address and its rate limits; make every proxy forward the client's address, "+
			"and list each HTTP proxy in --trusted-proxy", "address", client.String())
	}
}
