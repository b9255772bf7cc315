package process

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"

	"github.com/prometheus/procfs"
)

// Defaults of the garbage collector. Most live heaps are small, so Go's own default would collect many times a second.
const (
	gcPercent = 400
	// smallHeap is the size in bytes up to which a heap may grow to more than twice its live objects. It keeps processes that
	// share a machine from filling it with garbage.
	smallHeap = 1 << 30
)

// SetMemory tunes the garbage collector for a server, and derives its soft memory limit from the cgroup or the machine.
// GOGC and GOMEMLIMIT have precedence.
func SetMemory() { adaptMemory(nodePercent) }

// SetGatewayMemory is SetMemory for a gateway. Its heap is mostly connections and it allocates little per message, so a large heap
// gets less room for garbage, see gatewayPercent.
func SetGatewayMemory() { adaptMemory(func(live, _ uint64) int { return gatewayPercent(live) }) }

// gcPolicy returns the GOGC percentage, given the bytes of live heap and the bytes that the collector must scan for pointers.
type gcPolicy func(live, scannable uint64) int

func adaptMemory(policy gcPolicy) {
	setMemory(os.LookupEnv)
	if os.Getenv("GOGC") == "" {
		adjustAfterGC(policy)
	}
}

// adjustAfterGC sets the percentage now and after every collection, for the life of the process.
func adjustAfterGC(policy gcPolicy) {
	now := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/total:bytes"}, {Name: "/gc/gogc:percent"}}
	metrics.Read(now)
	if percent := policy(now[0].Value.Uint64(), now[1].Value.Uint64()); uint64(percent) != now[2].Value.Uint64() {
		debug.SetGCPercent(percent)
	}
	runtime.AddCleanup(new(*byte), adjustAfterGC, policy)
}

// nodePercent allows garbage in proportion to the cost of a collection. Game states, views and log buffers hold no pointers,
// so a heap that consists of them is cheap to collect and gets less room.
func nodePercent(live, scannable uint64) int {
	room := min(max(64<<20, 8*scannable), smallHeap-min(live, smallHeap))
	return int(min(gcPercent, max(100, 100*room/max(live, 1))))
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
		debug.SetMemoryLimit(memoryLimit(procfs.DefaultMountPoint))
	}
}
