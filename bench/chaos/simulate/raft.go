package simulate

import (
	"bytes"
	"errors"
	"slices"
	"time"

	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// group is a Raft group as its machines see it: committed entries survive, others may be lost or
// commit later. Elections are drawn at random instead of timed; all else follows Raft: terms, no
// votes for a shorter log, the check of the preceding entry, commitment by a majority only in one's
// own term.
type group struct {
	w        *world
	id       game.GroupID
	replicas []*replica
}

type logged struct {
	term uint64
	data []byte         // nil = a new leader's empty entry, or a membership change
	conf *configuration // in force from this entry on
}

// replica is one node's part of a group.
type replica struct {
	g *group
	n *node

	// on disk
	term     uint64
	log      []logged // index i at log[i-1]
	unsynced int      // trailing entries that a crash loses; only on a leader
	snapshot []byte   // nil = none
	snapped  uint64   // index of the snapshot
	buried   position // furthest log position that the replica had before a deletion; see raftgroup.Host.Forget
	births   int      // number of times the replica was deleted

	// in memory
	runs     bool
	machine  raftgroup.Machine
	stepper  *stepper
	onState  func(raftgroup.State)
	leading  bool
	told     raftgroup.State
	telling  bool
	applying bool
	commit   uint64
	applied  uint64
	match    map[*replica]uint64        // leader only: highest index known to be replicated on each member
	heard    map[*replica]time.Duration // leader only: when each member last answered
	elected  time.Duration              // leader only: when it was elected
	futures  map[uint64]*future
}

type future struct {
	done        chan struct{}
	result      any
	index, term uint64
	err         error
}

func newFuture() *future                { return &future{done: make(chan struct{})} }
func (f *future) Done() <-chan struct{} { return f.done }
func (f *future) Result() (any, uint64, uint64, error) {
	return f.result, f.index, f.term, f.err
}
func (f *future) resolve(result any, err error) {
	f.result, f.err = result, err
	close(f.done)
}

func (r *replica) last() uint64 { return uint64(len(r.log)) }

func (r *replica) lastTerm() uint64 {
	if len(r.log) == 0 {
		return 0
	}
	return r.log[len(r.log)-1].term
}

// live reports whether the replica is taking part.
func (r *replica) live() bool { return r.n.up && !r.n.paused && r.runs }

func (r *replica) reaches(o *replica) bool { return r == o || !r.g.w.isCut(r.n.name, o.n.name) }

// restart starts the replica again from the state on its disk.
func (r *replica) restart() {
	r.runs = true
	r.leading, r.told, r.telling, r.applying = false, raftgroup.State{}, false, false
	r.commit, r.applied = 0, 0
	r.futures = map[uint64]*future{}
	r.g.w.reach("a replica starts from a snapshot", r.snapshot != nil)
	if r.snapshot != nil {
		if err := r.machine.Restore(bytes.NewReader(r.snapshot)); err != nil {
			r.g.w.book.violate("group %d on %s: restore: %v", r.g.id, r.n.name, err)
		}
		r.commit, r.applied = r.snapped, r.snapped
	}
}

// propose models raftgroup's Group.Propose.
func (r *replica) propose(data []byte) *future {
	w, f := r.g.w, newFuture()
	switch {
	case !r.leading:
		f.resolve(nil, raftgroup.ErrNotLeader)
	case w.fault(w.plan.busy):
		f.resolve(nil, raftgroup.ErrBusy)
	default:
		r.log = append(r.log, logged{r.term, bytes.Clone(data), r.conf()})
		f.index, f.term = r.last(), r.term
		r.futures[f.index] = f
		r.unsynced++
		r.sendAhead()
		r.n.after(r.n.slowSync+w.between(0, time.Millisecond), r.sync)
		if w.fault(w.plan.crash) {
			w.crash(r.n)
		}
		return f
	}
	r.stepper.soon()
	return f
}

// sendAhead sends the unsynced entry to the voters that have all earlier ones.
func (r *replica) sendAhead() {
	for _, o := range r.g.replicas {
		if o != r && r.conf().votes(o.n.server()) && r.match[o] == r.last()-1 {
			r.send(o, slices.Clip(r.log))
		}
	}
}

// sync makes the leader's entries durable; only then do they count towards a commit.
func (r *replica) sync() {
	if r.unsynced = 0; r.leading {
		r.replicate()
		r.count()
	}
}

// crash discards the replica's unsynced entries and stops it.
func (r *replica) crash() {
	r.g.w.reach("a crash takes back an entry that was not synced", r.unsynced > 0)
	r.g.w.reach("a leader dies with an entry whose outcome it does not know", r.leading && len(r.futures) > 0)
	r.log, r.unsynced = r.synced(), 0
	r.leading, r.runs = false, false
}

// synced returns the durable log. It is clipped, so that appending copies.
func (r *replica) synced() []logged { return slices.Clip(r.log[:len(r.log)-r.unsynced]) }

// replicate sends the log to all other members.
func (r *replica) replicate() {
	for _, o := range r.g.replicas {
		if o != r && r.conf().has(o.n.server()) {
			r.send(o, r.synced())
		}
	}
}

func (r *replica) send(o *replica, entries []logged) {
	w := r.g.w
	if !r.reaches(o) || !o.n.up || !o.runs || w.fault(w.plan.drop) {
		return
	}
	term, commit := r.term, r.commit
	life, births := r.n.life, o.births
	o.n.after(w.delay(), func() {
		if !o.runs || o.births != births {
			return
		}
		matched, newer := o.accept(term, entries, commit)
		w.reach("a follower gets an entry that its leader has lost in a crash", r.term == term && matched > r.last())
		if !o.reaches(r) || w.fault(w.plan.drop) {
			return
		}
		w.after(o.n.slowSync+w.delay(), func() {
			r.n.act(life, func() { r.acknowledged(o, term, matched, newer) })
		})
	})
}

// accept is AppendEntries at a follower, with the whole log.
func (r *replica) accept(term uint64, entries []logged, commit uint64) (matched, newer uint64) {
	if term < r.term {
		return 0, r.term
	}
	if term > r.term || r.leading {
		r.term = term
		r.stepDown()
	}
	same := min(len(entries), len(r.log))
	for same > 0 && entries[same-1].term != r.log[same-1].term {
		same--
	}
	if same < len(entries) {
		if uint64(same) < r.commit {
			r.g.w.book.violate("group %d on %s: the model of Raft overwrites a committed entry", r.g.id, r.n.name)
		}
		r.g.w.reach("an entry is overwritten by that of a later leader", same < len(r.log))
		r.log = entries
	}
	r.advance(min(commit, uint64(len(entries))))
	return uint64(len(entries)), 0
}

func (r *replica) acknowledged(o *replica, term, matched, newer uint64) {
	if newer > r.term {
		r.term = newer
		r.stepDown()
	}
	if !r.leading || r.term != term {
		return
	}
	r.heard[o] = r.g.w.now
	r.match[o] = max(r.match[o], matched)
	r.count()
}

// count advances the commit index to the newest entry that a majority has stored, if it is of the leader's term.
func (r *replica) count() {
	r.match[r] = uint64(len(r.synced()))
	var have []uint64
	for _, m := range r.conf().members {
		if m.Voter {
			have = append(have, r.match[r.g.replica(m.ID)])
		}
	}
	slices.Sort(have)
	if n := min(have[(len(have)-1)/2], r.match[r]); n > r.commit && r.log[n-1].term == r.term {
		r.advance(n)
		r.replicate() // propagate the commit index
	}
}

func (r *replica) advance(commit uint64) {
	r.commit = max(r.commit, min(commit, r.last()))
	if r.commit > r.applied && !r.applying {
		r.applying = true
		d := r.g.w.between(0, time.Millisecond)
		if !r.leading && r.g.w.fault(r.g.w.plan.lag) {
			d = r.g.w.between(0, 300*time.Millisecond)
		}
		r.n.after(d, r.apply)
	}
}

// apply applies some committed entries.
func (r *replica) apply() {
	r.applying = false
	for n := 1 + r.g.w.rand.IntN(4); n > 0 && r.applied < r.commit; n-- {
		r.applied++
		e := r.log[r.applied-1]
		var result any
		if e.data != nil {
			result = r.machine.Apply(raftgroup.Entry{Index: r.applied, Term: e.term, Level: r.g.w.plan.level, Data: e.data})
			if h, is := result.(raftgroup.Halt); is { // all replicas run the same version, so none may halt
				r.g.w.book.violate("group %d on %s: entry %d: %v", r.g.id, r.n.name, r.applied, h)
			}
			r.g.w.book.applied(r, e)
		}
		if f := r.futures[r.applied]; f != nil && f.term == e.term {
			delete(r.futures, r.applied)
			f.resolve(result, nil)
		}
	}
	r.stepper.soon()
	r.advance(r.commit)
}

// stepDown ends a leadership, if there is one.
func (r *replica) stepDown() {
	if !r.leading {
		return
	}
	r.g.w.reach("a leader steps down with an entry whose outcome it does not know", len(r.futures) > 0)
	r.leading, r.unsynced = false, 0
	r.g.w.tracef("group %d: %s leads no longer", r.g.id, r.n.name)
	r.tell()
	var open []uint64
	for index := range r.futures {
		open = append(open, index)
	}
	slices.Sort(open)
	for _, index := range open {
		r.futures[index].resolve(nil, raftgroup.ErrUnknown)
		delete(r.futures, index)
	}
	r.stepper.soon()
}

// tell notifies the state machine of a leadership change.
func (r *replica) tell() {
	if r.telling {
		return
	}
	r.telling = true
	r.n.after(r.g.w.between(0, 2*time.Millisecond), func() {
		r.telling = false
		s := raftgroup.State{Leading: r.leading, Term: r.term}
		if s.Leading == r.told.Leading && (!s.Leading || s.Term == r.told.Term) {
			return
		}
		r.told = s
		r.onState(s)
		r.stepper.soon()
	})
}

// elect lets the replica stand for election among those that it can reach.
func (r *replica) elect() bool {
	if !r.live() || !r.elects() || !r.conf().votes(r.n.server()) {
		return false
	}
	term := r.term
	for _, o := range r.g.replicas {
		if o.live() && r.reaches(o) {
			term = max(term, o.term)
		}
	}
	var voters []*replica
	for _, o := range r.g.replicas {
		if o.live() && o.elects() && r.conf().votes(o.n.server()) && r.reaches(o) &&
			(r.lastTerm() > o.lastTerm() || r.lastTerm() == o.lastTerm() && r.last() >= o.last()) {
			voters = append(voters, o)
		}
	}
	if 2*len(voters) <= r.conf().voters() {
		return false
	}
	for _, o := range voters {
		o.stepDown()
		o.term = term + 1
	}
	r.g.w.reach("a leader is elected while another one believes that it leads", slices.ContainsFunc(r.g.replicas, func(o *replica) bool { return o.leading }))
	r.g.w.reach("a leader is elected that has not applied what is committed", r.applied < r.g.w.book.newest[r.g.id])
	r.leading = true
	r.match, r.heard, r.elected = map[*replica]uint64{}, map[*replica]time.Duration{}, r.g.w.now
	r.g.w.tracef("group %d: %s leads in term %d", r.g.id, r.n.name, r.term)
	r.log = append(r.log, logged{term: r.term, conf: r.conf()})
	r.tell()
	r.replicate()
	return true
}

// leader is the leader of the newest term, if a majority follows it.
func (g *group) leader() *replica {
	var newest *replica
	for _, r := range g.replicas {
		if r.leading && r.live() && (newest == nil || r.term > newest.term) {
			newest = r
		}
	}
	if newest == nil {
		return nil
	}
	with := 0
	for _, r := range g.replicas {
		if r.live() && newest.conf().votes(r.n.server()) && newest.reaches(r) && r.term <= newest.term {
			with++
		}
	}
	if 2*with <= newest.conf().voters() {
		return nil
	}
	return newest
}

// watch runs periodically. Leaders resend lost entries, and step down without a responsive quorum.
// Replicas without a leader elect one.
func (g *group) watch() {
	w := g.w
	for _, r := range g.replicas {
		if !r.leading || !r.live() {
			continue
		}
		alone := 0
		for _, o := range g.replicas {
			if o == r || !r.conf().has(o.n.server()) {
				continue
			}
			if o.live() && o.applied+4 < r.applied && w.fault(w.plan.lag) {
				_ = r.install(o) // if the snapshot cannot be installed, the follower gets log entries instead
			}
			if r.match[o] < r.last() || o.commit < r.commit || o.term != r.term {
				r.send(o, r.synced())
			} else if o.live() && r.reaches(o) {
				r.heard[o] = w.now
			}
			if r.conf().votes(o.n.server()) && r.misses(o) {
				alone++
			}
		}
		if voters := r.conf().voters(); 2*(voters-alone) <= voters {
			r.stepDown()
		}
	}
	if g.leader() == nil && w.chance(3) {
		for _, i := range w.rand.Perm(len(g.replicas)) {
			if g.replicas[i].elect() {
				break
			}
		}
	}
	w.after(w.poll(w.between(40*time.Millisecond, 120*time.Millisecond)), g.watch)
}

// snap takes a snapshot of the machine.
func (r *replica) snap() []byte {
	image, err := r.machine.Snapshot()
	if err == nil {
		var buf bytes.Buffer
		if _, err = image.WriteTo(&buf); err == nil {
			return buf.Bytes()
		}
	}
	r.g.w.book.violate("group %d on %s: snapshot: %v", r.g.id, r.n.name, err)
	return nil
}

// keep writes a snapshot to the disk, from which a restart begins.
func (r *replica) keep() {
	if r.applied == 0 {
		return
	}
	r.snapshot, r.snapped = r.snap(), r.applied
	r.g.w.book.image(r, r.snapshot)
	r.g.w.tracef("group %d: %s keeps a snapshot at %d", r.g.id, r.n.name, r.applied)
}

// install brings a lagging replica up to the leader's state.
func (r *replica) install(o *replica) error {
	if !r.leading || !r.conf().has(o.n.server()) || o.term > r.term || o.applied >= r.applied || !r.reaches(o) {
		return errors.New("not now")
	}
	image := r.snap()
	o.term = r.term
	o.stepDown()
	if err := o.machine.Restore(bytes.NewReader(image)); err != nil {
		return err
	}
	if o.last() < r.applied || o.log[r.applied-1].term != r.log[r.applied-1].term {
		o.log = r.log[:r.applied:r.applied] // replace only a short or conflicting log: later entries of a matching one may count towards a commit
	}
	o.commit, o.applied = r.applied, r.applied
	o.snapshot, o.snapped = image, r.applied
	o.stepper.soon()
	r.g.w.reach("a replica that runs gets a snapshot", true)
	r.g.w.tracef("group %d: %s gets a snapshot at %d", r.g.id, o.n.name, o.applied)
	return nil
}
