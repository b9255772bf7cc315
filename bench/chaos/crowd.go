package chaos

import (
	"context"
	"time"

	"teahouse/bench/swarm"
)

// crowd is the players of an overload, and what they do to the others. Nobody audits what they are told.
type crowd struct {
	cfg    swarm.Config
	vanish func() // nil = they are not there

	usual float64   // moves a second of the others, before
	left  time.Time // zero = they have not
	since []count   // of the others' moves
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
		s.Run(ctx) // it ends by ctx, or because too many were refused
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

// note takes how many moves the others have made in all.
func (c *crowd) note(at time.Time, moves int) {
	if !c.left.IsZero() {
		c.since = append(c.since, count{at, moves})
	}
}

// steady is for how many counts the moves must be back: players who have been held up all move at once.
const steady = 3

// recovery is how long after the crowd had left the others were back at 90 %, or for how long they were seen not to be; 0 = there was no crowd.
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
