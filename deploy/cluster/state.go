package cluster

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/invocation"
	"teahouse/pkg/base/keyfile"
)

// State is the content of the state file: the cluster's processes, and how to reach the supervisor. Only its
// owner can read the file, because Token permits killing the processes.
type State struct {
	Processes []Process `json:"processes"`
	Address   string    `json:"address"` // the gateways' address for clients
	Control   string    `json:"control"` // address of the supervisor's control API
	Token     string    `json:"token"`   // bearer token for the control API
	// StatusToken is the token for the processes' status endpoints.
	StatusToken string `json:"status_token"`
	Supervisor  int    `json:"supervisor"` // pid
	Database    string `json:"database"`   // DSN
	Data        string `json:"data"`       // directory
	Archive     string `json:"archive"`    // as Config.Archive
	Sync        bool   `json:"sync"`
	Services    string `json:"services"`       // prefix of the names in the registry
	Insecure    bool   `json:"insecure_peers"` // the processes use no mutual TLS
	// Authority is the CA file that TLS clients must trust; "" = TLS is off.
	Authority string `json:"tls_authority,omitempty"`
	// Binary is the executable of the processes, from which a load test gets the rules of third-party games.
	Binary string `json:"binary,omitempty"`
	// Games are the commands of the scripted games, which run in the directory Dir. A load test starts them for their bots.
	Games []string `json:"games,omitempty"`
	Dir   string   `json:"dir,omitempty"`
	// Autoscale is as Config.Autoscale.
	Autoscale Range `json:"autoscale,omitzero"`
}

// Process is one child.
type Process struct {
	Name      string            `json:"name"`
	Role      string            `json:"role"`              // database, registry, redis, node or gateway
	PID       int               `json:"pid"`               // 0 = not running
	Ending    bool              `json:"ending,omitempty"`  // signalled to stop, failed to start, or dead but not yet reaped
	Stopped   bool              `json:"stopped,omitempty"` // not running, after a graceful shutdown
	Addresses map[string]string `json:"addresses"`         // by purpose: client, link, status, admin, registry, mysql, redis
}

// Runs reports whether the process runs and is not ending.
func (p Process) Runs() bool { return p.PID != 0 && !p.Ending }

// Absence says why a process does not run, in words that follow "is".
func (p Process) Absence() string {
	switch {
	case p.PID != 0:
		return "shutting down"
	case p.Stopped:
		return "stopped"
	}
	return "down"
}

// maxStateFile is far above the state of a cluster with all the processes that it may have.
const maxStateFile = 1 << 20

// ReadState reads a state file.
func ReadState(file string) (State, error) {
	var s State
	if file == "" {
		var err error
		if file, err = StateFile(); err != nil {
			return s, err
		}
	}
	// The file must be private: its content decides where control requests go.
	text, err := keyfile.ReadPrivate(file, maxStateFile)
	if os.IsNotExist(err) {
		return s, fmt.Errorf("no local cluster is running (%s does not exist); start one with: %s%s", file, invocation.Local(), stateFlag(file))
	}
	if err != nil {
		return s, err
	}
	if err := json.Unmarshal(text, &s); err != nil {
		return s, fmt.Errorf("state file %s: %w", file, err)
	}
	return s, nil
}

// supervised reports whether the supervisor is alive. Its process id is not enough, because another process
// may have it by now.
func (s State) supervised() bool {
	if s.Supervisor <= 0 || syscall.Kill(s.Supervisor, 0) != nil {
		return false
	}
	conn, err := net.DialTimeout("tcp", s.Control, time.Second)
	if err != nil {
		return false
	}
	conn.Close()
	return true
}

// write replaces the file atomically.
func (s State) write(file string) error {
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return durable.Replace(file, append(text, '\n'), 0o600)
}

// absolute returns a path to an executable that is valid from any directory. A bare name is left for $PATH.
func absolute(executable string) string {
	if abs, err := filepath.Abs(executable); err == nil && filepath.Base(executable) != executable {
		return abs
	}
	return executable
}
