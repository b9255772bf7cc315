//go:build !linux

package scriptpool

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

const memoryInterval = time.Second

// tether kills a worker's process group when the node dies, or when release is called. A shell in the group waits for
// the node's end of a pipe to close.
func tether(group int) (release func(), err error) {
	guard := exec.Command("/bin/sh", "-c", "read line; kill -KILL 0")
	guard.Env, guard.SysProcAttr = []string{}, &syscall.SysProcAttr{Setpgid: true, Pgid: group}
	pipe, err := guard.StdinPipe()
	if err == nil {
		err = guard.Start()
	}
	if err != nil {
		return func() {}, err
	}
	return func() { pipe.Close(); guard.Wait() }, nil
}

// memoryMeter measures process groups.
type memoryMeter struct{}

// addResident adds the resident memory of each process, in bytes, to the entry of its process group, if there is one.
func (memoryMeter) addResident(groups map[int]int64) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	list, _ := exec.CommandContext(ctx, "ps", "-A", "-o", "pgid=", "-o", "rss=").Output()
	for line := range strings.Lines(string(list)) {
		var group int
		var kib int64
		fmt.Sscan(line, &group, &kib)
		if _, wanted := groups[group]; wanted {
			groups[group] += kib << 10
		}
	}
}
