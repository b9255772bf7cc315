// Package front is the gateway's listener and admission control. It accepts connections, refuses those over a limit before
// any session state is allocated, reserves file descriptors for the gateway's own needs, and detects each client's protocol.
//
//	room, err := front.Descriptors(cfg.MaxConns) // how many clients may come
//	door, err := front.New(front.Config{Listener: ln, MaxConns: room.Clients, Serve: serve, HTTP: web})
//	door.Run(ctx)
//
// The first bytes of a connection select its handler, which can still read them. A client with an unsupported protocol gets
// an error in that protocol where possible.
//
// Package limit sets the limits of an address. Up to 256 refused connections at a time get a response (refusing.go), and each
// reason has a counter. Health checks are answered on that path too (health.go), so they succeed when clients hold every slot.
//
// It knows nothing of sessions. Only gateway/edge may import it.
//
// # TLS
//
// Handshakes use at most half of the cores and hold no worker while they wait for the client. Under overload, started handshakes
// finish first, and one that has waited 2/5 of --hello-timeout is shed before any work is done. Tokens are likewise verified and
// signed by a bounded set of workers.
//
// Handshake buffers count as incomplete-frame memory, and records without data are limited (records.go). Closing a
// connection never waits for the client to read, since the closer may hold locks.
//
// ACME certificates (gateway/front/certs, with certmagic) are ordered only once the listener accepts clients, because the CA validates
// on the same port.
package front
