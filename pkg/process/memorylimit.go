package process

import (
	"context"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"runtime/metrics"
	"slices"
	"strconv"
	"strings"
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

// cgroupLimits returns the readable memory limits of the process's cgroups and their ancestors, for cgroup v1 and v2.
func cgroupLimits(fs procfs.FS) (limits []int64) {
	self, err := fs.Self()
	if err != nil {
		return nil
	}
	groups, _ := self.Cgroups()
	mounts, _ := self.MountInfo()
	for _, g := range groups {
		for _, m := range mounts {
			_, hasMemory := m.SuperOptions["memory"]
			v1 := m.FSType == "cgroup" && hasMemory && slices.Contains(g.Controllers, "memory")
			v2 := m.FSType == "cgroup2" && g.HierarchyID == 0
			below, err := filepath.Rel(m.Root, g.Path) // a container mounts only its own part of the tree
			applies := v1 || v2
			if applies && err == nil && filepath.IsLocal(below) {
				limits = append(limits, limitsUpward(m.MountPoint, below)...)
			}
		}
	}
	return limits
}

// limitsUpward reads the limits of a cgroup and of its ancestors up to the mount point. An unlimited one has "max" or a huge number.
func limitsUpward(mount, group string) (limits []int64) {
	for _, name := range []string{"memory.max", "memory.high", "memory.limit_in_bytes"} {
		text, _ := os.ReadFile(filepath.Join(mount, group, name))
		if limit, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64); err == nil && limit > 0 {
			limits = append(limits, limit)
		}
	}
	if group == "." {
		return limits
	}
	return append(limits, limitsUpward(mount, filepath.Dir(group))...)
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
