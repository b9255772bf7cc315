// Package httpapi is what a gateway says to those who speak HTTP: the browser client, the methods of the protocol that
// have an (http) option, as JSON, and the way into a WebSocket.
//
//	api, err := httpapi.New(httpapi.Config{Upstream: up, Logins: hub, Verifier: verifier, Page: web.Handler()})
//	go api.Run(ctx)
//	api.Serve(conn, visit) // for each connection that begins like HTTP
//
// A method is called as from a socket, with the player of a token and without an epoch: it belongs to no session, ends
// none, and cannot act where a session has to. Pages have their session's token in a cookie that no script can read;
// other programs may show it, or an access token, as a bearer. No token is in a URL or a log.
//
// # Bounds
//
// A connection counts as any other of its address (gateway/front), and takes connRoom of the memory for what is unfinished;
// without room it gets 503. An address has Limits.Requests (else 429). Everything is counted in Stats.
//
// Headers may have 32 KiB, and a body 4 KiB, or 16 KiB for an OIDC login. An uploaded hand or a custom RPC may be larger (maxFile,
// maxApp) if a player sends it and fewer than 64 are in progress. Headers and body must arrive within a few seconds. Objects and
// clips are streamed, and nodes limit them. A body may be chunked. The connection then closes after the response, so that no
// proxy can disagree about where the next request starts.
//
// It knows neither TLS nor frames, and does not listen. Only gateway/edge may import it.
package httpapi
