package keyfile

import (
	"crypto/sha256"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"
)

const (
	// checkEvery is the shortest time between two checks of watched files.
	checkEvery = time.Second
	// maxHashed limits how much of a file counts for its fingerprint, in bytes.
	maxHashed = 4 << 20
)

// Fingerprint hashes the content of files, and of the files directly inside directories. Paths that cannot be read count as empty.
// Take it before loading the files, so that a change during the load is noticed later.
func Fingerprint(paths ...string) [sha256.Size]byte {
	sum := sha256.New()
	add := func(path string) {
		if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // a pipe would block
			return
		}
		if file, err := os.Open(path); err == nil {
			defer file.Close()
			content, _ := io.ReadAll(io.LimitReader(file, maxHashed))
			sum.Write(content)
			fmt.Fprintln(sum, path, len(content))
		}
	}
	for _, path := range paths {
		add(path)
		entries, _ := os.ReadDir(path) // none unless it is a directory
		for _, entry := range entries {
			add(filepath.Join(path, entry.Name()))
		}
	}
	return [sha256.Size]byte(sum.Sum(nil))
}

// Watched is a credential that is reloaded when its files change. It is safe for concurrent use and has no goroutine.
type Watched[T any] struct {
	log   *slog.Logger
	what  string
	load  func() (T, error)
	paths []string

	mu      sync.Mutex
	value   T
	loaded  [sha256.Size]byte // fingerprint of the files behind value
	checked time.Time
	failing bool
}

// Watch calls load now, and again from Get after one of the paths has changed. what names the credential in the log, which may be nil.
func Watch[T any](log *slog.Logger, what string, load func() (T, error), paths ...string) (_ *Watched[T], err error) {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	w := &Watched[T]{log: log, what: what, load: load, paths: paths, loaded: Fingerprint(paths...), checked: time.Now()}
	if w.value, err = load(); err != nil {
		return nil, err
	}
	return w, nil
}

// Get returns the credential, checking its files at most once a second. While they are unusable it returns the last good value.
func (w *Watched[T]) Get() T {
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.checked) < checkEvery {
		return w.value
	}
	w.checked = time.Now()
	now := Fingerprint(w.paths...)
	if now == w.loaded {
		w.failing = false
		return w.value
	}
	value, err := w.load()
	if err == nil {
		w.value, w.loaded = value, now
		w.log.Info("credentials reloaded", "what", w.what)
	} else if !w.failing {
		w.log.Error("cannot use the changed credentials; keeping the current ones", "what", w.what, "error", err)
	}
	w.failing = err != nil
	return w.value
}
