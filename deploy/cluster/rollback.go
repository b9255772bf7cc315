package cluster

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os/exec"
	"slices"
	"strings"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/versions"
)

// tablesWithin is how long a rollout waits for the live tables of a game version that its release lacks.
const tablesWithin = time.Hour

// withdrawn describes, by node, the live tables whose game version that node lacks.
func (s State) withdrawn(ctx context.Context) map[string]string {
	nodes := make(map[string]string)
	for name, status := range s.Statuses(ctx) {
		if tables := withdrawnOn(name, status); tables != "" {
			nodes[name] = tables
		}
	}
	return nodes
}

// withdrawnOn describes the live tables whose game version a node lacks, or returns "".
func withdrawnOn(name string, status host.Status) string {
	var shards []string
	for _, g := range status.Replicas {
		if g.Withdrawn != "" {
			shards = append(shards, fmt.Sprintf("%s on shard %d", g.Withdrawn, g.Group))
		}
	}
	if len(shards) == 0 {
		return ""
	}
	return name + " cannot play the live tables of " + strings.Join(shards, ", ")
}

const withdrawnRemedy = "; let them end, upgrade to a release that plays them, or void them with admin end-table --game NAME --version N --reason TEXT"

// awaitWithdrawn waits up to limit until no node lacks the game version of a live table.
func (c *Client) awaitWithdrawn(ctx context.Context, limit time.Duration, say func(string)) error {
	return c.awaitStep(ctx, limit, say, func(ctx context.Context, state State) (string, error) {
		nodes := slices.Sorted(maps.Values(state.withdrawn(ctx)))
		if len(nodes) == 0 {
			return "", nil
		}
		return strings.Join(nodes, "; ") + withdrawnRemedy, nil
	})
}

// checkLevel fails if binary does not support the cluster's level, so that its nodes would halt.
func (s State) checkLevel(ctx context.Context, binary string) error {
	said, err := probe(ctx, binary, roleSpec{Role: roleProbe})
	if err != nil {
		return err
	}
	supported := cmp.Or(said.MaxLevel, versions.BaseLevel)
	for _, status := range s.Statuses(ctx) {
		if status.Level > supported {
			return fmt.Errorf("%s does not support the cluster's level, %d; to go back, restore a backup from before the raise", binary, status.Level)
		}
	}
	return nil
}

// checkRelease fails if binary ("" = the current one) cannot load the scripts on disk. For a single node, it also fails if they lack
// the game version of a live table, because no other replica would play that table.
func (c *Client) checkRelease(ctx context.Context, state State, binary string, single bool) error {
	body, err := c.do(ctx, http.MethodPost, "/probe", url.Values{"file": {binary}})
	if errors.Is(err, ErrUnknownProcess) { // the supervisor runs release 0.9.0
		return nil
	}
	if err != nil || !single {
		return err
	}
	var newest map[string]uint32
	if err := json.Unmarshal(body, &newest); err != nil || newest == nil { // such a release does not report its games either
		return err
	}
	return operator.CheckLiveTables(state.games(ctx), newest)
}

// probeGames returns the version of each game that a new node would have with this binary ("" = the current one).
func (s *Supervisor) probeGames(ctx context.Context, file string) (map[string]uint32, error) {
	s.mu.Lock()
	file, scripts := cmp.Or(file, s.cfg.Executable), s.cfg.Scripts
	s.mu.Unlock()
	scripts.Watch = false
	said, err := probe(ctx, file, roleSpec{Role: roleProbe, Scripts: scripts})
	return said.Games, err
}

// probe runs a binary in the role roleProbe.
func probe(ctx context.Context, file string, spec roleSpec) (said readiness, err error) {
	line, err := json.Marshal(spec)
	if err != nil {
		return said, err
	}
	cmd := exec.CommandContext(ctx, file, RoleArgument)
	cmd.Stdin = bytes.NewReader(append(line, '\n'))
	var printed bytes.Buffer // apart from the answer, because a game may print
	cmd.Stderr = &printed
	out, err := cmd.Output()
	err = cmp.Or(err, json.NewDecoder(bytes.NewReader(out)).Decode(&said))
	switch {
	case err != nil:
		return said, fmt.Errorf("%s is not teahouse-local or a game's program that runs on this machine: %v: %.200q", file, err, append(out, printed.Bytes()...))
	case said.Error != "":
		return said, errors.New(said.Error)
	}
	return said, nil
}
