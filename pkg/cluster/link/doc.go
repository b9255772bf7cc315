// Package link carries calls and pushes between a gateway and a node, or between two nodes. One connection multiplexes many
// sessions, with bounded queues and batched writes. It runs over pkg/cluster/peer, which authenticates the other end.
//
//	cfg := link.Config{Transport: transport}
//	conn, err := link.Dial(ctx, cfg, "127.0.0.1:7801", peer.Target{Name: "node-2"}, link.Handler{Push: onPush})
//	response, err := conn.Call(ctx, &linkpb.Request{Method: "queue.join", …})
//
// # Frames
//
// Frames are those of pkg/wire, with a linkpb.Frame as body, and arrive in the order in which they were sent. Senders encode
// into one pending buffer, and the writer sends it with as few system calls as it can, so batches form under load. The buffer
// is limited in frames and bytes. Beyond that the sender gets ErrFull, nothing is sent, and the refusal is counted. The
// accepting end stops reading requests while its buffer is half full, so answers alone cannot fill it. A busy link waits
// briefly before a small write; see Config.FlushWindow. On an idle link, a sender can write its frames itself; see Conn.Hold.
//
// # A broken link
//
// Each side sends a Ping every two PingEvery, and considers a peer dead after it has been silent for DeadAfter. A closed
// connection is noticed at once. However the link ended, all its open calls fail with ErrBroken: their outcome is unknown.
//
// Pool keeps links to a changing set of addresses, and Serve accepts links. Leaders collects the Announce frames, and Contacts
// records when peers were last heard from. The package does not retry calls. It declares the cluster methods (Methods) but
// does not implement them. Gateway and node packages may import it.
package link
