package process

import (
	"bytes"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"time"
)

// fakeProc returns a directory that stands for /proc, and also holds the files of the cgroups.
func fakeProc(t *testing.T, groups, mounts string, files map[string]string) string {
	dir := t.TempDir()
	write := func(name, text string) {
		name = filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("meminfo", "MemTotal:       25600000 kB\n")
	write("7/cgroup", groups)
	write("7/mountinfo", strings.ReplaceAll(mounts, "DIR", dir))
	for name, text := range files {
		write(name, text)
	}
	if err := os.Symlink("7", filepath.Join(dir, "self")); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestMemoryLimit(t *testing.T) {
	const (
		machine = 25_600_000 * 1024
		v2      = "30 20 0:26 / DIR/cg rw - cgroup2 cgroup2 rw\n"
		v1      = "31 20 0:27 /docker/a DIR/cpu rw - cgroup cgroup rw,cpu\n32 20 0:28 /docker/a DIR/cg rw - cgroup cgroup rw,memory\n"
	)
	type files map[string]string
	for name, c := range map[string]struct {
		groups, mounts string
		files          files
		available      int64
	}{
		"no cgroup":          {"", "", nil, machine},
		"unlimited":          {"0::/a\n", v2, files{"cg/a/memory.max": "max\n"}, machine},
		"container":          {"0::/\n", v2, files{"cg/memory.max": "500000000\n"}, 500e6},
		"above the machine":  {"0::/\n", v2, files{"cg/memory.max": "900000000000\n"}, machine},
		"limit of a slice":   {"0::/a/b\n", v2, files{"cg/a/b/memory.max": "9000000000\n", "cg/a/memory.max": "4000000000\n", "cg/c/memory.max": "1000\n"}, 4e9},
		"throttled earlier":  {"0::/a\n", v2, files{"cg/a/memory.max": "4000000000\n", "cg/a/memory.high": "3000000000\n"}, 3e9},
		"version 1":          {"4:memory:/docker/a\n1:cpu:/docker/a\n0::/\n", v1, files{"cg/memory.limit_in_bytes": "2000000000\n"}, 2e9},
		"version 1, no max":  {"4:memory:/docker/a\n", v1, files{"cg/memory.limit_in_bytes": "9223372036854771712\n"}, machine},
		"mount of another":   {"4:memory:/docker/b\n", v1, files{"cg/memory.limit_in_bytes": "2000000000\n"}, machine},
		"unreadable content": {"0::/\n", v2, files{"cg/memory.max": "-1 x"}, machine},
	} {
		dir := fakeProc(t, c.groups, c.mounts, c.files)
		if got, want := memoryLimit(dir), c.available*8/10; got != want {
			t.Errorf("%s: %d bytes, want %d", name, got, want)
		}
	}
	if got := memoryLimit(t.TempDir()); got != math.MaxInt64 {
		t.Errorf("unknown memory: %d bytes, want no limit", got)
	}
}

func TestMemoryWarningRepeatsRarely(t *testing.T) {
	var log bytes.Buffer
	w, began := &memoryWatch{log: slog.New(slog.NewTextHandler(&log, nil))}, time.Now()
	for i, c := range []struct {
		after       time.Duration
		used, limit uint64
		warnings    int
	}{{0, 700, 1000, 0}, {0, 1 << 40, math.MaxInt64, 0}, {0, 701, 1000, 1}, {time.Minute, 900, 1000, 1}, {warnEvery, 900, 1000, 2}} {
		w.check(began.Add(c.after), c.used, c.limit)
		if got := strings.Count(log.String(), "WARN"); got != c.warnings {
			t.Errorf("check %d: %d warnings, want %d", i, got, c.warnings)
		}
	}
}

// lineChannel passes on each line of a log.
type lineChannel chan string

func (c lineChannel) Write(p []byte) (int, error) {
	c <- string(p)
	return len(p), nil
}

func TestGrowingHeapIsReportedBeforeTheLimit(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(100 << 20))
	log := make(lineChannel, 1)
	WatchMemory(t.Context(), slog.New(slog.NewTextHandler(log, nil)))
	held := make([]byte, 75<<20)
	for tries := 0; len(log) == 0; tries++ {
		if tries == 10_000 {
			t.Fatal("no warning")
		}
		runtime.GC()
	}
	if line := <-log; !strings.Contains(line, "limit_mib=100") {
		t.Error(line)
	}
	runtime.KeepAlive(held)
}
