// Package status serves a process's status as JSON at GET /status:
//
//	page, err := status.Open(ctx, status.Config{Listen: "127.0.0.1:0"})
//	err = page.Serve(ctx, status.Source{Status: func() any { return mine{Process: status.Now()} }})
//
// Other processes read it with a Client:
//
//	err := status.Client{}.Read(ctx, page.Addr(), &mine)
//
// GET /metrics exports the same data to Prometheus; see package metrics. GET /livez reports that the process responds, and
// GET /readyz whether it is ready; such probes need no token. Other routes do. An endpoint without a token is limited to
// loopback, and adds only /status and /metrics. GET requests change nothing. POST /gc collects garbage and then answers like
// /status, so that the memory figures show live data.
//
// The package is independent of roles; the caller supplies the status. Packages that assemble a process or read a status may
// import it.
package status

import (
	"fmt"
	"os"
	"runtime"
	"syscall"
	"time"

	"teahouse/pkg/process"
)

// Process holds the runtime figures that every process reports.
type Process struct {
	Goroutines int    `json:"goroutines"`
	HeapBytes  uint64 `json:"heap_bytes"`  // allocated objects, garbage included
	StackBytes uint64 `json:"stack_bytes"` // memory in goroutine stacks
	RSSBytes   uint64 `json:"rss_bytes"`   // resident memory; 0 if the OS does not report it
	CPUMS      int64  `json:"cpu_ms"`      // user and system time since the start
	Mallocs    uint64 `json:"mallocs"`     // objects allocated since the start
	AllocBytes uint64 `json:"alloc_bytes"` // bytes allocated since the start

	Cores float64 `json:"cores"` // that it may use
}

// Now samples this process.
func Now() Process {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	var u syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &u) // on failure, the times stay 0
	return Process{
		Goroutines: runtime.NumGoroutine(), HeapBytes: m.HeapAlloc, StackBytes: m.StackInuse, RSSBytes: resident(), Mallocs: m.Mallocs, AllocBytes: m.TotalAlloc,
		CPUMS: time.Duration(u.Utime.Nano() + u.Stime.Nano()).Milliseconds(),
		Cores: min(process.CPULimit(), float64(runtime.GOMAXPROCS(0))),
	}
}

// resident returns the resident memory in bytes, from the page count in /proc/self/statm. Only Linux has that file.
func resident() uint64 {
	text, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return 0
	}
	var size, pages uint64
	fmt.Sscan(string(text), &size, &pages) // on failure, pages stays 0
	return pages * uint64(os.Getpagesize())
}
