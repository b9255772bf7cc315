// Package upstream is the gateway's side of the links to all nodes. It keeps a link to each node that the registry lists,
// merges their announcements into the routing snapshot, and sends every call to the node that currently executes it.
//
//	up, err := upstream.New(upstream.Config{Link: …, Registry: reg}, sink)
//	go up.Run(ctx)
//	up.Call(&linkpb.Request{Method: "table.move", Table: id, …}, wirepb.Scope_TABLE, func(r *linkpb.Response) { … })
//
// A call whose node is unknown is parked, within limits on count and time, and is sent when that node announces itself. A call in flight is
// parked again if its link breaks (except a custom RPC, which fails) or the answer is NOT_LEADER, and is resent as soon as a new leader
// announces itself. Resending is safe because a repeated move or queue command is applied only once. Only the answer to the newest attempt
// counts, so a login that was sent twice ends with the higher epoch. The calls of one group are resent in order of arrival.
//
// A call costs no goroutine and no timer. The answers to queue lists and room lists are cached and shared. The package holds no
// sessions: pushes and routing changes go to the Sink. Only packages of the gateway and simulations may import it.
package upstream
