package cpu

import (
	"os"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
)

func TestParseStat(t *testing.T) {
	text := "42 (a (b) c) S 1 7 42 0 -1 4194304 100 0 0 0 150 50 0 0 20 0 9 0 100 1 2"
	if got, group, err := parseStat([]byte(text)); err != nil || got != 2*time.Second || group != 7 {
		t.Errorf("%v of group %d, %v", got, group, err)
	}
	for _, bad := range []string{"", "42 (x) S", strings.Replace(text, "150", "x", 1)} {
		if _, _, err := parseStat([]byte(bad)); err == nil {
			t.Errorf("%q is read", bad)
		}
	}
}

func TestProcess(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: it reads /proc")
	}
	for until := Self() + 50*time.Millisecond; Self() < until; {
	}
	if got, err := Process(os.Getpid()); err != nil || got < 30*time.Millisecond { // /proc has a resolution of 10 ms
		t.Errorf("%v, %v", got, err)
	}
	if got, err := Group(syscall.Getpgrp()); err != nil || got < 30*time.Millisecond {
		t.Errorf("the group: %v, %v", got, err)
	}
	if got, err := Group(1 << 30); err != nil || got != 0 {
		t.Errorf("a group of nobody: %v, %v", got, err)
	}
	if _, err := Process(1 << 30); err == nil {
		t.Error("a process that is not there has used time")
	}
}
