package login

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"runtime"

	"github.com/alexedwards/argon2id"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Cost is the cost of one password hash, on one CPU. Zero fields mean 19 MiB and two passes, OWASP's first choice for argon2id.
// A password that was hashed at another cost is rehashed at its next login.
type Cost struct {
	MiB    int
	Passes int
}

// Limits of Cost. Below them a hash is quickly cracked; above them logins time out.
const (
	leastMiB, mostMiB = 7, 1024
	mostPasses        = 64
)

// Check validates the cost.
func (c Cost) Check() error {
	_, err := c.params()
	return err
}

func (c Cost) params() (argon2id.Params, error) {
	c.MiB, c.Passes = cmp.Or(c.MiB, 19), cmp.Or(c.Passes, 2)
	if c.MiB < leastMiB || c.MiB > mostMiB || c.Passes < 1 || c.Passes > mostPasses {
		return argon2id.Params{}, fmt.Errorf("login: invalid password hash cost of %d MiB and %d passes; --password-memory takes %d to %d, --password-passes 1 to %d", c.MiB, c.Passes, leastMiB, mostMiB, mostPasses)
	}
	return argon2id.Params{Memory: uint32(c.MiB) << 10, Iterations: uint32(c.Passes), Parallelism: 1, SaltLength: 16, KeyLength: 32}, nil
}

// hasher hashes and checks passwords, a few at a time, so that half of the CPUs are left for play.
type hasher struct {
	cost  argon2id.Params
	slots chan struct{}
	decoy string // a hash that matches no password, checked for unknown names
}

func newHasher(cost argon2id.Params) *hasher {
	noise := make([]byte, cost.SaltLength+cost.KeyLength)
	rand.Read(noise)
	text := base64.RawStdEncoding.EncodeToString
	return &hasher{
		cost: cost, slots: make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2)),
		decoy: fmt.Sprintf("$argon2id$v=19$m=%d,t=%d,p=%d$%s$%s", cost.Memory, cost.Iterations, cost.Parallelism,
			text(noise[:cost.SaltLength]), text(noise[cost.SaltLength:])),
	}
}

// turn waits for a slot; the caller gives it back by calling done.
func (h *hasher) turn(ctx context.Context) (done func(), err error) {
	select {
	case h.slots <- struct{}{}:
		return func() { <-h.slots }, nil
	case <-ctx.Done():
		return nil, game.Errorf(wirepb.Code_BUSY, "too many logins at once: try again in a few seconds")
	}
}

func (h *hasher) hash(ctx context.Context, password string) (string, error) {
	done, err := h.turn(ctx)
	if err != nil {
		return "", err
	}
	defer done()
	return argon2id.CreateHash(password, &h.cost)
}

// fits reports whether a password matches a hash. The hash "" matches nothing, but takes as long. old means that the hash was made at
// another cost.
func (h *hasher) fits(ctx context.Context, password, hash string) (ok, old bool, err error) {
	done, err := h.turn(ctx)
	if err != nil {
		return false, false, err
	}
	defer done()
	if hash == "" {
		_, _, err = argon2id.CheckHash(password, h.decoy)
		return false, false, err
	}
	ok, made, err := argon2id.CheckHash(password, hash)
	return ok, err == nil && *made != h.cost, err
}
