// Package netlab emulates a network for real processes on one machine. Its links can be slow, lossy, one-way or dead.
//
//	lab, err := netlab.New(1)                       // after Enter
//	node, err := lab.Host("node-1")                 // a network namespace with its own address
//	err = node.Start(exec.Command("teahouse-node")) // it can reach only the lab
//	lab.Set("node-1", "gateway-1", netlab.Line{Delay: 50 * time.Millisecond, Loss: 0.1}) // one direction only
//
// Every packet between two hosts passes through this process, which applies seeded faults and counts them, so the kernel's
// network emulation is not needed. It carries IPv4 and adds a few microseconds per packet: it is for fault tests, not for
// throughput. It needs Linux and permission to create namespaces and TUN devices. Only bench and tests use it.
package netlab
