//go:build !unix

package process

func terminalWidth() int { return 0 }

func hasTerminal() bool { return false }
