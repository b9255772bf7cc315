// Package backup copies a running cluster's database and objects into a directory, and restores a cluster from there.
//
//	err := backup.Take(ctx, backup.Config{Dir: dir, Database: dsn, Archive: archive, Days: 7, Out: os.Stdout})
//	b, err := backup.Open(ctx, dir, "")
//	plan, err := backup.NewPlan(ctx, b, backup.Target{Database: dsn, Archive: archive, Objects: true, Data: []string{data}, Out: os.Stdout})
//	err = plan.Run(ctx)
//
// The directory holds any number of backups of one cluster:
//
//	TIME-SUM.db             the database at that time, as a SQLite file; SUM is the start of its SHA-256
//	TIME-SUM.incomplete.db  the same, but some of its objects could not be copied
//	blobs/                  the objects that any of these files needs, as a store of package folder
//
// The database names every object, and objects never change. So a backup copies the database first, then the objects that blobs lacks,
// and gives the file its name last. Only packages that assemble a process import this one.
package backup

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"
)

const (
	blobsDir   = "blobs"
	timeLayout = "20060102T150405.000Z"
)

var entryName = regexp.MustCompile(`^(\d{8}T\d{6}\.\d{3}Z)-([0-9a-f]{16})(\.incomplete)?\.db$`)

// entry is one backup in a directory.
type entry struct {
	file  string
	at    time.Time
	sum   string
	whole bool
}

func newEntry(dir string, at time.Time, sum string, whole bool) entry {
	name := at.UTC().Format(timeLayout) + "-" + sum
	if !whole {
		name += ".incomplete"
	}
	return entry{filepath.Join(dir, name+".db"), at.UTC(), sum, whole}
}

func parseEntry(file string) (entry, bool) {
	parts := entryName.FindStringSubmatch(filepath.Base(file))
	if parts == nil {
		return entry{}, false
	}
	at, err := time.Parse(timeLayout, parts[1])
	return entry{file, at, parts[2], parts[3] == ""}, err == nil
}

// entries lists the backups in a directory, newest first.
func entries(dir string) (all []entry, err error) {
	files, err := os.ReadDir(dir)
	for _, f := range slices.Backward(files) {
		e, is := parseEntry(filepath.Join(dir, f.Name()))
		if is {
			all = append(all, e)
		}
	}
	return all, err
}

// expired returns the backups that are no longer needed, of all that entries lists. It keeps those of the latest day, and the last one of
// each earlier day that has one, up to days in all. Incomplete backups displace no whole one, and last until there is a newer whole one.
// A failed run is repeated, so only the last incomplete one of a day stays.
func expired(all []entry, days int) (old []entry) {
	seen := make(map[bool][]string) // the days so far, of whole and of incomplete backups
	for _, e := range all {
		day := e.at.Format(time.DateOnly)
		before := seen[e.whole]
		switch {
		case !e.whole && len(seen[true]) > 0:
			old = append(old, e)
		case e.whole && len(before) > 0 && before[0] == day:
		case slices.Contains(before, day) || len(before) >= days:
			old = append(old, e)
		default:
			seen[e.whole] = append(before, day)
		}
	}
	return old
}

// checkApart keeps live data out of a directory of backups.
func checkApart(dir string, data []string) error {
	for _, live := range data {
		if contains(dir, live) {
			return fmt.Errorf("%s cannot hold both backups and the live data %s; use separate directories", dir, live)
		}
	}
	return nil
}

func checksum(file string) (string, error) {
	in, err := os.Open(file)
	if err != nil {
		return "", err
	}
	defer in.Close()
	sum := sha256.New()
	_, err = io.Copy(sum, in)
	return fmt.Sprintf("%.8x", sum.Sum(nil)), err
}
