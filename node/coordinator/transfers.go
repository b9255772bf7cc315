package coordinator

import (
	"context"
	"errors"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/duty"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// defaultTransferRate is in matches per second.
	defaultTransferRate = 500
	// transferBytes limits the bytes per second that transfers copy.
	transferBytes = 4 << 20
	// transferStepWithin bounds the wait for a shard, and so a player's wait when the target stalls.
	transferStepWithin = 2 * time.Second
	// Backoff of the shards after a failed transfer. The target's is longer, so that the source tries another target.
	sourceRest, targetRest = time.Second, 3 * time.Second
	// exhaustedAfter is how long a shard may have no match to transfer before its matches no longer count as waiting to move. It is
	// longer than a match takes to go to sleep (become idle) after a player's visit.
	exhaustedAfter = 15 * time.Second
)

// transfers is the leader's task of moving matches between shards, one batch at a time. Any failure before the decision cancels the
// batch, as does a leader change. The decision is sent to both shards until each has confirmed it.
type transfers struct {
	*leadership
	sender    duty.Sender[transferPart]
	batch     *batch                     // the batch being prepared; nil = none
	nextAt    time.Time                  // the earliest start of the next batch, by the rate limit
	resting   map[game.GroupID]time.Time // end of each shard's backoff, during which it takes part in no batch
	current   bool                       // nothing has changed since the state was read
	readAgain time.Time                  // when to read the state again; zero = only after a change
}

// transferPart identifies one group's step in a transfer, for retries: the coordinator decides which matches move, and each shard
// carries that out.
type transferPart struct {
	number uint64
	group  game.GroupID
}

// batch is the transfer that this leader is preparing.
type batch struct {
	number         uint64 // transfer number; 0 until the Begin step is proposed
	source, target game.GroupID
	began          time.Time
	copying        bool

	cargo *linkpb.Cargo // the last part that was read
	bytes uint64        // bytes copied to the target so far
}

func newTransfers(l *leadership) *transfers {
	l.c.mu.Lock()
	defer l.c.mu.Unlock()
	l.c.fruitless = make(map[game.GroupID]time.Time)
	ts := &transfers{leadership: l, resting: make(map[game.GroupID]time.Time)}
	ts.sender = newSender[transferPart](l, transferStepWithin, l.c.cfg.RetryEvery)
	ts.sender.Retry = func(transferPart) { ts.current = false }
	return ts
}

func (ts *transfers) applied([]*coordpb.Command, *state.Effects) { ts.current = false }

func (ts *transfers) dueAt() time.Time { return ts.readAgain }

// step takes the steps that are due.
func (ts *transfers) step() {
	due := !ts.readAgain.IsZero() && !ts.Now().Before(ts.readAgain)
	upToDate := ts.current && !due
	if !ts.announced || ts.c.cfg.Transfer == nil || upToDate {
		return
	}
	ts.current = true
	if due {
		ts.readAgain = time.Time{}
	}
	ts.c.mu.Lock()
	open := ts.c.state.Transfers()
	reserving := make([]bool, len(open))
	for i, t := range open {
		reserving[i] = ts.c.state.Reserving(t)
	}
	ts.c.mu.Unlock()
	for i, t := range open {
		ts.advance(t, reserving[i])
	}
	if ts.batch == nil {
		ts.offer()
	}
}

// reachedOrWakeAt reports whether a time has come. If not, the state is read again then.
func (ts *transfers) reachedOrWakeAt(at time.Time) bool {
	if !ts.Now().Before(at) {
		return true
	}
	if ts.readAgain.IsZero() || at.Before(ts.readAgain) {
		ts.readAgain = at
	}
	return false
}

func (ts *transfers) rests(shard game.GroupID) bool { return !ts.reachedOrWakeAt(ts.resting[shard]) }

// advance takes the next step of a transfer that is in the log.
func (ts *transfers) advance(t *coordpb.Transfer, reserving bool) {
	b := ts.batch
	own := b != nil && b.number == t.GetNumber()
	switch {
	case t.GetDecided():
		if own {
			ts.endBatch(len(t.GetMoves()))
		}
		ts.finish(t, game.GroupID(t.GetSource()), (*coordpb.MatchMove).GetFrom)
		if !reserving {
			ts.finish(t, game.GroupID(t.GetTarget()), (*coordpb.MatchMove).GetTo)
		}
	case !own:
		ts.decide(t.GetNumber(), nil)
	case reserving && ts.reachedOrWakeAt(b.began.Add(transferStepWithin)):
		ts.failBatch(b, errors.New("the target has not reserved the tables"))
	case !reserving && !b.copying:
		b.copying = true
		freeze := &linkpb.Transfer{Step: &linkpb.Transfer_Freeze{Freeze: t.GetCount()}}
		ts.callBatch(b, b.source, freeze, func(*linkpb.TransferReply) { ts.copyPart(b) })
	}
}

// nextTransfer returns the transfer to begin now and its number, or nil.
func (ts *transfers) nextTransfer() (begin *coordpb.TransferStep_Begin, number uint64) {
	ts.c.mu.Lock()
	defer ts.c.mu.Unlock()
	if ts.c.state.TransfersLeft(func(game.GroupID) bool { return false }) == 0 {
		clear(ts.c.fruitless)
		return nil, 0
	}
	if !ts.reachedOrWakeAt(ts.nextAt) {
		return nil, 0
	}
	begin = ts.c.state.NextTransfer(ts.logNow(), ts.rests)
	if begin == nil {
		ts.reachedOrWakeAt(ts.Now().Add(sourceRest)) // poll, because a target's pause can end without a new log entry
	}
	return begin, ts.c.state.LastTransfer() + 1
}

// offer begins a batch, if one is needed and the source shard has idle (sleeping) matches. Asking the source takes no log entry.
func (ts *transfers) offer() {
	begin, number := ts.nextTransfer()
	if begin == nil {
		return
	}
	b := &batch{source: game.GroupID(begin.GetSource()), target: game.GroupID(begin.GetTarget()), began: ts.Now()}
	ts.batch = b
	most := min(begin.GetCount(), uint32(ts.c.cfg.TransferRate))
	ts.callBatch(b, b.source, &linkpb.Transfer{Step: &linkpb.Transfer_Offer{Offer: most}}, func(r *linkpb.TransferReply) {
		begin.Count = min(most, uint32(len(r.GetTables())))
		if begin.Count == 0 {
			ts.endBatch(0)
			return
		}
		b.number, b.began = number, ts.Now()
		step := &coordpb.TransferStep{Number: number, Body: &coordpb.TransferStep_Begin_{Begin: begin}}
		ts.sendForBatch(b, ts.proposeStep(step), func() {})
	})
}

// copyPart passes the next part of the frozen matches from the source to the target, and decides after the last one.
func (ts *transfers) copyPart(b *batch) {
	ts.callBatch(b, b.source, &linkpb.Transfer{Step: &linkpb.Transfer_Read{Read: b.bytes}}, func(read *linkpb.TransferReply) {
		part := read.GetCargo()
		if b.cargo != nil && part.GetSum() != b.cargo.GetSum() {
			ts.failBatch(b, errors.New("the source has encoded the matches differently since the last part"))
			return
		}
		b.cargo = part
		ts.callBatch(b, b.target, &linkpb.Transfer{Step: &linkpb.Transfer_Load{Load: part}}, func(loaded *linkpb.TransferReply) {
			b.bytes += uint64(len(part.GetData()))
			if !part.GetLast() {
				ts.copyPart(b)
				return
			}
			var moves []*coordpb.MatchMove
			for i, to := range loaded.GetTables() {
				if to != 0 && i < len(read.GetTables()) {
					moves = append(moves, &coordpb.MatchMove{From: read.GetTables()[i], To: to})
				}
			}
			ts.decide(b.number, moves)
		})
	})
}

// callBatch sends one step of the batch's transfer to a shard. next runs only if the call succeeds and the batch is still going on.
func (ts *transfers) callBatch(b *batch, shard game.GroupID, m *linkpb.Transfer, next func(*linkpb.TransferReply)) {
	m.Number = b.number
	var reply *linkpb.TransferReply
	call := func(ctx context.Context, done func(error)) {
		ts.c.cfg.Transfer(ctx, shard, m, func(r *linkpb.TransferReply, err error) {
			reply = r
			done(err)
		})
	}
	ts.sendForBatch(b, call, func() { next(reply) })
}

// sendForBatch makes a call that is not retried. next runs only if it succeeds and the batch is still going on.
func (ts *transfers) sendForBatch(b *batch, call func(context.Context, func(error)), next func()) {
	ts.sender.Send(ts.ctx, transferPart{}, call, func(err error) bool {
		ts.current = false
		if err != nil {
			ts.failBatch(b, err)
		} else if ts.batch == b {
			next()
		}
		return false
	})
}

// failBatch abandons a batch. If it is in the log, the next reading of the state cancels it.
func (ts *transfers) failBatch(b *batch, why error) {
	if ts.batch != b {
		return
	}
	ts.c.cfg.Logger.Debug("cannot move matches between shards yet, will retry", "from", b.source, "to", b.target, "error", why)
	ts.rest(b)
	ts.batch, ts.readAgain = nil, ts.Now()
}

// endBatch ends the batch, and schedules the next one within the rate limits.
func (ts *transfers) endBatch(moved int) {
	b := ts.batch
	byCount := time.Duration(moved) * time.Second / time.Duration(ts.c.cfg.TransferRate)
	bySize := time.Duration(b.bytes) * time.Second / transferBytes
	ts.batch, ts.nextAt = nil, b.began.Add(max(byCount, bySize))
	ts.c.transferred.Add(uint64(moved))
	ts.c.mu.Lock()
	defer ts.c.mu.Unlock()
	if moved > 0 {
		delete(ts.c.fruitless, b.source)
		return
	}
	ts.rest(b)
	if _, known := ts.c.fruitless[b.source]; !known {
		ts.c.fruitless[b.source] = ts.Now()
	}
}

// rest starts the backoff for the shards of a batch that has moved nothing.
func (ts *transfers) rest(b *batch) {
	ts.resting[b.source] = ts.Now().Add(sourceRest)
	if b.number != 0 {
		ts.resting[b.target] = ts.Now().Add(targetRest)
	}
}

// decide logs which matches move. Only a transfer's first decision counts.
func (ts *transfers) decide(number uint64, moves []*coordpb.MatchMove) {
	part := transferPart{number, game.Coordinator}
	if !ts.sender.Ready(part, 1) {
		return
	}
	step := &coordpb.TransferStep{Number: number, Body: &coordpb.TransferStep_Decide_{Decide: &coordpb.TransferStep_Decide{Moves: moves}}}
	ts.sender.Send(ts.ctx, part, ts.proposeStep(step), func(err error) bool {
		ts.current = false
		if b := ts.batch; err != nil && b != nil && b.number == number {
			ts.failBatch(b, err)
		}
		return err != nil
	})
}

// finish tells a shard which matches have moved, and logs its confirmation. tableOf returns a match's table id on that shard.
func (ts *transfers) finish(t *coordpb.Transfer, shard game.GroupID, tableOf func(*coordpb.MatchMove) uint64) {
	part := transferPart{t.GetNumber(), shard}
	if shard == 0 || !ts.sender.Ready(part, 1) {
		return
	}
	moved := new(linkpb.Transfer_Moved)
	for _, move := range t.GetMoves() {
		moved.Tables = append(moved.Tables, tableOf(move))
	}
	confirm := ts.proposeStep(&coordpb.TransferStep{Number: part.number, Body: &coordpb.TransferStep_Finished{Finished: uint32(shard)}})
	call := func(ctx context.Context, done func(error)) {
		ts.c.cfg.Transfer(ctx, shard, &linkpb.Transfer{Number: part.number, Step: &linkpb.Transfer_Finish{Finish: moved}}, func(_ *linkpb.TransferReply, err error) {
			if err != nil {
				done(err)
				return
			}
			ts.Post(func() { confirm(ctx, done) }) // Post runs the confirmation only within this leadership term
		})
	}
	ts.sender.Send(ts.ctx, part, call, func(err error) bool {
		ts.current = false
		if err != nil {
			ts.c.cfg.Logger.Debug("cannot finish a transfer of matches yet, will retry", "shard", shard, "error", err)
		}
		return err != nil
	})
}

// proposeStep returns the call that puts a step into the log.
func (ts *transfers) proposeStep(step *coordpb.TransferStep) func(context.Context, func(error)) {
	return func(_ context.Context, done func(error)) {
		ts.c.command(&coordpb.Command{Body: &coordpb.Command_Transfer{Transfer: step}}, func(r *linkpb.Response) {
			if r.GetCode() != wirepb.Code_OK {
				done(game.Errorf(r.GetCode(), "the coordinator's log has answered %v", r.GetCode()))
				return
			}
			done(nil)
		})
	}
}

// TransfersLeft estimates how many correspondence matches are still to move between shards. Only idle matches can move, so it leaves
// out those of a shard that has had no idle match for a while. Leader only.
func (c *Coordinator) TransfersLeft() int {
	if c.cfg.Transfer == nil {
		return 0
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.TransfersLeft(func(shard game.GroupID) bool {
		since, fruitless := c.fruitless[shard]
		return fruitless && c.cfg.Now().Sub(since) >= exhaustedAfter
	})
}

// TransferStats are the metrics of transfers.
type TransferStats struct {
	Moved uint64 `json:"moved_matches" help:"Correspondence matches that have moved between shards while this process led the coordinator."`
	Left  int    `json:"left_matches" help:"Estimate of the correspondence matches that are still to move, or 0 if this node does not lead the coordinator."`
}

// TransferStats returns the current figures.
func (c *Coordinator) TransferStats() TransferStats {
	s := TransferStats{Moved: c.transferred.Load()}
	if c.leads() {
		s.Left = c.TransfersLeft()
	}
	return s
}

// Successor returns the current table of the correspondence match that is or was played at table, as this replica has it. It follows
// transfers between shards, but not restores; 0 = there is none.
func (c *Coordinator) Successor(table game.TableID) game.TableID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Successor(table)
}
