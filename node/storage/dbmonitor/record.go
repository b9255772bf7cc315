package dbmonitor

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

const (
	fileName = "database.json"
	remedy   = "Go back to the newer database. Only if that is gone, restore the cluster with `database renew`, or continue without them after `database accept-loss`"
)

// These are problems that an operator cannot accept.
var (
	errRenewed = errors.New("the database was renewed while this node was running; check that --db names the right database. If it does, stop all old nodes, and set their data aside with `teahouse-node restore --only data --replace`")
	errFormer  = errors.New("the database is from before the cluster's last restore: go back to the newer database; only if that is gone, restore the cluster with `database renew`")
)

// Record is what a node's data directory says that its database must hold.
type Record struct {
	file string
	log  uint64 // store.Birth.Log

	// CreatedMs is store.Birth.Created. It tells apart clusters that were started with the same keys, and so have one id.
	CreatedMs int64  `json:"created_ms"`
	Disk      string `json:"disk"` // names the node's stamp
	StampMs   int64  `json:"stamp_ms"`
	// Seen is the newest stamp of another node. With it, a node that writes nothing itself recognizes an older database too.
	Seen gormstore.Stamp `json:"seen"`
	// The database that has got the last stamp.
	Database string `json:"database"`
	Shared   bool   `json:"shared"`
}

// Load reads the record in a data directory. A new directory has an empty one.
func Load(data string) (Record, error) {
	r := Record{file: filepath.Join(data, fileName)}
	text, err := os.ReadFile(r.file)
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err != nil {
		return r, fmt.Errorf("user %d: %w; give the node's user access to the file", os.Getuid(), err)
	}
	if err := json.Unmarshal(text, &r); err != nil {
		return r, fmt.Errorf("%s is damaged (%w), so the node cannot tell whether a database has its writes; make sure that --db names the cluster's newest database, and then rename the file", r.file, err)
	}
	return r, nil
}

func (r Record) save() error {
	text, _ := json.Marshal(r) // cannot fail: it holds only plain values
	return durable.Replace(r.file, text, 0o600)
}

// continued returns the record for a node that starts on a disk. A record from before a restore no longer counts. One of a disk that
// was set aside does, because what that disk wrote must still be there.
func (r Record) continued(disk string, birth store.Birth) Record {
	generation := fmt.Sprint("-", birth.Log)
	switch {
	case !strings.HasSuffix(r.Disk, generation):
		r = Record{file: r.file}
	case r.Disk == disk+generation:
	case r.StampMs > r.Seen.Ms:
		r.Seen, r.StampMs = gormstore.Stamp{Disk: r.Disk, Ms: r.StampMs}, 0
	default:
		r.StampMs = 0
	}
	r.Disk, r.log, r.CreatedMs = disk+generation, birth.Log, cmp.Or(r.CreatedMs, birth.Created.UnixMilli())
	return r
}

// inquiry asks for what check needs, and for the beacons of nodes.
func (r Record) inquiry(nodes ...string) gormstore.Inquiry {
	return gormstore.Inquiry{Nodes: nodes, Disks: []string{r.Disk, r.Seen.Disk}}
}

func (r Record) sameBirth(found gormstore.Evidence) bool {
	return found.Log == r.log && found.CreatedMs == r.CreatedMs
}

// check returns why the database at location must not be used, or nil.
func (r Record) check(found gormstore.Evidence, location string) error {
	format := func(ms int64) string { return time.UnixMilli(ms).UTC().Format(time.RFC3339) }
	switch {
	case found.Log > r.log:
		return errRenewed
	case found.Log < r.log:
		return errFormer
	case found.CreatedMs != r.CreatedMs:
		return fmt.Errorf("the database %s is not that of this node's cluster, which was bootstrapped at %s and has used %s; correct --db",
			location, format(r.CreatedMs), cmp.Or(r.Database, location))
	}
	for i, need := range []gormstore.Stamp{{Disk: r.Disk, Ms: r.StampMs}, r.Seen} {
		held := found.Holds(need.Disk)
		if held >= need.Ms {
			continue
		}
		lost := "those writes"
		if held != 0 {
			lost = "the writes after " + format(held)
		}
		who := []string{"this node", "the cluster"}[i]
		return fmt.Errorf("%s wrote to %s until %s, and its database now, %s, lacks %s. %s", who, r.Database, format(need.Ms), location, lost, remedy)
	}
	return nil
}
