// Package impure breaks every promise of a pure package once.
package impure

import (
	"math/rand/v2"
	"sync/atomic"
	"time"
)

var (
	count int
	seen  map[int]time.Time
	Calls atomic.Int64
)

func Impure(out chan int) {
	count++
	seen[count] = time.Now()
	go func() { out <- rand.IntN(6) }()
	count := 0 // a local variable, so changing it is pure
	count++
	seen := rand.New(rand.NewPCG(1, 2))
	_ = seen
}
