package process

import (
	"fmt"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// firstSocket is the descriptor of the first socket that systemd passes on, see sd_listen_fds(3).
const firstSocket = 3

// Socket returns the listening socket that systemd passed under a name (FileDescriptorName), or nil. Call it only once per name.
func Socket(name string) (net.Listener, error) { return socket(name, os.Getenv, firstSocket) }

func socket(name string, env func(string) string, first int) (net.Listener, error) {
	if env("LISTEN_PID") != strconv.Itoa(os.Getpid()) { // the variables were meant for another process
		return nil, nil
	}
	at := slices.Index(strings.Split(env("LISTEN_FDNAMES"), ":"), name)
	if count, err := strconv.Atoi(env("LISTEN_FDS")); err != nil || at < 0 || at >= count {
		return nil, nil
	}
	syscall.CloseOnExec(first + at)
	file := os.NewFile(uintptr(first+at), name)
	defer file.Close()
	ln, err := net.FileListener(file)
	if err != nil {
		return nil, fmt.Errorf("process: cannot use the systemd socket %s: %w", name, err)
	}
	return ln, nil
}
