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
