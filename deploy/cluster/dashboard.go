package cluster

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// playground lets a gateway's dashboard kill and start nodes, and no other process. It is a dashboard.Demo.
type playground struct {
	state      string // the state file
	autoscales bool
}

func (p playground) Autoscales() bool { return p.autoscales }

func (p playground) node(ctx context.Context, name string) (*Client, error) {
	client, err := Open(p.state)
	if err != nil {
		return nil, err
	}
	state, err := client.State(ctx)
	if err != nil {
		return nil, err
	}
	if name != "" && !slices.ContainsFunc(state.Processes, func(p Process) bool { return p.Role == roleNode && p.Name == name }) {
		return nil, operator.Refusal{Code: wirepb.Code_NOT_FOUND, Detail: fmt.Sprintf("unknown node %q", name)}
	}
	return client, nil
}

func (p playground) Kill(ctx context.Context, name string) (at time.Time, err error) {
	client, err := p.node(ctx, name)
	if err != nil {
		return at, err
	}
	at = time.Now()
	if err = client.Kill(ctx, name, syscall.SIGKILL); err != nil {
		return time.Time{}, err
	}
	return at, nil
}

func (p playground) Start(ctx context.Context, name string) error {
	client, err := p.node(ctx, name)
	if err != nil {
		return err
	}
	// A paused process counts as running but does not serve, so kill it first.
	if state, err := client.State(ctx); err == nil {
		for _, one := range state.Processes {
			if one.Name == name && one.Runs() && !isRunning(one.PID) {
				if err := client.Kill(ctx, name, syscall.SIGKILL); err != nil {
					return err
				}
			}
		}
	}
	return client.Start(ctx, name)
}

func (p playground) Add(ctx context.Context) (string, error) {
	client, err := p.node(ctx, "")
	if err != nil {
		return "", err
	}
	names, err := client.Add(ctx, 1, "")
	return strings.Join(names, " "), err
}

func (p playground) Drain(ctx context.Context, name string) error {
	client, err := p.node(ctx, name)
	if err != nil {
		return err
	}
	_, err = client.Drain(ctx, &linkpb.Nodes{Drain: name})
	return err
}

// adminAddress returns a gateway's admin address. It reuses the previous one, so that an open dashboard reconnects after a kill.
func (r roleSpec) adminAddress() string {
	if r.Admin == "" || r.before != nil {
		return cmp.Or(r.Admin, r.at("0"))
	}
	ln, err := net.Listen("tcp", r.Admin)
	if err != nil { // another process has taken the port
		return r.at("0")
	}
	ln.Close()
	return r.Admin
}

// Dashboard returns the URL of the first gateway's dashboard, including the token, or "" if no gateway runs.
func (s State) Dashboard() string {
	for _, p := range s.Processes {
		token, err := admin.FirstToken(Keys(s.Data).Operators())
		if p.Role == roleGateway && p.Addresses["admin"] != "" && err == nil {
			return playURL(p.Addresses["admin"]) + "/#token=" + url.QueryEscape(token)
		}
	}
	return ""
}
