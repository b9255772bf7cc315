package visits

import (
	"context"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/game"
)

const (
	saveEvery  = 500 * time.Millisecond
	saveWithin = 10 * time.Second // timeout for one batch
	batch      = 500
	// maxGuests limits the sizes of Book.pending and Book.noted. A visit that does not fit is dropped, and the guest's next one is saved.
	maxGuests = 100_000
	// listedMark is 1 once the guests from before cluster level 12 are saved.
	listedMark = "guests_listed"
)

func (b *Book) note(guest game.PlayerID, name string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.noted) >= maxGuests || time.Since(b.notedAt) > 24*time.Hour {
		clear(b.noted)
		b.notedAt = time.Now()
	}
	if _, today := b.noted[guest]; !today && name != "" && len(b.pending) < maxGuests {
		b.pending[guest], b.noted[guest] = name, struct{}{}
	}
}

// Run saves visits until ctx ends, and returns nil.
func (b *Book) Run(ctx context.Context) error {
	duty.Poll{
		Job: duty.Visits, Every: saveEvery,
		Step: func(ctx context.Context) error {
			if err := b.savePending(ctx); err != nil {
				return err
			}
			return b.listEverybody(ctx)
		},
		Failed: func(err error) {
			b.cfg.Logger.Warn("cannot save the visits of guests to the database; retrying", "error", err)
		},
	}.Run(ctx)
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), saveEvery)
	defer cancel()
	b.savePending(last) // an error is ignored: each guest's next visit will be saved
	return nil
}

func (b *Book) savePending(ctx context.Context) error {
	for {
		names := b.next()
		if err := b.save(ctx, names); err != nil {
			return err
		}
		b.mu.Lock()
		for guest := range names {
			delete(b.pending, guest)
		}
		b.mu.Unlock()
		if len(names) < batch {
			return nil
		}
	}
}

// next returns a batch of the pending visits.
func (b *Book) next() map[game.PlayerID]string {
	b.mu.Lock()
	defer b.mu.Unlock()
	names := make(map[game.PlayerID]string)
	for guest, name := range b.pending {
		names[guest] = name
		if len(names) == batch {
			break
		}
	}
	return names
}

func (b *Book) save(ctx context.Context, names map[game.PlayerID]string) error {
	if len(names) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, saveWithin)
	defer cancel()
	return b.cfg.Accounts.SaveVisits(ctx, names, time.Now())
}

// listEverybody saves the guests that nodes of earlier releases have admitted. It does so once per cluster.
func (b *Book) listEverybody(ctx context.Context) error {
	if b.listed || !b.cfg.Leads() {
		return nil
	}
	done, err := b.cfg.Marks.Mark(ctx, listedMark)
	if err != nil || done != 0 {
		b.listed = err == nil
		return err
	}
	names := make(map[game.PlayerID]string)
	for player, name := range b.cfg.Everybody {
		names[player] = name
		if len(names) < batch {
			continue
		}
		if err := b.save(ctx, names); err != nil {
			return err
		}
		clear(names)
	}
	if err := b.save(ctx, names); err != nil {
		return err
	}
	return b.cfg.Marks.RaiseMark(ctx, listedMark, 1)
}
