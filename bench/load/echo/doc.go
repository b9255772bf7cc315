// Package echo measures round-trip latency and its CPU cost: through a gateway to a node that
// answers bench.echo, or through any TCP proxy to this package's echo server.
//
//	crowd, err := echo.Open(ctx, echo.Config{Addr: "127.0.0.1:7700", Connections: 1000, Payload: 64})
//	result, err := crowd.Run(ctx, echo.Load{Duration: 10 * time.Second})
//
// Each connection has one message in flight. One goroutine serves them all, so that the load generator costs less than the
// system under test. It needs Linux. Only bench imports it.
package echo
