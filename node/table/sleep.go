package table

import (
	"bytes"

	"github.com/klauspost/compress/zstd"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// maxSleeping bounds the encoded size of a Sleeper, and so the time that waking it takes from the shard's other tables.
	maxSleeping = 256 << 10
	// decodedBytes is the memory of a decoded match without its records and its game's state.
	decodedBytes = 6 << 10
)

// sleepCompressor leaves out entropy coding, which would triple the time for 7% of the bytes. Its options are valid.
var sleepCompressor, _ = zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithNoEntropyCompression(true),
	zstd.WithEncoderCRC(false), zstd.WithWindowSize(maxSleeping), zstd.WithLowerEncoderMem(true))

func init() { sleepCompressor.EncodeAll(nil, nil) } // see the init function for compressor in checkpoint.go

// Sleeper is a correspondence match as compressed bytes. It is never modified. Replicas need not agree on which matches they keep
// in this form: a match has the same Message, and takes commands in the same way, after Sleep and Wake.
type Sleeper struct {
	data   []byte
	agreed uint64 // supervision.agreed, which data does not include
}

// Size estimates the bytes of memory of a decoded correspondence match.
func (t *Table) Size() int {
	return decodedBytes + t.record.size() + t.meter.stateBytes + t.pending.size()
}

// Sleep compresses a match that is saved in the database and only waits for a command or its deadline. ok is false for any other
// table, and for a match that is watched or too large. It calls the game, whose panics it passes on.
//
// With verify, a third-party game must first restore the hand correctly. Otherwise the match stays decoded, and so playable.
func (t *Table) Sleep(verify bool) (s Sleeper, ok bool) {
	idle := t.Asleep() && t.phase == tablepb.Phase_PLAYING && !t.Unsaved() && !t.Deserted()
	if !idle || t.spectators.watching || t.record.size() > maxSleeping {
		return s, false
	}
	if t.Paused() && t.Retries() { // stay decoded, because the leader keeps retrying the failed call
		return s, false
	}
	head := t.withoutEntries()
	t.meter.stateBytes = len(head.Play)
	data := encodeWithRecord(head, &t.record)
	if len(data) > maxSleeping {
		return s, false
	}
	if verify && t.Checked() && !restores(t.game, head.Play) {
		return s, false
	}
	return Sleeper{bytes.Clone(sleepCompressor.EncodeAll(data, nil)), t.supervision.agreed}, true
}

// restores reports whether the game restores a snapshot to a hand with the same snapshot.
func restores(g game.Game, snapshot []byte) (same bool) {
	_ = panics.Try(func() error {
		h, err := g.Restore(snapshot)
		same = err == nil && bytes.Equal(h.Snapshot(), snapshot)
		return err
	})
	return same
}

// SleeperOf is the inverse of Compressed. If another build or other games encoded the match, only Decompress is safe to call.
func SleeperOf(compressed []byte) Sleeper { return Sleeper{data: compressed} }

// Compressed returns the match as it is kept. The caller must not modify it.
func (s Sleeper) Compressed() []byte { return s.data }

// Size returns the memory of the compressed match, in bytes.
func (s Sleeper) Size() int { return cap(s.data) }

// Decompress returns the match's marshalled Message, in buffer if that is large enough.
func (s Sleeper) Decompress(buffer []byte) ([]byte, error) {
	return decompressor.DecodeAll(s.data, buffer[:0])
}

// Encoded is Decompress for a match that this build has encoded.
func (s Sleeper) Encoded(buffer []byte) []byte {
	data, err := s.Decompress(buffer)
	if err != nil {
		panic(err) // unreachable: Sleep compressed the data
	}
	return data
}

// Wake decodes the match with the games of the process that has encoded it. If the game fails at that, the table is quarantined.
func (s Sleeper) Wake(games func(name string) (game.Game, bool)) *Table {
	t, head, b := s.withoutHand(games)
	if t.restoreHand(head, b, SameBuild) != nil {
		t.quarantineAfterFault(rejectedSnapshot)
	}
	t.supervision.verified, t.supervision.agreed = t.supervision.commands, s.agreed
	return t
}

// Outline returns a copy of the match without its hand, with the operators' pause and added time (orders, which may be nil) applied.
// It is only for the methods that call no code of the game.
func (s Sleeper) Outline(games func(name string) (game.Game, bool), orders *linkpb.MatchClocks) *Table {
	t, _, _ := s.withoutHand(games)
	t.followOrders(&tablepb.Clocks{Orders: orders})
	return t
}

func (s Sleeper) withoutHand(games func(name string) (game.Game, bool)) (*Table, *tablepb.Table, binding) {
	stored, err := ReadStored(s.Encoded(nil))
	if err != nil {
		panic(err) // unreachable: Sleep encoded the data
	}
	t, b, err := stored.withoutHand(games)
	if err != nil {
		panic(err) // the same games have accepted the table before
	}
	return t, stored.Head, b
}
