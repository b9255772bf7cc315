// Package idle measures what idle, logged-in clients cost a gateway: memory, and the CPU time of
// their heartbeats.
//
//	rows, err := idle.Run(ctx, idle.Config{Executable: executable, Clients: 15000, Duration: time.Minute, Transports: []string{"tcp"}})
//
// Each transport gets a new gateway, because a process does not return freed memory to the OS at once. Only bench
// imports it.
package idle

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"text/tabwriter"
	"time"

	"teahouse/bench/harness/fresh"
	"teahouse/bench/load/echo"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/process/status"
)

// Config says what to measure.
type Config struct {
	Executable   string // binary that runs the cluster's processes; see cluster.Config
	Clients      int
	Duration     time.Duration // how long CPU time is measured; each client has one heartbeat every 10 s
	Transports   []string      // any of tcp, tls, ws and wss
	GatewayFlags []string
	Began        func(what string) // called before each slow step; may be nil
}

// Row is what one client costs over one transport.
type Row struct {
	Transport  string  `json:"transport"`
	Clients    int     `json:"clients"`
	HeapBytes  float64 `json:"heap_bytes"`  // live heap after garbage collection
	StackBytes float64 `json:"stack_bytes"` // after garbage collection
	RSSBytes   float64 `json:"rss_bytes"`   // before garbage collection
	CPUPercent float64 `json:"cpu_percent"` // percent of one core, for all clients together
}

// settle is the wait for the work caused by the logins to finish.
const settle = 3 * time.Second

// Run measures each transport in turn. With an error, it returns the rows measured so far.
func Run(ctx context.Context, cfg Config) (rows []Row, err error) {
	if cfg.Clients < 1 || cfg.Duration <= 0 || len(cfg.Transports) == 0 {
		return nil, errors.New("idle: --clients, --duration and --transport are required")
	}
	for _, transport := range cfg.Transports {
		if !slices.Contains([]string{"tcp", "tls", "ws", "wss"}, transport) {
			return nil, fmt.Errorf("idle: transport %q: want tcp, tls, ws or wss", transport)
		}
	}
	if cfg.Began == nil {
		cfg.Began = func(string) {}
	}
	tmp, removeDir, err := durable.TempDir("idle")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, removeDir()) }()
	for _, transport := range cfg.Transports {
		cfg.Began(fmt.Sprintf("%d clients over %s", cfg.Clients, transport))
		dir := filepath.Join(tmp, transport)
		if err := os.Mkdir(dir, 0o700); err != nil {
			return rows, err
		}
		row, err := measure(ctx, cfg, transport, dir)
		if err != nil {
			return rows, fmt.Errorf("%s: %w", transport, err)
		}
		rows = append(rows, row)
	}
	return rows, nil
}

func measure(ctx context.Context, cfg Config, transport, dir string) (row Row, err error) {
	c, err := fresh.Start(ctx, dir, cluster.Config{Executable: cfg.Executable, Nodes: 1, GatewayFlags: cfg.GatewayFlags})
	if err != nil {
		return row, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	gateway := page{client: c.State.Pages()}
	i := slices.IndexFunc(c.State.Processes, func(p cluster.Process) bool { return p.Role == "gateway" })
	gateway.addr = c.State.Processes[i].Addresses["status"]

	before, err := gateway.collected(ctx)
	if err != nil {
		return row, err
	}
	crowd, err := echo.Open(ctx, echo.Config{Addr: c.Addr(transport), Connections: cfg.Clients})
	if err != nil {
		return row, err
	}
	defer crowd.Close()
	if err := crowd.Idle(ctx, settle); err != nil {
		return row, err
	}
	begin, err := gateway.now(ctx)
	if err != nil {
		return row, err
	}
	began := time.Now()
	if err := crowd.Idle(ctx, cfg.Duration); err != nil {
		return row, err
	}
	end, err := gateway.now(ctx)
	if err != nil {
		return row, err
	}
	took := time.Since(began)
	after, err := gateway.collected(ctx)
	if err != nil {
		return row, err
	}
	each := func(after, before uint64) float64 { return (float64(after) - float64(before)) / float64(cfg.Clients) }
	return Row{
		Transport: transport, Clients: cfg.Clients,
		HeapBytes: each(after.HeapBytes, before.HeapBytes), StackBytes: each(after.StackBytes, before.StackBytes), RSSBytes: each(end.RSSBytes, before.RSSBytes),
		CPUPercent: 100 * float64(end.CPUMS-begin.CPUMS) / float64(took.Milliseconds()),
	}, nil
}

// page is the status page of a gateway.
type page struct {
	client status.Client
	addr   string
}

func (p page) now(ctx context.Context) (status.Process, error) {
	var said struct {
		Process status.Process `json:"process"`
	}
	err := p.client.Read(ctx, p.addr, &said)
	return said.Process, err
}

// collected forces garbage collection and then reads the status. It collects four times, because each cycle at most halves a stack.
func (p page) collected(ctx context.Context) (status.Process, error) {
	for range 4 {
		if err := p.client.Post(ctx, p.addr, "/gc", nil, nil); err != nil {
			return status.Process{}, err
		}
	}
	return p.now(ctx)
}

// Print writes rows as a text table.
func Print(out io.Writer, rows []Row) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "\tclients\theap\tstacks\tresident\tCPU")
	for _, r := range rows {
		fmt.Fprintf(w, "%s\t%d\t%.0f B\t%.0f B\t%.0f B\t%.1f %%\n", r.Transport, r.Clients, r.HeapBytes, r.StackBytes, r.RSSBytes, r.CPUPercent)
	}
	return w.Flush()
}
