package embedded

import "sync"

// crowd limits the use of a resource, per process and in total.
type crowd struct {
	max, maxOwned int

	mu      sync.Mutex
	all     int            // guarded by mu
	owned   map[string]int // guarded by mu; units in use by each process, without zero entries
	refused uint64         // guarded by mu
}

func newCrowd(max, maxOwned int) crowd {
	return crowd{max: max, maxOwned: maxOwned, owned: make(map[string]int)}
}

// enter takes one unit for owner, or returns false at a limit. After a success the caller must call leave once.
func (c *crowd) enter(owner string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.all >= c.max || c.owned[owner] >= c.maxOwned {
		c.refused++
		return false
	}
	c.all++
	c.owned[owner]++
	return true
}

func (c *crowd) leave(owner string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.all--
	if c.owned[owner]--; c.owned[owner] == 0 {
		delete(c.owned, owner)
	}
}

func (c *crowd) count() (present int, refused uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.all, c.refused
}
