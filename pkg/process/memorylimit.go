package process

import (
	"context"
	"log/slog"
	"math"
	"runtime"
	"runtime/metrics"
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/procfs"
)

const (
	// limitPercent is Go's share of the available memory. The rest is for socket buffers, the page cache and game workers.
	limitPercent = 80
	// warnPercent is the memory use, in percent of the limit, that triggers a warning. Above it the collector runs noticeably more often.
	warnPercent = 70
	warnEvery   = 10 * time.Minute
)

// memoryLimit returns the soft limit in bytes for the process that proc describes: a share of the machine's memory, or of the lowest
// limit of its cgroups. Without either, as on macOS, there is no limit.
func memoryLimit(proc string) int64 {
	fs, err := procfs.NewFS(proc)
	if err != nil {
		return math.MaxInt64
	}
	limits := cgroupLimits(fs)
	if info, err := fs.Meminfo(); err == nil && info.MemTotalBytes != nil {
		limits = append(limits, int64(*info.MemTotalBytes))
	}
	if len(limits) == 0 {
		return math.MaxInt64
	}
	return slices.Min(limits) / 100 * limitPercent
}

// cgroupLimits returns the readable memory limits of the process's cgroups. An unlimited one has "max" or a huge number.
func cgroupLimits(fs procfs.FS) (limits []int64) {
	for _, dir := range cgroupDirs(fs, "memory") {
		for _, name := range []string{"memory.max", "memory.high", "memory.limit_in_bytes"} {
			if limit, err := strconv.ParseInt(readSetting(dir, name), 10, 64); err == nil && limit > 0 {
				limits = append(limits, limit)
			}
		}
	}
	return limits
}

// WatchMemory logs a warning when the memory in use nears the soft limit, whether that is SetMemory's or GOMEMLIMIT.
// It checks after every garbage collection until ctx ends.
func WatchMemory(ctx context.Context, log *slog.Logger) {
	w := &memoryWatch{log: log}
	var afterGC func(struct{})
	afterGC = func(struct{}) {
		if ctx.Err() != nil {
			return
		}
		now := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"}, {Name: "/gc/gomemlimit:bytes"}}
		metrics.Read(now)
		w.check(time.Now(), now[0].Value.Uint64()+now[1].Value.Uint64(), now[2].Value.Uint64())
		runtime.AddCleanup(new(*byte), afterGC, struct{}{})
	}
	afterGC(struct{}{})
}

type memoryWatch struct {
	log    *slog.Logger
	warned time.Time
}

func (w *memoryWatch) check(now time.Time, used, limit uint64) {
	if used <= limit/100*warnPercent || now.Sub(w.warned) < warnEvery {
		return
	}
	w.warned = now
	w.log.Warn("memory in use is close to the Go memory limit, where garbage collection takes most of the CPU; add memory or raise GOMEMLIMIT",
		"used_mib", used>>20, "limit_mib", limit>>20)
}
