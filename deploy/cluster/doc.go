// Package cluster runs a Teahouse cluster of real processes on this machine. The registry,
// nodes and gateways are children of one supervisor, which starts its own executable for
// each of them.
//
//	sup, err := cluster.New(cluster.Config{Nodes: 3, Executable: exe, …})
//	err = sup.Run(ctx) // until ctx ends; then all children have exited
//	c, err := cluster.Open(stateFile)   // from another process
//	err = c.Kill(ctx, "node-2", syscall.SIGKILL)
//	names, err := c.Add(ctx, 1, "") // one more node; Drain empties a node, which then exits
//
// Children exit when the supervisor's pipe to them closes, however the supervisor exits. All listeners are
// on 127.0.0.1 unless configured otherwise. The package is for development, benchmarks and tests: a
// cluster runs on one machine only. A game's main package imports it for Main. Within this module, only deploy,
// bench and tests may import it.
//
// The package never acts on a state that a signal is about to change. A start or wipe waits up to 25 s for a process that is
// exiting.
package cluster
