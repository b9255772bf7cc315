// Package teardown lets the sockets of a killed or crashed process close at once.
//
//	defer teardown.Async(logger)()
//
// Linux frees the memory of a process before it closes its files, at about 0.1 ms a megabyte. For so long the peers of a dead node
// believe that it lives. But memory is freed by the last process that uses it. So Async starts a second one in the same address space, which
// holds no file, runs no Go and only waits for the first one's end. Lists of processes show it as "teardown", with the memory of the
// first; it costs none of its own.
//
// It is on by default only on Linux on amd64, see Options.
//
// Where both are killed at once, as by the kernel for want of memory, all may be as without it. Only programs that run a node import it.
package teardown
