package daemon

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// Consul is a running Consul agent in development mode: a single server that
// stores nothing, so a restart loses all registrations.
type Consul struct {
	*Daemon
	addr string
}

// StartConsul runs an agent whose HTTP API listens on addr, a port of 127.0.0.1
// (port 0 = a free one), and returns once it answers. The program is the one that
// TEAHOUSE_CONSUL names, or consul in PATH. Its log goes into dir.
func StartConsul(ctx context.Context, dir, addr string) (*Consul, error) {
	program := os.Getenv("TEAHOUSE_CONSUL")
	if program == "" {
		var err error
		if program, err = exec.LookPath("consul"); err != nil {
			return nil, fmt.Errorf("daemon: Consul is %w: put consul in PATH, or set TEAHOUSE_CONSUL to its binary", ErrNotInstalled)
		}
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	var kept Ports
	defer kept.Close() // Consul has bound the ports by then
	ports, err := consulPorts(&kept, addr)
	if err != nil {
		return nil, fmt.Errorf("daemon: %w", err)
	}
	c := &Consul{addr: fmt.Sprintf("127.0.0.1:%d", ports[0])}
	cmd := exec.Command(program, "agent", "-dev", "-bind", "127.0.0.1", "-log-level", "warn", "-hcl",
		fmt.Sprintf("ports { http = %d, server = %d, serf_lan = %d, %s }", ports[0], ports[1], ports[2], disabledPorts(ctx, program)))
	c.Daemon, err = start(ctx, cmd, filepath.Join(dir, "consul.log"), c.led)
	if err != nil {
		return nil, err
	}
	return c, nil
}

// disabledPorts returns the settings that turn off the agent's other listeners, whose fixed ports a second agent could not bind.
// Consul 1.14 added one, and earlier versions refuse its key.
func disabledPorts(ctx context.Context, program string) string {
	const common = "serf_wan = -1, dns = -1, grpc = -1"
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, program, "version")
	cmd.WaitDelay = time.Second
	version, _ := cmd.Output() // if the program is broken, starting the agent reports that
	var minor int
	if _, err := fmt.Sscanf(string(version), "Consul v1.%d", &minor); err == nil && minor < 14 {
		return common
	}
	return common + ", grpc_tls = -1"
}

// Addr is the address of the HTTP API.
func (c *Consul) Addr() string { return c.addr }

// led returns nil once the agent has elected itself leader. Until then it answers no query.
func (c *Consul) led(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+c.addr+"/v1/status/leader", nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	var leader string
	if err := json.NewDecoder(resp.Body).Decode(&leader); err != nil {
		return err
	}
	if leader == "" {
		return errors.New("no leader yet")
	}
	return nil
}

// consulPorts checks that addr is free, and returns its port and two others. The last is also free for UDP.
func consulPorts(kept *Ports, addr string) (ports [3]int, err error) {
	tcp, err := net.ResolveTCPAddr("tcp", addr)
	if err != nil {
		return ports, err
	}
	if ports[0] = tcp.Port; tcp.Port != 0 { // reserved by the caller
		l, err := net.Listen("tcp", addr)
		if err != nil {
			return ports, err
		}
		defer l.Close()
	}
	for i, port := range ports[:2] {
		if port == 0 {
			free, err := kept.Free("127.0.0.1")
			if err != nil {
				return ports, err
			}
			ports[i] = int(netip.MustParseAddrPort(free).Port())
		}
	}
	ports[2] = ports[1] + 1
	return ports, nil
}
