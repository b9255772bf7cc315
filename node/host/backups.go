package host

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"teahouse/node/internal/duty"
)

// backupWithin is a day, with a margin for a backup's duration and for a change to winter time.
const backupWithin = 27 * time.Hour

// watchBackups reports the job that fills --backup-dir as failing while no backup there is recent. It returns when ctx ends.
func (n *node) watchBackups(ctx context.Context) error {
	started := time.Now()
	step := func(context.Context) error { return checkBackups(n.cfg.BackupDir, started, time.Now()) }
	return duty.Poll{Job: duty.Backup, Every: time.Minute, Step: step}.Run(ctx)
}

// checkBackups allows a new installation backupWithin from the node's start for its first backup.
func checkBackups(dir string, started, now time.Time) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	var newest time.Time
	for _, e := range entries {
		info, err := e.Info()
		unfinished := strings.HasPrefix(e.Name(), "new.") // as teahouse-backup.service names it
		if err == nil && !unfinished && info.Size() > 0 && info.ModTime().After(newest) {
			newest = info.ModTime()
		}
	}
	switch {
	case newest.IsZero() && now.Sub(started) > backupWithin:
		return fmt.Errorf("%s has no backup", dir)
	case !newest.IsZero() && now.Sub(newest) > backupWithin:
		return fmt.Errorf("the newest backup in %s is from %s", dir, newest.UTC().Format(time.RFC3339))
	}
	return nil
}
