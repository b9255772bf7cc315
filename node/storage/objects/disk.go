package objects

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/store/blobstore/folder"
)

const (
	// RingDir is the subdirectory of the data directory that holds a node's part of a ring: store.
	RingDir = "objects"
	// recordFile lists the object directories that the node has used or found, and whether it has imported (adopted) each one's objects.
	recordFile = "object-directories.json"
)

// Earlier says where a node may have objects from an earlier --archive setting. All fields are required.
type Earlier struct {
	Data    string // the data directory
	Cluster string
	// Places returns the --archive settings under which the database's replays were stored.
	Places func(context.Context) ([]string, error)
	Logger *slog.Logger
}

// OpenDisk opens a store and adopts the objects of the node's earlier ones, so that they stay readable when --archive changes between
// ring: (DATA/objects) and folder:DIR (DIR/CLUSTER), or when a backup of one is restored into the other.
//
// Objects in DATA/objects/CLUSTER are moved. All other directories may still be in use, so they are left as they are and read once. It
// logs a directory that it cannot adopt, and tries again at the next start: play does not depend on old objects.
func OpenDisk(ctx context.Context, store folder.Config, cfg Earlier) (*folder.Store, error) {
	keyfile.Restrict(store.Dir) // a restored copy has the operator's umask
	disk, err := folder.Open(store)
	if err != nil {
		return nil, err
	}
	places, err := cfg.Places(ctx)
	if err != nil {
		return nil, err
	}
	record, err := readRecord(cfg.Data)
	if err != nil {
		return nil, err
	}
	before := maps.Clone(record)

	own, ring := resolve(store.Dir), resolve(filepath.Join(cfg.Data, RingDir))
	nested := filepath.Join(ring, cfg.Cluster)
	candidates := append(slices.Collect(maps.Keys(record)), ring, resolve(nested))
	for _, place := range places {
		if dir, is := strings.CutPrefix(place, "folder:"); is {
			candidates = append(candidates, resolve(filepath.Join(dir, cfg.Cluster)))
		}
	}
	delete(record, own)
	if own != ring {
		record[own] = false // record it as not adopted, so that a start after a change of --archive adopts it
		candidates = append(candidates, filepath.Dir(own))
	}
	slices.Sort(candidates)
	for _, dir := range slices.Compact(candidates) {
		move := dir == nested
		adopted := record[dir] && !move
		if adopted || resolve(dir) == own {
			continue
		}
		found, err := disk.Adopt(ctx, dir, move)
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case err != nil:
			cfg.Logger.Error("cannot adopt the objects of an earlier archive store; old replays and clips may not open", "from", dir, "to", own, "error", err)
		case found > 0:
			cfg.Logger.Info("adopted the objects of an earlier archive store", "from", dir, "to", own, "objects", found, "moved", move)
			record[dir] = true
		}
	}
	if maps.Equal(record, before) {
		return disk, nil
	}
	return disk, writeRecord(cfg.Data, record)
}

// resolve returns one name for all paths to a directory.
func resolve(dir string) string {
	if absolute, err := filepath.Abs(dir); err == nil {
		dir = absolute
	}
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		return real
	}
	return dir
}

func readRecord(data string) (map[string]bool, error) {
	name := filepath.Join(data, recordFile)
	text, err := os.ReadFile(name)
	record := make(map[string]bool)
	if errors.Is(err, fs.ErrNotExist) {
		return record, nil
	}
	if err != nil {
		return nil, fmt.Errorf("objects: %w", err)
	}
	var stored map[string]bool
	if err := json.Unmarshal(text, &stored); err != nil {
		return nil, fmt.Errorf("objects: %s is damaged, and safe to delete: %w", name, err)
	}
	maps.Copy(record, stored)
	return record, nil
}

func writeRecord(data string, record map[string]bool) error {
	text, err := json.Marshal(record)
	if err != nil {
		return err
	}
	return durable.Replace(filepath.Join(data, recordFile), text, 0o600)
}
