package table

import (
	"errors"
	"fmt"

	"github.com/klauspost/compress/zstd"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// A checkpoint is stored data, so every later release must read it. It is one version byte, then a zstd frame with a checksum,
// which holds the tablepb.Table without events, gateways and sessions.
const (
	checkpointVersion = 1
	// MaxCheckpoint bounds the bytes of a checkpoint, compressed or not. It exceeds what the limits of package budget allow.
	MaxCheckpoint = 128 << 20
)

// The options are valid, so neither constructor fails.
var (
	compressor, _   = zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(2), zstd.WithWindowSize(1<<20), zstd.WithLowerEncoderMem(true))
	decompressor, _ = zstd.NewReader(nil, zstd.WithDecoderMaxMemory(MaxCheckpoint))
)

// The compressor makes a channel on first use. That must not happen inside one testing/synctest bubble, or no other could use it.
func init() { compressor.EncodeAll(nil, nil) }

// Checkpoint captures a correspondence match. The returned encode may run later, while the table changes; it leaves Saved unset.
// ok is false for a live or quarantined table. Checkpoint calls the game.
func (t *Table) Checkpoint() (encode func() store.Checkpoint, ok bool) {
	if !t.Correspondence() || t.Quarantined() {
		return nil, false
	}
	m := t.Message()
	dropEvents(m)
	for _, s := range m.Seats {
		s.Gateway, s.Session = "", 0
	}
	m.Correspondence.Turns = nil
	m.Correspondence.ClockOffsetMs = 0 // a restore starts all timers again, in its shard's log time
	return func() store.Checkpoint { return encodeCheckpoint(m) }, true
}

func encodeCheckpoint(m *tablepb.Table) store.Checkpoint {
	match := m.GetCorrespondence()
	spec := &linkpb.CreateTable{
		Restores: match.GetMatch(), Game: m.Game, GameVersion: m.GameVersion, Hands: m.Hands, Stake: m.Stake, Queue: m.Queue,
		Key: m.Key, Owner: match.GetOwner(), Unwatched: m.Timing.GetUnwatched(), Timers: &linkpb.Timers{Correspondence: true},
	}
	for _, s := range m.Seats {
		seat := &linkpb.Seat{Player: s.Player, Name: s.Name}
		if s.Released != 0 { // omit a released player, so that a restore does not make the coordinator bind the player to the match again
			seat = &linkpb.Seat{}
		}
		spec.Seats = append(spec.Seats, seat)
	}
	return store.Checkpoint{
		Match: game.TableID(match.GetMatch()), Table: game.TableID(m.Id), Changes: match.GetChanges(),
		Spec: encode(spec), State: compressor.EncodeAll(encode(m), []byte{checkpointVersion}),
	}
}

// errDamaged gives no details, because they might reveal hidden state.
var errDamaged = errors.New("the checkpoint is damaged")

// ReadCheckpoint decodes store.Checkpoint.State and checks that it belongs to the match.
func ReadCheckpoint(state []byte, match game.TableID) (*tablepb.Table, error) {
	if len(state) == 0 {
		return nil, errDamaged
	}
	if state[0] != checkpointVersion {
		return nil, fmt.Errorf("the checkpoint has version %d, and this binary reads version %d", state[0], checkpointVersion)
	}
	m := new(tablepb.Table)
	raw, err := decompressor.DecodeAll(state[1:], nil)
	if err != nil || proto.Unmarshal(raw, m) != nil || m.GetCorrespondence() == nil {
		return nil, errDamaged
	}
	if own := game.TableID(m.GetCorrespondence().GetMatch()); own != match {
		return nil, fmt.Errorf("the checkpoint belongs to match %d", uint64(own))
	}
	if what := versions.Unknown(m); what != "" {
		return nil, fmt.Errorf("the checkpoint needs a newer binary: %s", what)
	}
	return m, nil
}
