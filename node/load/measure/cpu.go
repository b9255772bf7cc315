package measure

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"time"

	"github.com/prometheus/procfs"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/process"
)

// limitEvery is how often the CPU quota is read again, because an orchestrator may resize a running container.
const limitEvery = 10 * time.Second

// ProcessCPU returns a Config.CPU for this process and its workers, whose process ids workers returns. Without /proc, as on macOS, it
// knows neither the workers' CPU time nor any wait. One goroutine at a time may call the result.
func ProcessCPU(workers func() []int) func() (used, waited time.Duration, cores float64) {
	var threads, children sum
	var limit float64
	var limitRead time.Time
	return func() (used, waited time.Duration, cores float64) {
		if time.Since(limitRead) >= limitEvery {
			limit, limitRead = process.CPULimit(), time.Now()
		}
		pids := workers()
		cores = min(limit, float64(runtime.GOMAXPROCS(0)+len(pids)))
		return link.ProcessCPU() + children.add(processTimes(pids)), threads.add(threadWaits("/proc/self/task")), cores
	}
}

// WorkerWaits returns an entry of Config.Waits for the processes whose ids workers returns. It counts their main threads. One
// goroutine at a time may call the result.
func WorkerWaits(workers func() []int) func() time.Duration {
	var all sum
	return func() time.Duration { return all.add(waits("/proc", workers())) }
}

// sum adds up the counters of threads or processes that come and go.
type sum struct {
	total time.Duration
	last  map[int]time.Duration // by id
}

func (s *sum) add(counters map[int]time.Duration) time.Duration {
	for id, value := range counters {
		s.total += max(0, value-s.last[id])
	}
	s.last = counters
	return s.total
}

// threadWaits returns the waits of the threads in a folder of /proc.
func threadWaits(tasks string) map[int]time.Duration {
	var ids []int
	entries, _ := os.ReadDir(tasks) // absent without /proc
	for _, entry := range entries {
		id, _ := strconv.Atoi(entry.Name())
		ids = append(ids, id)
	}
	return waits(tasks, ids)
}

// waits returns how long each thread has been runnable without running, which includes the throttling by a quota.
func waits(folder string, ids []int) map[int]time.Duration {
	all := make(map[int]time.Duration)
	for _, id := range ids {
		text, _ := os.ReadFile(filepath.Join(folder, strconv.Itoa(id), "schedstat")) // the thread may have ended
		var ran, waited time.Duration
		if _, err := fmt.Sscan(string(text), &ran, &waited); err == nil {
			all[id] = waited
		}
	}
	return all
}

// processTimes returns the CPU time of the processes that still run.
func processTimes(pids []int) map[int]time.Duration {
	times := make(map[int]time.Duration)
	for _, pid := range pids {
		p, err := procfs.NewProc(pid)
		if err != nil {
			continue
		}
		if stat, err := p.Stat(); err == nil {
			times[pid] = time.Duration(stat.CPUTime() * float64(time.Second))
		}
	}
	return times
}
