package process

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// How the garbage collector is set where the environment does not say. Live heaps are small
// here, so Go's default would collect many times a second; the limit, which is soft, keeps a
// large one from growing fivefold.
const (
	gcPercent   = 400
	memoryLimit = 1 << 30 // bytes
)

// SetMemory sets the garbage collector for a process that serves. GOGC and GOMEMLIMIT
// have precedence.
func SetMemory() { setMemory(os.LookupEnv) }

// SetGatewayMemory is SetMemory for a gateway. Its heap is mostly connections and it allocates little per message, so a large heap
// gets less room for garbage, see gatewayPercent.
func SetGatewayMemory() {
	SetMemory()
	if os.Getenv("GOGC") == "" {
		adjustAfterGC(struct{}{})
	}
}

// adjustAfterGC sets the percentage now and after every collection, for the life of the process.
func adjustAfterGC(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(gatewayPercent(live[0].Value.Uint64()))
	runtime.AddCleanup(new(*byte), adjustAfterGC, struct{}{})
}

// gatewayPercent allows garbage of 32 MiB or half the live heap, whichever is more, and never more than gcPercent does.
func gatewayPercent(live uint64) int {
	const room = 32 << 20
	return int(min(gcPercent, max(50, 100*room/max(live, 1))))
}

func setMemory(env func(string) (string, bool)) {
	if value, _ := env("GOGC"); value == "" {
		debug.SetGCPercent(gcPercent)
	}
	if value, _ := env("GOMEMLIMIT"); value == "" {
		debug.SetMemoryLimit(memoryLimit)
	}
}
