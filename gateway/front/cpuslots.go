package front

import (
	"container/list"
	"sync"
)

// stage is how far a handshake has come, most advanced first.
type stage int

const (
	signed   stage = iota // the server has sent its first flight
	greeting              // the ClientHello is being read
	fresh                 // nothing has been read
)

// cpuSlots is a semaphore that limits how many TLS handshakes use the CPU at once. A free slot goes to the most advanced
// handshake. Otherwise an overloaded gateway would start every handshake and complete none in time. The number of waiters is
// limited by the number of connections.
type cpuSlots struct {
	mu      sync.Mutex
	free    int
	waiting [fresh + 1]list.List // of chan struct{}, closed to hand over a slot; oldest first
}

// take waits for a CPU slot. If late is closed first, it returns false and holds no slot.
func (p *cpuSlots) take(at stage, late <-chan struct{}) bool {
	p.mu.Lock()
	if p.free > 0 {
		p.free--
		p.mu.Unlock()
		return true
	}
	queue, placed := &p.waiting[at], make(chan struct{})
	waiter := queue.PushBack(placed)
	p.mu.Unlock()
	select {
	case <-placed:
		return true
	case <-late:
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-placed:
		p.giveLocked()
	default:
		queue.Remove(waiter)
	}
	return false
}

func (p *cpuSlots) give() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.giveLocked()
}

func (p *cpuSlots) giveLocked() {
	for at := range p.waiting {
		queue := &p.waiting[at]
		if first := queue.Front(); first != nil {
			close(queue.Remove(first).(chan struct{}))
			return
		}
	}
	p.free++
}
