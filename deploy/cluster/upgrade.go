package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"teahouse/pkg/durable"
	"teahouse/pkg/operator"
)

// programFile, in the data folder, names the program that processes are started from, if that is not the supervisor's.
const programFile = "program"

// program is where the next processes of a cluster come from; "" = where this one did.
func program(data string) string {
	text, err := os.ReadFile(filepath.Join(data, programFile))
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(text))
}

// install has all processes that are started from now on run another program.
func (s *Supervisor) install(ctx context.Context, file string) error {
	ctx, cancel := context.WithTimeout(ctx, stopGrace)
	defer cancel()
	probe := exec.CommandContext(ctx, file, RoleArgument)
	probe.Stdin = strings.NewReader(`{"Role":"` + roleProbe + `"}` + "\n")
	if out, err := probe.CombinedOutput(); err != nil || !strings.HasPrefix(string(out), "{") {
		return fmt.Errorf("%s is not a Teahouse cluster binary that runs on this machine: %v: %.200q", file, cmp.Or(err, errors.New("unexpected output")), out)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := durable.Replace(filepath.Join(s.data, programFile), []byte(file+"\n"), 0o600); err != nil {
		return err
	}
	s.cfg.Executable = file
	return nil
}

// Upgrade starts all nodes and gateways anew while people play: the nodes one after the other, each once the others could go on without it, the gateways
// with their clients. binary is the program from which they run then; "" = the one on disk. say is as in operator.Await. After an error those that were not reached
// run on as they are, and to call it again begins anew.
func (c *Client) Upgrade(ctx context.Context, binary string, say func(string)) error {
	if binary != "" {
		binary, err := filepath.Abs(binary) // the supervisor runs elsewhere
		if err != nil {
			return err
		}
		if _, err := c.do(ctx, http.MethodPost, "/install", url.Values{"file": {binary}}); err != nil {
			return err
		}
	}
	state, err := c.State(ctx)
	if err != nil {
		return err
	}
	var nodes, gateways []string
	for _, p := range state.Processes {
		switch p.Role {
		case roleNode:
			nodes = append(nodes, p.Name)
		case roleGateway:
			gateways = append(gateways, p.Name)
		}
	}
	for _, name := range nodes {
		if err := c.awaitSpare(ctx, name, len(nodes) >= replicas, say); err != nil {
			return err
		}
		began := time.Now()
		if err := c.Kill(ctx, name, syscall.SIGTERM); err != nil && !errors.Is(err, ErrNotRunning) {
			return err
		}
		if err := c.Start(ctx, name); err != nil {
			return err
		}
		say(fmt.Sprintf("%s restarted in %v", name, time.Since(began).Round(time.Millisecond)))
	}
	if err := c.AwaitHealthy(ctx); err != nil {
		return err
	}
	for _, name := range gateways {
		began := time.Now()
		if err := c.Restart(ctx, name); err != nil {
			return err
		}
		say(fmt.Sprintf("%s restarted with its clients in %v", name, time.Since(began).Round(time.Millisecond)))
	}
	return nil
}

// awaitSpare waits until everybody is up to date and the others could go on without a node. Of two nodes neither can be spared, so nobody asks.
func (c *Client) awaitSpare(ctx context.Context, name string, spared bool, say func(string)) error {
	return operator.Await(ctx, say, func(ctx context.Context) (missing string, err error) {
		state, err := c.State(ctx)
		if err != nil {
			return "", err
		}
		if missing = state.Unhealthy(ctx); missing != "" || !spared {
			return missing, nil
		}
		links, err := state.Operator()
		if err != nil {
			return "", err
		}
		check, err := links.Check(ctx, name)
		return strings.Join(check.Stops, "; "), err
	})
}
