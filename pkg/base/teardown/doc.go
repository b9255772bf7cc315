// Package teardown lets the sockets of a killed or crashed process close at once.
//
//	defer teardown.Async(logger)()
//
// Linux frees a process's memory before it closes its files, at about 0.1 ms per megabyte. During that time, a dead node's
// peers believe that it is alive. But memory is freed by the last process that uses it, so Async starts a helper in the same
// address space. The helper runs no Go code, keeps none of the parent's files and only waits for the parent to exit. Process
// lists show it as "teardown", with the parent's memory; it uses none of its own.
//
// It is on by default only on Linux on amd64, see Options.
//
// If both are killed together, as by the OOM killer, the helper may have no effect. Only programs that run a node import it.
package teardown
