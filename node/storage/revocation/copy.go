package revocation

import (
	"sync"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
)

// currentFor is how long after its last update a Copy counts as up to date.
const currentFor = 5 * time.Second

// Copy is a node's copy of the revocations in the coordinator's memory. It is safe for concurrent use. The zero value is empty.
type Copy struct {
	mu      sync.Mutex
	list    token.Revocations
	began   time.Time // origin of the list's clock
	updated time.Time // when the last complete update came; zero = never
}

// decode converts a revocation that the coordinator has just listed. now is the receiver's clock in milliseconds.
func decode(m *linkpb.Revocation, now uint64) token.Revocation {
	return token.Revocation{
		Number: m.Number, Player: m.Player, Family: m.Family, All: m.All, Until: now + m.LastsMs,
		Ban: token.Ban{EndsUnixMs: m.GetBanEndsUnixMs(), Restorable: m.GetRestorable(), Lift: m.GetLift()},
	}
}

// Update adds the coordinator's list of the revocations after Last.
func (c *Copy) Update(m *linkpb.RevokedReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.list.Forget(m.GetForgotten())
	now := c.nowLocked()
	for _, r := range m.GetRevocations() {
		c.list.Follow(decode(r, now))
	}
	if !m.GetMore() {
		c.updated = time.Now()
	}
}

func (c *Copy) nowLocked() uint64 {
	if c.began.IsZero() {
		c.began = time.Now()
	}
	return uint64(time.Since(c.began).Milliseconds())
}

// Expire drops the revocations whose tokens have all expired.
func (c *Copy) Expire() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.list.Expire(c.nowLocked())
}

// Last returns the number of the newest revocation.
func (c *Copy) Last() uint64 { return c.look(0, 0).last }

// Filled reports whether the copy has been up to date at least once.
func (c *Copy) Filled() bool { return c.look(0, 0).filled }

// Reason returns the text for refusing a token of the family; "" = the copy has no revocation for it.
func (c *Copy) Reason(player, family uint64) string { return c.look(player, family).reason }

// memory is what a Copy says about one login at one moment.
type memory struct {
	reason          string // "" = none of its revocations covers the login
	last, forgotten uint64
	held            int
	filled, current bool
}

func (c *Copy) look(player, family uint64) memory {
	c.mu.Lock()
	defer c.mu.Unlock()
	return memory{
		reason: c.list.Reason(player, family), last: c.list.Last(), forgotten: c.list.Forgotten(), held: c.list.Len(),
		filled: !c.updated.IsZero(), current: time.Since(c.updated) < currentFor,
	}
}

// count returns the number of all revocations, and of those with a number above after.
func (c *Copy) count(after uint64) (all, later int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.list.Len(), len(c.list.After(after, c.list.Len()))
}
