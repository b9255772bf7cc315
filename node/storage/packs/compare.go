package packs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
)

// page is how many objects, and packs, are listed at a time.
const page = 500

// list iterates over a paged listing that is ordered by id.
type list[T any] struct {
	read func(after [32]byte) ([]T, error)
	id   func(T) [32]byte

	page []T
	last [32]byte
	end  bool
}

// next returns the first item that has not been taken yet; nil = there are no more.
func (l *list[T]) next() (*T, error) {
	if len(l.page) == 0 && !l.end {
		var err error
		if l.page, err = l.read(l.last); err != nil {
			return nil, err
		}
		if l.end = len(l.page) == 0; !l.end {
			l.last = l.id(l.page[len(l.page)-1])
		}
	}
	if l.end {
		return nil, nil
	}
	return &l.page[0], nil
}

func (l *list[T]) take() { l.page = l.page[1:] }

// other is an object that is not a pack.
type other struct {
	id   [32]byte
	kept bool
}

// verdict is what to do about an object and its row in the database, one of which may be missing.
type verdict int

const (
	keep    verdict = iota
	sweep           // unreferenced: delete the object, then its row
	missing         // referenced, but not in the store
)

// judge returns the verdict. A recent object may be about to get its row, and the object of a recent row may not be listed yet. The
// row of an object from a time that the database has not witnessed may be in another database.
func judge(object *blobstore.Info, noted *store.Pack, now time.Time, grace time.Duration, witnessed func(time.Time) bool) verdict {
	switch {
	case noted == nil && (now.Sub(object.Modified) < grace || !witnessed(object.Modified)):
		return keep
	case noted == nil || !noted.Used && now.Sub(noted.Made) >= time.Hour:
		return sweep
	case object == nil && noted.Used && now.Sub(noted.Made) >= time.Hour:
		return missing
	}
	return keep
}

// compare reconciles all objects in the store with their rows in the database.
func (k *Keeper) compare(ctx context.Context, term uint64) error {
	witnessed, err := k.cfg.Packs.Witnessed(ctx)
	if err != nil {
		return err
	}
	objects := list[blobstore.Info]{id: func(o blobstore.Info) [32]byte { return o.ID }, read: func(after [32]byte) ([]blobstore.Info, error) {
		ctx, cancel := context.WithTimeout(ctx, atOnce)
		defer cancel()
		return k.cfg.Objects.List(ctx, after, page)
	}}
	notes := list[store.Pack]{id: func(p store.Pack) [32]byte { return p.Object }, read: func(after [32]byte) ([]store.Pack, error) {
		return k.cfg.Packs.Packs(ctx, after, page)
	}}
	others := list[other]{id: func(o other) [32]byte { return o.id }, read: func(after [32]byte) (all []other, err error) {
		pieces, kept, err := k.cfg.Others(ctx, after, page)
		for i, p := range pieces {
			all = append(all, other{p.Object, kept[i]})
		}
		return all, err
	}}
	lost := int64(0)
	for {
		object, err := objects.next()
		if err != nil {
			return fmt.Errorf("packs: list: %w", err)
		}
		noted, err := notes.next()
		if err != nil {
			return err
		}
		theirs, err := others.next()
		if err != nil {
			return fmt.Errorf("packs: others: %w", err)
		}
		if theirs != nil && (object == nil || bytes.Compare(theirs.id[:], object.ID[:]) <= 0) {
			// Another package owns this object, and deletes it too.
			if theirs.kept && (object == nil || theirs.id != object.ID) {
				gone, err := k.gone(ctx, theirs.id)
				if err != nil {
					return err
				}
				if gone {
					lost++
					k.cfg.Logger.Error("part of a user's object is missing from the object store", "object", blobstore.ID(theirs.id))
				}
			}
			if object != nil && theirs.id == object.ID {
				objects.take()
			}
			others.take()
			continue
		}
		if object == nil && noted == nil {
			break
		}
		if object != nil && noted != nil {
			switch bytes.Compare(object.ID[:], noted.Object[:]) {
			case -1:
				noted = nil
			case 1:
				object = nil
			}
		}
		var id [32]byte
		if object != nil {
			id = object.ID
		} else {
			id = noted.Object
		}
		switch judge(object, noted, k.cfg.Now(), k.cfg.Grace, witnessed) {
		case sweep:
			if now, leading := k.cfg.Leads(); !leading || now != term {
				return store.ErrReplaced
			}
			if err := k.sweep(ctx, term, id, noted != nil); err != nil {
				return err
			}
		case missing:
			gone, err := k.gone(ctx, id)
			if err != nil {
				return err
			}
			if gone {
				lost++
				k.cfg.Logger.Error("archives are missing from the object store; restore the object from a backup", "object", blobstore.ID(id), "store", noted.Place, "made", noted.Made)
			}
		}
		if object != nil {
			objects.take()
		}
		if noted != nil {
			notes.take()
		}
	}
	k.note(func(s *Stats) { s.Missing, s.Compare = lost, k.cfg.Now() })
	return nil
}

// sweep deletes the object before its row: a row without an object is swept again, but an object without a row only after Grace.
func (k *Keeper) sweep(ctx context.Context, term uint64, id [32]byte, noted bool) error {
	deleting, cancel := context.WithTimeout(ctx, atOnce)
	defer cancel()
	if err := k.cfg.Objects.Delete(deleting, id); err != nil {
		return fmt.Errorf("packs: delete: %w", err)
	}
	k.note(func(s *Stats) { s.Swept++ })
	if !noted {
		return nil
	}
	return k.cfg.Packs.Forget(ctx, term, id)
}

// gone checks one object directly, because the listing may have been read before the object was stored.
func (k *Keeper) gone(ctx context.Context, id [32]byte) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, atOnce)
	defer cancel()
	_, err := k.cfg.Objects.Head(ctx, id)
	if errors.Is(err, blobstore.ErrNotFound) {
		return true, nil
	}
	return false, err
}
