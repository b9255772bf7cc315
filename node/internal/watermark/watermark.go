// Package watermark notices a database that has lost writes of this node, as after a failover to a lagging replica, a restore
// without `database renew`, or `database copy --undo`.
//
//	w, err := watermark.Open(ctx, watermark.Config{Store: store, Data: dir, Disk: id, Logger: log})
//	go w.Run(ctx)
//	problem := w.Behind()
//
// The node stamps the database after its writes, and then copies the stamp to its data directory. A database with an older stamp
// gets no new one, so it stays behind, across restarts, until the newer database returns or an operator accepts the loss. A loss of
// only the writes since the last stamp goes unnoticed.
//
// The node also answers the roll call of `database renew`, and reports a renewal that has happened nevertheless.
//
// Only node/host and node/program import it.
package watermark

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"teahouse/node/internal/duty"
	"teahouse/pkg/durable"
)

const (
	fileName   = "database.json"
	stampEvery = 2 * time.Second
	// lastWithin is the timeout for the last stamp, which is written at shutdown.
	lastWithin = 500 * time.Millisecond
	// AnswersWithin is how long a running node may take to answer the roll call by which `database renew` detects running nodes.
	AnswersWithin = 2*stampEvery + time.Second

	renewedProblem = "the database was renewed while this node was running; stop all old nodes, and start new ones with empty data directories"
	// formerProblem is a loss that an operator cannot accept, because no node starts on such a database.
	formerProblem = "the database is from before the cluster's last restore: go back to the newer database; only if that is gone, restore the cluster with `database renew`"
)

// Store is the database; see gormstore.Store.
type Store interface {
	Stamp(ctx context.Context, name string, last int64, now time.Time) (held int64, err error)
	Attend(ctx context.Context) (log uint64, err error)
	Location() string
	Shared() bool
}

// Config describes a Watermark. All fields are required.
type Config struct {
	Store  Store
	Data   string // the node's data directory
	Disk   string // the data directory's id; a stamp with another id is ignored
	Log    uint64 // game.Birth.Log of the cluster's bootstrap record
	Logger *slog.Logger
}

// record is the node's last stamp.
type record struct {
	Disk     string `json:"disk"`
	StampMs  int64  `json:"stamp_ms"`
	Database string `json:"database"`
	Shared   bool   `json:"shared"`
}

// Watermark compares the database with the node's record. Behind may be called during Run.
type Watermark struct {
	cfg     Config
	last    record
	unsaved error // why the file lacks last; nil = it does not
	behind  atomic.Pointer[string]
}

// Open reads the node's last stamp. It fails if the node last used MySQL and now has a SQLite file that is behind: no failover leads to
// such a file, so the configuration is wrong.
func Open(ctx context.Context, cfg Config) (*Watermark, error) {
	w := &Watermark{cfg: cfg}
	text, err := os.ReadFile(w.file())
	if err == nil {
		err = json.Unmarshal(text, &w.last)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w; delete the file if the database is up to date", w.file(), err)
	}
	if w.last.Disk != cfg.Disk {
		w.last = record{}
	}
	if !w.last.Shared || cfg.Store.Shared() {
		return w, nil
	}
	problem, err := w.stamp(ctx)
	if problem != "" {
		return nil, errors.New(problem)
	}
	return w, err
}

func (w *Watermark) file() string { return filepath.Join(w.cfg.Data, fileName) }

// Behind says what the database has lost and what to do, or returns "".
func (w *Watermark) Behind() string {
	if problem := w.behind.Load(); problem != nil {
		return *problem
	}
	return ""
}

// Run works until ctx ends, and returns nil.
func (w *Watermark) Run(ctx context.Context) error {
	tick := time.NewTicker(stampEvery)
	defer tick.Stop()
	for {
		w.check(ctx)
		select {
		case <-tick.C:
		case <-ctx.Done():
			last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastWithin)
			defer cancel()
			w.check(last)
			return nil
		}
	}
}

// check updates the result of Behind. It ignores a database error, which the store itself reports.
func (w *Watermark) check(ctx context.Context) {
	problem, err := w.inspect(ctx)
	duty.DatabaseStamp.End(ctx, cmp.Or(err, w.unsaved))
	if err != nil || problem == w.Behind() {
		return
	}
	w.behind.Store(&problem)
	switch problem {
	case "":
		w.cfg.Logger.Info("the database is no longer behind this node")
	case renewedProblem:
		w.cfg.Logger.Error("the database was renewed while this node was running", "problem", problem)
	default:
		w.cfg.Logger.Error("the database has lost writes of this node", "problem", problem)
	}
}

// inspect answers any roll call of `database renew`, and stamps the database if it has the same bootstrap record as the node.
func (w *Watermark) inspect(ctx context.Context) (problem string, err error) {
	log, err := w.cfg.Store.Attend(ctx)
	switch {
	case err != nil:
		return "", err
	case log > w.cfg.Log:
		return renewedProblem, nil
	case log < w.cfg.Log:
		return formerProblem, nil
	}
	return w.stamp(ctx)
}

// stamp writes a timestamp to the database and copies it to the node's file. If the database lacks the previous stamp, it returns that
// problem instead.
func (w *Watermark) stamp(ctx context.Context) (problem string, err error) {
	held, err := w.cfg.Store.Stamp(ctx, "stamp:"+w.cfg.Disk, w.last.StampMs, time.Now())
	switch {
	case err != nil:
		return "", err
	case held < w.last.StampMs:
		return w.describe(held), nil
	case held > w.last.StampMs || w.unsaved != nil:
		w.last = record{Disk: w.cfg.Disk, StampMs: held, Database: w.cfg.Store.Location(), Shared: w.cfg.Store.Shared()}
		w.save()
	}
	return "", nil
}

func (w *Watermark) save() {
	text, _ := json.Marshal(w.last) // cannot fail: it holds only plain values
	err := durable.Replace(w.file(), text, 0o600)
	if err != nil && w.unsaved == nil {
		w.cfg.Logger.Warn("cannot record the database's stamp; will retry", "error", err)
	}
	w.unsaved = err
}

func (w *Watermark) describe(held int64) string {
	format := func(ms int64) string { return time.UnixMilli(ms).UTC().Format(time.RFC3339) }
	lost := "those writes"
	if held != 0 {
		lost = "the writes after " + format(held)
	}
	return fmt.Sprintf("this node wrote to %s until %s, and its database now, %s, lacks %s. Go back to the newer database. "+
		"Only if that is gone, restore the cluster with `database renew`, or continue without them after `database accept-loss`",
		w.last.Database, format(w.last.StampMs), w.cfg.Store.Location(), lost)
}
