package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"teahouse/node/storage/dbmonitor"
	"teahouse/node/storage/objects"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/gormstore"
)

// asidePrefix begins the names of the directories that hold what a restore has replaced.
const asidePrefix = "before-restore-"

// Target says what a restore replaces.
type Target struct {
	Database string // DSN; "" = the database stays
	Archive  Archive
	Objects  bool     // add the backup's objects to Archive
	MinFree  uint64   // bytes that objects leave free in a directory of Archive
	Data     []string // the data directories to empty
	// Home is the directory in which a replaced MySQL database is set aside; "" = the first of Data, or else the backup's.
	Home string
	// Stay lists paths that may be inside a data directory, and must remain there.
	Stay []string

	Replace       bool // the operator has confirmed that there may be data
	AcceptMissing bool // objects may be missing or damaged
	UndoAll       bool // also undo the deletions, bans, takedowns, password changes and revocations since the backup
	Out           io.Writer
}

// Plan is a restore that has been checked.
type Plan struct {
	Target
	backup   *Backup
	database *gormstore.Replacement // nil = the database stays
	used     []string               // those of Data that a node has used
	missing  map[blobstore.ID]bool
}

// NewPlan checks that a backup can be restored, and reads all its objects. It changes nothing. b may be nil if only Data is set.
func NewPlan(ctx context.Context, b *Backup, t Target) (p *Plan, err error) {
	if b != nil {
		if err := b.CheckApart(t.Data...); err != nil {
			return nil, err
		}
	}
	p = &Plan{Target: t, backup: b}
	for _, dir := range t.Data {
		used, err := raftstore.Used(dir)
		if err != nil {
			return nil, err
		}
		if used {
			p.used = append(p.used, dir)
		}
	}
	occupied := slices.Clone(p.used)
	if t.Database != "" {
		p.database, err = gormstore.NewReplacement(ctx, b.Saved, t.Database)
		if err != nil {
			return nil, err
		}
		p.database.UndoAll = t.UndoAll
		if p.database.Used {
			occupied = append(occupied, "the database")
		}
	}
	if len(occupied) > 0 && !t.Replace {
		return nil, fmt.Errorf("there is data in %s; to set it aside, which ends all live rounds, add --replace", strings.Join(occupied, " and "))
	}
	for _, place := range occupied {
		fmt.Fprintf(t.Out, "there is data in %s, which the restore sets aside\n", place)
	}
	if b == nil {
		return p, nil
	}
	return p, p.checkObjects(ctx)
}

// source is where a restore looks for an object: in the backup, and then in what is left of the cluster's store.
func (p *Plan) source() Archive {
	return Archive{Dirs: slices.Concat(p.backup.dirs, p.Archive.Dirs), Remote: p.Archive.Remote}
}

func (p *Plan) checkObjects(ctx context.Context) error {
	b := p.backup
	o, err := p.source().each(ctx, b.Objects, func(ctx context.Context, source Archive, id blobstore.ID) (bool, error) {
		return false, source.first(func(from blobstore.Store) error { return verify(ctx, from, id) })
	})
	if err != nil {
		return err
	}
	p.missing = o.failed
	if len(p.missing) > 0 && (!p.AcceptMissing || !isLoss(o.why)) {
		return fmt.Errorf("%s lacks %d of its %d objects, such as %w. Copy the whole backup, or name a directory of objects with --objects; "+
			"--accept-missing restores without the replays and files that are lost", b.File, len(p.missing), len(b.Objects), o.why)
	}
	if p.Objects && len(b.Objects) > len(p.missing) && len(p.Archive.Dirs) == 0 && p.Archive.Remote == nil {
		return errors.New("the backup has objects, but the settings name no store for them; set --archive and --data as for the node")
	}
	fmt.Fprintf(p.Out, "checked %s: cluster %s, %d objects, %d missing\n", b.File, b.Cluster, len(b.Objects), len(p.missing))
	if b.SQL {
		fmt.Fprintln(p.Out, "a dump in SQL does not show which objects it needs; the nodes will report any that are missing")
	}
	return nil
}

// Run restores. It deletes nothing, and can be repeated after an interruption. The objects come first, since adding them disturbs nothing.
// The database comes before the data directories, which nodes refuse once it is renewed.
func (p *Plan) Run(ctx context.Context) error {
	for _, dir := range p.Data {
		if err := keyfile.Folder(dir); err != nil {
			return err
		}
		held, err := raftstore.Hold(dir)
		if err != nil {
			return fmt.Errorf("nothing was changed: %w", err)
		}
		defer held.Close()
	}
	if p.database != nil {
		if err := p.database.CheckUnused(ctx, dbmonitor.AnswersWithin); err != nil {
			return fmt.Errorf("nothing was changed: %w", err)
		}
	}
	aside := asidePrefix + time.Now().UTC().Format(timeLayout)
	if p.Objects {
		if err := p.restoreObjects(ctx); err != nil {
			return err
		}
	}
	if p.database != nil {
		if err := p.database.Run(ctx, filepath.Join(p.databaseHome(), aside), p.Out); err != nil {
			return err
		}
		fmt.Fprintln(p.Out, "restored the database; new nodes will bootstrap the cluster from it")
	}
	for _, dir := range p.used {
		// Not the database's directory: a node that has moved to MySQL still has a teahouse.db.
		if err := p.vacate(dir, filepath.Join(dir, aside+"-node")); err != nil {
			return err
		}
	}
	return nil
}

// databaseHome returns the directory in which the replaced database is set aside.
func (p *Plan) databaseHome() string {
	switch {
	case p.database.File() != "":
		return filepath.Dir(p.database.File())
	case p.Home != "":
		return p.Home
	case len(p.Data) > 0:
		return p.Data[0]
	}
	return filepath.Dir(p.backup.File)
}

func (p *Plan) restoreObjects(ctx context.Context) (err error) {
	ids := slices.DeleteFunc(slices.Clone(p.backup.Objects), func(id [32]byte) bool { return p.missing[id] })
	if len(ids) == 0 {
		return nil
	}
	var disk blobstore.Store
	if len(p.Archive.Dirs) > 0 {
		disk, err = folder.Open(folder.Config{Dir: p.Archive.Dirs[0], MinFree: p.MinFree})
		if err != nil {
			return err
		}
	}
	o, err := p.source().each(ctx, ids, func(ctx context.Context, source Archive, id blobstore.ID) (bool, error) {
		if disk == nil {
			remote, err := source.Remote()
			if err != nil {
				return false, err
			}
			return transfer(ctx, source, remote, id)
		}
		inService := Archive{Dirs: p.Archive.Dirs[:1], Remote: source.Remote} // a running node holds only its share of the objects
		if inService.first(func(from blobstore.Store) error { return verify(ctx, from, id) }) == nil {
			return false, nil
		}
		return transfer(ctx, source, disk, id)
	})
	if err != nil {
		return err
	}
	if len(o.failed) > 0 {
		return fmt.Errorf("%d objects were not restored, such as %w; correct the cause and repeat the command", len(o.failed), o.why)
	}
	fmt.Fprintf(p.Out, "restored %d objects; the store had the other %d\n", o.copied, len(ids)-o.copied)
	return nil
}

// vacate sets a node's data aside. Its objects stay in service.
func (p *Plan) vacate(dir, aside string) error {
	stay := slices.Concat(p.Stay, p.Archive.Dirs, gormstore.SQLiteFiles(p.Database))
	if p.backup != nil {
		stay = append(append(stay, p.backup.File), p.backup.dirs...)
	}
	err := raftstore.Vacate(dir, aside, func(name string) bool {
		isNamed := slices.ContainsFunc(stay, func(path string) bool { return contains(filepath.Join(dir, name), path) })
		return isNamed || name == objects.RingDir || name == "lost+found" || strings.HasPrefix(name, asidePrefix)
	})
	if err == nil {
		fmt.Fprintf(p.Out, "the node's previous data is in %s\n", aside)
	}
	return err
}

// contains reports whether path is outer, or below it.
func contains(outer, path string) bool {
	info, err := os.Stat(outer)
	if err != nil || path == "" {
		return false
	}
	path, err = filepath.Abs(path)
	for ; err == nil && path != filepath.Dir(path); path = filepath.Dir(path) {
		step, err := os.Stat(path)
		if err == nil && os.SameFile(info, step) {
			return true
		}
	}
	return false
}
