package state

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// snapshot is the state at one moment, copied on write: a table is copied when it is about to change or its turn comes to be
// written, so no move waits for more than one copy.
type snapshot struct {
	state *State
	head  *tablepb.Shard

	sleepers map[game.TableID]*sleeper // never modified, so they need no guard
	compact  bool                      // write sleeping matches compressed, as they are in memory

	guard    func(func()) // runs its argument while no other method of the state runs
	uncopied map[game.TableID]*table.Table
	copies   map[game.TableID]*tablepb.Table // not written yet
	err      error
}

// Snapshot captures the current state. The result can be written once, while the state keeps changing. guard must call its function
// while no other method of the state runs.
func (st *State) Snapshot(guard func(func())) io.WriterTo {
	if earlier := st.snapshot; earlier != nil { // the earlier snapshot gets no more copy-on-write calls, so copy its remaining tables now
		for id := range earlier.uncopied {
			earlier.copy(id)
		}
	}
	st.snapshot = &snapshot{
		state: st, guard: guard, uncopied: maps.Clone(st.tables), copies: make(map[game.TableID]*tablepb.Table),
		sleepers: maps.Clone(st.sleepers),
		head: &tablepb.Shard{
			NowMs: st.now, StoppedMs: st.stopped, Clocks: st.orders, Created: st.created, Refused: slices.Clone(st.refused),
			UnsettledBound: uint32(st.bound), Tables: uint64(len(st.tables) + len(st.sleepers)), Parts: slices.Clip(st.parts),
			Transfers: st.transfers.Transfers, Executables: st.executables,
		},
	}
	return st.snapshot
}

// copy copies a table into the snapshot, unless it has already been copied.
func (s *snapshot) copy(id game.TableID) {
	t := s.uncopied[id]
	if t == nil {
		return
	}
	defer func() {
		if p := recover(); p != nil {
			s.err = fmt.Errorf("shard: snapshot: panicked with a %T", p) // omit the panic's text, which may reveal hidden state
		}
	}()
	delete(s.uncopied, id)
	switch {
	case t.Checked() && s.state.Inspect(t, func() { s.copies[id] = t.Message() }):
	case t.Quarantined() && !t.Checked(): // the table may date from a cluster level at which builds cannot read Quarantine
		s.err = fmt.Errorf("shard: snapshot: table %v is quarantined and not voided yet", id)
	default:
		s.copies[id] = t.Message()
	}
	if m := s.copies[id]; m != nil {
		m.Kept = s.state.keptMessage(t)
	}
}

func (s *snapshot) take(id game.TableID) (m *tablepb.Table, err error) {
	s.guard(func() {
		s.copy(id)
		m, err = s.copies[id], s.err
		delete(s.copies, id)
	})
	return m, err
}

// WriteTo writes the head and the tables, each with its length in front.
func (s *snapshot) WriteTo(w io.Writer) (int64, error) {
	var ids []game.TableID
	var err error
	s.guard(func() { ids, err = slices.AppendSeq(slices.Collect(maps.Keys(s.uncopied)), maps.Keys(s.copies)), s.err })
	if err != nil {
		return 0, err
	}
	sleepers := s.sleepers
	s.sleepers = nil // release them, because the state keeps a reference to its newest snapshot
	var compressed []game.TableID
	if s.compact {
		compressed = slices.Sorted(maps.Keys(sleepers))
		s.head.Tables, s.head.Sleepers, s.head.Writer = uint64(len(ids)), uint64(len(compressed)), s.state.identity()
	} else {
		ids = slices.AppendSeq(ids, maps.Keys(sleepers))
	}
	slices.Sort(ids)
	buf := bufio.NewWriterSize(w, 1<<16)
	opts := protodelim.MarshalOptions{MarshalOptions: proto.MarshalOptions{Deterministic: true}}
	n, err := opts.MarshalTo(buf, s.head)
	total := int64(n)
	var encoded []byte
	for _, id := range ids {
		if asleep := sleepers[id]; asleep != nil && err == nil {
			encoded = asleep.Encoded(encoded)
			n, err = writeDelimited(buf, encoded)
			total += int64(n)
			continue
		}
		t, failed := s.take(id)
		if err = errors.Join(err, failed); err != nil {
			return total, err
		}
		n, err = opts.MarshalTo(buf, t)
		total += int64(n)
	}
	for _, id := range compressed {
		if err != nil {
			return total, err
		}
		n, err = opts.MarshalTo(buf, sleepers[id].message(id))
		total += int64(n)
	}
	return total, errors.Join(err, buf.Flush())
}

// writeDelimited writes an encoded message with its length in front.
func writeDelimited(w *bufio.Writer, data []byte) (int, error) {
	n, _ := w.Write(binary.AppendUvarint(w.AvailableBuffer(), uint64(len(data)))) // an error here is returned again by the next write
	m, err := w.Write(data)
	return n + m, err
}

// readDelimited reads a length-prefixed message of any size: the log behind a snapshot is deleted, so rejecting a large table
// would lose the shard. Memory grows with the bytes read, which makes a damaged length an error instead of a huge allocation.
func readDelimited(in *bufio.Reader, data *bytes.Buffer) error {
	size, err := binary.ReadUvarint(in)
	if err != nil {
		return err
	}
	data.Reset()
	if _, err := data.ReadFrom(io.LimitReader(in, int64(size))); err != nil {
		return err
	}
	if uint64(data.Len()) != size {
		return io.ErrUnexpectedEOF
	}
	return nil
}

// Restore reads a snapshot into a new state. unknown names content that this binary does not support. If it is set, or after an
// error, the caller must discard the state.
func (st *State) Restore(r io.Reader) (unknown string, err error) {
	in := bufio.NewReaderSize(r, 1<<16)
	var head tablepb.Shard
	var data bytes.Buffer
	if err := readDelimited(in, &data); err != nil {
		return "", err
	}
	if err := proto.Unmarshal(data.Bytes(), &head); err != nil {
		return "", err
	}
	if what := versions.Unknown(&head); what != "" {
		return what, nil
	}
	st.now, st.created, st.refused, st.bound = head.GetNowMs(), head.GetCreated(), head.GetRefused(), int(head.GetUnsettledBound())
	st.parts, st.transfers = head.GetParts(), Transfers{head.GetTransfers()}
	st.stopped, st.orders = head.GetStoppedMs(), head.GetClocks()
	st.executables = head.GetExecutables()
	from := st.snapshotLineage(head.GetWriter())
	for range head.GetTables() {
		if err := readDelimited(in, &data); err != nil {
			return "", err
		}
		if unknown, err = st.restoreTable(data.Bytes(), from); unknown != "" || err != nil {
			return unknown, err
		}
	}
	unknown, err = st.restoreSleepers(in, &head, from)
	st.stirred = nil
	return unknown, err
}

// restoreTable adds an encoded table of a snapshot. Its results are those of Restore.
func (st *State) restoreTable(data []byte, from table.Lineage) (unknown string, err error) {
	stored, err := table.ReadStored(data)
	if err != nil {
		return "", err
	}
	m := stored.Head
	if what := st.games.unknownTable(m); what != "" {
		return what, nil
	}
	stored.From = from
	t, err := st.fromSnapshot(stored, data)
	if err != nil { // not corruption: raft has verified the checksum. The error text may show tiles, so it is left out.
		return fmt.Sprintf("table %v of the game %.64q cannot be read", game.TableID(m.GetId()), m.GetGame()), nil
	}
	st.insert(t)
	st.sleep(t, false)
	return "", nil
}

// Succeed prepares a restored state to replace old: it keeps old's count of refusals, and reports the missing tables through Came.
func (st *State) Succeed(old *State) {
	st.refusals = old.refusals
	for id := range old.all {
		if !st.Has(id) {
			st.came = append(st.came, id)
		}
	}
}
