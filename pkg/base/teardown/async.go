//go:build linux && (amd64 || arm64)

package teardown

import (
	"fmt"
	"math"
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// call is a system call: its number and three arguments.
type call [4]uintptr

// clone starts a process that makes the given system calls in order; the last must exit. It writes to no memory, so it needs no
// stack. The result is the PID, or a negative errno.
func clone(flags uintptr, calls *call) int

const (
	name = "teardown\x00"
	// linger delays freeing the memory, so that it does not take a CPU while the machine's other nodes elect leaders. It is
	// short, because mapped files stay open until then, and with them SQLite's locks.
	linger = 50 * time.Millisecond
)

func async() (stop func(), err error) {
	if err := unix.CloseRange(math.MaxUint32, math.MaxUint32, 0); err != nil { // check support here, because the helper cannot report errors
		return nil, fmt.Errorf("close_range: %w", err)
	}
	var pipe [2]int
	if err := unix.Pipe2(pipe[:], unix.O_CLOEXEC); err != nil {
		return nil, fmt.Errorf("pipe: %w", err)
	}
	defer unix.Close(pipe[0])
	end, wait := uintptr(pipe[0]), new(unix.NsecToTimespec(int64(linger)))
	calls := []call{
		{unix.SYS_CLOSE_RANGE, 0, end - 1}, // Go keeps 0 to 2 open, so end is above them
		{unix.SYS_CLOSE_RANGE, end + 1, math.MaxUint32},
		{unix.SYS_SETSID}, // escape signals sent to the process group
		{unix.SYS_PRCTL, unix.PR_SET_NAME, uintptr(unsafe.Pointer(unsafe.StringData(name)))},
		{unix.SYS_READ, end, 0, 1}, // the pipe is never written: this returns when the parent's files close
		{unix.SYS_NANOSLEEP, uintptr(unsafe.Pointer(wait))},
		{unix.SYS_EXIT},
	}
	pid, err := start(calls)
	if err != nil {
		unix.Close(pipe[1])
		return nil, err
	}
	return func() {
		unix.Close(pipe[1])
		unix.Kill(pid, unix.SIGKILL) // it may have been paused
		for {
			if _, err := unix.Wait4(pid, nil, 0, nil); err != unix.EINTR {
				break
			}
		}
		runtime.KeepAlive(calls) // the helper reads calls and wait; this closure keeps them on the heap, where they do not move
		runtime.KeepAlive(wait)
	}, nil
}

// start clones with all signals blocked. They stay blocked in the helper, which Go's handlers would mistake for a thread.
func start(calls []call) (pid int, err error) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	var all, before unix.Sigset_t
	all.Val[0] = math.MaxUint64
	if err := unix.PthreadSigmask(unix.SIG_SETMASK, &all, &before); err != nil {
		return 0, fmt.Errorf("sigprocmask: %w", err)
	}
	defer unix.PthreadSigmask(unix.SIG_SETMASK, &before, nil)
	if pid = clone(unix.CLONE_VM|uintptr(unix.SIGCHLD), &calls[0]); pid < 0 {
		return 0, fmt.Errorf("clone: %w", unix.Errno(-pid))
	}
	return pid, nil
}
