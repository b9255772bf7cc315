// Package handover lets a new process of a gateway take the place of the one that runs, with its listening sockets and its clients'
// connections.
//
//	next, err := handover.Start(handover.Config{Begin: begin, Listeners: listeners}) // in the old process
//	ready, err := next.Ready(ctx)
//	err = next.Open()        // both accept from now on
//	err = next.Pass(clients) // again and again
//	err = next.Done()        // or next.End(): the gateway ends, whichever process it is
//	err = next.SendHistory(history)
//
//	before, err := handover.Inherited() // in the new one; nil = it takes nobody's place
//	err = before.Ready(ready)
//	err = before.Opened()
//	clients, err := before.Next()       // io.EOF = there are no more
//	history := before.History()
//
// # Who has a client
//
// A group is the new process's from the moment at which it says that it has it. Until then it is the old one's, which takes it back if the new one fails, after it has ended
// it and has looked once more for that word. If the old one dies in between, the new one keeps what it has. So at no moment do two processes read from one connection.
//
// # The channel
//
// Both are connected by a pair of sockets that the new process inherits. It has no name, so nobody else can reach it, and nothing is left of it when a
// process dies. It stands until the old process has ended: as long as it does, there is no next hand-over.
//
// The package knows no sessions, links or limits: gateway/edge brings these together. Only it, and what starts gateways, may import this one.
package handover
