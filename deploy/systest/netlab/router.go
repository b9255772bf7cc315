package netlab

import (
	"container/heap"
	"hash/fnv"
	"io"
	"math/rand/v2"
	"sync"
	"time"
)

// mtu is the longest packet, as on an Ethernet.
const mtu = 1500

// maxWaiting limits the packets in flight to one host. Further ones are dropped and counted as lost.
const maxWaiting = 50_000

// way is a direction between two hosts.
type way struct{ from, to string }

// router carries packets between devices, which read and write one packet a call.
type router struct {
	seed  uint64
	start time.Time

	mu    sync.Mutex
	ports map[address]*port
	names map[string]*port
	wires map[way]*wire // made when first needed
	lines map[way]Line  // "" as a name = any host
}

// port is where a host is connected.
type port struct {
	name    string
	address address
	device  io.ReadWriteCloser
	wake    chan struct{} // signals that the queue has a new earliest packet; capacity 1

	mu      sync.Mutex
	waiting deliveries
	next    uint64
}

func newRouter(seed uint64) *router {
	return &router{
		seed: seed, start: time.Now(), ports: make(map[address]*port), names: make(map[string]*port),
		wires: make(map[way]*wire), lines: make(map[way]Line),
	}
}

// connect adds a host. Both goroutines end when its device is closed.
func (r *router) connect(name string, at address, device io.ReadWriteCloser, running *sync.WaitGroup) {
	p := &port{name: name, address: at, device: device, wake: make(chan struct{}, 1)}
	r.mu.Lock()
	r.ports[at], r.names[name] = p, p
	r.mu.Unlock()
	closed := make(chan struct{})
	running.Go(func() {
		defer close(closed)
		r.carry(p)
	})
	running.Go(func() { r.deliver(p, closed) })
}

// move routes an address to a connected host.
func (r *router) move(at address, name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ports[at] = r.names[name]
}

// carry forwards a host's packets until its device is closed.
func (r *router) carry(from *port) {
	buffer := make([]byte, mtu)
	for {
		n, err := from.device.Read(buffer)
		if err != nil {
			return
		}
		if p, ok := parse(buffer[:n]); ok {
			r.send(from, p)
		}
	}
}

func (r *router) send(from *port, p packet) {
	now := time.Since(r.start)
	r.mu.Lock()
	to := r.ports[p.to()]
	if to == nil {
		r.mu.Unlock()
		return
	}
	w := r.wire(way{from.name, to.name})
	answer := w.Answer
	arrivals := w.pass(now, len(p))
	r.mu.Unlock()
	switch answer {
	case Reset:
		from.write(reset(p))
	case Reject:
		from.write(reject(p))
	}
	for _, at := range arrivals {
		if !to.take(at, now, p) {
			r.mu.Lock()
			w.Lost++
			r.mu.Unlock()
		}
	}
}

// wire returns a line's state; r.mu is held.
func (r *router) wire(d way) *wire {
	w := r.wires[d]
	if w == nil {
		h := fnv.New64a()
		io.WriteString(h, d.from+"\x00"+d.to)
		w = &wire{Line: r.line(d), random: rand.New(rand.NewPCG(r.seed, h.Sum64()))}
		r.wires[d] = w
	}
	return w
}

// line returns what was set for a direction: for both its hosts, else for one of them, else for all; r.mu is held.
func (r *router) line(d way) Line {
	for _, named := range []way{d, {d.from, ""}, {"", d.to}} {
		if l, ok := r.lines[named]; ok {
			return l
		}
	}
	return r.lines[way{}]
}

func (r *router) set(d way, l Line) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lines[d] = l
	r.renewLocked()
}

// mend removes all settings.
func (r *router) mend() {
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.lines)
	r.renewLocked()
}

func (r *router) renewLocked() {
	for d, w := range r.wires {
		w.Line = r.line(d)
	}
}

func (r *router) counts(d way) Counts {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.wire(d).Counts
}

// take queues a packet until it is due. It reports false if the queue is full.
func (p *port) take(at, now time.Duration, data packet) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if at <= now && len(p.waiting) == 0 {
		p.write(data)
		return true
	}
	if len(p.waiting) >= maxWaiting {
		return false
	}
	p.next++
	heap.Push(&p.waiting, delivery{at, p.next, append(packet(nil), data...)})
	if p.waiting[0].number == p.next {
		select {
		case p.wake <- struct{}{}:
		default:
		}
	}
	return true
}

// write delivers a packet to the host. A failed write loses the packet, as on a real network.
func (p *port) write(data packet) {
	if data != nil {
		p.device.Write(data)
	}
}

// deliver writes a host's packets as they become due, until closed is closed.
func (r *router) deliver(to *port, closed <-chan struct{}) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		to.mu.Lock()
		now := time.Since(r.start)
		for len(to.waiting) > 0 && to.waiting[0].at <= now {
			to.write(heap.Pop(&to.waiting).(delivery).data)
		}
		wait := time.Hour
		if len(to.waiting) > 0 {
			wait = to.waiting[0].at - now
		}
		to.mu.Unlock()
		timer.Reset(wait)
		select {
		case <-closed:
			return
		case <-to.wake:
		case <-timer.C:
		}
	}
}

type delivery struct {
	at     time.Duration
	number uint64 // in order of sending
	data   packet
}

// deliveries is a heap, the earliest first.
type deliveries []delivery

func (d deliveries) Len() int { return len(d) }
func (d deliveries) Less(i, j int) bool {
	return d[i].at < d[j].at || d[i].at == d[j].at && d[i].number < d[j].number
}
func (d deliveries) Swap(i, j int) { d[i], d[j] = d[j], d[i] }
func (d *deliveries) Push(x any)   { *d = append(*d, x.(delivery)) }
func (d *deliveries) Pop() any {
	last := (*d)[len(*d)-1]
	*d = (*d)[:len(*d)-1]
	return last
}
