package main

import (
	"strings"
	"testing"

	"teahouse/deploy/cluster"
)

func TestStartAdviceNamesTheStores(t *testing.T) {
	for want, cfg := range map[string]cluster.Config{
		"--data new":              {},
		"--data new --db mariadb": {Database: cluster.MariaDB},
		"--data new --db THE_SAME_DATABASE --archive THE_SAME_STORE": {Database: "root:secret@tcp(db)/teahouse", Archive: "s3://key:secret@host/bucket"},
	} {
		cfg.Data = "new"
		got := startAdvice(cfg)
		if !strings.HasSuffix(got, want) {
			t.Errorf("%q, want %q at its end", got, want)
		}
		if strings.Contains(got, "SQLite") != (cfg.Database == "") {
			t.Errorf("with the database %q, the advice is %q", cfg.Database, got)
		}
	}
}
