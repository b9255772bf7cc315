package coordinator

import (
	"context"

	"golang.org/x/sync/errgroup"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// stillSearching is the error text for a request that cannot be answered until a restored cluster has found all its matches.
const stillSearching = "the cluster is still restoring its correspondence matches; retry shortly"

// Searching reports whether the database of a restored cluster may hold correspondence matches, tickets or challenges that this
// replica does not know yet.
func (c *Coordinator) Searching() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.searchingLocked()
}

func (c *Coordinator) searchingLocked() bool {
	return c.cfg.Renewed && !c.state.MatchesFound()
}

// Unrestored lists, by id, the matches that have no table, and those whose restored table a shard has yet to confirm.
func (c *Coordinator) Unrestored() (waiting, ordered []game.TableID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.MatchesOn(game.Coordinator), c.state.Reopening()
}

// CountUnrestored returns how many matches Unrestored would list.
func (c *Coordinator) CountUnrestored() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.CountUnrestored()
}

// MatchesOn lists the correspondence matches that a shard has or is to get, by id.
func (c *Coordinator) MatchesOn(shard game.GroupID) []game.TableID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.MatchesOn(shard)
}

// Stranded describes a match that has no table; ok is false for any other.
func (c *Coordinator) Stranded(match game.TableID) (m state.Stranded, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Stranded(match)
}

// RestoreMatch puts a step of a restore into the log, and waits for its outcome. Leader only.
func (c *Coordinator) RestoreMatch(ctx context.Context, m *coordpb.RestoreMatch) error {
	return c.await(ctx, &coordpb.Command{Body: &coordpb.Command_Restore{Restore: m}})
}

// await puts a command into the log, and waits for its outcome.
func (c *Coordinator) await(ctx context.Context, command *coordpb.Command) error {
	done := make(chan game.Code, 1)
	c.command(command, func(r *linkpb.Response) { done <- r.Code })
	select {
	case code := <-done:
		if code != wirepb.Code_OK {
			return game.Errorf(code, "the coordinator's log has answered %v", code)
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Strand takes matches off an abandoned shard. They then wait for a restore. Leader only.
func (c *Coordinator) Strand(ctx context.Context, shard game.GroupID, matches []game.TableID) error {
	var running errgroup.Group
	running.SetLimit(max(c.cfg.MaxBatch/4, 1))
	for _, id := range matches {
		if table, _ := c.MatchTable(id); table.Shard() == shard {
			running.Go(func() error {
				return c.RestoreMatch(ctx, &coordpb.RestoreMatch{Match: uint64(id), LostTable: uint64(table)})
			})
		}
	}
	return running.Wait()
}
