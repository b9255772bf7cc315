//go:build unix

package process

import "golang.org/x/sys/unix"

// terminalWidth returns the terminal's columns, or 0 without a terminal. It also tries standard error, which is still the terminal
// when standard output is piped to a pager.
func terminalWidth() int {
	for _, fd := range []int{unix.Stdout, unix.Stderr} {
		if size, err := unix.IoctlGetWinsize(fd, unix.TIOCGWINSZ); err == nil {
			return int(size.Col)
		}
	}
	return 0
}

// hasTerminal reports whether the process has a controlling terminal.
func hasTerminal() bool {
	fd, err := unix.Open("/dev/tty", unix.O_RDONLY|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return false
	}
	unix.Close(fd)
	return true
}
