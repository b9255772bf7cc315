package cluster

import (
	"cmp"
	"net"
	"os/exec"
	"strings"
)

// Hosts puts each process of a cluster on a host of its own, so that tests can break the network between them. Processes are named as in
// State.
type Hosts interface {
	// Addr returns the address of a process's host. If there is none, Start reports why.
	Addr(name string) string
	// Start starts cmd on the host of the named process.
	Start(name string, cmd *exec.Cmd) error
}

// Ports of processes on separate hosts. On loopback, free ports are used instead.
const (
	clientsPort  = "7700"
	registryPort = "8500"
)

// loopback is the address of all processes if Config.Hosts is nil.
const loopback = "127.0.0.1"

// host returns the address on which a process listens.
func (s *Supervisor) host(name string) string {
	if s.cfg.Hosts == nil {
		return loopback
	}
	return s.cfg.Hosts.Addr(name)
}

// gatewayAddress returns where a gateway listens for clients.
func (s *Supervisor) gatewayAddress(name string) string {
	if s.cfg.Hosts == nil {
		return s.listen
	}
	return net.JoinHostPort(s.host(name), clientsPort)
}

// gatewayAddresses returns the comma-separated client addresses of gateways on separate hosts.
func (s *Supervisor) gatewayAddresses() string {
	var all []string
	for i := range s.cfg.Gateways {
		all = append(all, s.gatewayAddress(gatewayName(i)))
	}
	return strings.Join(all, ",")
}

// start returns the function that starts a process on its host.
func (s *Supervisor) start(name string) func(*exec.Cmd) error {
	return func(cmd *exec.Cmd) error {
		if s.cfg.Hosts == nil {
			return cmd.Start()
		}
		return s.cfg.Hosts.Start(name, cmd)
	}
}

// at returns host:port; port 0 = a free one.
func (r roleSpec) at(port string) string { return net.JoinHostPort(cmp.Or(r.Host, loopback), port) }
