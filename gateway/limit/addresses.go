package limit

import (
	"container/list"
	"net/netip"
	"time"
)

// Limits bound an address: an IPv4 address, or the /64 of an IPv6 one, which is what a home gets. A zero field
// means its default.
type Limits struct {
	Conns  int  // connections at once; default 1,024
	New    Rate // connections; default 50 a second, 500 at once
	Logins Rate // default 20 a second, 200 at once
	// Resumes are log-ins by a token. One with a good signature also gives back what its connection took of New,
	// so that all may return at once whose gateway has died. Default 50 a second, 1,024 at once.
	Resumes Rate
	// Requests are those of HTTP. Default 100 a second, 1,000 at once.
	Requests Rate
}

// WithDefaults fills in zero fields and refuses what cannot work.
func (l Limits) WithDefaults() (Limits, error) {
	if l.Conns == 0 {
		l.Conns = 1024
	}
	l.New = l.New.Or(Rate{50, 500})
	l.Logins = l.Logins.Or(Rate{20, 200})
	l.Resumes = l.Resumes.Or(Rate{50, 1024})
	l.Requests = l.Requests.Or(Rate{100, 1000})
	for _, r := range []Rate{l.New, l.Logins, l.Resumes, l.Requests, {l.Conns, l.Conns}} {
		if err := r.Check(); err != nil {
			return l, err
		}
	}
	return l, nil
}

// Refusal is why a connection is not let in.
type Refusal int

const (
	Welcome  Refusal = iota // it is let in
	Full                    // no seat is left, or this address has as many as are left
	TooMany                 // the address has Limits.Conns connections
	TooOften                // the address connects more often than Limits.New
	Refusals                // how many reasons there are
)

// maxResting bounds the addresses without a connection that are remembered for what they have used up.
const maxResting = 1 << 16

// Addresses are all who are connected, or were a moment ago.
//
// Whoever has an IPv6 network of his own has any number of homes in it, so networks count too: a /48 gets as
// much as 16 homes, a /32 as much as 256, and neither more than four fifths of the seats. An address at rest is
// forgotten once it has used up nothing, or, of more than 65,536, the one that left first.
type Addresses struct {
	limits  Limits
	seats   int // for everybody
	memory  int // bytes, for everybody
	used    int
	held    int
	known   map[netip.Prefix]*address
	resting list.List // of *address without connections, the one that left first in front

	forgotten uint64
}

// address is a home, or a network of them.
type address struct {
	home
	conns, held          int
	new, logins, resumes Bucket
	requests             Bucket
	rest                 *list.Element // nil = connected
}

// NewAddresses makes an empty one. The limits have their defaults.
func NewAddresses(l Limits, seats, memory int) *Addresses {
	return &Addresses{limits: l, seats: seats, memory: memory, known: map[netip.Prefix]*address{}}
}

// SetLimits changes what holds from now on. Who has more by now keeps it. The limits have their defaults.
func (a *Addresses) SetLimits(l Limits) { a.limits = l }

// Visit is one connection that was let in.
type Visit struct {
	all  *Addresses
	from []*address // from the home to the widest network; none = nobody looks where it comes from
	held int
}

// home is what an address counts for: itself, or a network of so many homes.
type home struct {
	name  netip.Prefix
	times int
}

func homes(addr netip.Addr) []home {
	addr = addr.Unmap().WithZone("")
	if !addr.Is6() {
		return []home{{netip.PrefixFrom(addr, 32), 1}}
	}
	all := []home{{times: 1}, {times: 16}, {times: 256}}
	for i, bits := range []int{64, 48, 32} {
		all[i].name, _ = addr.Prefix(bits)
	}
	return all
}

// Enter lets a connection in, or says why not; then it uses up nothing.
func (a *Addresses) Enter(addr netip.Addr, now time.Time) (*Visit, Refusal) {
	a.forget(now)
	all := homes(addr)
	if why := a.judge(all, true, a.seats-a.used, now); why != Welcome {
		return nil, why
	}
	if a.used >= a.seats {
		return nil, Full
	}
	v := a.seat(all)
	v.connect(now)
	return v, Welcome
}

// connect takes a new connection from the address's rate.
func (v *Visit) connect(now time.Time) {
	for _, from := range v.from {
		from.new.Take(v.all.limits.New.times(from.times), now)
	}
}

// Assign counts a visit that has no address, that of a proxy, for a client's address until Release. It counts against Limits.New
// only if isNew. A refusal uses up nothing.
func (v *Visit) Assign(addr netip.Addr, isNew bool, now time.Time) Refusal {
	a := v.all
	a.forget(now)
	all := homes(addr)
	if why := a.judge(all, isNew, a.seats-a.used+1, now); why != Welcome { // the visit's own seat is free for it
		return why
	}
	v.bind(all)
	if isNew {
		v.connect(now)
	}
	return Welcome
}

// Release detaches the visit from its address. It keeps its seat and its memory.
func (v *Visit) Release(now time.Time) {
	for _, from := range v.from {
		from.held -= v.held
		if from.conns--; from.conns == 0 {
			from.rest = v.all.resting.PushBack(from)
		}
	}
	v.from = nil
	v.all.forget(now)
}

// Readmit lets a connection in that another process has let in already, whatever the address has used up.
func (a *Addresses) Readmit(addr netip.Addr) *Visit { return a.seat(homes(addr)) }

// Home is the address that the visit counts for; the zero Addr = nobody looks where it comes from.
func (v *Visit) Home() netip.Addr {
	if len(v.from) == 0 {
		return netip.Addr{}
	}
	return v.from[0].name.Addr()
}

func (a *Addresses) seat(all []home) *Visit {
	v := a.ReadmitTrusted()
	v.bind(all)
	return v
}

func (v *Visit) bind(all []home) {
	a := v.all
	v.from = make([]*address, len(all))
	for i, h := range all {
		from := a.known[h.name]
		switch {
		case from == nil:
			from = &address{home: h}
			a.known[h.name] = from
		case from.rest != nil:
			a.resting.Remove(from.rest)
			from.rest = nil
		}
		from.conns++
		from.held += v.held
		v.from[i] = from
	}
}

func (a *Addresses) judge(all []home, isNew bool, seatsLeft int, now time.Time) Refusal {
	for _, h := range all {
		switch from := a.known[h.name]; {
		case from == nil:
		case from.conns >= a.limits.Conns*from.times:
			return TooMany
		case isNew && !from.new.has(a.limits.New.times(from.times), now):
			return TooOften
		case from.conns >= from.share(seatsLeft):
			return Full
		}
	}
	return Welcome
}

// share is how much one may have of something of which so much is left. Of all that there is that is half for
// a home, and four fifths for a network.
func (f *address) share(left int) int {
	if f.times > 1 {
		left *= 4
	}
	return left
}

// EnterTrusted lets a connection in that only a seat is asked of.
func (a *Addresses) EnterTrusted() (*Visit, Refusal) {
	if a.used >= a.seats {
		return nil, Full
	}
	return a.ReadmitTrusted(), Welcome
}

// ReadmitTrusted is Readmit for one that only a seat is asked of.
func (a *Addresses) ReadmitTrusted() *Visit {
	a.used++
	return &Visit{all: a}
}

// Leave ends the visit.
func (v *Visit) Leave(now time.Time) {
	v.Hold(-v.held)
	v.all.used--
	v.Release(now)
}

// forget drops who has used up nothing any more, a few at a time, and who is one too many.
func (a *Addresses) forget(now time.Time) {
	for range 4 {
		front := a.resting.Front()
		if front == nil {
			return
		}
		from := front.Value.(*address)
		rested := from.new.rested(now) && from.logins.rested(now) && from.resumes.rested(now) && from.requests.rested(now)
		if !rested && a.resting.Len() <= maxResting {
			return
		}
		if !rested {
			a.forgotten++
		}
		a.resting.Remove(front)
		delete(a.known, from.name)
	}
}

// Login takes a log-in that is no resume, or a resume that was none.
func (v *Visit) Login(now time.Time) bool {
	return v.take(now, v.all.limits.Logins, func(a *address) *Bucket { return &a.logins })
}

// Resume takes a resume, before anybody looks at its token.
func (v *Visit) Resume(now time.Time) bool {
	return v.take(now, v.all.limits.Resumes, func(a *address) *Bucket { return &a.resumes })
}

// Request takes a request of HTTP.
func (v *Visit) Request(now time.Time) bool {
	return v.take(now, v.all.limits.Requests, func(a *address) *Bucket { return &a.requests })
}

// Known gives back what a request has taken, because it was signed with a key.
func (v *Visit) Known() {
	for _, from := range v.from {
		from.requests.back(v.all.limits.Requests.times(from.times))
	}
}

// Resumed means that the token was good.
func (v *Visit) Resumed() {
	for _, from := range v.from {
		from.new.back(v.all.limits.New.times(from.times))
	}
}

func (v *Visit) take(now time.Time, r Rate, of func(*address) *Bucket) bool {
	for _, from := range v.from {
		if !of(from).has(r.times(from.times), now) {
			return false
		}
	}
	for _, from := range v.from {
		of(from).Take(r.times(from.times), now)
	}
	return true
}

// Hold takes so many bytes more, or gives them back. If it reports false it has taken none.
func (v *Visit) Hold(bytes int) bool {
	a := v.all
	if bytes > 0 {
		left := a.memory - a.held
		if bytes > left {
			return false
		}
		for _, from := range v.from {
			if from.held+bytes > from.share(left) {
				return false
			}
		}
	}
	a.held += bytes
	v.held += bytes
	for _, from := range v.from {
		from.held += bytes
	}
	return true
}

// Usage is what is used up, and how many addresses had to be forgotten too early.
type Usage struct {
	Conns     int    // now
	Held      int    // bytes, now
	Known     int    // addresses and networks, now
	Forgotten uint64 // of these, before they had rested
}

func (a *Addresses) Usage() Usage {
	return Usage{Conns: a.used, Held: a.held, Known: len(a.known), Forgotten: a.forgotten}
}
