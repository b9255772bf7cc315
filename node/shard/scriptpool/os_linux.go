package scriptpool

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

const (
	memoryInterval   = 200 * time.Millisecond
	samplesPerSearch = 10
)

// tether makes the kernel kill a worker's process group when the node dies, or when release is called.
//
// Pdeathsig would miss the worker's own children. Instead the node holds both ends of a pipe, each set to send SIGKILL
// to the group on an I/O event; see F_SETSIG in fcntl(2). Closing either end is such an event for the other.
func tether(group int) (release func(), err error) {
	// When the machine or container runs out of memory, a worker is cheaper to lose than the node. This is best effort.
	os.WriteFile(fmt.Sprintf("/proc/%d/oom_score_adj", group), []byte("1000"), 0)

	var ends [2]int
	if err := unix.Pipe2(ends[:], unix.O_CLOEXEC); err != nil {
		return func() {}, err
	}
	for _, end := range ends {
		for _, set := range [][2]int{{unix.F_SETOWN, -group}, {unix.F_SETSIG, int(unix.SIGKILL)}, {unix.F_SETFL, unix.O_ASYNC}} {
			_, failed := unix.FcntlInt(uintptr(end), set[0], set[1])
			err = errors.Join(err, failed)
		}
	}
	return func() { unix.Close(ends[0]); unix.Close(ends[1]) }, err
}

// memoryMeter measures process groups. Listing a host's processes is expensive, so it looks for new children only now and then.
type memoryMeter struct {
	samples  int
	children []int
}

// addResident adds the resident memory of each process, in bytes, to the entry of its process group, if there is one.
func (m *memoryMeter) addResident(groups map[int]int64) {
	if m.samples++; m.samples%samplesPerSearch == 0 {
		m.children = members(groups)
	}
	for _, pid := range slices.AppendSeq(slices.Clone(m.children), maps.Keys(groups)) {
		group, _ := unix.Getpgid(pid)
		if _, wanted := groups[group]; !wanted {
			continue
		}
		var size, pages int64
		text, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/statm") // the process may have exited
		fmt.Sscan(string(text), &size, &pages)
		groups[group] += pages * int64(os.Getpagesize())
	}
}

// members lists the processes of the groups, other than their leaders.
func members(groups map[int]int64) (pids []int) {
	proc, err := os.Open("/proc")
	if err != nil {
		return nil
	}
	defer proc.Close()
	names, _ := proc.Readdirnames(-1)
	for _, name := range names {
		pid, err := strconv.Atoi(name)
		if err != nil {
			continue
		}
		group, _ := unix.Getpgid(pid)
		if _, wanted := groups[group]; wanted && pid != group {
			pids = append(pids, pid)
		}
	}
	return pids
}
