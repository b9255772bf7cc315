// Package versus compares the gateway with other proxies. It sends the same messages through each in turn,
// and measures the CPU time of the whole system.
//
//	r, err := versus.New(versus.Config{Loads: loads, Pairs: 5, Duration: 2 * time.Second})
//	result, err := r.Run(ctx)
//	result.Print(os.Stdout)
//
// It starts and stops all processes itself, on free ports of 127.0.0.1, and reports proxies that are not installed. The backend
// of a proxy is the server of package echo; that of a gateway is a node that answers bench.echo.
//
// Use the ratio of two measurements in the same round, and its spread over the rounds. Only bench imports it.
package versus
