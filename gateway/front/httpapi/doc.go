// Package httpapi is the gateway's HTTP server. It serves the web client, the protocol's methods that have an (http) option
// as a JSON API, and the upgrade to WebSocket.
//
//	api, err := httpapi.New(httpapi.Config{Upstream: up, Logins: hub, Verifier: verifier, Socket: serve, Page: web.Handler()})
//	go api.Run(ctx)
//	api.Serve(conn, visit) // for each connection that is detected as HTTP
//
// A method is called as it would be from a socket, with the player of the request's token but without an epoch. So the call
// belongs to no session, supersedes none, and cannot do what requires one. Browsers keep the session token in an HttpOnly
// cookie. Other programs may send it, or an access token, as a bearer token. Tokens never appear in a URL or a log.
//
// # Limits
//
// A connection counts toward its address's limits like any other (gateway/front). It reserves connRoom of the memory for
// incomplete messages, and gets 503 if that is not available. An address that exceeds Limits.Requests gets 429. Both cases
// are counted in Stats.
//
// Headers may have 32 KiB, and a body 4 KiB, or 16 KiB for an OIDC login. An uploaded hand or a custom RPC may be larger (maxFile,
// maxApp) if a player sends it and fewer than 64 are in progress. Headers and body must arrive within a few seconds. Objects and
// clips are streamed, and nodes limit them. A body may be chunked. The connection then closes after the response, so that no
// proxy can disagree about where the next request starts.
//
// The package handles neither TLS nor frames, and does not listen. Only gateway/edge may import it.
package httpapi
