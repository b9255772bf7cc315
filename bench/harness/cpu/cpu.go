// Package cpu reads the CPU time and memory use of local processes.
//
//	before, err := cpu.Process(pid)
//	all, err := cpu.Group(pgid)
//
// It needs Linux's /proc. Only bench imports it.
package cpu

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"
)

// userHZ is the number of clock ticks per second in /proc/PID/stat, the same on every Linux.
const userHZ = 100

// Process returns the user and system CPU time of a process.
func Process(pid int) (time.Duration, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, err
	}
	used, _, err := parseStat(text)
	return used, err
}

// Members returns the running processes of a process group.
func Members(id int) (pids []int, err error) {
	_, err = group(id, func(file string) {
		pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file))) // the glob matches only process directories
		pids = append(pids, pid)
	})
	return pids, err
}

// Group returns the total CPU time of the running processes of a process group.
func Group(id int) (sum time.Duration, err error) { return group(id, func(string) {}) }

func group(id int, member func(file string)) (sum time.Duration, err error) {
	all, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		return 0, err
	}
	for _, file := range all {
		text, err := os.ReadFile(file)
		if err != nil {
			continue // the process has exited
		}
		used, group, err := parseStat(text)
		if err != nil {
			return 0, err
		}
		if group == id {
			sum += used
			member(file)
		}
	}
	return sum, nil
}

// parseStat reads the process group, utime and stime: fields 5, 14 and 15. Field 2 is the command name
// in parentheses, which may contain any character.
func parseStat(text []byte) (used time.Duration, group int, err error) {
	fields := bytes.Fields(text[bytes.LastIndexByte(text, ')')+1:])
	if len(fields) < 13 {
		return 0, 0, fmt.Errorf("%d fields in /proc/PID/stat", len(fields))
	}
	var numbers [3]int
	for i, field := range []int{2, 11, 12} {
		if numbers[i], err = strconv.Atoi(string(fields[field])); err != nil {
			return 0, 0, err
		}
	}
	return time.Duration(numbers[1]+numbers[2]) * time.Second / userHZ, numbers[0], nil
}

// Memory returns the resident set size of a process, in bytes.
func Memory(pid int) (uint64, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid))
	if err != nil {
		return 0, err
	}
	var size, pages uint64
	if _, err := fmt.Sscan(string(text), &size, &pages); err != nil {
		return 0, err
	}
	return pages * uint64(os.Getpagesize()), nil
}

// Moved returns the bytes that a process has read and written, on files and sockets.
func Moved(pid int) (uint64, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/io", pid))
	if err != nil {
		return 0, err
	}
	var read, written uint64
	if _, err := fmt.Sscanf(string(text), "rchar: %d\nwchar: %d\n", &read, &written); err != nil {
		return 0, err
	}
	return read + written, nil
}

// Stopped reports whether a process is stopped, as by SIGSTOP.
func Stopped(pid int) bool {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return false
	}
	fields := bytes.Fields(text[bytes.LastIndexByte(text, ')')+1:])
	return len(fields) > 0 && string(fields[0]) == "T"
}

// Self returns the user and system CPU time of this process.
func Self() time.Duration {
	var u syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
