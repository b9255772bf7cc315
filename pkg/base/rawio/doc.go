// Package rawio makes non-blocking system calls without notifying Go's scheduler. An ordinary call wakes the scheduler's
// monitor thread, which then polls until the process is idle again. That costs 10 to 20% of the CPU time of a process that
// wakes up for each small message.
//
//	conn = rawio.Conn(conn) // reads and writes as before; it waits in Go's poller
//
// It is not for regular files, which block. On systems other than Linux, Conn and Pipe change nothing. Under the race detector the calls
// are ordinary ones, which the detector knows to order memory. Only pkg/cluster/peer, pkg/cluster/link, gateway/conn/engine, node/shard/scriptpool and
// bench/load/swarm import it.
package rawio
