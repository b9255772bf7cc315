package packs

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"

	"github.com/klauspost/compress/zstd"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
)

const (
	// maxPack limits the uncompressed bytes of a pack, because reading one hand holds the whole pack in memory.
	maxPack = 4 << 20
	// maxRecord bounds one archive, which may be alone in a pack. Earlier releases stored up to 16 MiB.
	maxRecord = max(budget.Record, 16<<20)

	skippable = 0x184D2A50 // magic number of a zstd skippable frame
	saltSize  = 8
)

// pack compresses archives into one object, in the order of ids, as long as they fit. Hands are similar, so each takes about 0.6 KB
// in a pack, against 1.5 KB alone.
//
// A random prefix gives each object a unique id. So an old object without a row in the database will never get one, and may be
// deleted: no pack with the same id can be in progress.
func pack(ids []uint64, records map[uint64][]byte) (object []byte, at []store.InPack, err error) {
	var text []byte
	for _, id := range ids {
		r, there := records[id]
		if !there {
			continue
		}
		if len(at) > 0 && len(text)+len(r) > maxPack {
			break
		}
		at = append(at, store.InPack{ID: id, Start: len(text), Length: len(r)})
		text = append(text, r...)
	}
	object = binary.LittleEndian.AppendUint32(object, skippable)
	object = binary.LittleEndian.AppendUint32(object, saltSize)
	object = append(object, make([]byte, saltSize)...)
	rand.Read(object[len(object)-saltSize:])
	z, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedBetterCompression), zstd.WithEncoderConcurrency(1))
	if err != nil {
		return nil, nil, err
	}
	defer z.Close()
	return z.EncodeAll(text, object), at, nil
}

// unpack returns the concatenated archives of a pack.
func unpack(object []byte) ([]byte, error) {
	z, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxRecord+1<<20))
	if err != nil {
		return nil, err
	}
	defer z.Close()
	return z.DecodeAll(object, nil)
}

// cut returns one archive of an unpacked pack.
func cut(text []byte, at store.InPack) ([]byte, error) {
	if at.Start < 0 || at.Length < 0 || at.Start > len(text) || at.Length > len(text)-at.Start {
		return nil, fmt.Errorf("packs: hand %d is not in its pack, which has %d bytes", at.ID, len(text))
	}
	return append([]byte{}, text[at.Start:at.Start+at.Length]...), nil
}
