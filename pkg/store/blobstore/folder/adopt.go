package folder

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/store/blobstore"
)

// Adopt adds the objects of another store's directory, as hard links or else as copies, and counts them. With move it then deletes
// them there. It can be repeated after an interruption. A damaged object that cannot be linked stays behind and is reported last.
func (s *Store) Adopt(ctx context.Context, dir string, move bool) (found int, err error) {
	other := &Store{cfg: Config{Dir: dir}}
	var damaged error
	for first := range 256 {
		entries, err := os.ReadDir(other.subdir(byte(first)))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err = errors.Join(err, ctx.Err()); err != nil {
			return found, fmt.Errorf("folder: %w", err)
		}
		var taken []string
		for _, e := range entries {
			id, err := blobstore.ParseID(e.Name())
			if err != nil || int(id[0]) != first || !e.Type().IsRegular() {
				continue
			}
			switch err := s.take(ctx, other, id); {
			case errors.Is(err, blobstore.ErrDamaged):
				damaged = fmt.Errorf("folder: %s: %w", other.name(id), err)
			case err != nil:
				return found, err
			default:
				taken = append(taken, other.name(id))
			}
		}
		if len(taken) > 0 {
			if err := durable.SyncFile(s.subdir(byte(first))); err != nil {
				return found, fmt.Errorf("folder: %w", err)
			}
		}
		found += len(taken)
		if move {
			for _, name := range taken {
				os.Remove(name) // anything left behind is adopted again next time
			}
			os.Remove(other.subdir(byte(first)))
		}
	}
	if move {
		os.Remove(dir)
	}
	return found, damaged
}

// take adds one object of another store, unless a copy that is at least as long is here: a shorter one was cut off.
func (s *Store) take(ctx context.Context, other *Store, id blobstore.ID) error {
	there, err := other.Head(ctx, id)
	if err != nil {
		return err
	}
	if here, err := s.Head(ctx, id); err == nil && here.Size >= there.Size {
		return nil
	}
	if os.Link(other.name(id), s.name(id)) == nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.usage.Objects++
		s.usage.Bytes += there.Size + sum*blocks(there.Size)
		return nil
	}
	content, err := other.Get(ctx, id, 0, -1)
	if err != nil {
		return err
	}
	defer content.Close()
	if err := s.Put(ctx, id, there.Size, content); err != nil {
		return err
	}
	return s.SetModified(id, there.Modified)
}
