package limit

import (
	"container/list"
	"net/netip"
	"time"
)

// Limits apply to each address, which means an IPv4 address or an IPv6 /64 (what one household gets). A zero field means
// its default.
type Limits struct {
	Conns  int  // concurrent connections; default 1,024
	New    Rate // new connections; default 50 per second, burst 500
	Logins Rate // default 20 per second, burst 200
	// Resumes limits logins by token. A connection with a valid token is not counted against New, so that all clients of a failed
	// gateway can reconnect at once. Default 50 per second, burst 1,024.
	Resumes Rate
	// Requests limits HTTP requests. Default 100 per second, burst 1,000.
	Requests Rate
}

// WithDefaults fills in zero fields, and returns an error for invalid limits.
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

// Refusal is the reason why a connection is refused, or Welcome.
type Refusal int

const (
	Welcome  Refusal = iota // admitted
	Full                    // no slot is free, or this address already holds its share of them
	TooMany                 // the address has Limits.Conns connections
	TooOften                // the address connects more often than Limits.New
	Refusals                // the number of values
)

// maxResting limits the addresses without a connection whose rate limits are remembered.
const maxResting = 1 << 16

// Addresses tracks the connection slots, memory and rate limits of current and recent client addresses.
//
// The owner of an IPv6 network has any number of /64s, so wider networks are limited too: a /48 gets the limits of 16
// addresses, a /32 those of 256, and neither gets more than four fifths of the slots. An address without connections is
// forgotten once its rate limits have refilled. Beyond 65,536 such addresses, the one that left first is forgotten early.
type Addresses struct {
	limits  Limits
	slots   int // connection slots, in total
	memory  int // bytes, in total
	used    int
	held    int
	known   map[netip.Prefix]*address
	resting list.List // of *address without connections, longest idle first

	forgotten uint64
}

// address holds the usage of one address, or of a wider IPv6 network.
type address struct {
	prefix
	conns, held          int
	new, logins, resumes Bucket
	requests             Bucket
	rest                 *list.Element // its element in Addresses.resting; nil = it has connections
}

// NewAddresses returns an empty Addresses with this many connection slots and bytes of memory. l must come from WithDefaults.
func NewAddresses(l Limits, seats, memory int) *Addresses {
	return &Addresses{limits: l, slots: seats, memory: memory, known: map[netip.Prefix]*address{}}
}

// SetLimits changes the limits. Existing connections stay even if they exceed them. l must come from WithDefaults.
func (a *Addresses) SetLimits(l Limits) { a.limits = l }

// Visit is one admitted connection.
type Visit struct {
	all  *Addresses
	from []*address // from the address to its widest network; empty = no per-address limits apply
	held int
}

// prefix is an IP prefix to which limits apply: one address, or a network whose limits are those of an address multiplied by times.
type prefix struct {
	name  netip.Prefix
	times int
}

func prefixes(addr netip.Addr) []prefix {
	addr = addr.Unmap().WithZone("")
	if !addr.Is6() {
		return []prefix{{netip.PrefixFrom(addr, 32), 1}}
	}
	all := []prefix{{times: 1}, {times: 16}, {times: 256}}
	for i, bits := range []int{64, 48, 32} {
		all[i].name, _ = addr.Prefix(bits)
	}
	return all
}

// Enter admits a connection, or returns the reason for refusing it. A refusal consumes nothing.
func (a *Addresses) Enter(addr netip.Addr, now time.Time) (*Visit, Refusal) {
	a.forget(now)
	all := prefixes(addr)
	if why := a.judge(all, true, a.slots-a.used, now); why != Welcome {
		return nil, why
	}
	if a.used >= a.slots {
		return nil, Full
	}
	v := a.seat(all)
	v.connect(now)
	return v, Welcome
}

// connect counts a new connection against the address's rate limit.
func (v *Visit) connect(now time.Time) {
	for _, from := range v.from {
		from.new.Take(v.all.limits.New.times(from.times), now)
	}
}

// Assign makes a proxy's visit, which has no address, count for a client's address until Release. It counts against
// Limits.New only if isNew. A refusal consumes nothing.
func (v *Visit) Assign(addr netip.Addr, isNew bool, now time.Time) Refusal {
	a := v.all
	a.forget(now)
	all := prefixes(addr)
	if why := a.judge(all, isNew, a.slots-a.used+1, now); why != Welcome { // the visit's own slot counts as free
		return why
	}
	v.bind(all)
	if isNew {
		v.connect(now)
	}
	return Welcome
}

// Release detaches the visit from its address. It keeps its slot and its memory.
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

// Readmit admits a connection that is inherited in a hot restart, regardless of any limit.
func (a *Addresses) Readmit(addr netip.Addr) *Visit { return a.seat(prefixes(addr)) }

// Home returns the address whose limits apply to the visit (for IPv6, the start of its /64), or the zero Addr if none do.
func (v *Visit) Home() netip.Addr {
	if len(v.from) == 0 {
		return netip.Addr{}
	}
	return v.from[0].name.Addr()
}

func (a *Addresses) seat(all []prefix) *Visit {
	v := a.ReadmitTrusted()
	v.bind(all)
	return v
}

func (v *Visit) bind(all []prefix) {
	a := v.all
	v.from = make([]*address, len(all))
	for i, h := range all {
		from := a.known[h.name]
		switch {
		case from == nil:
			from = &address{prefix: h}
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

func (a *Addresses) judge(all []prefix, isNew bool, seatsLeft int, now time.Time) Refusal {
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

// share returns the most that f may hold of a resource, given the amount left that is still free. In effect, a single address may
// take half of what the others do not use, and a network four fifths.
func (f *address) share(left int) int {
	if f.times > 1 {
		left *= 4
	}
	return left
}

// EnterTrusted admits a connection without per-address limits. It needs only a free slot.
func (a *Addresses) EnterTrusted() (*Visit, Refusal) {
	if a.used >= a.slots {
		return nil, Full
	}
	return a.ReadmitTrusted(), Welcome
}

// ReadmitTrusted is Readmit for a connection without per-address limits.
func (a *Addresses) ReadmitTrusted() *Visit {
	a.used++
	return &Visit{all: a}
}

// Leave releases the visit's slot and memory.
func (v *Visit) Leave(now time.Time) {
	v.Hold(-v.held)
	v.all.used--
	v.Release(now)
}

// forget removes a few idle addresses: those whose rate limits have refilled, and those beyond maxResting.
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

// Login counts a login, or a resume with an invalid token. It returns false if the rate limit is exceeded.
func (v *Visit) Login(now time.Time) bool {
	return v.take(now, v.all.limits.Logins, func(a *address) *Bucket { return &a.logins })
}

// Resume is like Login, for a resume whose token has not been verified yet.
func (v *Visit) Resume(now time.Time) bool {
	return v.take(now, v.all.limits.Resumes, func(a *address) *Bucket { return &a.resumes })
}

// Request is like Login, for an HTTP request.
func (v *Visit) Request(now time.Time) bool {
	return v.take(now, v.all.limits.Requests, func(a *address) *Bucket { return &a.requests })
}

// Known refunds a Request, because it was signed with a valid S3 key.
func (v *Visit) Known() {
	for _, from := range v.from {
		from.requests.back(v.all.limits.Requests.times(from.times))
	}
}

// Resumed refunds the connection to Limits.New, because its token was valid.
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

// Hold reserves more bytes of memory, or releases some if bytes is negative. If it returns false, it has reserved none.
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

// Usage describes the resources in use.
type Usage struct {
	Conns     int    // connections open now
	Held      int    // bytes of memory reserved now
	Known     int    // addresses and networks tracked now
	Forgotten uint64 // addresses evicted before their rate limits had refilled, in total
}

func (a *Addresses) Usage() Usage {
	return Usage{Conns: a.used, Held: a.held, Known: len(a.known), Forgotten: a.forgotten}
}
