package signed

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"time"

	"teahouse/pkg/durable"
	"teahouse/pkg/keyfile"
	"teahouse/registry"
)

// A process that starts while the registry is away would find nobody. So the nodes that were proven last are kept in a file, and proposed where
// the registry says nothing. Some may have moved since: who answers at an address proves who he is.

const (
	// knownAfter is how long the registry has to answer before that.
	knownAfter = 300 * time.Millisecond
	// maxKnown bounds the file, in bytes: a thousand nodes.
	maxKnown = 1 << 20
)

// known returns what the file holds, or nil.
func (r *Registry) known(role string) (instances []registry.Instance) {
	if r.file == "" || role != registry.RoleNode {
		return nil
	}
	text, err := keyfile.ReadPrivate(r.file, maxKnown)
	if err == nil {
		err = json.Unmarshal(text, &instances)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.log.Warn("cannot read the cached node addresses; starting without them", "error", err)
		return nil
	}
	return instances
}

// keep writes the file if its content changes. An empty list says only that the registry has forgotten everybody.
func (r *Registry) keep(role string, instances []registry.Instance) {
	if r.file == "" || role != registry.RoleNode || len(instances) == 0 {
		return
	}
	text, err := json.Marshal(instances)
	if err != nil {
		return // strings and numbers can be written
	}
	if now, err := keyfile.ReadPrivate(r.file, maxKnown); err == nil && bytes.Equal(now, text) {
		return
	}
	if err := durable.Replace(r.file, text, 0o600); err != nil {
		r.log.Debug("cannot save the nodes' last known addresses", "error", err) // the folder may be read-only
	}
}
