package raftstore

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// GroupID numbers a Raft group within the cluster. Group 0 is the
// coordinator's; shards count from 1.
type GroupID uint32

// Coordinator is the id of the coordinator's group. Its log is always synced to disk, whatever the
// disk's policy is.
const Coordinator GroupID = 0

var (
	// ErrOtherCluster means that the data directory belongs to another cluster. Nothing in it has been changed.
	ErrOtherCluster = errors.New("raftgroup: the data directory belongs to another cluster")

	// ErrDiskPolicy means that the data directory was created with the policy `sync`, which has one store for all groups,
	// and cannot be opened without syncing.
	ErrDiskPolicy = errors.New("raftgroup: the data directory was created with another sync policy")
)

// StatusDisk is the exit status of a process whose log store failed.
const StatusDisk = 3

// Config describes how a data directory is opened.
type Config struct {
	// Cluster is the id of the cluster whose data the directory holds; "" = not checked.
	Cluster string

	// Sync makes every log write durable before it is acknowledged. Without it each write still
	// reaches the kernel and survives a killed process, but after an unclean boot the disk counts as
	// lost. The coordinator's log is always synced.
	Sync bool

	// Others has patterns for the names that other packages keep in the directory. Open fails, before it changes anything, unless
	// this process can use those files and directories too.
	Others []string

	// Fatal is called, at least once, when the log store fails to write. The process must end,
	// because the contents of the store are no longer known. It should not return. Default: log the
	// error once and call Exit with StatusDisk.
	Fatal func(error)

	// Exit ends the process, after writing the log lines that are still queued. Default: print why
	// on standard error, then os.Exit.
	Exit func(status int, why error)

	// FS holds the logs. A simulation sets it to discard unsynced writes. Default: the system's file system.
	FS vfs.FS

	Logger *slog.Logger // default: discard
}

func (c Config) withDefaults() Config {
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	if c.FS == nil {
		c.FS = vfs.Default
	}
	if c.Exit == nil {
		c.Exit = func(status int, why error) {
			fmt.Fprintln(os.Stderr, why)
			os.Exit(status)
		}
	}
	if c.Fatal == nil {
		logger, exit := c.Logger, c.Exit
		var once sync.Once // other callers wait here until the process ends
		c.Fatal = func(err error) {
			once.Do(func() {
				logger.Error("log store failed; exiting", "error", err)
				exit(StatusDisk, fmt.Errorf("log store failed; exiting: %w", err))
			})
		}
	}
	return c
}
