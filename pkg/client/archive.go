package client

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Archive downloads the record of one of the player's hands, a wirepb.HandArchive, in as many calls as its size needs.
func (c *Client) Archive(ctx context.Context, table game.TableID, hand uint32) ([]byte, error) {
	var record []byte
	for {
		part := new(wirepb.HandReply)
		want := &wirepb.HandRequest{Table: uint64(table), Hand: hand, Offset: new(uint32(len(record)))}
		if err := c.Repeat(ctx, "archive.hand", 0, want, part); err != nil {
			return nil, err
		}
		if record = append(record, part.Archive...); len(record) < int(part.Size) && len(part.Archive) > 0 {
			continue
		}
		if sum := sha256.Sum256(record); !bytes.Equal(sum[:], part.Sha256) {
			return nil, errors.New("client: the record changed during the download; try again")
		}
		return record, nil
	}
}
