package siege

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"teahouse/bench/harness/target"
	"teahouse/deploy/cluster"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/process/status"
)

// field holds the cluster's addresses and credentials. A door is a kind of listener (see table.go).
type field struct {
	places    map[string][]string // addresses by listener
	missing   map[string]string   // by listener: why it has no address
	pages     map[string][]string // status endpoints, keyed by the process's main listener: client, inner or registry
	token     string              // status token
	operators string              // admin token
	expired   string              // an expired player token, for attack.ExpiredTokens
	authority *peer.Authority     // the cluster's CA; nil without a state file
}

// survey finds the cluster's listeners.
func survey(ctx context.Context, cfg Config) (*field, error) {
	t := target.Target{State: cfg.State, Addr: cfg.Addr, Status: cfg.Status, StatusToken: cfg.StatusToken}
	if err := t.Check("siege"); err != nil {
		return nil, err
	}
	addr, _, err := t.Find()
	if err != nil {
		return nil, err
	}
	f := &field{places: make(map[string][]string), pages: make(map[string][]string), token: cfg.StatusToken, missing: map[string]string{
		inner: "its address is known only from a state file", registry: "its address is known only from a state file", page: "no status endpoint is known",
		admin: "its address is known only from a state file",
	}}
	add := func(door, addr string) error {
		found, err := net.ResolveTCPAddr("tcp", addr)
		if err != nil {
			return fmt.Errorf("siege: %w", err)
		}
		if !found.IP.IsLoopback() {
			return fmt.Errorf("siege: %s is not a local address; only this machine can be targeted", addr)
		}
		f.places[door] = append(f.places[door], found.String())
		return nil
	}
	if err := add(client, addr); err != nil {
		return nil, err
	}
	if cfg.State == "" {
		if err := t.Unanswered(ctx); err != nil {
			return nil, err
		}
		for _, l := range t.Look(ctx) {
			door := inner
			if l.Role == "gateway" {
				door = client
			}
			f.pages[door] = append(f.pages[door], l.Addr)
			err = errors.Join(err, add(page, l.Addr))
		}
		return f, err
	}
	state, err := cluster.ReadState(cfg.State)
	if err != nil {
		return nil, err
	}
	f.token = state.StatusToken
	if f.authority, err = peer.LoadAuthority(state.Data); err != nil {
		return nil, err
	}
	signer, err := token.LoadSigner(cluster.Keys(state.Data).Token())
	if err != nil {
		return nil, err
	}
	if f.expired, err = signer.For(f.authority.Cluster()).Sign(token.Claims{Player: 1, Guest: true, Family: 1}, time.Now().AddDate(-1, 0, 0)); err != nil {
		return nil, err
	}
	if f.operators, err = status.LoadToken(cluster.Keys(state.Data).Operators()); err != nil {
		return nil, err
	}
	for _, p := range state.Processes {
		door, port := map[string]string{"gateway": client, "node": inner, "registry": registry}[p.Role], p.Addresses["link"]
		if p.Role == "registry" {
			_, port, _ = strings.Cut(p.Addresses["registry"], "://")
		}
		shown := p.Addresses["status"]
		if door == "" || shown == "" { // skip a Consul agent: it is not part of Teahouse, and would keep the attacks' entries
			continue
		}
		f.pages[door] = append(f.pages[door], shown)
		err = errors.Join(err, add(page, shown))
		if port != "" {
			err = errors.Join(err, add(door, port))
		}
		if p.Addresses["admin"] != "" {
			err = errors.Join(err, add(admin, p.Addresses["admin"]))
		}
	}
	if state.Insecure {
		delete(f.places, inner)
		f.missing[inner] = "the cluster runs without certificates"
	}
	f.missing[registry] = "the cluster does not use the embedded registry"
	return f, err
}

// read fetches the status of the processes behind a listener (door). A process that does not answer is an error.
func (f *field) read(ctx context.Context, door string) (all []map[string]any, err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	for _, addr := range f.pages[door] {
		said := make(map[string]any)
		if failed := (status.Client{Token: f.token}).Read(ctx, addr, &said); failed != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", addr, failed))
			continue
		}
		all = append(all, said)
	}
	return all, err
}

// counters sums the numeric status fields of the processes behind a listener (door), keyed by path, such as Door.Full.
func (f *field) counters(ctx context.Context, door string) map[string]float64 {
	sum := make(map[string]float64)
	if door == overHTTP || door == socket || door == player || door == admin { // these listeners' counters are in the gateways' status
		door = client
	}
	of := []string{door}
	if door == page {
		of = listeners()
	}
	for _, door := range of {
		all, _ := f.read(ctx, door) // a process that fails now is read again later
		for _, said := range all {
			add(sum, "", said)
		}
	}
	return sum
}

func add(sum map[string]float64, path string, v any) {
	switch v := v.(type) {
	case float64:
		sum[path] += v
	case map[string]any:
		for key, value := range v {
			add(sum, strings.TrimPrefix(path+"."+key, "."), value)
		}
	}
}

// facts returns the cluster state that attacks must not change.
func (f *field) facts(ctx context.Context) map[string]string {
	facts := make(map[string]string)
	var mute []string
	said := make(map[string][]map[string]any)
	for _, door := range listeners() {
		all, err := f.read(ctx, door)
		if err != nil {
			mute = append(mute, err.Error())
		}
		said[door] = all
	}
	facts[pages] = strings.Join(mute, "; ")
	sum := make(map[string]float64)
	for _, all := range said {
		for _, one := range all {
			add(sum, "", one)
		}
	}
	facts[conns] = fmt.Sprint(sum["Door.Conns"])
	facts[instances] = fmt.Sprint(sum["Instances"])
	var known, linked []string
	for _, door := range []string{client, inner} {
		for _, one := range said[door] {
			name := fmt.Sprint(one["gateway"], one["node"])
			if one["node"] != nil {
				known = append(known, fmt.Sprint(one["level"], one["members"]))
			}
			peers, _ := one["peers"].([]any)
			for _, p := range peers {
				if p, _ := p.(map[string]any); p["linked"] == true {
					linked = append(linked, fmt.Sprint(name, "-", p["name"]))
				}
			}
		}
	}
	slices.Sort(known)
	slices.Sort(linked)
	facts[members] = strings.Join(known, " ")
	facts[links] = strings.Join(linked, " ")
	return facts
}

// changes waits up to patience for all facts to return to their earlier values, and describes those that did not.
func (f *field) changes(ctx context.Context, before map[string]string, patience time.Duration) map[string]string {
	late := time.After(patience)
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for {
		changed := make(map[string]string)
		now := f.facts(ctx)
		for fact, was := range before {
			if now[fact] != was {
				changed[fact] = fmt.Sprintf("%s: %q before, now %q", fact, was, now[fact])
			}
		}
		if len(changed) == 0 {
			return nil
		}
		select {
		case <-tick.C:
		case <-late:
			return changed
		case <-ctx.Done():
			return changed
		}
	}
}
