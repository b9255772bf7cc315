package process

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
)

// Interrupted is the exit status of a process killed by SIGINT.
const Interrupted = 128 + int(syscall.SIGINT)

// Output is the standard output of a program whose only job is to print. Once the reader is gone,
// as with a pipe to head, a write exits the process as SIGPIPE would.
type Output struct{}

func (Output) Write(p []byte) (int, error) {
	n, err := os.Stdout.Write(p)
	if errors.Is(err, syscall.EPIPE) {
		os.Exit(128 + int(syscall.SIGPIPE))
	}
	return n, err
}

// Asked returns a channel that receives a value for each signal of a kind until ctx is done. Bursts are coalesced.
func Asked(ctx context.Context, kind os.Signal) <-chan struct{} {
	signals, asked := make(chan os.Signal, 1), make(chan struct{}, 1)
	signal.Notify(signals, kind)
	go func() {
		defer signal.Stop(signals)
		for {
			select {
			case <-ctx.Done():
				return
			case <-signals:
			}
			select {
			case asked <- struct{}{}:
			default:
			}
		}
	}()
	return asked
}

// Run runs f with a context that the first SIGINT or SIGTERM cancels. A second one exits the
// process immediately, with status 128 plus its number. SIGHUP only calls hangup, which may be nil.
// SIGPIPE is caught, so a write to a closed standard output or standard error fails instead of
// killing the process.
func Run(ctx context.Context, hangup func(), f func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	signals := make(chan os.Signal, 16)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE)
	done := make(chan struct{})
	listening := make(chan struct{})
	defer func() { signal.Stop(signals); close(done); <-listening }()
	go func() { // exits when f returns
		defer close(listening)
		asked := false
		for {
			select {
			case <-done:
				return
			case s := <-signals:
				switch s {
				case syscall.SIGPIPE: // the write returns EPIPE
				case syscall.SIGHUP:
					if hangup != nil {
						hangup()
					}
				default:
					if asked {
						os.Exit(128 + int(s.(syscall.Signal)))
					}
					asked = true
					cancel()
				}
			}
		}
	}()
	return f(ctx)
}
