package shard

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// partBytes is how much of a checkpoint one command carries.
	partBytes = 1 << 20
	// loadWithin bounds a restore's wait for the database. It counts from the request's arrival, so it also bounds how long
	// other creations wait behind any number of restores.
	loadWithin = 10 * time.Second
	// maxQueuedCreations is several times what the coordinator sends at once.
	maxQueuedCreations = 512
)

// creationQueue keeps creations in order while one of them waits for its checkpoint.
type creationQueue struct {
	mu      sync.Mutex
	waiting []func() // the first one is running
}

// inOrder runs create after all earlier creations: at once if none is waiting and it does not block, otherwise in the pool.
func (s *Shard) inOrder(blocks bool, create func() error, reply func(*linkpb.Response)) error {
	q := &s.creations
	q.mu.Lock()
	before := len(q.waiting)
	queued := (blocks || before > 0) && before < maxQueuedCreations
	if queued {
		q.waiting = append(q.waiting, func() { replyIfError(panics.Try(create), reply) })
	}
	q.mu.Unlock()
	switch {
	case before >= maxQueuedCreations:
		return refused(wirepb.Code_BUSY)
	case !queued:
		return create()
	case before == 0 && s.cfg.Pool.Go(q.drain) != nil:
		go q.drain() // others may have queued meanwhile. It ends with the queue, whose waits all have limits
	}
	return nil
}

func (q *creationQueue) drain() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for len(q.waiting) > 0 {
		next := q.waiting[0]
		q.mu.Unlock()
		next()
		q.mu.Lock()
		q.waiting[0] = nil
		q.waiting = q.waiting[1:]
	}
}

// restore proposes the table that continues a correspondence match. It blocks. A match that this leader cannot continue is
// refused, which uses up the table's number, so that later creations go ahead.
func (s *Shard) restore(spec *linkpb.CreateTable, arrived time.Time, req *linkpb.Request, reply func(*linkpb.Response)) error {
	if s.runtime.Term() == 0 {
		return refused(wirepb.Code_NOT_LEADER)
	}
	create := &tablepb.Create{Spec: spec}
	if now, before := s.known.has(game.TableID(spec.GetTable())); now || before {
		create.Refuse = "a repetition" // the state machine repeats its answer to the first request
	} else if err := s.load(create, arrived); err != nil {
		create = &tablepb.Create{Spec: spec, Refuse: validText(err), Permanent: errors.Is(err, store.ErrNotFound)}
	}
	for len(create.Checkpoint) > partBytes {
		part := &tablepb.Part{Offset: create.CheckpointOffset, Data: create.Checkpoint[:partBytes]}
		if r := s.await(&tablepb.Command{Table: spec.GetTable(), Body: &tablepb.Command_Part{Part: part}}, req); r.GetCode() != wirepb.Code_OK {
			reply(r)
			return nil
		}
		create.Checkpoint, create.CheckpointOffset = create.Checkpoint[partBytes:], create.CheckpointOffset+partBytes
	}
	c := &tablepb.Command{Table: spec.GetTable(), Body: &tablepb.Command_Create{Create: create}}
	if create.CheckpointOffset == 0 {
		return s.propose(c, req, reply)
	}
	reply(s.await(c, req)) // wait here, so that a repetition queued behind this one does not load the large checkpoint again
	return nil
}

// await proposes a command and waits for its answer.
func (s *Shard) await(c *tablepb.Command, req *linkpb.Request) *linkpb.Response {
	answers := make(chan *linkpb.Response, 1)
	answer := func(r *linkpb.Response) { answers <- r }
	replyIfError(s.propose(c, req, answer), answer)
	select {
	case r := <-answers:
		return r
	case <-time.After(s.cfg.JobTimeout):
		return &linkpb.Response{Code: wirepb.Code_OUTCOME_UNKNOWN, Detail: "the log has not answered"}
	}
}

// load completes a creation from the match's checkpoint, and tries it out. store.ErrNotFound means that the match has finished.
func (s *Shard) load(create *tablepb.Create, arrived time.Time) error {
	spec := create.GetSpec()
	if s.cfg.Checkpoints == nil {
		return errors.New("this node stores no checkpoints")
	}
	if s.cfg.Refuse != nil {
		if why := s.cfg.Refuse(); why != "" {
			return errors.New(why)
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), loadWithin-s.cfg.Now().Sub(arrived))
	defer cancel()
	match := game.TableID(spec.GetRestores())
	stored, err := s.cfg.Checkpoints.Checkpoint(ctx, s.cfg.Cluster, match)
	if errors.Is(err, store.ErrNotFound) { // the caller takes ErrNotFound for a finished match, so check that it is not listed as open
		if open, failed := s.cfg.Checkpoints.OpenMatches(ctx, s.cfg.Cluster, match-1, 1); failed != nil || len(open) > 0 && open[0].Match == match {
			err = failed
		}
	}
	if err != nil {
		return fmt.Errorf("cannot read the checkpoint: %w", err)
	}
	m, err := table.ReadCheckpoint(stored.State, match)
	if err != nil {
		return err
	}
	g := s.cfg.game(m.GetGame())
	switch _, scripted := g.(*script.Game); {
	case g == nil || scripted != (len(m.GetScript()) > 0):
		return fmt.Errorf("%s does not have the game %.64q", s.cfg.Node, m.GetGame())
	case g.Version() < m.GetGameVersion():
		return fmt.Errorf("%s has version %d of %s, and the match needs %d", s.cfg.Node, g.Version(), g.Name(), m.GetGameVersion())
	}
	// Copy these fields into the command, because the replicas check them as they do for a new table.
	spec.Game, spec.GameVersion, spec.Rules, create.Timing, create.Script = m.GetGame(), m.GetGameVersion(), m.GetRules(), m.GetTiming(), m.GetScript()
	create.Checkpoint, create.CheckpointUnixMs = stored.State, stored.Saved.UnixMilli()
	var t *table.Table
	if err := panics.Try(func() (err error) { t, err = table.Reopen(g, create, 1); return err }); err != nil || t.Quarantined() {
		return fmt.Errorf("version %d of %s on %s cannot continue the match", g.Version(), g.Name(), s.cfg.Node) // the game's error may show hidden state
	}
	return nil
}
