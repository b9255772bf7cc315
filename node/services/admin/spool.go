package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/store"
)

// The spool holds at most 100,000 entries. Backends cannot fill the operators' share.
const (
	fileEntries    = 200
	maxSpoolFiles  = 500
	operatorsFiles = 50
)

var errSpoolFull = errors.New("too many entries wait for the database")

// spool keeps audit entries on this node's disk until the database has them. Each numbered file is a JSON array. An entry may be sent
// again after a crash or a lost reply; the database recognizes it by its nonce.
type spool struct {
	dir string
	mu  sync.Mutex // held while files are read or changed
}

func (s *spool) path(number int) string { return filepath.Join(s.dir, fmt.Sprint(number, ".json")) }

// numbers lists the files, oldest first.
func (s *spool) numbers() (all []int, err error) {
	files, err := os.ReadDir(s.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, file := range files {
		if number, err := strconv.Atoi(strings.TrimSuffix(file.Name(), ".json")); err == nil {
			all = append(all, number)
		}
	}
	slices.Sort(all)
	return all, err
}

func (s *spool) readLocked(number int) (deeds []store.Deed, err error) {
	text, err := os.ReadFile(s.path(number))
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(text, &deeds); err != nil {
		return nil, fmt.Errorf("%s is damaged; repair or delete it: %w", s.path(number), err)
	}
	return deeds, nil
}

// add stores entries durably, and begins no file beyond the limit.
func (s *spool) add(deeds []store.Deed, limit int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return err
	}
	numbers, err := s.numbers()
	if err != nil {
		return err
	}
	files, next := len(numbers), 1
	if files > 0 {
		last := numbers[files-1]
		next = last + 1
		earlier, err := s.readLocked(last)
		if err == nil && len(earlier) < fileEntries { // fill up the last file
			deeds, files, next = slices.Concat(earlier, deeds), files-1, last
		}
	}
	for some := range slices.Chunk(deeds, fileEntries) {
		if files >= limit {
			return errSpoolFull
		}
		text, err := json.Marshal(some)
		if err != nil {
			return err
		}
		if err := durable.Replace(s.path(next), text, 0o600); err != nil {
			return err
		}
		files, next = files+1, next+1
	}
	return nil
}

// drain moves the entries to the database. An unreadable file is reported, and holds up no other. Only one goroutine may call it.
func (s *spool) drain(ctx context.Context, log AuditLog) error {
	numbers, unreadable := s.numbers()
	for _, number := range numbers {
		s.mu.Lock()
		deeds, err := s.readLocked(number)
		s.mu.Unlock()
		if err != nil {
			unreadable = err
			continue
		}
		if err := log.Note(ctx, deeds...); err != nil {
			return err
		}
		if err := s.remove(number, len(deeds)); err != nil {
			return err
		}
	}
	return unreadable
}

// remove deletes a file, unless it has gained entries besides the stored ones.
func (s *spool) remove(number, stored int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	deeds, err := s.readLocked(number)
	if err != nil || len(deeds) > stored {
		return err
	}
	return os.Remove(s.path(number))
}
