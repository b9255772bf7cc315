package program

import (
	"context"
	"fmt"

	"teahouse/node/settings"
	"teahouse/node/storage/backup"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store/gormstore"
)

// applySettings fills the cluster's flags that the node is not given, from its data directory. Call it again after settings.Import.
func (j *joining) applySettings() error {
	cfg := j.cfg
	cfg.Given, cfg.SeedsSettings = settings.Given(j.flags), j.init
	data := cfg.Data
	if data == "" && cfg.Certs == "" {
		data, _ = enroll.DefaultData(peer.RoleNode) // without one there are no stored settings, and a start says why
	}
	return settings.Apply(data, j.flags)
}

// restoreSettings gives the node's data directory the settings of the restored database, and names those that a backup lacks.
func restoreSettings(ctx context.Context, target backup.Target) error {
	if target.Database == "" || target.Home == "" {
		return nil
	}
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: target.Database, Existing: true})
	if err != nil {
		return err
	}
	defer db.Close()
	saved, _ := db.Carryover.Settings(ctx) // an old backup lacks the table, and the node's first start reads the copy again
	advice, err := settings.ImportCopy(target.Home, saved)
	if advice != "" {
		fmt.Fprintln(target.Out, advice)
	}
	return err
}
