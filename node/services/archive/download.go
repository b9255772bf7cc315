package archive

import (
	"context"
	"crypto/sha256"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/memo"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// partBytes is the most of a record that one reply holds.
const partBytes = budget.View

// download is what one player may have of a record, with its players' current names.
type download struct {
	data []byte
	sum  [sha256.Size]byte
}

// downloads keeps records between their first and last part, so that each is read once.
func downloads() *memo.Cache[reading, *download] {
	return memo.New(memo.Options[reading, *download]{
		MaximumWeight: 4 * budget.Record, Weigher: func(_ reading, d *download) uint32 { return uint32(len(d.data)) },
	})
}

// Hand answers archive.hand.
func (s *Service) Hand(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.HandRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		key, err := s.key(want.Table, want.Hand)
		if err != nil {
			return nil, err
		}
		r, from := reading{key: key, reader: game.PlayerID(req.Player)}, int64(want.GetOffset())
		d, cached := s.downloads.GetIfPresent(r)
		if !cached || from == 0 { // a first part reads the record again, because names may have changed
			if d, err = s.download(ctx, r); err != nil {
				return nil, err
			}
		}
		size := int64(len(d.data))
		to := min(from+partBytes, size)
		if to == size || want.Offset == nil {
			s.downloads.Invalidate(r)
		} else {
			s.downloads.Set(r, d)
		}
		switch {
		case from > size:
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the offset is beyond the record, which has %d bytes", size)
		case want.Offset != nil:
			return &wirepb.HandReply{Archive: d.data[from:to], Size: uint32(size), Sha256: d.sum[:]}, nil
		case to < size:
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the record has %d bytes: read it in parts, with an offset", size)
		}
		return &wirepb.HandReply{Archive: d.data}, nil
	})
}

func (s *Service) download(ctx context.Context, r reading) (*download, error) {
	data, err := s.record(ctx, r.key, r.reader)
	if err != nil {
		return nil, err
	}
	names, err := s.links.Called(ctx, r.key)
	if err != nil {
		return nil, err
	}
	private, err := table.Private(data, s.games)
	switch {
	case err != nil:
	case private:
		data, err = table.SeatRecord(data, r.reader)
	default:
		data, err = table.Withhold(data)
	}
	if err != nil {
		return nil, refused(err)
	}
	data, err = table.Renamed(data, names)
	return &download{data, sha256.Sum256(data)}, err
}
