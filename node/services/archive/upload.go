package archive

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxFile is the largest uploaded hand, in bytes. It leaves room in a frame for the rest of the request.
	maxFile = 40_000
	// maxAnHour is how many hands a player may upload in an hour, and maxUploads how many are kept.
	maxAnHour, maxUploads = 60, 100
	// maxSaid limits the error text for an invalid file, in bytes.
	maxSaid = 300
)

// Upload answers archive.upload.
func (s *Service) Upload(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.UploadRequest)
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		if len(want.File) == 0 || len(want.File) > maxFile {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "an uploaded hand must be 1 to %d bytes", maxFile)
		}
		leave, err := s.thinkers.Enter(ctx, game.PlayerID(req.Player))
		if err != nil {
			return nil, err
		}
		hand, err := s.replayed(want.File, game.PlayerID(req.Player))
		leave()
		if err != nil {
			return nil, err
		}
		switch err := s.results.Upload(ctx, hand, maxAnHour, maxUploads); {
		case errors.Is(err, store.ErrTooOften):
			return nil, game.Errorf(wirepb.Code_TOO_OFTEN, "rate limit: %d uploaded hands per hour", maxAnHour)
		case err != nil:
			return nil, err
		}
		return &wirepb.UploadReply{Table: uint64(hand.Key.Table), Hand: hand.Key.Hand}, nil
	})
}

// replayed replays the hand of a file by the rules. The result has only the deal and the moves, and none of the file's names.
func (s *Service) replayed(file []byte, player game.PlayerID) (hand store.HandResult, err error) {
	err = panics.Try(func() error {
		g, recorded, err := s.read(file)
		if err != nil {
			return err
		}
		record, err := table.Plain(g, recorded)
		if err != nil {
			return err
		}
		// The id is derived from the hand and the player, so a repeated upload is idempotent.
		content, err := proto.MarshalOptions{Deterministic: true}.Marshal(record)
		if err != nil {
			return err
		}
		hash := sha256.Sum256(binary.BigEndian.AppendUint64(content, uint64(player)))
		hand = store.HandResult{
			Key:  store.HandKey{Cluster: s.cluster, Table: game.UploadedTable(binary.BigEndian.Uint64(hash[:])), Hand: 1},
			Hash: hash, Game: g.Name(), Queue: "uploaded", Stake: max(recorded.Stake, 1), Last: true, Practice: true, Finished: time.Now(),
			Players: []game.PlayerID{player}, Names: []string{""}, Scores: []int64{0},
		}
		record.Table, record.Hand = uint64(hand.Key.Table), hand.Key.Hand
		hand.Archive, err = proto.Marshal(record)
		return err
	})
	if panic, is := errors.AsType[*panics.Panic](err); is {
		s.calls.Logger().Warn("unexpected error while reading an uploaded hand", "player", player, "err", panic)
		err = errors.New("the file is damaged")
	}
	if err != nil {
		said := err.Error()
		return hand, game.Errorf(wirepb.Code_RECORD_INVALID, "%s", said[:min(len(said), maxSaid)])
	}
	return hand, nil
}

// read decodes a hand in any of the supported file formats.
func (s *Service) read(file []byte) (game.Game, game.Recorded, error) {
	if text := bytes.TrimSpace(file); len(text) > 0 && text[0] == '{' {
		var kept struct {
			Record []byte
			Opened json.RawMessage
		}
		if err := json.Unmarshal(text, &kept); err != nil {
			return nil, game.Recorded{}, err
		}
		if kept.Record == nil {
			if kept.Opened != nil {
				return nil, game.Recorded{}, errors.New("the file has events but no replayable record")
			}
			return s.foreign(text)
		}
		file = kept.Record
	}
	name, recorded, err := table.Recorded(file, s.games)
	if err != nil {
		return nil, recorded, err
	}
	g, ok := s.games(name)
	if !ok {
		return nil, recorded, errors.New("the file is for a game that this cluster does not offer")
	}
	return g, recorded, nil
}

// foreign tries the games that can read other programs' formats (game.Reader).
func (s *Service) foreign(text []byte) (g game.Game, r game.Recorded, err error) {
	err = errors.New("no game in this cluster can read this file")
	for _, name := range s.names {
		g, _ = s.games(name)
		if reader, can := g.(game.Reader); can {
			if r, err = reader.Read(text); err == nil {
				break
			}
		}
	}
	return g, r, err
}
