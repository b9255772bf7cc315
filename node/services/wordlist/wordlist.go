// Package wordlist loads the chat blocklist, and reloads it when its file changes.
package wordlist

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/wire/chat"
)

// List is safe for concurrent use. The zero value has no file and no words.
type List struct {
	path string
	log  *slog.Logger
	now  atomic.Pointer[chat.Words]
	seen fs.FileInfo // the file's metadata at the last read; owned by Run
}

// Open loads the list from a file. With an empty path, the list stays empty.
func (l *List) Open(path string, log *slog.Logger) error {
	l.path, l.log = path, log
	if path == "" {
		return nil
	}
	return l.read()
}

// Words returns the current words.
func (l *List) Words() *chat.Words { return l.now.Load() }

func (l *List) read() error {
	f, err := os.Open(l.path)
	if err != nil {
		return err
	}
	defer f.Close()
	if l.seen, err = f.Stat(); err != nil {
		return err
	}
	now, err := chat.Parse(f)
	if err != nil {
		return fmt.Errorf("%s: %w", l.path, err)
	}
	for _, warning := range now.Warnings() {
		l.log.Warn("check a line of the word list", "file", l.path, "detail", warning.Error())
	}
	l.now.Store(now)
	return nil
}

// Run reads the file again whenever it changes, until ctx ends. An invalid file changes nothing.
func (l *List) Run(ctx context.Context) error {
	var invalid error // of the file as it was last read
	for l.path != "" && retry.Sleep(ctx, 2*time.Second) {
		info, err := os.Stat(l.path) // the file may be missing while it is replaced
		unchanged := err == nil && os.SameFile(info, l.seen) && info.Size() == l.seen.Size() && info.ModTime().Equal(l.seen.ModTime())
		if err == nil && !unchanged {
			invalid = l.reload()
		}
		duty.WordList.End(ctx, cmp.Or(err, invalid))
	}
	return nil
}

func (l *List) reload() error {
	if err := l.read(); err != nil {
		l.log.Error("word list reload failed; keeping the current list", "error", err)
		return err
	}
	l.log.Info("word list reloaded", "file", l.path)
	return nil
}
