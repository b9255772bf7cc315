package backup

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/gormstore"
)

// Backup is a saved database that has been checked, with the directories in which its objects should be.
type Backup struct {
	*gormstore.Saved
	dirs []string
}

// Open finds and checks the database of a backup. path is a directory of backups, which stands for its newest, or a file. objects, if it
// is not "", is a copy of the nodes' object directories, as the backups of release 0.9.0 have.
func Open(ctx context.Context, path, objects string) (*Backup, error) {
	file, err := choose(path)
	if err != nil {
		return nil, err
	}
	named, hasSum := parseEntry(file)
	if hasSum {
		sum, err := checksum(file)
		if err != nil {
			return nil, err
		}
		if sum != named.sum {
			return nil, fmt.Errorf("%s is damaged or cut off: its SHA-256 begins with %s; name another backup's file", file, sum)
		}
	}
	saved, err := gormstore.ReadSaved(ctx, file)
	if err != nil {
		return nil, err
	}
	if !hasSum {
		if err := saved.Check(ctx); err != nil {
			return nil, err
		}
	}
	b := &Backup{Saved: saved, dirs: []string{filepath.Join(filepath.Dir(file), blobsDir)}}
	if objects != "" {
		if _, err := os.ReadDir(objects); err != nil {
			return nil, fmt.Errorf("--objects: %w", err)
		}
		b.dirs = append(b.dirs, objects, filepath.Join(objects, saved.Cluster)) // the latter is that of a folder: store
	}
	if saved.SQL {
		saved.Objects, err = list(b.dirs)
	}
	return b, err
}

// CheckApart fails if one of the data directories is in the backup's own directory. A lone dump has none.
func (b *Backup) CheckApart(data ...string) error {
	_, hasDirectory := parseEntry(b.File)
	if !hasDirectory {
		return nil
	}
	return checkApart(filepath.Dir(b.File), data)
}

// choose returns the database's file.
func choose(path string) (string, error) {
	info, err := os.Stat(path)
	if err != nil || !info.IsDir() {
		return path, err
	}
	all, err := entries(path)
	if err != nil {
		return "", err
	}
	whole := slices.IndexFunc(all, func(e entry) bool { return e.whole })
	switch {
	case len(all) == 0:
		return "", fmt.Errorf("%s holds no backup; for one of release 0.9.0 or earlier, name the database's file", path)
	case whole < 0:
		return "", fmt.Errorf("all backups are incomplete; to use the newest, name its file: %s", all[0].file)
	case whole > 0:
		return "", fmt.Errorf("the newest backup is incomplete, so name a file: that one, %s, or the newest whole one, %s", all[0].file, all[whole].file)
	}
	return all[0].file, nil
}

// list returns all objects in some directories, which may be missing or partial copies of stores.
func list(dirs []string) (ids [][32]byte, err error) {
	for _, dir := range dirs {
		for first := range 256 {
			files, err := os.ReadDir(filepath.Join(dir, fmt.Sprintf("%02x", first)))
			if err != nil && !os.IsNotExist(err) {
				return nil, err
			}
			for _, f := range files {
				id, err := blobstore.ParseID(f.Name())
				if err == nil {
					ids = append(ids, id)
				}
			}
		}
	}
	return ids, nil
}
