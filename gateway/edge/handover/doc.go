// Package handover implements the hot restart of a gateway: a new process takes over the listening sockets and client
// connections of the running one.
//
//	next, err := handover.Start(handover.Config{Begin: begin, Listeners: listeners}) // in the old process
//	ready, err := next.Ready(ctx)
//	err = next.Open()        // both accept from now on
//	err = next.Pass(clients) // once per batch
//	err = next.Done()        // or next.End() to shut down both processes
//	err = next.SendHistory(history)
//
//	before, err := handover.Inherited() // in the new process; nil = not a hot restart
//	err = before.Ready(ready)
//	clients, err := before.Next() // io.EOF = there are no more
//	history := before.History()
//
// # Ownership of clients
//
// A batch of clients belongs to the new process from the moment that it acknowledges the batch. Until then the batch belongs
// to the old process. If the new process fails, the old one kills it, checks once more for the acknowledgement, and only
// then takes the batch back. If the old process dies, the new one keeps what it has received. So two processes never read
// from the same connection.
//
// # The channel
//
// The processes are connected by a socket pair that the new one inherits. It has no name, so no other process can reach it
// and nothing is left behind after a crash. It stays open until the old process exits, and no further handover starts
// before that.
//
// The package knows nothing of sessions, links or limits; gateway/edge connects them. Only that package, and code that starts
// gateways, may import this one.
package handover
