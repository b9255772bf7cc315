package cluster

import (
	"fmt"
	"io"
	"maps"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"teahouse/pkg/base/invocation"
)

// addressLine lists addresses in a stable order.
func addressLine(addresses map[string]string) string {
	var parts []string
	for _, purpose := range slices.Sorted(maps.Keys(addresses)) {
		parts = append(parts, purpose+" "+addresses[purpose])
	}
	return strings.Join(parts, "  ")
}

// redactDSN hides the password of a DSN of the form scheme:user:password@…. The password may contain any
// of these separators.
func redactDSN(dsn string) string {
	scheme, rest, _ := strings.Cut(dsn, ":")
	colon, at := strings.Index(rest, ":"), strings.LastIndex(rest, "@")
	if scheme == "sqlite" || colon < 0 || at < colon {
		return dsn
	}
	return scheme + ":" + rest[:colon] + ":…" + rest[at:]
}

// Print writes the process list as a table.
func (s State) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 2, 8, 2, ' ', 0)
	for _, p := range s.Processes {
		pid := p.Absence()
		if p.PID != 0 {
			pid = fmt.Sprintf("pid %d", p.PID)
		}
		if p.Ending {
			pid += " (stopping)"
		}
		fmt.Fprintf(w, "  %s\t%s\t%s\n", p.Name, pid, addressLine(p.Addresses))
	}
	return w.Flush()
}

// playURL is where a browser on this machine finds the gateways.
func playURL(address string) string {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return "http://" + address
	}
	if ip, err := netip.ParseAddr(host); host == "" || err == nil && ip.IsUnspecified() {
		host = "localhost" // a wildcard address cannot be browsed
	}
	return "http://" + net.JoinHostPort(host, port)
}

// stateFlag returns what a command needs to find the cluster of a state file.
func stateFlag(file string) string {
	if usual, err := StateFile(); err != nil || usual != file {
		return " --state " + invocation.Quote(file)
	}
	return ""
}

// runnable prefixes the indented admin commands in a node's message, so that the user can run them on this cluster.
func (s *Supervisor) runnable(text string) string {
	return strings.ReplaceAll(text, "\n  admin ", "\n  "+invocation.Local()+stateFlag(s.cfg.State)+" admin ")
}

// explain prints which process listens where and what to type next.
func (s *Supervisor) explain() {
	state, out := s.State(), s.cfg.Output
	fmt.Fprintln(out, "Teahouse is open.")
	state.Print(out)
	fate := ""
	if s.cfg.Data == "" {
		fate = " (removed on exit)"
	}
	fmt.Fprintf(out, "  database  %s\n  data      %s%s\n  state     %s\n\n", redactDSN(state.Database), state.Data, fate, s.cfg.State)
	if s.moved {
		fmt.Fprintf(out, "%s is busy, so clients connect to %s\n", s.cfg.Listen, state.Address)
	}
	fmt.Fprintf(out, "Play: %s\n", playURL(state.Address))
	fmt.Fprintf(out, "Dashboard: %s\n", state.Dashboard())
	explainTLS(out, state)
	flag := stateFlag(s.cfg.State)
	play, local := invocation.Bench()+" swarm"+flag, invocation.Local()
	if own, err := os.Executable(); err == nil && own != s.cfg.Executable { // a game author's own binary and module
		play = "connect your client to " + state.Address
	}
	node := ""
	for i, p := range slices.DeleteFunc(slices.Clone(state.Processes), func(p Process) bool { return p.Role != roleNode }) {
		if i < 2 {
			node = p.Name
		}
	}
	fmt.Fprintf(out, `
Next, in another terminal:
  %[2]s

and while it runs:
  %[3]s kill %[4]s%[1]s
  %[3]s start %[4]s%[1]s

Ctrl-C stops the cluster.
`, flag, play, local, node)
}
