//go:build !linux

package cluster

// Other systems cannot report a dead child process without waiting for it: a process that was killed from
// outside counts as running for a moment longer.

func awaitDeath(int) {}

func dead(int) bool { return false }

func awaitPaused(int) {}

func isRunning(int) bool { return true }
