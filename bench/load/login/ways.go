package login

import (
	"context"
	"crypto/rand"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

type way struct {
	name string
	step func(*worker, context.Context) error
}

// ways lists the measured operations. Order matters: each uses the token or account from an earlier one.
func ways() []way {
	return []way{
		{"guests", (*worker).guest}, {"resumes", (*worker).resume}, {"binding reads", (*worker).binding},
		{"registrations", (*worker).register}, {"log-ins", (*worker).login},
	}
}

// worker logs in repeatedly, with one connection at a time.
type worker struct {
	addr           string
	client         *client.Client
	name, password string
}

func (w *worker) guest(ctx context.Context) error { return w.enter(ctx, client.Config{}) }

func (w *worker) resume(ctx context.Context) error {
	return w.again(ctx, client.Config{Token: w.client.Token()})
}

func (w *worker) binding(ctx context.Context) error {
	return w.client.Repeat(ctx, "queue.binding", 0, new(wirepb.BindingRequest), nil)
}

func (w *worker) register(ctx context.Context) error {
	w.name, w.password = "p-"+rand.Text()[:12], rand.Text()
	return w.enter(ctx, client.Config{Name: w.name, Password: w.password, Register: true})
}

func (w *worker) login(ctx context.Context) error {
	return w.again(ctx, client.Config{Name: w.name, Password: w.password})
}

// again is like enter, but checks that the player id is unchanged.
func (w *worker) again(ctx context.Context, cfg client.Config) error {
	was := w.client.Player()
	if err := w.enter(ctx, cfg); err != nil {
		return err
	}
	if is := w.client.Player(); is != was {
		return fmt.Errorf("player %d has come back as %d", was, is)
	}
	return nil
}

func (w *worker) enter(ctx context.Context, cfg client.Config) (err error) {
	w.close()
	cfg.Addr, cfg.Program = w.addr, "teahouse-bench"
	w.client, err = client.Dial(ctx, cfg)
	return err
}

func (w *worker) close() {
	if w.client != nil {
		w.client.Close()
	}
}

// calm is the baseline without load.
func (c Config) calm(ctx context.Context, _ *times) error {
	retry.Sleep(ctx, c.Duration)
	return ctx.Err()
}

// repeat has each worker run step in a loop for c.Duration, at least once.
func (c Config) repeat(workers []worker, step func(*worker, context.Context) error) load {
	return func(ctx context.Context, took *times) error {
		end := time.Now().Add(c.Duration)
		ctx, cancel := context.WithDeadline(ctx, end.Add(patience))
		defer cancel()
		all, ctx := errgroup.WithContext(ctx)
		for i := range workers {
			all.Go(func() error {
				for more := true; more; more = time.Now().Before(end) {
					began := time.Now()
					if err := step(&workers[i], ctx); err != nil {
						return err
					}
					took.record(time.Since(began))
				}
				return nil
			})
		}
		return all.Wait()
	}
}
