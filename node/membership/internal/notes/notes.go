// Package notes reads and writes the one-line files that a node keeps in its data directory.
package notes

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/registry"
)

// The names of the files.
const (
	Address = "address"           // the link address at which this server was last admitted
	Copy    = "copy-of-live-node" // marks the directory, permanently, as a copy of another running node's
	Evicted = "evicted"           // names the old server, from the discovery of an eviction until the node has joined again
	Seen    = "cluster-seen"      // the node has seen its cluster bootstrapped, so it founds none on an empty database
	Zone    = "zone"              // the node's own setting of its zone, as the cluster last took it over
)

// Dir is a node's data directory.
type Dir string

// Path returns the path of a file.
func (d Dir) Path(name string) string { return filepath.Join(string(d), name) }

// Read reads a file.
func (d Dir) Read(name string) (line string, exists bool, err error) {
	text, err := keyfile.ReadPublic(d.Path(name), 2*registry.MaxAddrLen)
	if errors.Is(err, fs.ErrNotExist) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("host: %w", err)
	}
	return strings.TrimSpace(string(text)), true, nil
}

// Write writes a file, unless it has that content already.
func (d Dir) Write(name, line string) error {
	if old, _, err := d.Read(name); err == nil && old == line {
		return nil
	}
	if err := durable.Replace(d.Path(name), []byte(line+"\n"), 0o600); err != nil {
		return fmt.Errorf("host: %w", err)
	}
	return nil
}
