package chaos

import (
	"context"
	"time"

	"teahouse/bench/load/swarm"
)

// crowd runs the extra players of an overload step and measures their effect on the main swarm. They are not audited.
type crowd struct {
	cfg    swarm.Config
	vanish func() // stops the crowd; nil = not running

	usual float64   // the main swarm's moves per second before the overload
	left  time.Time // when the crowd left; zero = not yet
	since []count   // samples of the main swarm's move count since the crowd left
}

type count struct {
	at    time.Time
	moves int
}

func (c *crowd) come(ctx context.Context, usual float64) error {
	if c.vanish != nil {
		return nil
	}
	s, err := swarm.New(c.cfg)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	gone := make(chan struct{})
	go func() {
		defer close(gone)
		s.Run(ctx) // returns on cancellation, or if too many players were rejected
	}()
	c.vanish, c.usual, c.left, c.since = func() { cancel(); <-gone }, usual, time.Time{}, nil
	return nil
}

func (c *crowd) leave() {
	if c.vanish != nil {
		c.left = time.Now()
		c.vanish()
		c.vanish = nil
	}
}

// note records a sample of the main swarm's total move count.
func (c *crowd) note(at time.Time, moves int) {
	if !c.left.IsZero() {
		c.since = append(c.since, count{at, moves})
	}
}

// steady is the number of samples over which the rate must have recovered: delayed players all move at once, causing a spike.
const steady = 3

// recovery returns how long after the crowd left the main swarm regained 90 % of its move rate. If it never did, the result is
// the time observed; without a crowd, it is 0.
func (c *crowd) recovery() (took time.Duration) {
	for i, from := range c.since {
		if took = from.at.Sub(c.left); i+steady < len(c.since) {
			if to := c.since[i+steady]; float64(to.moves-from.moves) >= 0.9*c.usual*to.at.Sub(from.at).Seconds() {
				break
			}
		}
	}
	return took
}
