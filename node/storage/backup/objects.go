package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/node/storage/objects"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/blobstore/s3"
)

const (
	// atOnce is how many objects are handled at a time, and within limits the time for each.
	atOnce = 4
	within = 5 * time.Minute
	// mostFailures is the number of objects that may fail for other reasons than their absence or damage, before Remote is given up.
	mostFailures = 100
	// mostTries limits the attempts for an object that S3 fails to serve for the moment. Once atOnce objects have used them up, the
	// service is down, and each further object gets one.
	mostTries = 10
)

// retryPause spaces those attempts, over one to two minutes in all.
var retryPause = retry.Backoff{Min: 500 * time.Millisecond, Max: 30 * time.Second}

// Archive is where a cluster keeps its objects.
type Archive struct {
	// Dirs are the store's directories on this machine. A restore writes to the first.
	Dirs []string
	// Remote returns the store that has the other objects, or all of them if there are no Dirs. It is called for each use, and may be nil.
	Remote func() (blobstore.Store, error)
}

// Locate finds the store that a node's --archive names. data are the nodes' data directories on this machine, and nodes reaches the rest
// of a ring: store. Either may be nil.
func Locate(address, cluster string, data []string, nodes func() (blobstore.Store, error)) (a Archive, err error) {
	kind, rest, _ := strings.Cut(address, ":")
	switch {
	case kind == "" || kind == "ring":
		a.Remote = nodes
		for _, dir := range data {
			a.Dirs = append(a.Dirs, filepath.Join(dir, objects.RingDir))
		}
	case kind == "folder" && rest != "":
		a.Dirs = []string{filepath.Join(rest, cluster)}
	case kind == "s3":
		store, err := s3.Open(address, cluster)
		a.Remote = func() (blobstore.Store, error) { return store, nil }
		return a, err
	case address != "database":
		return a, fmt.Errorf("--archive %q: use the nodes' setting: ring:, folder:DIR, s3://BUCKET or database", address)
	}
	return a, nil
}

// first calls use with each of the archive's stores until it succeeds. The error is ErrNotFound only if all say so.
func (a Archive) first(use func(blobstore.Store) error) error {
	why := blobstore.ErrNotFound
	succeeds := func(from blobstore.Store) bool {
		err := use(from)
		if err != nil && !errors.Is(err, blobstore.ErrNotFound) {
			why = err
		}
		return err == nil
	}
	for _, dir := range a.Dirs {
		if succeeds(folder.Existing(dir)) {
			return nil
		}
	}
	if a.Remote == nil {
		return why
	}
	remote, err := a.Remote()
	switch {
	case err != nil && isLoss(why):
		return err
	case err == nil && succeeds(remote):
		return nil
	}
	return why
}

// verify reads an object and compares it with its ID.
func verify(ctx context.Context, store blobstore.Store, id blobstore.ID) error {
	return read(ctx, store, id, func(size int64, content io.Reader) error {
		_, err := io.Copy(io.Discard, blobstore.Check(content, id, size))
		return err
	})
}

func read(ctx context.Context, store blobstore.Store, id blobstore.ID, use func(size int64, content io.Reader) error) error {
	info, err := store.Head(ctx, id)
	if err != nil {
		return err
	}
	content, err := store.Get(ctx, id, 0, -1)
	if err != nil {
		return err
	}
	defer content.Close()
	return use(info.Size, content)
}

// transfer copies an object unless the store has it intact, and reports whether it did.
func transfer(ctx context.Context, from Archive, to blobstore.Store, id blobstore.ID) (bool, error) {
	if verify(ctx, to, id) == nil {
		return false, nil
	}
	err := from.first(func(store blobstore.Store) error {
		return read(ctx, store, id, func(size int64, content io.Reader) error { return to.Put(ctx, id, size, content) })
	})
	return err == nil, err
}

// outcome is the result of each.
type outcome struct {
	copied int
	failed map[blobstore.ID]bool
	why    error // names one of the failed objects: one that is not merely absent, if there is any
}

// each calls f for the objects, several at a time, and again after a temporary failure of S3. It passes the archive on, with a Remote
// that fails at once after mostFailures.
func (a Archive) each(ctx context.Context, ids [][32]byte, f func(context.Context, Archive, blobstore.ID) (copied bool, err error)) (outcome, error) {
	o := outcome{failed: make(map[blobstore.ID]bool)}
	var mu sync.Mutex
	failures := 0
	var exhausted atomic.Int64 // the objects that have used up their attempts
	var running errgroup.Group
	running.SetLimit(atOnce)
	for _, id := range ids {
		if ctx.Err() != nil {
			break
		}
		from := a
		mu.Lock()
		if failures >= mostFailures && a.Remote != nil {
			from.Remote = func() (blobstore.Store, error) { return nil, errors.New("too many objects have failed") }
		}
		mu.Unlock()
		running.Go(func() error {
			ctx, cancel := context.WithTimeout(ctx, within)
			defer cancel()
			copied, err := f(ctx, from, id)
			for tries := 1; s3.Temporary(err) && exhausted.Load() < atOnce; tries++ {
				if tries == mostTries || !retry.Sleep(ctx, retryPause.Jittered(tries)) {
					exhausted.Add(1)
					break
				}
				copied, err = f(ctx, from, id)
			}
			mu.Lock()
			defer mu.Unlock()
			if copied {
				o.copied++
			}
			if err == nil {
				return nil
			}
			o.failed[id] = true
			if !isLoss(err) {
				failures++
			}
			if o.why == nil || isLoss(o.why) {
				o.why = fmt.Errorf("object %x: %w", id, err)
			}
			return nil
		})
	}
	return o, errors.Join(running.Wait(), ctx.Err())
}

func isLoss(err error) bool {
	return errors.Is(err, blobstore.ErrNotFound) || errors.Is(err, blobstore.ErrDamaged)
}
