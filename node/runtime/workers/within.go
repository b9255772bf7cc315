package workers

import (
	"context"
	"sync"
	"time"

	"teahouse/node/runtime/home"
	"teahouse/pkg/base/panics"
)

// Within runs a job in a pool and calls done exactly once, from any goroutine: with the job's result, or with an error if the pool
// refuses the job or the timeout passes first. The wait for a worker counts. It does not block.
func Within[T any](pool home.Pool, timeout time.Duration, job func(context.Context) (T, error), done func(T, error)) {
	var once sync.Once
	var none T
	finish := func(result T, err error) { once.Do(func() { done(result, err) }) }
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	stop := context.AfterFunc(ctx, func() { finish(none, ctx.Err()) })
	release := func() {
		stop()
		cancel()
	}
	err := pool.Submit(func() {
		defer release()
		result, err := none, ctx.Err()
		if err == nil {
			err = panics.Try(func() (err error) {
				result, err = job(ctx)
				return err
			})
		}
		finish(result, err)
	})
	if err != nil {
		release()
		finish(none, err)
	}
}
