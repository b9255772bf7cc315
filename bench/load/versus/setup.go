package versus

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"teahouse/bench/harness/child"
	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/fresh"
	"teahouse/deploy/cluster"
	"teahouse/pkg/process/daemon"
)

// setup is one configuration of proxy and backend.
type setup struct {
	name  string
	ways  []way
	start func(ctx context.Context, dir string) (*runningSetup, error)
}

// way is one client transport of a setup.
type way struct {
	name      string // suffix for the setup's name
	transport string // gateway transport; "" = plain length-prefixed frames instead of the gateway protocol
}

// runningSetup is a setup whose processes have started.
type runningSetup struct {
	addr func(transport string) string // the address that clients connect to
	used func() (proxy, backend time.Duration, err error)
	stop func() error
}

// missingError means that a proxy is not available on this machine.
type missingError struct{ who, why string }

func (e missingError) Error() string { return e.who + ": " + e.why }

var plainly = []way{{}}

// setups lists all setups, in the order of the first round.
func setups(cfg Config) []setup {
	all := []setup{
		{"direct", plainly, func(ctx context.Context, dir string) (*runningSetup, error) { return startPlain(ctx, cfg, dir, nil) }},
		proxied(cfg, "io.Copy", func(_, listen, to string) (child.Program, error) {
			return child.Program{Name: cfg.Executable, Args: []string{"relay", "--listen", listen, "--to", to}}, nil
		}),
	}
	for i, name := range []string{"HAProxy, 1 thread", "HAProxy, 2 threads"} {
		all = append(all, proxied(cfg, name, func(dir, listen, to string) (child.Program, error) {
			return haproxy(dir, listen, to, i+1)
		}))
	}
	for i, name := range []string{"nginx, 1 worker", "nginx, 2 workers"} {
		all = append(all, proxied(cfg, name, func(dir, listen, to string) (child.Program, error) {
			return nginx(dir, listen, to, i+1)
		}))
	}
	for _, flags := range cfg.GatewayFlags {
		name := strings.TrimSpace("gateway " + flags)
		all = append(all,
			setup{name, []way{{"", "tcp"}, {", TLS", "tls"}, {", WebSocket", "ws"}, {", WebSocket over TLS", "wss"}}, func(ctx context.Context, dir string) (*runningSetup, error) {
				return startGateway(ctx, cfg, dir, flags, false)
			}},
			setup{name + ", peers in the clear", []way{{"", "tcp"}}, func(ctx context.Context, dir string) (*runningSetup, error) {
				return startGateway(ctx, cfg, dir, flags, true)
			}})
	}
	return all
}

// startGateway starts a gateway in front of one node.
func startGateway(ctx context.Context, cfg Config, dir, flags string, insecure bool) (*runningSetup, error) {
	c, err := fresh.Start(ctx, dir, cluster.Config{Executable: cfg.Executable, Nodes: 1, GatewayFlags: strings.Fields(flags), InsecurePeers: insecure})
	if err != nil {
		return nil, err
	}
	return &runningSetup{addr: c.Addr, stop: c.Stop, used: func() (proxy, backend time.Duration, err error) {
		for _, p := range c.State.Processes {
			used, err := cpu.Process(p.PID)
			if err != nil {
				return 0, 0, fmt.Errorf("%s: %w", p.Name, err)
			}
			if p.Role == "gateway" {
				proxy += used
			} else {
				backend += used
			}
		}
		return proxy, backend, nil
	}}, nil
}

// proxied is the setup of a TCP proxy in front of the echo server.
func proxied(cfg Config, name string, program func(dir, listen, to string) (child.Program, error)) setup {
	return setup{name, plainly, func(ctx context.Context, dir string) (*runningSetup, error) {
		return startPlain(ctx, cfg, dir, program)
	}}
}

// startPlain starts the echo server and, if program is set, a proxy in front of it.
func startPlain(ctx context.Context, cfg Config, dir string, program func(dir, listen, to string) (child.Program, error)) (_ *runningSetup, err error) {
	var running []*child.Process
	stop := func() error {
		var all error
		for _, p := range running {
			all = errors.Join(all, p.Stop())
		}
		return all
	}
	defer func() {
		if err != nil {
			stop()
		}
	}()
	var ports daemon.Ports
	defer ports.Close() // the processes have bound them by then
	launch := func(make func(listen string) (child.Program, error), name string) (addr string, err error) {
		if addr, err = ports.Free("127.0.0.1"); err != nil {
			return "", err
		}
		p, err := make(addr)
		if err != nil {
			return "", err
		}
		p.Dir, p.Log = dir, filepath.Join(dir, name+".log")
		started, err := child.Start(p)
		if err != nil {
			return "", err
		}
		running = append(running, started)
		return addr, awaitListener(ctx, started, addr)
	}
	backend, err := launch(func(listen string) (child.Program, error) {
		return child.Program{Name: cfg.Executable, Args: []string{"echo-server", "--listen", listen}}, nil
	}, "echo")
	if err != nil {
		return nil, err
	}
	addr := backend
	if program != nil {
		if addr, err = launch(func(listen string) (child.Program, error) { return program(dir, listen, backend) }, "proxy"); err != nil {
			return nil, err
		}
	}
	used := func() (proxy, backend time.Duration, err error) {
		if backend, err = cpu.Group(running[0].Group()); err == nil && len(running) > 1 {
			proxy, err = cpu.Group(running[1].Group())
		}
		return proxy, backend, err
	}
	return &runningSetup{addr: func(string) string { return addr }, used: used, stop: stop}, nil
}

// upWithin is the timeout for a program to start listening.
const upWithin = 10 * time.Second

// awaitListener waits until addr accepts connections.
func awaitListener(ctx context.Context, p *child.Process, addr string) error {
	ctx, cancel := context.WithTimeout(ctx, upWithin)
	defer cancel()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
		if err == nil {
			return conn.Close()
		}
		select {
		case <-tick.C:
		case <-p.Ended():
			return errors.Join(errors.New("the process exited"), p.Failure())
		case <-ctx.Done():
			return fmt.Errorf("nothing is listening on %s (%w)%s", addr, ctx.Err(), p.LastWords())
		}
	}
}

// installed finds a program in PATH or in the sbin directories, which a user's PATH often lacks.
func installed(name string) (string, error) {
	for _, candidate := range []string{name, filepath.Join("/usr/sbin", name), filepath.Join("/usr/local/sbin", name)} {
		if path, err := exec.LookPath(candidate); err == nil {
			return path, nil
		}
	}
	return "", missingError{name, "is not installed"}
}

func haproxy(dir, listen, to string, threads int) (child.Program, error) {
	path, err := installed("haproxy")
	if err != nil {
		return child.Program{}, err
	}
	file := filepath.Join(dir, "haproxy.cfg")
	return child.Program{Name: path, Args: []string{"-db", "-f", file}}, os.WriteFile(file, fmt.Appendf(nil, `global
	nbthread %d
defaults
	mode tcp
	timeout connect 5s
	timeout client 1m
	timeout server 1m
listen echo
	bind %s
	server echo %s
`, threads, listen, to), 0o600)
}

func nginx(dir, listen, to string, workers int) (child.Program, error) {
	path, err := installed("nginx")
	if err != nil {
		return child.Program{}, err
	}
	built, err := exec.Command(path, "-V").CombinedOutput()
	if err != nil {
		return child.Program{}, fmt.Errorf("nginx -V: %w", err)
	}
	load := ""
	if !strings.Contains(string(built), "--with-stream ") { // the stream module is dynamic or missing
		_, modules, _ := strings.Cut(string(built), "--modules-path=")
		modules, _, _ = strings.Cut(modules, " ")
		module := filepath.Join(modules, "ngx_stream_module.so")
		if _, err := os.Stat(module); err != nil {
			return child.Program{}, missingError{"nginx", "its stream module is not installed"}
		}
		load = "load_module " + module + ";"
	}
	share := ""
	if workers > 1 {
		share = " reuseport" // else one worker may take most connections
	}
	file := filepath.Join(dir, "nginx.conf")
	return child.Program{Name: path, Args: []string{"-p", dir, "-e", "stderr", "-c", file}}, os.WriteFile(file, fmt.Appendf(nil, `%s
daemon off;
worker_processes %d;
pid %s/nginx.pid;
events { worker_connections 20000; }
stream {
	server {
		listen %s%s;
		proxy_pass %s;
	}
}
`, load, workers, dir, listen, share, to), 0o600)
}
