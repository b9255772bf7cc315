package packs

import "context"

// sampled is how many packs, and how many other objects, a new leader checks for in the object store. Their IDs are hashes, so the
// lowest are a fair sample.
const sampled = 8

// sample logs an error if the store lacks objects, as after a change of --archive or an incomplete restore. It runs long before the first
// reconciliation.
func (k *Keeper) sample(ctx context.Context) error {
	packs, err := k.cfg.Packs.Packs(ctx, [32]byte{}, sampled)
	if err != nil {
		return err
	}
	pieces, kept, err := k.cfg.Others(ctx, [32]byte{}, sampled)
	if err != nil {
		return err
	}
	var needed [][32]byte
	for _, p := range packs {
		if p.Used {
			needed = append(needed, p.Object)
		}
	}
	for i, p := range pieces {
		if kept[i] {
			needed = append(needed, p.Object)
		}
	}
	var lost int64
	for _, id := range needed {
		gone, err := k.gone(ctx, id)
		if err != nil {
			return err
		}
		if gone {
			lost++
		}
	}
	if lost > 0 {
		k.cfg.Logger.Error("the object store lacks old replays or files; check --archive, or restore the objects", "store", k.cfg.Place, "missing", lost, "sampled", len(needed))
		k.note(func(s *Stats) { s.Missing = max(s.Missing, lost) })
	}
	return nil
}
