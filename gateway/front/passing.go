package front

import "net/netip"

// Pass is the state of a Visit that the next process needs in a hot restart.
type Pass struct {
	Home            netip.Addr // the address whose limits apply; the zero Addr = none
	Trusted, Secure bool
}

// Pass returns the visit's state. It must be called before Leave.
func (v *Visit) Pass() Pass {
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	return Pass{Home: v.visit.Home(), Trusted: v.trusted, Secure: v.secure}
}

// Readmit admits a connection that is inherited in a hot restart. It does not count against the address's rate limits, and
// gets a slot even if none is free, so that a restart disconnects no client. Call Leave as for any other Visit.
func (d *Door) Readmit(p Pass) *Visit {
	d.inside.Add(1) // Visit.Leave calls Done
	v := &Visit{door: d, trusted: p.Trusted, secure: p.Secure}
	d.mu.Lock()
	defer d.mu.Unlock()
	if p.Home.IsValid() {
		v.visit = d.addresses.Readmit(p.Home)
	} else {
		v.visit = d.addresses.ReadmitTrusted()
	}
	d.stats.Taken++
	return v
}
